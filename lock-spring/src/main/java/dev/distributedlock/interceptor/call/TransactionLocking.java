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
import java.util.Collection;

import dev.distributedlock.LockKey;

/**
 * Acquires locks that are scoped to the current thread's transaction.
 */
@FunctionalInterface
public interface TransactionLocking {

	/**
	 * Acquires locks until the end of the transaction.
	 * @param keys the identities of the locks
	 * @param wait the maximum time to wait for all of them together, zero to try once
	 * @return {@code false} if another transaction held one of them for the whole time;
	 * the locks acquired so far are kept
	 * @throws InterruptedException if the thread is interrupted while it waits
	 * @throws IllegalStateException if there is no transaction
	 */
	boolean lock(Collection<LockKey> keys, Duration wait) throws InterruptedException;

}
