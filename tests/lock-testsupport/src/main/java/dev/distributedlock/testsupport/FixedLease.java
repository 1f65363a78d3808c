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
package dev.distributedlock.testsupport;

import java.time.Duration;
import java.util.function.Consumer;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostEvent;

/**
 * A lease with a given token that never ends.
 *
 * @param name the name of the lock
 * @param key the identity of the lock
 * @param token the token
 */
public record FixedLease(String name, LockKey key, long token) implements LockLease {

	/**
	 * Creates a lease.
	 * @param name the name of the lock
	 * @param part the part of the key after the name
	 * @param token the token
	 * @return the lease
	 */
	public static FixedLease of(String name, Object part, long token) {
		return new FixedLease(name, LockKey.of(name, part), token);
	}

	@Override
	public boolean isValid() {
		return true;
	}

	@Override
	public void ensureValid() {
	}

	@Override
	public Duration remaining() {
		return Duration.ofHours(1);
	}

	@Override
	public void extend(Duration leaseTime) {
	}

	@Override
	public void onLost(Consumer<LockLostEvent> listener) {
	}

	@Override
	public void close() {
	}

}
