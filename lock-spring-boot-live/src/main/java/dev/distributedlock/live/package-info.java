/**
 * A page of Actuator that shows the locks of all instances, and the feed of events behind
 * it.
 */
@Internal
@NullMarked
package dev.distributedlock.live;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
