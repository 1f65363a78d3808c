/**
 * Auto-configuration for the Cassandra lock store.
 */
@Internal
@NullMarked
package dev.distributedlock.store.cassandra.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
