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
package dev.distributedlock.internal.call;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import org.jspecify.annotations.Nullable;

/**
 * Grants single locks to a {@link LockSequence}: the engine, or a
 * {@link DecoratedRegistry}.
 */
public interface LockSource {

	/**
	 * Acquires a lock for the current thread, which is the call.
	 * @param request what to lock
	 * @param waitLimit the upper limit for the wait time, {@code null} for none
	 * @return the lease, which is {@code null} only for a mock
	 */
	@Nullable LockLease acquire(LockRequest request, @Nullable Duration waitLimit);

	/**
	 * Acquires a lock for a call, whichever thread asks for it.
	 * @param request what to lock
	 * @param waitLimit the upper limit for the wait time, {@code null} for none
	 * @param call the call
	 * @return the stage, which is {@code null} only for a mock
	 */
	@Nullable CompletionStage<LockLease> acquireAsync(LockRequest request, @Nullable Duration waitLimit, Call call);

}
