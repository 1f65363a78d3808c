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
 * Runs calls to locked methods.
 *
 * <pre>
 * DistributedLockAdvisor     selects the locked methods, and the kind of call by their return type:
 *   BlockingCall             until the method has returned
 *   JobCalls                 the same for scheduled jobs, through JobLocks
 *   StageCall                until its stage is complete; on an event loop, PublisherCall
 *   PublisherCall            until the subscription has ended
 *   CoroutineCall            suspending functions and flows, through PublisherCall
 *   TransactionLockAdvisor   until its transaction has ended
 *
 * Publishers and coroutines
 *
 * LocksOfSubscription        the locks, until the work or a cancellation takes them over
 * PublishedWork              the method under its locks, as a publisher
 * DetachedCall               calls the method after its proxy has returned
 * CallerBoundary             hides the locks from the operators of the caller
 * OwnStreams                 finds the stream that a call would wait for
 * LockedFlows                converts between flows and publishers
 * CoroutineAdvisor           keeps a function in its call, inside the transaction advice
 *
 * Transactions
 *
 * InterceptedTransactions, ReactiveLockTransactions    what a call asks about them
 * TransactionLine, TransactionLocking, RowLocks        transaction-scoped locks
 * TransactionLockReporter, TransactionLockMeters       their events and meters
 *
 * The chain of advice
 *
 * AdviceOrder, ArgumentValidation, NestedProxies       what runs outside and inside the lock
 * </pre>
 *
 * The registry's LockSequence acquires the locks of a call. A blocking call uses it
 * through the LockTemplate, as LockOperations does.
 */
@Internal
@NullMarked
package dev.distributedlock.interceptor.call;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
