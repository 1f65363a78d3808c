/** Tests for the Raft lock store, with all its peers in the JVM and in processes. */
@NullMarked
package dev.distributedlock.store.raft;

import org.jspecify.annotations.NullMarked;
