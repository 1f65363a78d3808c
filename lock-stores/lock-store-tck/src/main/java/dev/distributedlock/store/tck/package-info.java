/**
 * The contract of {@link dev.distributedlock.store.LockBackend} as tests. The test class
 * of a store extends {@link dev.distributedlock.store.tck.LockBackendContract} and
 * implements the contract of each capability that the store declares.
 */
@NullMarked
package dev.distributedlock.store.tck;

import org.jspecify.annotations.NullMarked;
