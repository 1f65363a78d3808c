/**
 * Auto-configuration of application events.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.event;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
