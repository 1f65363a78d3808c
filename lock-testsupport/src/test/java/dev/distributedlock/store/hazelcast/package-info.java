/**
 * A small store as an example: locks in a map of Hazelcast.
 */
@NullMarked
package dev.distributedlock.store.hazelcast;

import org.jspecify.annotations.NullMarked;
