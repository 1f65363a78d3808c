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
 * DistributedLockAdvisor       selects the locked methods, and the kind of call by their return type:
 *   BlockingCall               until the method has returned
 *   JobCalls                   the same for scheduled jobs, through JobLocks
 *   StageCall                  until its stage is complete; on an event loop, PublisherCall
 *   PublisherCall              until the subscription has ended; LocksOfSubscription
 *   CoroutineCall              until the coroutine has ended: suspending functions and flows,
 *                              through PublisherCall; LeasesOfCoroutine
 *   TransactionLockAdvisor     until its transaction has ended; TransactionLine
 * DetachedCall                 a call that continues after its proxy has returned
 * ArgumentValidation               puts argument validation before the lock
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
