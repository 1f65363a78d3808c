/**
 * Tests for the etcd lock store, on real servers.
 */
@NullMarked
package dev.distributedlock.store.etcd;

import org.jspecify.annotations.NullMarked;
