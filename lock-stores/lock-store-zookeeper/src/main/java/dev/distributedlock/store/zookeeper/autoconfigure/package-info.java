/**
 * Auto-configuration of the store on ZooKeeper.
 */
@Internal
@NullMarked
package dev.distributedlock.store.zookeeper.autoconfigure;

import dev.distributedlock.Internal;
import org.jspecify.annotations.NullMarked;
