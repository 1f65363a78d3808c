/**
 * What every store needs to be configured, and the one in memory.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.store;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
