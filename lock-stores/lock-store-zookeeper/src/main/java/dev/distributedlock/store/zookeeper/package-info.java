/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
/**
 * Locks in ZooKeeper, using a {@code CuratorFramework} that can be shared with the
 * application. Only Curator's connection is used, not its recipes or retries. The node
 * {@code <root>/<key-prefix>/locks/<key>} contains the
 * {@linkplain dev.distributedlock.store.record.RecordLockStore record} of a lock while
 * the lock is held or has waiters. Its child {@code room} is the
 * {@linkplain dev.distributedlock.store.record.WaitingRoom waiting room}. The data of
 * {@code locks} is an estimate of the size of a listing, because a response that exceeds
 * {@code jute.maxbuffer} would disconnect the client.
 * <ul>
 * <li><b>Exclusion</b>: a transaction writes only if the node has not been recreated and
 * still has the expected data version.</li>
 * <li><b>Expiry</b>: enforced by the application instances, as in all record stores. No
 * node is ephemeral, so locks survive session expiration.</li>
 * <li><b>Token</b>: 1024 times the {@code zxid}, which increases across all nodes and
 * across restarts.</li>
 * </ul>
 * <b>Not guaranteed:</b> tokens decrease if the ensemble is restored from an old
 * snapshot. Set a token offset in that case.
 */
@NullMarked
package dev.distributedlock.store.zookeeper;

import org.jspecify.annotations.NullMarked;
