/**
 * Locks in Cassandra, over a {@code CqlSession} that may be the application's own: a
 * table with a row for each lock, whose column {@code value} is its
 * {@linkplain dev.distributedlock.store.record.RecordLockStore record}.
 * <ul>
 * <li><b>Exclusion</b>: a lightweight transaction, on which a majority of the replicas
 * agrees, writes only if the row still has the version that was seen.</li>
 * <li><b>Expiry</b>: by the instances, as for all records. The servers remove a row two
 * days after its last write.</li>
 * <li><b>Token</b>: 1024 times the version, which rises with each write and follows the
 * clock of the instance in ms, at most a second behind.</li>
 * </ul>
 * <b>Not guaranteed:</b> a server that loses power also loses the writes that are not yet
 * on disk, by default those of the last ten seconds, and may then agree to a second
 * holder. {@code commitlog_sync: batch} prevents this.
 */
@NullMarked
package dev.distributedlock.store.cassandra;

import org.jspecify.annotations.NullMarked;
