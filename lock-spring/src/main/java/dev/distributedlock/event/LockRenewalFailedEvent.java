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
 * Published when an attempt to renew a lease fails. Renewal is retried while the lease is
 * valid; if no attempt succeeds before it expires, the lock is lost.
 *
 * @param name the name of the lock
 * @param key the identity of the lock
 * @param token the fencing token of the grant
 * @param remaining the remaining lease time
 * @param failure the failure reported by the store
 */
public record LockRenewalFailedEvent(String name, LockKey key, long token, Duration remaining, Throwable failure) {
}
