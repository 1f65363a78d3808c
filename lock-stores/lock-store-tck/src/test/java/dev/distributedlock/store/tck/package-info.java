/** The contract of stores finds the bugs that are planted for it. */
@NullMarked
package dev.distributedlock.store.tck;

import org.jspecify.annotations.NullMarked;
