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
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.engine.WaitOutcome.Granted;
import dev.distributedlock.engine.WaitOutcome.Rejected;
import dev.distributedlock.engine.WaitOutcome.Turn;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.LeaseAccess;
import dev.distributedlock.internal.call.LockBatches;
import dev.distributedlock.internal.call.LockSequence;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.hook.HeldPool;
import dev.distributedlock.internal.hook.LockTracer;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import org.jspecify.annotations.Nullable;

/**
 * Implements the calls that acquire locks. Each call either re-enters a lock that it
 * already holds, or adds a {@link Waiter} to the lock's line and awaits the outcome.
 */
final class Acquirer implements LockBatches.Factory {

	private final LockTable locks;

	private final AdmissionControl admission;

	private final WakeUpGate gate;

	private final Timeline time;

	private final long commandTimeout;

	private final StoreTraits traits;

	private final Rejections rejections;

	private final EventDispatcher listeners;

	private final Executor callers;

	private final LockSettings settings;

	private final Reentry reentry;

	private final DeadlockDetector deadlocks;

	private final Supplier<@Nullable HeldPool> pools;

	private final AdaptiveBatchSize batchSize = new AdaptiveBatchSize();

	Acquirer(LockTable locks, AdmissionControl admission, WakeUpGate gate, Timeline time, long commandTimeout,
			StoreTraits traits, Rejections rejections, EventDispatcher listeners, Executor callers,
			LockSettings settings, Reentry reentry, DeadlockDetector deadlocks, Supplier<@Nullable HeldPool> pools) {
		this.locks = locks;
		this.admission = admission;
		this.gate = gate;
		this.time = time;
		this.commandTimeout = commandTimeout;
		this.traits = traits;
		this.rejections = rejections;
		this.listeners = listeners;
		this.callers = callers;
		this.settings = settings;
		this.reentry = reentry;
		this.deadlocks = deadlocks;
		this.pools = pools;
	}

	/**
	 * Acquires a lock for the current thread, which blocks until the outcome is known.
	 */
	DefaultLockLease acquire(LockRequest request, @Nullable Duration waitLimit, LockTracer tracer) {
		Call caller = Call.blocking();
		ResolvedRequest call = resolve(request, waitLimit, caller, Thread.currentThread());
		LeaseAccess access = caller.access(call.key());
		DefaultLockLease lease = this.reentry.reenter(call, access);
		if (lease != null) {
			return lease;
		}
		return (tracer == LockTracer.NONE) ? acquire(call, access, caller)
				: tracer.trace(List.of(request), () -> acquire(call, access, caller));
	}

	private DefaultLockLease acquire(ResolvedRequest call, LeaseAccess access, Call caller) {
		Waiter waiter = waiter(call, access, caller, this.gate.pass());
		while (true) {
			try {
				DefaultLockLease lease = report(waiter, await(waiter, caller));
				if (lease != null) {
					return (waiter.decision instanceof Turn) ? this.reentry.useTurn(call, lease) : lease.attached();
				}
			}
			catch (Throwable ex) {
				// The next heartbeat releases whatever an Error has left behind.
				waiter.abandon();
				throw ex;
			}
			waiter = waiter.repeat(this.commandTimeout);
		}
	}

	/** Acquires a lock without blocking. The lease is not bound to a thread. */
	CompletionStage<LockLease> acquireAsync(LockRequest request, @Nullable Duration waitLimit, Call caller,
			LockTracer tracer) {
		ResolvedRequest call;
		LeaseAccess access = caller.access(request.key());
		try {
			call = resolve(request, waitLimit, caller, /* thread= */ null);
			CompletionStage<LockLease> nested = this.reentry.reenterAsync(call, access);
			if (nested != null) {
				return nested;
			}
		}
		catch (DistributedLockException | UnsupportedOperationException | IllegalArgumentException ex) {
			return CompletableFuture.failedFuture(ex);
		}
		CompletableFuture<LockLease> result = tracer.traceAsync(List.of(request));
		if (this.gate.tryPass()) {
			acquire(waiter(call, access, caller, 0), caller, result);
		}
		else {
			acquireAfterWakeUp(call, access, caller, result);
		}
		return result;
	}

	private void acquireAfterWakeUp(ResolvedRequest call, LeaseAccess access, Call caller,
			CompletableFuture<LockLease> result) {
		this.gate.passLater((waited) -> {
			try {
				if (!result.isDone()) {
					acquire(waiter(call, access, caller, waited), caller, result);
				}
			}
			catch (Throwable ex) {
				result.completeExceptionally(ex);
			}
		}, this.callers);
	}

	@Override
	public LockBatches create(LockSequence sequence, Call caller) {
		return new BatchPlanner(this.locks, this.admission, this.gate, this::newBatch, this, this.batchSize, sequence,
				caller);
	}

	private Batch newBatch(List<ResolvedRequest> calls) {
		return new Batch(this.locks, this.time, this.commandTimeout, this.rejections, this.callers, this, calls);
	}

	private void acquire(Waiter waiter, Call caller, CompletableFuture<LockLease> result) {
		try {
			join(waiter);
			// The caller may complete the future itself, cancel it, or let it time out.
			CompletionStage<LockLease> stage = result;
			stage.whenComplete((lease, failure) -> waiter.leave(this.rejections.interrupted(waiter.request())));
			if (waiter.isInLine()) {
				waiter.decided().thenRun(leaveInTime(waiter));
			}
			this.deadlocks.watch(waiter, caller);
			// The chain is complete before the outcome enters it. Otherwise the caller's
			// actions could run here, and block the calls that waited for a wake-up.
			CompletableFuture<WaitOutcome> decided = new CompletableFuture<>();
			var ignored = decided.thenApplyAsync((outcome) -> report(waiter, outcome), this.callers)
				.whenComplete((lease, failure) -> end(waiter, lease, failure, caller, result));
			waiter.decided().thenAccept(decided::complete);
		}
		catch (Throwable ex) {
			waiter.abandon();
			result.completeExceptionally(ex);
		}
	}

	/** A waiter is asked again if it stays for the store's first response. */
	private Runnable leaveInTime(Waiter waiter) {
		return this.time.after(waiter.untilLeaving(this.time.nanos()), () -> {
			waiter.leave(null);
			if (waiter.isInLine()) {
				waiter.decided().thenRun(leaveInTime(waiter));
			}
		});
	}

	private void end(Waiter waiter, @Nullable DefaultLockLease lease, @Nullable Throwable failure, Call caller,
			CompletableFuture<LockLease> result) {
		if (failure != null) {
			waiter.abandon();
			result.completeExceptionally(Objects.requireNonNullElse(failure.getCause(), failure));
		}
		else if (lease == null) {
			acquire(waiter.repeat(this.commandTimeout), caller, result);
		}
		else if (waiter.decision instanceof Turn) {
			this.reentry.useTurnAsync(waiter.call, lease, result);
		}
		else if (!result.complete(lease)) {
			lease.releaseUnusedAsync();
		}
	}

	private Waiter waiter(ResolvedRequest call, LeaseAccess access, Call caller, long wakeUpNanos) {
		long startedAt = this.time.nanos();
		Waiter waiter = new Waiter(call, startedAt, startedAt + this.commandTimeout);
		waiter.access = access;
		waiter.candidate = caller.isCandidate();
		waiter.wakeUpNanos = wakeUpNanos;
		return waiter;
	}

	private void join(Waiter waiter) {
		this.locks.join(waiter);
		if (waiter.waiting) {
			this.listeners.publishWait(waiter);
		}
		this.reentry.awaitTurn(waiter);
	}

	private WaitOutcome await(Waiter waiter, Call caller) {

		if (Thread.currentThread().isInterrupted()) {
			return this.rejections.interrupted(waiter.request());
		}
		waiter.pool = heldPool();
		join(waiter);
		if (waiter.isInLine()) {
			this.deadlocks.watch(waiter, caller);
		}
		Runnable resume = (waiter.waiting) ? ContinuationThreads.stepAside() : null;
		try {
			while (waiter.isInLine() && !this.time.await(waiter.outcome, waiter.untilLeaving(this.time.nanos()))) {
				// The waiter may stay for the store's first response.
				waiter.leave(null);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			waiter.leave(this.rejections.interrupted(waiter.request()));
		}
		finally {
			if (resume != null) {
				resume.run();
			}
		}
		return Objects.requireNonNull(waiter.decision);
	}

	/**
	 * Reports the end of a wait to listeners. Returns the lease or throws the rejection.
	 * Returns {@code null} if the lease expired before the caller could run and there is
	 * time to acquire the lock again.
	 */
	private @Nullable DefaultLockLease report(Waiter waiter, WaitOutcome outcome) {
		LockRequest request = waiter.request();
		// If listeners have not been notified of the wait yet, they never will be.
		if (waiter.waiting && !waiter.markWaitPublished()) {
			this.listeners.reportHere(waiter,
					() -> this.listeners.publishHere((listener) -> listener.waitEnded(request)));
		}
		if (outcome instanceof Rejected rejected) {
			throw notAcquired(waiter, this.reentry.explain(waiter, rejected.exception().get()));
		}
		if (outcome instanceof Turn turn) {
			return turn.lease();
		}
		if (outcome instanceof Granted granted) {
			if (deliver(granted.lease(), waiter.waited(this.time.nanos()))) {
				return granted.lease();
			}
			granted.lease().drop();
		}
		if (waiter.isTimeUp(this.time.nanos())) {
			throw notAcquired(waiter, this.rejections.expired(request));
		}
		return null;
	}

	/** Notifies listeners that the caller gets a lease, unless the lease has expired. */
	boolean deliver(DefaultLockLease lease, Duration waited) {
		if (!lease.isValid()) {
			return false;
		}
		CriticalSection section = lease.section();
		section.delivered = true;
		this.listeners.publishHere((listener) -> listener.acquired(lease, waited, section.origin));
		// It may have been lost before it was delivered.
		section.publishLoss(/* here= */ true);
		return true;
	}

	/** Notifies listeners that a call has failed, and returns the failure. */
	DistributedLockException notAcquired(Waiter waiter, DistributedLockException failure) {
		LockRequest request = waiter.request();
		Duration waited = waiter.waited(this.time.nanos());
		// Resolve the configured wait time, so that listeners can recognize a call that
		// did not wait.
		LockOptions options = this.settings.resolve(request.name(), request.options());
		LockRequest complete = request.waitTime(Objects.requireNonNull(options.waitTime()));
		this.listeners.publishHere((listener) -> listener.notAcquired(complete, failure, waited));
		return failure;
	}

	/** Returns the pool from which the current thread holds a connection. */
	@Nullable HeldPool heldPool() {
		return this.pools.get();
	}

	/** Resolves the options of a request, and checks that the store supports them. */
	ResolvedRequest resolve(LockRequest asked, @Nullable Duration waitLimit, Call caller, @Nullable Thread thread) {
		LockRequest request = asked.permits(this.settings.maxHolders(asked.name(), asked.maxHolders()));
		LockOptions options = this.settings.resolve(request.name(), request.options());
		ResolvedRequest call = ResolvedRequest.of(request,
				(waitLimit != null) ? options.withWaitLimit(waitLimit) : options,
				overdueLimit(request, options, caller), thread);
		StoreFeature sharing = (request.maxHolders() == LockRequest.SHARED) ? StoreFeature.SHARED
				: StoreFeature.PERMITS;
		if (request.maxHolders() > 1 && !this.traits.has(sharing)) {
			throw this.rejections.unsupported(request, "allows several holders");
		}
		if (request.fair() && !this.traits.has(StoreFeature.QUEUE)) {
			throw this.rejections.unsupported(request, "is fair");
		}
		if (call.leaseTime().compareTo(this.traits.minLease()) < 0
				|| call.firstLease().compareTo(this.traits.maxLease()) > 0) {
			throw this.rejections.leaseOutOfRange(request, call.firstLease(), this.traits);
		}
		return call;
	}

	private OverdueLimit overdueLimit(LockRequest request, LockOptions resolved, Call caller) {
		boolean explicit = request.options().warnAfter() != null
				|| this.settings.configured(request.name()).warnAfter() != null;
		OverdueLimit enclosing = (caller
			.findEnclosing((lease) -> lease instanceof DefaultLockLease) instanceof DefaultLockLease outer)
					? outer.section().waiter.call.warnAfter() : null;
		return OverdueLimit.of(resolved, explicit, enclosing);
	}

}
