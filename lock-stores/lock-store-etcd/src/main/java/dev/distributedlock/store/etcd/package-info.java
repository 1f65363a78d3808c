/**
 * Locks in etcd, over a jetcd {@code Client} that may be the application's own. The key
 * {@code <prefix>/locks/<key>} has the
 * {@linkplain dev.distributedlock.store.record.RecordLockStore record} of a lock while it
 * is held or waited for. Its {@linkplain dev.distributedlock.store.record.WaitingRoom
 * waiting room} is below {@code <prefix>/waiters/<key>/}.
 * <ul>
 * <li><b>Exclusion</b>: a transaction writes only if the key still has the modification
 * revision that was seen.</li>
 * <li><b>Expiry</b>: by the instances, as for all records. No leases of etcd are
 * used.</li>
 * <li><b>Token</b>: 1024 times the revision of the cluster.</li>
 * </ul>
 * <b>Not guaranteed:</b> tokens fall if the cluster is restored from a snapshot. Set a
 * token offset then.
 */
@NullMarked
package dev.distributedlock.store.etcd;

import org.jspecify.annotations.NullMarked;
