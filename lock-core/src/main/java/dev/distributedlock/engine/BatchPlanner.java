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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.LockBatches;
import dev.distributedlock.internal.call.LockSequence;
import org.jspecify.annotations.Nullable;

/**
 * Decides which locks of one call form the next {@link Batch}.
 */
final class BatchPlanner implements LockBatches {

	/*-
	 * A batch ends before a lock that the caller may re-enter, or that another caller in
	 * this instance holds or wants. The sequence acquires that lock individually, as it
	 * does the lock at which a batch was rejected. After every batch, each call therefore
	 * either advances or waits in lock order, so calls cannot livelock.
	 *
	 * Callers that do not wait need more care. If two batches each get one of two common
	 * locks, both calls would fail, although one of them would succeed if the locks were
	 * acquired one after another. Such a call therefore acquires its first lock
	 * individually, which breaks the tie between calls with the same keys. If a later
	 * lock is rejected, the call retries it, because the other batch needs a round trip
	 * to release that lock.
	 */

	private static final int REPETITIONS = 2;

	private final LockTable locks;

	private final AdmissionControl admission;

	private final WakeUpGate gate;

	private final Function<List<ResolvedRequest>, Batch> batches;

	private final Acquirer acquirer;

	private final AdaptiveBatchSize batchSize;

	private final LockSequence sequence;

	private final Call caller;

	/** The position of the lock at which the last batch was rejected, or -1. */
	private int rejectedAt = -1;

	/** The number of retries for that lock. */
	private int repeated;

	BatchPlanner(LockTable locks, AdmissionControl admission, WakeUpGate gate,
			Function<List<ResolvedRequest>, Batch> batches, Acquirer acquirer, AdaptiveBatchSize batchSize,
			LockSequence sequence, Call caller) {
		this.locks = locks;
		this.admission = admission;
		this.gate = gate;
		this.batches = batches;
		this.acquirer = acquirer;
		this.batchSize = batchSize;
		this.sequence = sequence;
		this.caller = caller;
	}

	@Override
	public boolean acquire(List<LockLease> leases) {
		Thread thread = Thread.currentThread();
		int from = leases.size();
		Batch batch = thread.isInterrupted() ? null : plan(from, thread);
		if (batch != null) {
			batch.acquire(leases);
			ended(batch, from, leases.size());
		}
		return batch != null;
	}

	@Override
	public boolean acquireAsync(List<LockLease> leases, CompletionStage<?> call,
			Consumer<@Nullable Throwable> effects) {
		int from = leases.size();
		Batch batch = plan(from, /* thread= */ null);
		if (batch != null) {
			batch.acquireAsync(leases, call, () -> ended(batch, from, leases.size()), effects);
		}
		return batch != null;
	}

	/**
	 * Returns the next batch, or {@code null} if the next lock is acquired individually.
	 */
	private @Nullable Batch plan(int from, @Nullable Thread thread) {
		// Only an individual lock waits for a sleeping store.
		if (!this.gate.tryPass()) {
			return null;
		}
		LockRequest next = this.sequence.requests().get(from);
		if (from != this.rejectedAt) {
			this.repeated = 0;
			// Attempts that wait for admission would only delay those of other callers.
			int size = Math.min(this.batchSize.size(next.name()), this.admission.availablePermits());
			List<ResolvedRequest> calls = calls(from, size, thread);
			if (calls.size() > 1 && (from > 0 || calls.stream().noneMatch(ResolvedRequest::triesOnce))) {
				return this.batches.apply(calls);
			}
		}
		else if (from > 0 && left(next).isZero() && this.repeated++ < REPETITIONS && isUnused(next.key())) {
			return this.batches.apply(List.of(this.acquirer.resolve(next, Duration.ZERO, this.caller, thread)));
		}
		this.rejectedAt = -1;
		this.batchSize.record(next.name(), 1, 0);
		return null;
	}

	private List<ResolvedRequest> calls(int from, int size, @Nullable Thread thread) {
		List<LockRequest> requests = this.sequence.requests();
		List<ResolvedRequest> calls = new ArrayList<>();
		for (LockRequest request : requests.subList(from, Math.min(requests.size(), from + size))) {
			if (!isUnused(request.key())) {
				break;
			}
			calls.add(this.acquirer.resolve(request, left(request), this.caller, thread));
		}
		return calls;
	}

	private boolean isUnused(LockKey key) {
		return !this.locks.isWanted(key) && this.caller.access(key).all(key).isEmpty();
	}

	private Duration left(LockRequest request) {
		return Objects.requireNonNull(this.sequence.left(request));
	}

	private void ended(Batch batch, int from, int to) {
		int wasted = batch.sent() - (to - from);
		this.batchSize.record(this.sequence.requests().get(from).name(), to - from, wasted);
		this.rejectedAt = (wasted > 0) ? to : -1;
		if (wasted > 0) {
			batch.throwIfFailed(left(this.sequence.requests().get(to)).isZero());
		}
	}

}
