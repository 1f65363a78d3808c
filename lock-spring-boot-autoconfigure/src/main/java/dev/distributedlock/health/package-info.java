/**
 * Health indicator for the store that holds the locks.
 */
@Internal
@NullMarked
package dev.distributedlock.health;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
