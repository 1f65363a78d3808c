/**
 * Tests of the store on Cassandra.
 */
@NullMarked
package dev.distributedlock.store.cassandra;

import org.jspecify.annotations.NullMarked;
