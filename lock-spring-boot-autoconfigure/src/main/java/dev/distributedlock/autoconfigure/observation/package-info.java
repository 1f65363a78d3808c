/**
 * Auto-configuration of the meters.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.observation;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
