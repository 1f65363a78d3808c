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
package dev.distributedlock.event;

import java.time.Duration;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockKey;

/**
 * Published when a lock is not granted. The exception type indicates the reason: busy
 * ({@link dev.distributedlock.LockBusyException}), interrupted, store failure
 * ({@link dev.distributedlock.LockStoreException}) or shutdown.
 *
 * @param name the name of the lock
 * @param key the identity of the lock
 * @param waited the time from the call to the failure
 * @param failure the reason; the caller gets a separate exception of the same type
 */
public record LockNotAcquiredEvent(String name, LockKey key, Duration waited, DistributedLockException failure) {
}
