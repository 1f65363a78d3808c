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
 * The locks of one call: their acquisition order, thread binding and release.
 *
 * <pre>
 * Call                       one call: its parent (Enclosing), leases, transaction (CallTransaction) and state
 * LeaseAccess                which leases it may use for a key
 * CallParts                  which of its work the release waits for
 * DelayedCancellation, ReturnedStage, Publishers    work that outlasts its caller or its result
 *
 * CallContext                the leases and the call of the current thread
 * ThreadLeases, LeaseChain   the list behind it, with the LeaseOrigin of each entry
 * Frame, Emission            where a thread runs code of another call, which hides entries
 *
 * LockSequence, AsyncLockSequence, LockBatches      acquire the locks of a call, all or none
 * LockSource, DecoratedRegistry                     lead to the engine, directly or past a decorator
 * LeaseGroup, CommandGroup, LockLosses              release them, and report losses
 *
 * LeaseEnding, LeaseThreads, LeaseReports           what the library's leases offer beyond LockLease
 * </pre>
 */
@Internal
@NullMarked
package dev.distributedlock.internal.call;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
