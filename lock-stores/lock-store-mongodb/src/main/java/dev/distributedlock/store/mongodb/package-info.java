/**
 * Locks in MongoDB: a collection with a document for each lock, whose field {@code value}
 * is its {@linkplain dev.distributedlock.store.record.RecordLockStore record}. The field
 * {@code room} is its {@linkplain dev.distributedlock.store.record.WaitingRoom waiting
 * room}.
 * <ul>
 * <li><b>Exclusion</b>: a write takes effect only if the document still has the version
 * that was seen. Writes and reads count only when a majority has them.</li>
 * <li><b>Expiry</b>: by the instances, as for all records.</li>
 * <li><b>Token</b>: 1024 times the version, which rises with each write and is at least
 * the clock of the primary in ms when a lock is granted. A free lock keeps it for a
 * day.</li>
 * </ul>
 * <b>Not guaranteed:</b> tokens fall if the clock of the primary is set back by more than
 * a day.
 */
@NullMarked
package dev.distributedlock.store.mongodb;

import org.jspecify.annotations.NullMarked;
