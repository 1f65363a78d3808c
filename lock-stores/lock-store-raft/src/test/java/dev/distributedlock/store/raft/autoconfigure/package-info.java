/** Tests of the auto-configuration of the store on Raft. */
@NullMarked
package dev.distributedlock.store.raft.autoconfigure;

import org.jspecify.annotations.NullMarked;
