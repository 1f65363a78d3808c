/**
 * Locks in Consul, over the HTTP interface of an agent. The key
 * {@code <prefix>/locks/<key>} has the
 * {@linkplain dev.distributedlock.store.record.RecordLockStore record} of a lock while it
 * is held or waited for. Its {@linkplain dev.distributedlock.store.record.WaitingRoom
 * waiting room} is below {@code <prefix>/waiters/<key>/}.
 * <ul>
 * <li><b>Exclusion</b>: a transaction writes only if the key still has the modify index
 * that was seen.</li>
 * <li><b>Expiry</b>: by the instances, as for all records. No sessions are used.</li>
 * <li><b>Token</b>: 1024 times the index of the cluster.</li>
 * </ul>
 * <b>Not guaranteed:</b> tokens fall if a new cluster is restored from a snapshot. Set a
 * token offset then.
 */
@NullMarked
package dev.distributedlock.store.consul;

import org.jspecify.annotations.NullMarked;
