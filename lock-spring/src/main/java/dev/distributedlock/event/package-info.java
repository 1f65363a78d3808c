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
 * Lock events as Spring application events:
 * {@link dev.distributedlock.event.LockAcquiredEvent},
 * {@link dev.distributedlock.event.LockNotAcquiredEvent},
 * {@link dev.distributedlock.event.LockReleasedEvent},
 * {@link dev.distributedlock.event.LockRenewalFailedEvent} and
 * {@link dev.distributedlock.LockLostEvent}.
 *
 * <pre>
 * &#64;EventListener
 * void alert(LockLostEvent loss) { ... }
 * </pre>
 * <p>
 * Events are delivered in the order in which they occurred, on a dedicated thread.
 * Listeners may therefore be slow or fail without affecting the locks, but they see none
 * of the context (transaction, security, MDC) of the originating thread. Events without a
 * listener are not created. Code that must react synchronously, and that returns quickly,
 * should implement {@link dev.distributedlock.LockListener}.
 */
@NullMarked
package dev.distributedlock.event;

import org.jspecify.annotations.NullMarked;
