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
 * Locks that are granted by a quorum of independent stores: the algorithm known as
 * Redlock.
 * <ul>
 * <li>Exclusion: two majorities of the same stores have a store in common, which grants
 * the lock to only one of them.</li>
 * <li>Expiry: each store frees its part when the lease expires. A grant is valid for the
 * duration of the lease, counted from before the first store was asked.</li>
 * <li>Token: the largest token that a store of the majority returned, written back to a
 * majority unless all of them returned the same one. The next majority contains a store
 * that knows it, so tokens rise.</li>
 * <li>Order: none. Waiting callers poll.</li>
 * </ul>
 * Not guaranteed: a store that loses its grants (in a restart without its latest writes,
 * or a failover to a replica that lacks them) may vote twice within one lease. Such a
 * store must not vote until the longest lease has passed; see
 * {@link dev.distributedlock.store.redlock.RedlockLockStore.Member#mayVote()}. A store
 * that is itself replicated asynchronously must not be a member. The stores' clocks may
 * be wrong, but must not run at rates that differ by more than the drift margin. Permits
 * are not supported, because with five permits on each of five stores, six owners could
 * have three votes each.
 */
@NullMarked
package dev.distributedlock.store.redlock;

import org.jspecify.annotations.NullMarked;
