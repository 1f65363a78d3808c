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
 * Startup checks for locks that cannot work, or that are likely to behave unexpectedly.
 *
 * <pre>
 * LockStartupChecks         the bean: runs all checks and throws the errors that they collected
 *   ProxyRules              rejects classes and bean definitions that no proxy can lock
 *   InterceptionCheck              rejects methods whose calls do not reach the lock
 *   StoreSupportCheck       rejects locks that the store does not support
 *   TransactionAdviceCheck  rejects locks in transactions that would begin too late
 *   LockTimesCheck          rejects durations that contradict each other
 *   JobsCheck               rejects jobs that would skip each other
 *   CallersReport           warns about listeners that skip, and responses that are sent before the release
 *   LookalikeLocks          rejects declarations that look like one lock, but are two, or warns about them
 *   SelfInvocations         rejects calls that bypass the proxy without any lock, and warns about doubtful ones
 *     SelfCallSearch        follows the bean from each method that others can call, as an Invocation
 *     LocksInCode           finds the Protection under which a call runs
 *     BeanCode              reads class files into MethodCode, with CallRecorder and Operands
 * </pre>
 */
@Internal
@NullMarked
package dev.distributedlock.interceptor.validation;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.NullMarked;
