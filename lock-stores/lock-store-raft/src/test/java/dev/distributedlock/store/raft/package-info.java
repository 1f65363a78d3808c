/** Tests of the store on Raft, with all its peers in the JVM and in processes. */
@NullMarked
package dev.distributedlock.store.raft;

import org.jspecify.annotations.NullMarked;
