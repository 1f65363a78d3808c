/**
 * Adapters for the APIs that differ between Spring Boot 3.5 and 4: health, Undertow,
 * error pages and Redis connection details. All other code is shared by both generations.
 */
@Internal
@NullMarked
package dev.distributedlock.boot3;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
