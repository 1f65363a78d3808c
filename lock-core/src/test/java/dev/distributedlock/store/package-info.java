/** Tests for the parts shared by stores and the engine. */
@NullMarked
package dev.distributedlock.store;

import org.jspecify.annotations.NullMarked;
