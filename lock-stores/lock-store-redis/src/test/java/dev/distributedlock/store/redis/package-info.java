/**
 * Tests for the Redis store, all against a real server.
 */
@NullMarked
package dev.distributedlock.store.redis;

import org.jspecify.annotations.NullMarked;
