/**
 * Actuator endpoint that shows locks to operators.
 */
@Internal
@NullMarked
package dev.distributedlock.actuate.endpoint;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
