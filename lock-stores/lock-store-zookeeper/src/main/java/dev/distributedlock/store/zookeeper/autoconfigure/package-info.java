/**
 * Auto-configuration for the ZooKeeper lock store.
 */
@Internal
@NullMarked
package dev.distributedlock.store.zookeeper.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
