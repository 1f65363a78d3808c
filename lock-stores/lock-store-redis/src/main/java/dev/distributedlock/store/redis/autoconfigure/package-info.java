/**
 * Auto-configuration of the store on Redis.
 */
@Internal
@NullMarked
package dev.distributedlock.store.redis.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
