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
 * Locks in Consul, using an agent's HTTP API. The key
 * {@code <prefix>/<key-prefix>/locks/<key>} contains the
 * {@linkplain dev.distributedlock.store.record.RecordLockStore record} of a lock while
 * the lock is held or has waiters. Its
 * {@linkplain dev.distributedlock.store.record.WaitingRoom waiting room} is stored under
 * {@code <prefix>/<key-prefix>/waiters/<key>/}.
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
