/**
 * Locks in ZooKeeper, over a {@code CuratorFramework} that may be the application's own.
 * It uses only the connection of Curator, without recipes and retries. The node
 * {@code <root>/locks/<key>} has the
 * {@linkplain dev.distributedlock.store.record.RecordLockStore record} of a lock while it
 * is held or waited for. Its child {@code room} is the
 * {@linkplain dev.distributedlock.store.record.WaitingRoom waiting room}.
 * <ul>
 * <li><b>Exclusion</b>: a transaction writes only if it is still the same node, with the
 * data version that was seen.</li>
 * <li><b>Expiry</b>: by the instances, as for all records. No node is ephemeral, so the
 * end of a session loses no lock.</li>
 * <li><b>Token</b>: 1024 times the {@code zxid}, which rises over all nodes and
 * restarts.</li>
 * </ul>
 * <b>Not guaranteed:</b> tokens fall if the ensemble is restored from an old snapshot.
 * Set a token offset then.
 */
@NullMarked
package dev.distributedlock.store.zookeeper;

import org.jspecify.annotations.NullMarked;
