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

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.WaitOutcome.Granted;
import dev.distributedlock.engine.WaitOutcome.Rejected;
import dev.distributedlock.internal.call.CommandGroup;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.hook.HeldPool;
import org.jspecify.annotations.Nullable;

/**
 * Attempts for consecutive locks of one call, which are all sent before the first
 * response arrives. The call keeps the locks before the first one that is rejected.
 */
final class Batch {

	/*-
	 * Each attempt has a tentative Waiter, which neither waits for a holder nor joins the
	 * store's queue. Its grant is confirmed once all earlier ones are, and is released
	 * otherwise. The batch ends when the store has responded to those releases, so the
	 * call holds no later lock when it starts to wait. Listeners are notified only of the
	 * locks that the call keeps.
	 *
	 * Attempts are abandoned after the command timeout, regardless of the caller's wait
	 * time: the store may delay an attempt because of the lock's holder, who may want a
	 * later lock of this batch.
	 */

	private static final CompletionStage<Object> DONE = CompletableFuture.completedFuture(true);

	private final LockTable locks;

	private final Timeline time;

	private final long commandTimeout;

	private final Rejections rejections;

	private final Executor callers;

	private final Acquirer acquirer;

	private final List<ResolvedRequest> calls;

	private final List<Waiter> waiters;

	private final long start;

	/** The number of leases that the caller has received. */
	private int delivered;

	Batch(LockTable locks, Timeline time, long commandTimeout, Rejections rejections, Executor callers,
			Acquirer acquirer, List<ResolvedRequest> calls) {
		this.locks = locks;
		this.time = time;
		this.commandTimeout = commandTimeout;
		this.rejections = rejections;
		this.callers = callers;
		this.acquirer = acquirer;
		this.calls = calls;
		this.waiters = new ArrayList<>(calls.size());
		this.start = time.nanos();
	}

	/** Acquires the locks for the current thread, and adds their leases to a list. */
	void acquire(List<LockLease> leases) {
		try {
			CompletableFuture<?> ended = CommandGroup.send(() -> send(this.acquirer.heldPool()));
			try {
				if (!this.time.await(ended, timeLeft())) {
					giveUp();
				}
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				cancel();
			}
			TimedWaits.await(ended, this.commandTimeout, this.time);
			deliver(leases);
		}
		finally {
			releaseRest();
		}
	}

	/**
	 * Acquires the locks without blocking, and adds their leases to a list.
	 * @param call ends the batch early when it completes
	 * @param last runs after the leases were added
	 * @param effects receives the failure of the batch or of {@code last}, if there is
	 * one
	 */
	void acquireAsync(List<LockLease> leases, CompletionStage<?> call, Runnable last,
			Consumer<@Nullable Throwable> effects) {
		try {
			CompletableFuture<?> ended = CommandGroup.send(() -> send(/* pool= */ null));
			Runnable timer = this.time.after(timeLeft(), this::giveUp);
			call.whenComplete((result, failure) -> cancel());
			// Leases are delivered only once the action that passes them on is in place.
			CompletableFuture<Object> ready = new CompletableFuture<>();
			CompletionStage<Object> stage = ready;
			stage.runAfterBothAsync(ended, () -> {
				timer.run();
				deliver(leases);
				last.run();
			}, this.callers).whenComplete((done, failure) -> {
				try {
					releaseRest();
				}
				finally {
					effects.accept(failure);
				}
			});
			ready.complete(true);
		}
		catch (Throwable ex) {
			releaseRest();
			throw ex;
		}
	}

	/**
	 * Sends the attempts. The result completes when each one is confirmed or released.
	 */
	private CompletableFuture<?> send(@Nullable HeldPool pool) {
		List<CompletableFuture<?>> ends = new ArrayList<>(this.calls.size());
		CompletionStage<Boolean> kept = CompletableFuture.completedFuture(true);
		for (ResolvedRequest call : this.calls) {
			Waiter waiter = Waiter.tentative(call, this.start, this.start + this.commandTimeout);
			waiter.pool = pool;
			this.waiters.add(waiter);
			this.locks.join(waiter);
			kept = kept.thenCombine(waiter.decided(), (earlier, decision) -> earlier && confirm(decision));
			ends.add(kept.thenCompose((keeps) -> keeps ? DONE : releaseUnused(waiter)).toCompletableFuture());
			// The store's client may block, or may respond immediately.
			if (waiter.decision instanceof Rejected || timeLeft() <= 0) {
				break;
			}
		}
		return CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new));
	}

	private long timeLeft() {
		return this.start + this.commandTimeout - this.time.nanos();
	}

	private static boolean confirm(WaitOutcome decision) {
		return decision instanceof Granted granted && granted.lease().section().lock.confirm(granted.lease().section());
	}

	/** Releases a lock if it was granted, and returns a stage for that release. */
	private CompletionStage<Object> releaseUnused(Waiter waiter) {
		if (!(waiter.decision instanceof Granted granted)) {
			return DONE;
		}
		return granted.lease().section().releaseUnused().thenApply(Objects::requireNonNull);
	}

	/** Stops waiting for the responses that have not arrived. */
	private void giveUp() {
		this.waiters.forEach((waiter) -> waiter.leave(null));
		// After a pause of the JVM, they stay for another command timeout.
		if (this.waiters.stream().anyMatch(Waiter::isInLine)) {
			this.time.after(this.commandTimeout, this::giveUp);
		}
	}

	/** Stops waiting because the caller was interrupted or has canceled its future. */
	private void cancel() {
		this.waiters.forEach((waiter) -> waiter.leave(this.rejections.interrupted(waiter.request())));
	}

	/** Passes the confirmed locks to the caller, up to the first one that has expired. */
	private void deliver(List<LockLease> leases) {
		for (Waiter waiter : this.waiters) {
			if (waiter.tentative || !(waiter.decision instanceof Granted granted)
					|| !this.acquirer.deliver(granted.lease(), waiter.waited(this.time.nanos()))) {
				return;
			}
			leases.add((waiter.thread() != null) ? granted.lease().attached() : granted.lease());
			this.delivered++;
		}
	}

	private void releaseRest() {
		// If an Error ends the second loop, the next heartbeat releases the locks.
		for (int i = this.delivered; i < this.waiters.size(); i++) {
			this.waiters.get(i).abandoned = true;
		}
		for (int i = this.delivered; i < this.waiters.size(); i++) {
			this.waiters.get(i).leave(null);
			var ignored = releaseUnused(this.waiters.get(i));
		}
	}

	/** Returns the number of attempts. */
	int sent() {
		return this.waiters.size();
	}

	/**
	 * Fails the call if the store has failed and a retry would be pointless. That is the
	 * case if the failure is permanent, or if the store has granted nothing and the wait
	 * time has elapsed; the caller would only wait for a second command timeout.
	 * @param timeIsUp whether the wait time of the rejected lock has elapsed
	 */
	void throwIfFailed(boolean timeIsUp) {
		Waiter waiter = this.waiters.get(this.delivered);
		if (waiter.decision instanceof Rejected rejected
				&& rejected.exception().get() instanceof LockStoreException failure
				&& (!failure.isRetryable() || (timeIsUp && this.delivered == 0))) {
			throw this.acquirer.notAcquired(waiter, failure);
		}
	}

}
