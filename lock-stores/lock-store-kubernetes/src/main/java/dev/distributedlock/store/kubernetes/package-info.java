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
 * cluster's etcd. From 2<sup>51</sup> on, each further version adds one token. The probe
 * fails if the version is not a number, or exceeds about 2.3 &times;
 * 10<sup>18</sup>.</li>
 * </ul>
 * <b>Not guaranteed:</b> tokens decrease in a new cluster, and after etcd is restored
 * from a snapshot. Set a token offset in that case. There is no mutual exclusion between
 * instances that use different namespaces or clusters.
 */
@NullMarked
package dev.distributedlock.store.kubernetes;

import org.jspecify.annotations.NullMarked;
