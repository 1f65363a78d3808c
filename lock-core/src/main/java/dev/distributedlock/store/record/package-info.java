/**
 * Locks as one record each. {@code LockRecord} decides about holders, the queue and
 * tokens.
 * <p>
 * A server that can replace a small value by compare-and-set only implements
 * {@link dev.distributedlock.store.record.RecordStore}, and
 * {@link dev.distributedlock.store.record.RecordLockStore} does the rest. Stores that
 * decide under a mutex, in a transaction or in a log use {@code LockRecord} themselves.
 */
@NullMarked
package dev.distributedlock.store.record;

import org.jspecify.annotations.NullMarked;
