/**
 * Auto-configuration for the locks endpoint.
 */
@Internal
@NullMarked
package dev.distributedlock.autoconfigure.actuate.endpoint;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
