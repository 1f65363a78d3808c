/**
 * Tests of the auto-configuration of the store on Cassandra.
 */
@NullMarked
package dev.distributedlock.store.cassandra.autoconfigure;

import org.jspecify.annotations.NullMarked;
