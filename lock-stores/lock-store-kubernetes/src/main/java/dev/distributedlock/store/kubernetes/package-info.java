/**
 * Locks in Leases ({@code coordination.k8s.io/v1}) of a Kubernetes API server. The Lease
 * {@code <prefix>-<digest of the key>} contains the
 * {@linkplain dev.distributedlock.store.record.RecordLockStore record} of a lock in an
 * annotation, and exists while the lock is held or has waiters.
 * <ul>
 * <li><b>Exclusion</b>: the API server writes only if the Lease still has the expected
 * {@code uid} and {@code resourceVersion}.</li>
 * <li><b>Expiry</b>: enforced by the application instances, as in all record stores.
 * Kubernetes never expires a Lease, and {@code spec.holderIdentity} is only written for
 * display.</li>
 * <li><b>Token</b>: 1024 times the {@code resourceVersion}, which is the revision of the
 * cluster's etcd.</li>
 * </ul>
 * <b>Not guaranteed:</b> tokens decrease in a new cluster, and after etcd is restored
 * from a snapshot. Set a token offset in that case. There is no mutual exclusion between
 * instances that use different namespaces or clusters.
 */
@NullMarked
package dev.distributedlock.store.kubernetes;

import org.jspecify.annotations.NullMarked;
