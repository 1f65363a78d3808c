/** Tests of the store in memory. */
@NullMarked
package dev.distributedlock.store.memory;

import org.jspecify.annotations.NullMarked;
