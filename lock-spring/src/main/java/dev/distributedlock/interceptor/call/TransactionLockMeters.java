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
package dev.distributedlock.interceptor.call;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Counts the attempts to acquire transaction-scoped locks. These do not reach a
 * {@link dev.distributedlock.LockListener}, which expects a lease and its end.
 */
@FunctionalInterface
public interface TransactionLockMeters {

	/** For applications without meters. */
	TransactionLockMeters NONE = (name, waited, failure) -> {
	};

	/**
	 * Counts an attempt.
	 * @param name the name of the lock
	 * @param waited how long the attempt took
	 * @param failure why the lock was not acquired, {@code null} if it was
	 */
	void attemptedInTransaction(String name, Duration waited, @Nullable Throwable failure);

}
