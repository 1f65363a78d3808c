/**
 * Auto-configuration of the store on Cassandra.
 */
@Internal
@NullMarked
package dev.distributedlock.store.cassandra.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
