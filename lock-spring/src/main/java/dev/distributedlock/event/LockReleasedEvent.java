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

import dev.distributedlock.LockKey;

/**
 * Published when a holder releases its lock. A lock that was lost before its release
 * publishes a {@link dev.distributedlock.LockLostEvent} instead.
 *
 * @param name the name of the lock
 * @param key the identity of the lock
 * @param token the fencing token of the grant
 * @param held the time from the grant to the release
 * @param confirmed whether the store confirmed the release; if not, the lock becomes
 * available when its lease expires
 */
public record LockReleasedEvent(String name, LockKey key, long token, Duration held, boolean confirmed) {
}
