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
package dev.distributedlock.store.record;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.record.RecordSnapshot.Now;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import org.jspecify.annotations.Nullable;

/**
 * Observes the records of other instances in the background, and removes those of dead
 * ones. Has at most one request in flight. Confined to the thread of its
 * {@link RecordCalls}.
 */
final class Sweeper {

	/*-
	 * A lease counts from when an instance first sees its stamp. If only callers saw stamps,
	 * the first one after a crash would wait for a whole lease even days later, and a job would
	 * lose its next run. The sweep therefore lists all records, page by page. It also reads the
	 * record of a holder that caused a caller's denial, until that holder is gone. This
	 * is all that it does in a store that cannot be listed cheaply.
	 *
	 * A record is removed by one conditional write of the version that was observed, and is
	 * not re-evaluated if it has changed. See RecordSnapshot.isAbandoned for the rule.
	 */

	static final long PERIOD = TimeUnit.SECONDS.toNanos(5);

	static final int PAGE = 1_000;

	/** A sweep ends after this many refusals. Fewer may concern single keys. */
	private static final int MAX_REFUSALS = 10;

	/** Is read to measure a round trip. It does not matter whether it exists. */
	private static final LockKey ANY_KEY = LockKey.of("round-trip");

	private final ListingPause pause = new ListingPause();

	private final SweepFailures failures = new SweepFailures();

	private final RecordCalls calls;

	private final Function<LockKey, CachedLock> locks;

	private final Deque<Supplier<CompletionStage<?>>> steps = new ArrayDeque<>();

	private boolean busy;

	private boolean closed;

	/** The number of periods until the next listing. */
	private long skipped;

	/** The last key of the previous page, empty at the beginning of a pass. */
	private String cursor = "";

	/** The number of the current pass through all pages. */
	private long pass = 2;

	/** The pass at whose start each record that failed has been tried again. */
	private long retriedInPass;

	/** All keys that existed at {@link #listedAt}, if {@link #complete}. */
	private Set<String> listed = Set.of();

	private long listedAt;

	private boolean complete;

	Sweeper(RecordCalls calls, Function<LockKey, CachedLock> locks) {
		this.calls = calls;
		this.locks = locks;
	}

	/** Returns whether evicting a lock would restart the timing of its leases. */
	boolean needs(CachedLock lock) {
		return (lock.listedInPass >= this.pass - 1 || lock.isFollowed())
				&& !lock.writer.seen().isOnlyKept(this.calls.now());
	}

	/** Runs once per {@link #PERIOD}. */
	void sweep(Collection<CachedLock> known) {
		if (this.busy) {
			return;
		}
		Sweep sweep = new Sweep(!this.calls.store().expiresValues() && --this.skipped <= 0);
		if (sweep.lists) {
			this.steps.add(() -> list(sweep.roundTrip));
		}
		Now now = this.calls.now();
		known.stream()
			.filter((lock) -> isToBeRead(lock, now))
			.limit(PAGE)
			.forEach((lock) -> this.steps.add(() -> read(lock)));
		if (this.steps.isEmpty()) {
			return;
		}
		if (this.failures.isFailing() || (sweep.lists && this.pause.needsRoundTrip())) {
			this.steps.addFirst(() -> measureRoundTrip(sweep));
		}
		next(sweep);
	}

	private void next(Sweep sweep) {
		Supplier<CompletionStage<?>> step = this.closed ? null : this.steps.poll();
		this.busy = step != null;
		if (step == null) {
			report(sweep);
			return;
		}
		CompletionStage<?> ignored = CompletableFuture.completedStage(step)
			.thenCompose((begun) -> begun.get().thenApply((done) -> true))
			.whenCompleteAsync((done, failure) -> {
				if (failure != null) {
					sweep.failure = Objects.requireNonNullElse(sweep.failure, failure);
					// The next sweep does the rest.
					if (!RecordCalls.isRefusal(failure) || ++sweep.refusals >= MAX_REFUSALS) {
						this.steps.clear();
					}
				}
				next(sweep);
			}, this.calls);
	}

	private void report(Sweep sweep) {
		if (this.closed) {
			return;
		}
		if (sweep.failure != null) {
			this.failures.failed(sweep.failure, sweep.responsive);
		}
		else if (this.calls.store().expiresValues() || (sweep.lists && this.pass >= this.retriedInPass)) {
			this.failures.succeeded();
		}
	}

	void close() {
		this.closed = true;
		this.steps.clear();
	}

	private CompletionStage<?> measureRoundTrip(Sweep sweep) {
		long start = this.calls.timeline().nanos();
		return this.calls.send((store) -> store.read(ANY_KEY))
			// A client that may not read the key has still got a response.
			.exceptionallyCompose((failure) -> RecordCalls.isRefusal(failure)
					? CompletableFuture.completedStage(Stored.NONE) : CompletableFuture.failedStage(failure))
			.thenRun(() -> {
				sweep.responsive = true;
				sweep.roundTrip = this.calls.timeline().nanos() - start;
			});
	}

	private CompletionStage<Map<String, Stored>> list(long roundTrip) {
		long start = this.calls.timeline().nanos();
		long sentAt = this.calls.now().micros();
		return this.calls.send((store) -> store.listAfter(this.cursor, PAGE)).whenComplete((page, failure) -> {
			long duration = this.calls.timeline().nanos() - start;
			this.skipped = this.pause.after(duration, (page != null) ? page.size() : 0, roundTrip) / PERIOD;
			if (page != null) {
				page.forEach(this::observe);
				turnPage(page, sentAt);
			}
		});
	}

	private void observe(String text, Stored stored) {
		try {
			CachedLock lock = this.locks.apply(LockKey.parse(text));
			if (this.complete && !this.listed.contains(text)) {
				lock.writer.wasAbsentAt(this.listedAt);
			}
			lock.writer.observe(stored);
			lock.listedInPass = this.pass;
			if (lock.writer.removal() != null) {
				this.steps.add(() -> remove(lock));
			}
		}
		catch (LockStoreException | InvalidLockKeyException ex) {
			// A value written by another program or version must not hide the other
			// locks.
		}
	}

	private void turnPage(Map<String, Stored> page, long sentAt) {
		boolean last = page.size() < PAGE;
		this.complete = last && this.cursor.isEmpty();
		this.listed = this.complete ? new HashSet<>(page.keySet()) : Set.of();
		this.listedAt = sentAt;
		this.cursor = last ? "" : Collections.max(page.keySet());
		this.pass += last ? 1 : 0;
	}

	/** A record that stays the same is read less and less often. */
	private static boolean isToBeRead(CachedLock lock, Now now) {
		if (!lock.isFollowed()) {
			return false;
		}
		RecordSnapshot seen = lock.writer.seen();
		long pause = Math.max(TimeUnit.NANOSECONDS.toMicros(PERIOD), seen.unchangedFor()) / 2;
		return !seen.isOnlyKept(now) && (now.micros() - seen.readAt() >= pause || lock.writer.removal() != null);
	}

	private CompletionStage<?> read(CachedLock lock) {
		// The listing may have shown it since.
		if (!isToBeRead(lock, this.calls.now())) {
			return CompletableFuture.completedStage(lock);
		}
		return sendForRecord((store) -> store.read(lock.key)).thenCompose((stored) -> {
			observe(lock, stored);
			return remove(lock).thenApply((removed) -> lock);
		});
	}

	private CompletionStage<?> remove(CachedLock lock) {
		Swap removal = lock.writer.removal();
		if (removal == null) {
			return CompletableFuture.completedStage(lock);
		}
		return sendForRecord((store) -> store.swap(removal)).thenAccept((outcome) -> observe(lock, outcome.stored()));
	}

	private <T> CompletionStage<T> sendForRecord(Function<RecordStore, CompletionStage<T>> request) {
		return this.calls.send(request).whenComplete((response, failure) -> {
			if (failure != null) {
				// The success of other pages does not show that this failure has ended.
				this.retriedInPass = this.pass + 2;
			}
		});
	}

	private static void observe(CachedLock lock, Stored stored) {
		try {
			lock.writer.observe(stored);
		}
		catch (LockStoreException ex) {
			// A record in another format must not abort every sweep.
			lock.writer.observe(Stored.NONE);
		}
	}

	/** What is known about the steps of one period. */
	private static final class Sweep {

		private final boolean lists;

		/** Whether the store has responded to the read of {@link #ANY_KEY}. */
		private boolean responsive;

		/** The duration of that read, 0 if there was none. */
		private long roundTrip;

		/** The first failure. */
		private @Nullable Throwable failure;

		private int refusals;

		Sweep(boolean lists) {
			this.lists = lists;
		}

	}

}
