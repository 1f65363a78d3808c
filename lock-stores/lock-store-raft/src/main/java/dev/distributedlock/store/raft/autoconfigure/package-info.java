/**
 * Auto-configuration for the Raft lock store.
 */
@Internal
@NullMarked
package dev.distributedlock.store.raft.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
