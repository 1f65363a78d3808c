/**
 * The contract of {@link dev.distributedlock.store.LockStore} as tests. The test class
 * for a lock store extends {@link dev.distributedlock.store.tck.LockStoreContract} and
 * implements the contract of each capability that the lock store declares.
 */
@NullMarked
package dev.distributedlock.store.tck;

import org.jspecify.annotations.NullMarked;
