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
package dev.distributedlock.idempotency;

import java.util.Optional;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.idempotency.Claim.StoredResult;
import dev.distributedlock.idempotency.IdempotentCalls.Outcomes;
import dev.distributedlock.interceptor.call.RowLocks.RowReporter;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * A repeated call, whose advice runs around the stored result instead of the method.
 */
final class Replay {

	private final StoredResult known;

	private final @Nullable String mismatch;

	private final IdempotentMethod method;

	private final ResultJson json;

	private final Outcomes outcomes;

	/** Volatile, because advice may continue the call on another thread. */
	private volatile boolean replayed;

	private volatile @Nullable DistributedLockException refusal;

	/**
	 * Creates a replay.
	 * @param mismatch what differed in the first call, empty if nothing did
	 */
	Replay(StoredResult known, Optional<String> mismatch, IdempotentMethod method, ResultJson json, Outcomes outcomes) {
		this.known = known;
		this.mismatch = mismatch.orElse(null);
		this.method = method;
		this.json = json;
		this.outcomes = outcomes;
	}

	@Nullable Object proceed(MethodInvocation call, LockRequest row, RowReporter reporter) throws Throwable {
		Object result;
		try {
			result = MethodBodyAdvisor.proceed(call, (body) -> repeat(row, reporter));
		}
		catch (Exception ex) {
			throwIfRefused();
			throw ex;
		}
		throwIfRefused();
		// The advice has allowed the call, but must not change its own result again.
		return (this.replayed && StoredRequests.hasAdvisedResult(this.known.request()))
				? this.json.read(this.method, this.known.json()) : result;
	}

	/**
	 * Advice that handles all exceptions would hide that the first call may have
	 * succeeded.
	 */
	private void throwIfRefused() {
		DistributedLockException refused = this.refusal;
		if (refused != null) {
			throw refused;
		}
	}

	private @Nullable Object repeat(LockRequest row, RowReporter reporter) {
		if (this.mismatch != null) {
			reporter.rejected(row, this.mismatch);
			throw refuse(new IdempotencyMismatchException(this.method.name(),
					Redelivery.prevent(this.method, "its key was used for a different call", null)));
		}
		try {
			Object result = this.json.read(this.method, this.known.json());
			this.replayed = true;
			this.outcomes.add(this.method.name(), "repeated", 1);
			reporter.replayed(row);
			return result;
		}
		catch (ResultNotReplayableException ex) {
			throw refuse(new ResultNotReplayableException(this.method.name(),
					Redelivery.prevent(this.method, "the result of its first call cannot be replayed", ex.getCause())));
		}
	}

	private DistributedLockException refuse(DistributedLockException refused) {
		this.refusal = refused;
		this.outcomes.add(this.method.name(), "rejected", 1);
		return refused;
	}

}
