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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.concurrent.Futures;
import org.jspecify.annotations.Nullable;

/**
 * Acquires the locks of a {@link LockSequence} without blocking a thread. Each step
 * acquires a batch of locks, or one lock.
 */
// Steps run one at a time, each started by the completion of the previous one. Only the
// cancellation of the result may happen at any moment. Each step checks for it, and a
// grant that arrives later is released.
final class AsyncLockSequence {

	private final LockSequence sequence;

	private final LockBatches batches;

	private final Call call;

	/**
	 * Presized for all leases, because an allocation after a grant could run out of
	 * memory.
	 */
	private final List<LockLease> leases;

	private final LeaseGroup acquired;

	private final CompletableFuture<LeaseGroup> result;

	/** The number of steps that were requested and have not returned. */
	private final AtomicInteger steps = new AtomicInteger();

	AsyncLockSequence(LockSequence sequence, Call call) {
		this.sequence = sequence;
		this.call = call;
		int locks = sequence.requests().size();
		this.batches = (locks > 1) ? sequence.batches(call) : LockBatches.NONE;
		// Deadlock detection reads them on another thread.
		this.leases = Collections.synchronizedList(new ArrayList<>(locks));
		call.acquired = this.leases;
		this.acquired = new LeaseGroup(this.leases);
		this.result = sequence.startResult();
	}

	CompletableFuture<LeaseGroup> start() {
		next();
		return this.result;
	}

	// A lock that is re-entered is granted within its step. The next step then runs in
	// this loop, because thousands of nested steps would overflow the stack.
	private void next() {
		if (this.steps.getAndIncrement() > 0) {
			return;
		}
		do {
			try {
				takeNextStep();
			}
			// Nothing else would release the locks or complete the result.
			catch (Throwable ex) {
				fail(ex);
			}
		}
		while (this.steps.decrementAndGet() > 0);
	}

	private void takeNextStep() {
		if (this.leases.size() == this.sequence.requests().size()) {
			finish();
			return;
		}
		LockRequest request = this.sequence.requests().get(this.leases.size());
		Duration left = this.sequence.nextWaitTime(request);
		if (this.batches != LockBatches.NONE && this.batches.acquireAsync(this.leases, this.result, this::stepEnded)) {
			return;
		}
		CompletionStage<LockLease> attempt = this.sequence.send(request, left, this.call);
		try {
			CompletionStage<LeaseGroup> cancellation = this.result;
			cancellation.whenComplete((held, failure) -> attempt.toCompletableFuture().cancel(true));
			attempt.whenComplete(this::attempted);
		}
		// Registering the actions may run out of memory.
		catch (RuntimeException | Error ex) {
			giveUp(attempt.toCompletableFuture(), ex);
			throw ex;
		}
	}

	/**
	 * Cancels an attempt whose outcome nothing would process. A lease that it already has
	 * is released with the others.
	 */
	private void giveUp(CompletableFuture<LockLease> attempt, Throwable cause) {
		if (!attempt.completeExceptionally(cause) && !attempt.isCompletedExceptionally()) {
			LockLease lease = attempt.join();
			if (lease != null && !this.leases.contains(lease)) {
				this.leases.add(lease);
			}
		}
	}

	private void finish() {
		if (this.leases.size() == 1) {
			handOver(this::use);
			return;
		}
		this.acquired.restartFixedLeasesAsync().whenComplete((done, failure) -> {
			if (failure != null) {
				fail(Futures.unwrapCompletion(failure));
			}
			else {
				handOver(this::use);
			}
		});
	}

	/** The first lease may have expired by the time the last lock is granted. */
	private void use() {
		LockBusyException lost = this.acquired.lostBeforeUse();
		if (lost != null) {
			if (!this.result.isDone() && this.sequence.isTimeLeft()) {
				releaseUnused(lost, this::startAgain);
			}
			else {
				fail(lost);
			}
		}
		else if (!this.result.complete(this.acquired)) {
			fail(new CancellationException());
		}
	}

	private void startAgain() {
		this.leases.clear();
		next();
	}

	/** Runs a step that completes the result, and so runs code of the caller. */
	private void handOver(Runnable step) {
		try {
			step.run();
		}
		catch (RuntimeException | Error failure) {
			// Completing the result can throw if one of the caller's actions fails. The
			// caller has the locks then, and other actions may use them.
			boolean completed = this.result.isDone() && !this.result.isCompletedExceptionally();
			if (!completed || this.result.join() != this.acquired) {
				releaseUnused(failure, () -> this.result.completeExceptionally(failure));
			}
		}
	}

	private void attempted(@Nullable LockLease lease, @Nullable Throwable failure) {
		if (lease == null) {
			fail((failure != null) ? Futures.unwrapCompletion(failure)
					: new IllegalStateException("Neither granted nor rejected"));
			return;
		}
		this.leases.add(lease);
		stepEnded(null);
	}

	private void stepEnded(@Nullable Throwable failure) {
		if (failure != null) {
			fail(Futures.unwrapCompletion(failure));
		}
		else if (this.result.isDone()) {
			fail(new CancellationException());
		}
		else {
			next();
		}
	}

	private void fail(Throwable cause) {
		releaseUnused(cause, () -> handOver(() -> this.result.completeExceptionally(cause)));
	}

	/**
	 * Releases all locks and continues. Continues even if the release runs out of memory,
	 * because the caller waits for the result.
	 */
	private void releaseUnused(Throwable cause, Runnable then) {
		try {
			this.acquired.releaseUnusedAsync(cause).whenComplete((done, failure) -> {
				try {
					then.run();
				}
				catch (RuntimeException | Error ex) {
					this.result.completeExceptionally(cause);
				}
			});
		}
		catch (RuntimeException | Error ex) {
			try {
				// No lease is closed twice.
				var ignored = this.acquired.releaseUnusedAsync(cause);
			}
			finally {
				this.result.completeExceptionally(cause);
			}
		}
	}

}
