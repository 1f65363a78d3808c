/**
 * Tests of the store on etcd, on real servers.
 */
@NullMarked
package dev.distributedlock.store.etcd;

import org.jspecify.annotations.NullMarked;
