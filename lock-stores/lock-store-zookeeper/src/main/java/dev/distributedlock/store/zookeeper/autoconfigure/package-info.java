/**
 * Auto-configuration of the store on ZooKeeper.
 */
@Internal
@NullMarked
package dev.distributedlock.store.zookeeper.autoconfigure;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
