/**
 * Support for stores that keep one record per lock. {@code LockRecord} manages the
 * holders, the queue and tokens.
 * <p>
 * A server that can replace a small value by compare-and-set only has to implement
 * {@link dev.distributedlock.store.record.RecordStore}, and
 * {@link dev.distributedlock.store.record.RecordLockStore} does the rest. Stores that
 * decide under a mutex, in a transaction or in a log use {@code LockRecord} directly.
 */
@NullMarked
package dev.distributedlock.store.record;

import org.jspecify.annotations.NullMarked;
