/**
 * Tests for the ZooKeeper lock store, on real servers in this JVM.
 */
@NullMarked
package dev.distributedlock.store.zookeeper;

import org.jspecify.annotations.NullMarked;
