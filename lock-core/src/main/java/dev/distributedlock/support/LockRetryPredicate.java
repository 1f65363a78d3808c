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
package dev.distributedlock.support;

import java.util.function.Predicate;

import dev.distributedlock.DistributedLockException;

/**
 * Accepts the lock exceptions that are {@linkplain DistributedLockException#isRetryable()
 * retryable}, for libraries that take a predicate, such as Resilience4j. An application's
 * own exception is not accepted, whatever its cause, because work may have been done.
 * Thread-safe.
 */
public final class LockRetryPredicate implements Predicate<Throwable> {

	@Override
	public boolean test(Throwable failure) {
		return failure instanceof DistributedLockException lock && lock.isRetryable();
	}

}
