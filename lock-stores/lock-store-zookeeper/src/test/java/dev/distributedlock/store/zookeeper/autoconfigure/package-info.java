/**
 * Tests for the ZooKeeper lock store auto-configuration.
 */
@NullMarked
package dev.distributedlock.store.zookeeper.autoconfigure;

import org.jspecify.annotations.NullMarked;
