/**
 * Auto-configuration for lock metrics and tracing.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.observation;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
