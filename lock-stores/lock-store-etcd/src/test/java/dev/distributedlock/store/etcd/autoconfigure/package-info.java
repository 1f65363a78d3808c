/**
 * Tests for the etcd lock store auto-configuration.
 */
@NullMarked
package dev.distributedlock.store.etcd.autoconfigure;

import org.jspecify.annotations.NullMarked;
