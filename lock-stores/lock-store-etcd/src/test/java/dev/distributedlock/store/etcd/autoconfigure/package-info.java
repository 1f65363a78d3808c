/**
 * Tests of the auto-configuration of the store on etcd.
 */
@NullMarked
package dev.distributedlock.store.etcd.autoconfigure;

import org.jspecify.annotations.NullMarked;
