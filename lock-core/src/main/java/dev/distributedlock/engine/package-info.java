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
 * The engine: waiting, local lines, re-entry, renewal, loss and shutdown, implemented
 * once for all stores. Independent of Spring. Start reading at
 * {@link dev.distributedlock.engine.DefaultLockRegistry}, which describes the path of a
 * call, and at {@code LocalLock}, the state machine of one key.
 * <ul>
 * <li>Assembly: {@code LockRegistryBuilder}, {@code Engine}, {@code LockFactory},
 * {@code Policy}, {@code OwnerIds}, {@code Shutdown}.
 * <li>The caller's side: {@code Acquirer}, {@code ResolvedRequest}, {@code Reentry},
 * {@code Successors}, {@code DefaultLockLease}, {@code WaitLimits}, {@code WakeUpGate},
 * {@code TimedWaits}, {@code ContinuationThreads}.
 * <li>Calls with several locks: {@code BatchPlanner}, {@code Batch},
 * {@code AdaptiveBatchSize}.
 * <li>The state of a key: {@code LockTable}, {@code LocalLock}, {@code Waiter},
 * {@code WaitOutcome}, {@code Bid}, {@code Backoff}, {@code FastPolling}, {@code Grant},
 * {@code HandOver}, {@code CriticalSection}, {@code EffectRunner}.
 * <li>The store's side: {@code AdmissionControl}, {@code CommandSender},
 * {@code StoreGateway}, {@code StoreEventHandler}, {@code OutageTracker}.
 * <li>Background work: {@code Heartbeat}, {@code LockMaintenance}, {@code LeaseRenewer},
 * {@code PendingReleases}.
 * <li>Deadlocks: {@code DeadlockDetector}, {@code DistributedDeadlockDetector},
 * {@code WaitForGraph}, {@code WaitForEdge}, {@code PoolDeadlockDetector}.
 * <li>Events and messages: {@code EventDispatcher}, {@code LoggingListener},
 * {@code LockMessages}, {@code Rejections}.
 * </ul>
 */
@NullMarked
package dev.distributedlock.engine;

import org.jspecify.annotations.NullMarked;
