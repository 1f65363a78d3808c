/**
 * An Actuator page that shows the locks of all instances, and the event feed behind it.
 */
@Internal
@NullMarked
package dev.distributedlock.live;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
