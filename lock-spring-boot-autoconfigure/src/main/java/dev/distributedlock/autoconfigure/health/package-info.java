/**
 * Auto-configuration of the health indicator.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.health;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
