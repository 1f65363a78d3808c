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
 * The API for distributed locks, independent of Spring and of any particular store.
 * <p>
 * Start with {@link dev.distributedlock.LockOperations}, which runs a callback under a
 * lock, or with {@link dev.distributedlock.LockRegistry}, which acquires a lock and
 * leaves the release to the caller. Both take a {@link dev.distributedlock.LockRequest}
 * that describes what to lock and how long to wait. With the Spring Boot starter, both
 * can be injected, and the {@code @DistributedLock} annotation is the declarative
 * alternative.
 * <p>
 * A {@link dev.distributedlock.LockLease} represents a held lock and provides its fencing
 * token. {@link dev.distributedlock.LockContext} returns the leases of the current
 * thread.
 * <p>
 * Lock failures are subclasses of {@link dev.distributedlock.DistributedLockException}.
 * To observe locks, use {@link dev.distributedlock.LockListener} and
 * {@link dev.distributedlock.LockMonitor}.
 */
@NullMarked
package dev.distributedlock;

import org.jspecify.annotations.NullMarked;
