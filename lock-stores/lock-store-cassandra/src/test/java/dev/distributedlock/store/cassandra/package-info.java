/**
 * Tests for the Cassandra lock store.
 */
@NullMarked
package dev.distributedlock.store.cassandra;

import org.jspecify.annotations.NullMarked;
