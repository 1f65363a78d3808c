/**
 * Locks in Consul, using an agent's HTTP API. The key {@code <prefix>/locks/<key>}
 * contains the {@linkplain dev.distributedlock.store.record.RecordLockStore record} of a
 * lock while the lock is held or has waiters. Its
 * {@linkplain dev.distributedlock.store.record.WaitingRoom waiting room} is stored under
 * {@code <prefix>/waiters/<key>/}.
 * <ul>
 * <li><b>Exclusion</b>: a transaction writes only if the key still has the expected
 * modify index.</li>
 * <li><b>Expiry</b>: enforced by the application instances, as in all record stores.
 * Consul sessions are not used.</li>
 * <li><b>Token</b>: 1024 times the cluster index.</li>
 * </ul>
 * <b>Not guaranteed:</b> tokens decrease if a new cluster is restored from a snapshot.
 * Set a token offset in that case.
 */
@NullMarked
package dev.distributedlock.store.consul;

import org.jspecify.annotations.NullMarked;
