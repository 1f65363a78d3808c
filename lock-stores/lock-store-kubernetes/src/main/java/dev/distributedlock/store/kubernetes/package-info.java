/**
 * Locks in Leases ({@code coordination.k8s.io/v1}) of a Kubernetes API server. The Lease
 * {@code <prefix>-<digest of the key>} has the
 * {@linkplain dev.distributedlock.store.record.RecordLockStore record} of a lock in an
 * annotation, and exists while the lock is held or waited for.
 * <ul>
 * <li><b>Exclusion</b>: the API server writes only if the Lease still has the {@code uid}
 * and the {@code resourceVersion} that were seen.</li>
 * <li><b>Expiry</b>: by the instances, as for all records. Kubernetes never expires a
 * Lease, and {@code spec.holderIdentity} is only written for display.</li>
 * <li><b>Token</b>: 1024 times the {@code resourceVersion}, which is the revision of the
 * cluster's etcd.</li>
 * </ul>
 * <b>Not guaranteed:</b> tokens fall in a new cluster, and after etcd is restored from a
 * snapshot. Set a token offset then. Instances that use different namespaces or clusters
 * do not exclude each other.
 */
@NullMarked
package dev.distributedlock.store.kubernetes;

import org.jspecify.annotations.NullMarked;
