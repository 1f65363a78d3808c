/** Tests for the Raft lock store auto-configuration. */
@NullMarked
package dev.distributedlock.store.raft.autoconfigure;

import org.jspecify.annotations.NullMarked;
