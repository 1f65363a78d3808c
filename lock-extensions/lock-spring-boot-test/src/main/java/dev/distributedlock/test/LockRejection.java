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
package dev.distributedlock.test;

import java.time.Duration;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockKey;

/**
 * A lock that the application requested but did not acquire.
 *
 * @param name the name of the lock
 * @param key the identity of the lock
 * @param failure the reason
 * @param waited how long the caller waited for it
 */
public record LockRejection(String name, LockKey key, DistributedLockException failure, Duration waited) {

	@Override
	public String toString() {
		return "'" + this.key.value() + "' (" + this.failure.getClass().getSimpleName() + ")";
	}

}
