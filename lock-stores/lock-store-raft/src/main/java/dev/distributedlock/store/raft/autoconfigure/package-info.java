/**
 * Auto-configuration of the store on Raft.
 */
@Internal
@NullMarked
package dev.distributedlock.store.raft.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
