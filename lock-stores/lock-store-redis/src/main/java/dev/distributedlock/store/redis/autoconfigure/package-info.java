/**
 * Auto-configuration of the store on Redis.
 */
@Internal
@NullMarked
package dev.distributedlock.store.redis.autoconfigure;

import dev.distributedlock.Internal;
import org.jspecify.annotations.NullMarked;
