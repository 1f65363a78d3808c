/**
 * Meters and spans for the locks of this instance.
 */
@Internal
@NullMarked
package dev.distributedlock.observation;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
