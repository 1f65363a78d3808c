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

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.store.StoreListeners;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.state.LockRecord;
import org.jspecify.annotations.Nullable;

/**
 * The locks that this instance has recently used or seen, and the operations that involve
 * several of them. Thread-safe: its methods continue on the thread of the
 * {@link RecordCalls}.
 */
final class LockCache {

	/** A lock is evicted when it has not been used for one to two of these periods. */
	private static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(1);

	/** Limits the unused locks that are remembered for the {@link Sweeper}. */
	private static final int MAX_OBSERVED = 10_000;

	/** A longer listing in one request could delay renewals until their leases expire. */
	private static final int MAX_UNPAGED = 2500;

	private static final int PAGE = 1000;

	private static final int DESCRIBED_PER_STEP = 250;

	private static final int STREAKS_OF_FREE_LOCKS = 1_000;

	private final Map<LockKey, CachedLock> locks = new HashMap<>();

	/**
	 * The locks that were released most recently, oldest first. A caller that reacquires
	 * a lock immediately after releasing it must leave gaps for other instances, too.
	 */
	private final Map<LockKey, WriteBackoff> freed = new LinkedHashMap<>();

	private final AtomicBoolean closed = new AtomicBoolean();

	private final String address;

	private final RecordCalls calls;

	private final WriteQueues queues;

	private final RecordTokens tokens;

	private final StoreListeners listeners;

	private final Sweeper sweeper;

	private final List<Runnable> timers;

	LockCache(String address, RecordCalls calls, RecordTokens tokens, StoreListeners listeners) {
		this.address = address;
		this.calls = calls;
		this.queues = new WriteQueues(calls);
		this.tokens = tokens;
		this.listeners = listeners;
		this.sweeper = new Sweeper(calls, this::get);
		this.timers = List.of(calls.timeline().every(Sweeper.PERIOD, () -> this.sweeper.sweep(this.locks.values())),
				calls.timeline().every(FORGET_NANOS, this::forgetUnused));
	}

	<T> CompletionStage<T> whileOpen(Supplier<CompletionStage<T>> call) {
		return CompletableFuture.completedStage(call)
			.thenComposeAsync((open) -> this.closed.get() ? CompletableFuture.failedStage(closed()) : open.get(),
					this.calls);
	}

	private static LockStoreException closed() {
		return LockStoreException.retryable("The store was closed");
	}

	/** Runs a call on a lock, and evicts the lock afterwards if it is free. */
	<T> CompletionStage<T> use(LockKey key, Function<CachedLock, CompletionStage<T>> call) {
		return whileOpen(() -> {
			CachedLock lock = get(key);
			return call.apply(lock).whenComplete((response, failure) -> forgetIfFree(key, lock));
		});
	}

	private CachedLock get(LockKey key) {
		CachedLock lock = this.locks.computeIfAbsent(key,
				(unknown) -> new CachedLock(key, this.address, this.calls, this.queues, this.tokens,
						Objects.requireNonNullElseGet(this.freed.remove(key), WriteBackoff::new), this.listeners));
		lock.recent = true;
		return lock;
	}

	private void forgetIfFree(LockKey key, CachedLock lock) {
		if (this.closed.get()) {
			// A denial that was in flight has started the watch.
			lock.endWatch();
		}
		if (lock.isIdle() && !lock.writer.knowsRecord() && this.locks.remove(key, lock)) {
			this.freed.put(key, lock.writer.backoff);
			if (this.freed.size() > STREAKS_OF_FREE_LOCKS) {
				this.freed.remove(this.freed.keySet().iterator().next());
			}
		}
	}

	/** Sends commands for different locks in one task, so that they share batches. */
	void sendTogether(List<Map.Entry<LockKey, RecordCommand<?>>> commands) {
		this.calls.execute(() -> {
			if (this.closed.get()) {
				commands.forEach((command) -> command.getValue().fail(closed()));
				return;
			}
			commands.forEach((command) -> get(command.getKey()).send(command.getValue()));
		});
	}

	CompletionStage<LockRecord> read(LockKey key) {
		return whileOpen(() -> this.calls.send((store) -> store.read(key)).thenApply((stored) -> observe(key, stored)));
	}

	private LockRecord observe(LockKey key, Stored stored) {
		CachedLock lock = get(key);
		LockRecord shown = lock.writer.observe(stored);
		forgetIfFree(key, lock);
		return shown;
	}

	CompletionStage<List<StoredLock>> list(@Nullable LockKey within, int limit) {
		return whileOpen(() -> list(within, limit, limit));
	}

	/**
	 * Reads more values while too few are in use, because callers take a short result to
	 * be complete.
	 */
	private CompletionStage<List<StoredLock>> list(@Nullable LockKey within, int asked, int limit) {
		return values(within, asked)
			.thenCompose((values) -> describe(values.entrySet().iterator(), limit, new ArrayList<>())
				.thenCompose((found) -> (found.size() < limit && values.size() >= asked)
						? list(within, (int) Math.min(4L * asked, Integer.MAX_VALUE), limit)
						: CompletableFuture.completedStage(found)));
	}

	/** Works in steps, because acquisitions and renewals need the same thread. */
	private CompletionStage<List<StoredLock>> describe(Iterator<Map.Entry<String, Stored>> values, int limit,
			List<StoredLock> found) {
		for (int i = 0; i < DESCRIBED_PER_STEP; i++) {
			if (!values.hasNext() || found.size() >= limit) {
				return CompletableFuture.completedStage(List.copyOf(found));
			}
			Map.Entry<String, Stored> value = values.next();
			describe(value.getKey(), value.getValue()).ifPresent(found::add);
		}
		return CompletableFuture.completedStage(values)
			.thenComposeAsync((rest) -> describe(rest, limit, found), this.calls);
	}

	private CompletionStage<Map<String, Stored>> values(@Nullable LockKey within, int limit) {
		if (within == null) {
			return valuesStartingWith("", limit);
		}
		// A plain prefix match is not enough: 'orders2' also starts with 'orders'.
		return valuesStartingWith(within.value() + ':', limit)
			.thenCombine(this.calls.send((store) -> store.read(within)), (longer, itself) -> {
				Map<String, Stored> all = new HashMap<>(longer);
				all.put(within.value(), itself);
				return all;
			});
	}

	private CompletionStage<Map<String, Stored>> valuesStartingWith(String start, int limit) {
		return (limit > MAX_UNPAGED && this.calls.store().listsInPages())
				? pagesAfter(start, start, limit, new HashMap<>())
				: this.calls.send((store) -> store.list(start, limit));
	}

	private CompletionStage<Map<String, Stored>> pagesAfter(String after, String start, int limit,
			Map<String, Stored> found) {
		return this.calls.send((store) -> store.listAfter(after, PAGE)).thenCompose((page) -> {
			List<String> keys = page.keySet().stream().filter((key) -> key.startsWith(start)).toList();
			keys.forEach((key) -> found.put(key, page.get(key)));
			return (keys.size() < PAGE || found.size() >= limit) ? CompletableFuture.completedStage(found)
					: pagesAfter(Collections.max(keys), start, limit, found);
		});
	}

	private Optional<StoredLock> describe(String text, Stored stored) {
		try {
			long now = this.calls.now().micros();
			LockKey key = LockKey.parse(text);
			LockRecord lock = observe(key, stored);
			return lock.isFree(now) ? Optional.empty() : Optional.of(lock.describe(key, now));
		}
		catch (LockStoreException | InvalidLockKeyException ex) {
			// A value written by another program or version must not hide the other
			// locks.
			return Optional.empty();
		}
	}

	private void forgetUnused() {
		int observed = 0;
		for (Iterator<CachedLock> all = this.locks.values().iterator(); all.hasNext();) {
			CachedLock lock = all.next();
			if (lock.isIdle() && !lock.recent && (!this.sweeper.needs(lock) || ++observed > MAX_OBSERVED)) {
				all.remove();
			}
			lock.recent = false;
		}
	}

	void close() {
		if (this.closed.compareAndSet(false, true)) {
			this.timers.forEach(Runnable::run);
			this.calls.execute(() -> {
				this.queues.flush();
				this.sweeper.close();
				this.locks.values().forEach(CachedLock::endWatch);
				this.calls.store().close();
			});
			// Not closed, because in-flight calls still need their responses.
			if (this.calls.timeline() instanceof TimerThread thread) {
				thread.retire();
			}
		}
	}

}
