/**
 * Auto-configuration for the Redis lock store.
 */
@Internal
@NullMarked
package dev.distributedlock.store.redis.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
