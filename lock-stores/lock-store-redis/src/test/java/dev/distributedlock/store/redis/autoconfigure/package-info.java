/**
 * Tests for the Redis store auto-configuration.
 */
@NullMarked
package dev.distributedlock.store.redis.autoconfigure;

import org.jspecify.annotations.NullMarked;
