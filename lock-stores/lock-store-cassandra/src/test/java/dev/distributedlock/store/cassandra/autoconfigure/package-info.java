/**
 * Tests for the Cassandra lock store auto-configuration.
 */
@NullMarked
package dev.distributedlock.store.cassandra.autoconfigure;

import org.jspecify.annotations.NullMarked;
