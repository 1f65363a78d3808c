/**
 * Tests of the auto-configuration of the store on ZooKeeper.
 */
@NullMarked
package dev.distributedlock.store.zookeeper.autoconfigure;

import org.jspecify.annotations.NullMarked;
