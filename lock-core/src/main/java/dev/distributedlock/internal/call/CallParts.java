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
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import dev.distributedlock.LockLease;
import dev.distributedlock.internal.Causes;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The parts of a {@link Call} that can continue after it has its result. Thread-safe.
 */
/*-
 * A result does not prove that the work has ended. Whoever cancels a publisher or one of
 * Spring's coroutines, including a timeout within the call, does not wait for it. What can
 * continue after that is registered as a Part: coroutines, reactive transactions, and nested
 * locked calls. A part is awaited once it has been abandoned. Otherwise it is background work
 * that the call has started on purpose, and that may never end.
 */
public final class CallParts {

	/**
	 * How long a cancellation may take to reach a part. Each conversion between a flow
	 * and a publisher passes it on asynchronously.
	 */
	private static final Duration CANCELLATION_DELAY = Duration.ofSeconds(1);

	private static final Duration UNLIMITED = ChronoUnit.FOREVER.getDuration();

	/** How often a limit is checked. The end of a transaction is not always reported. */
	private static final Duration RECHECK = Duration.ofMillis(100);

	/** The transactions whose call is not known. Whoever ends one keeps it reachable. */
	private static final Set<Part> UNOWNED = Collections
		.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	private static final AtomicLong UNOWNED_COUNT = new AtomicLong();

	/** A lease of the call, whose registry provides the timer. */
	private final LockLease lease;

	private final BooleanSupplier canceled;

	/** Copied atomically, because a part may begin its successor and then end. */
	private final Set<Part> parts = Collections.synchronizedSet(new HashSet<>());

	private final long earlierUnowned = UNOWNED_COUNT.get();

	private volatile long lastUnowned;

	/** How often some of the work was canceled. */
	private final AtomicInteger cuts = new AtomicInteger();

	/** Whether a transaction whose call is not known may be one that was canceled. */
	private volatile boolean awaitsUnowned;

	private volatile BooleanSupplier inTransaction = () -> false;

	CallParts(LockLease lease, BooleanSupplier canceled) {
		this.lease = lease;
		this.canceled = canceled;
	}

	/**
	 * Registers a part.
	 * @param abandoned whether the call has stopped waiting for it; must not block
	 * @return the part, which must be ended
	 */
	public Part add(BooleanSupplier abandoned) {
		return new Part(this.parts, 0, () -> {
			if (abandoned.getAsBoolean()) {
				return UNLIMITED;
			}
			return this.canceled.getAsBoolean() ? CANCELLATION_DELAY : Duration.ZERO;
		});
	}

	/**
	 * Registers a transaction.
	 * @param owner the call that has begun it. If that is not known, each call that was
	 * running awaits it if that call is cut short
	 * @param limit how long it is awaited in its current state, zero for not at all; must
	 * not block
	 * @return the part
	 */
	public static Part addTransaction(@Nullable Call owner, Supplier<Duration> limit) {
		return (owner != null) ? new Part(owner.parts().parts, 0, limit)
				: new Part(UNOWNED, UNOWNED_COUNT.incrementAndGet(), limit);
	}

	/** Records that some of the work may have been canceled, as by a timeout. */
	public void cutShort() {
		this.awaitsUnowned = true;
		this.cuts.incrementAndGet();
	}

	/**
	 * Records that the work has failed, which cancels its other branches.
	 * @param failure the failure
	 */
	// Most failures interrupt no commit, and must not wait for other requests.
	public void fail(Throwable failure) {
		if (this.inTransaction.getAsBoolean() || Causes.anyMatch(failure, TimeoutException.class::isInstance)) {
			this.awaitsUnowned = true;
		}
		this.cuts.incrementAndGet();
	}

	/**
	 * Lets a failure find out whether it has interrupted a transaction.
	 * @param inTransaction whether a transaction of the work is active; must not block
	 */
	public void inTransactionIf(BooleanSupplier inTransaction) {
		this.inTransaction = inTransaction;
	}

	/**
	 * Returns a test of whether any work has been canceled from now on.
	 * @return the test
	 */
	public BooleanSupplier cutShortFromNow() {
		int earlier = this.cuts.get();
		return () -> this.cuts.get() != earlier;
	}

	/**
	 * Records that the call has its result, so that later transactions are not its own.
	 * @return whether any part is awaited
	 */
	boolean close() {
		this.lastUnowned = UNOWNED_COUNT.get();
		return !awaited().isEmpty();
	}

	/** Runs an action as soon as no part is awaited. */
	void afterAwaited(Runnable action) {
		List<Part> awaited = awaited();
		if (awaited.isEmpty()) {
			action.run();
			return;
		}
		awaited.forEach((part) -> enforceLimit(part, Duration.ZERO));
		// A part may abandon further ones while it ends. The check continues on another
		// thread, because the ending one is still inside a transaction manager or a job.
		var ignored = CompletableFuture
			.allOf(awaited.stream().map((part) -> part.ended).toArray(CompletableFuture[]::new))
			.thenRun(() -> schedule(Duration.ZERO, () -> afterAwaited(action)));
	}

	private List<Part> awaited() {
		List<Part> awaited = new ArrayList<>(this.parts);
		if (this.awaitsUnowned) {
			synchronized (UNOWNED) {
				UNOWNED.stream()
					.filter((part) -> part.number > this.earlierUnowned && part.number <= this.lastUnowned)
					.forEach(awaited::add);
			}
		}
		awaited.removeIf((part) -> part.limit.get().isZero());
		return awaited;
	}

	private void enforceLimit(Part part, Duration waited) {
		Duration limit = part.limit.get();
		if (waited.compareTo(limit) >= 0) {
			if (limit.compareTo(CANCELLATION_DELAY) > 0) {
				warnOfUnfinishedTransaction(limit);
			}
			part.end();
		}
		else if (!limit.equals(UNLIMITED)) {
			var ignored = part.ended.thenRun(schedule(RECHECK, () -> enforceLimit(part, waited.plus(RECHECK))));
		}
	}

	private void warnOfUnfinishedTransaction(Duration limit) {
		LoggerFactory.getLogger(CallParts.class)
			.warn("Lock '{}' is released although a reactive transaction that its canceled call may have begun has "
					+ "not completed within {} seconds. Next step: look for a commit that hangs, or a transaction that "
					+ "is neither committed nor rolled back after a cancellation", this.lease.name(),
					limit.toSeconds());
	}

	private Runnable schedule(Duration delay, Runnable task) {
		return LeaseThreads.of(this.lease).schedule(delay, task);
	}

	/** Something that can continue after the call that began it has its result. */
	public static final class Part {

		private final Set<Part> running;

		/** Its position among the unowned parts. */
		private final long number;

		/** How long it is awaited in its current state. */
		private final Supplier<Duration> limit;

		private final CompletableFuture<Void> ended = new CompletableFuture<>();

		private Part(Set<Part> running, long number, Supplier<Duration> limit) {
			this.running = running;
			this.number = number;
			this.limit = limit;
			running.add(this);
		}

		/** Records that it has ended. Further calls have no effect. */
		public void end() {
			this.running.remove(this);
			this.ended.complete(null);
		}

	}

}
