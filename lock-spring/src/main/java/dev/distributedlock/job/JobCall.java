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
package dev.distributedlock.job;

import java.util.Optional;
import java.util.function.Function;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.call.LeaseGroup;
import org.jspecify.annotations.Nullable;

/**
 * The advice chain of a job, from the lock advice inward.
 */
public final class JobCall {

	private static final ThreadLocal<Boolean> acquiring = new ThreadLocal<>();

	private final LockKey key;

	private final Function<LockRequest, LeaseGroup> locks;

	private final Function<LockKey, Optional<LockHolder>> holders;

	private final Body body;

	private final @Nullable Object skipped;

	/**
	 * Creates an instance.
	 * @param key the lock of the job
	 * @param locks acquires a lock for the current thread
	 * @param holders looks up the holder of a lock; empty if it is free or not known
	 * @param body calls the method
	 * @param skipped the result of a skipped call
	 */
	public JobCall(LockKey key, Function<LockRequest, LeaseGroup> locks,
			Function<LockKey, Optional<LockHolder>> holders, Body body, @Nullable Object skipped) {
		this.key = key;
		this.locks = locks;
		this.holders = holders;
		this.body = body;
		this.skipped = skipped;
	}

	LockKey key() {
		return this.key;
	}

	Function<LockKey, Optional<LockHolder>> holders() {
		return this.holders;
	}

	Body body() {
		return this.body;
	}

	@Nullable Object skipped() {
		return this.skipped;
	}

	/**
	 * Returns whether the current thread acquires a lock for a job. If that lock stays
	 * busy, the job is skipped, and no caller fails.
	 * @return {@code true} during the acquisition, including the calls to listeners
	 */
	public static boolean isAcquiring() {
		return acquiring.get() != null;
	}

	LeaseGroup acquire(LockRequest request) {
		acquiring.set(true);
		try {
			return this.locks.apply(request);
		}
		finally {
			acquiring.remove();
		}
	}

	/** The method of a job, with the advice that is inside its lock. */
	@FunctionalInterface
	public interface Body {

		/**
		 * Calls the method.
		 * @return its result
		 * @throws Throwable any exception thrown by the method
		 */
		@Nullable Object proceed() throws Throwable;

	}

}
