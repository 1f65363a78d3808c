/**
 * Tests of the auto-configuration of the store on Redis.
 */
@NullMarked
package dev.distributedlock.store.redis.autoconfigure;

import org.jspecify.annotations.NullMarked;
