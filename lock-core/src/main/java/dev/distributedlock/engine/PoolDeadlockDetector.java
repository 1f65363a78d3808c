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

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.hook.HeldPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the callers that wait for a lock while they hold a connection from one database
 * pool. Warns when they hold most of the pool, and resolves pool deadlocks.
 */
final class PoolDeadlockDetector {

	/*-
	 * The pool is deadlocked if lock holders wait for a connection, and all connections
	 * belong to these holders or to callers that wait for them. Counts alone cannot
	 * distinguish this from a slow holder with further callers queued at the pool, and no
	 * pool reveals which threads it has queued. The holder's stack trace does.
	 *
	 * One waiter fails at each inspection, because the connection that it returns may go
	 * to the holder or to another queued caller.
	 */

	static final String REMEDY = "Next step: acquire the lock before the transaction or the first query; with JPA, set "
			+ "spring.jpa.open-in-view=false";

	private static final Logger logger = LoggerFactory.getLogger(LoggingListener.NAME);

	private static final long PERIOD = TimeUnit.MILLISECONDS.toNanos(100);

	/** How long a holder must have waited for a connection, to rule out a short delay. */
	private static final long DELAY = TimeUnit.MILLISECONDS.toNanos(500);

	private final LockTable locks;

	private final WaitLimits waitLimits;

	private final Timeline time;

	private final Rejections rejections;

	private final EventDispatcher listeners;

	private final HeldPool pool;

	private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean warned = new AtomicBoolean();

	private final AtomicBoolean scheduled = new AtomicBoolean();

	/**
	 * The time at which each holder began to wait for a connection. Used only by the
	 * timer.
	 */
	private Map<CriticalSection, Long> starvedSince = Map.of();

	PoolDeadlockDetector(LockTable locks, WaitLimits waitLimits, Timeline time, Rejections rejections,
			EventDispatcher listeners, HeldPool pool) {
		this.locks = locks;
		this.waitLimits = waitLimits;
		this.time = time;
		this.rejections = rejections;
		this.listeners = listeners;
		this.pool = pool;
	}

	/** Watches a caller that has begun to wait, until its wait has ended. */
	void watch(Waiter waiter) {
		this.waiters.add(waiter);
		waiter.decided().thenRun(() -> this.waiters.remove(waiter));
		if (this.waitLimits.holdMostOf(this.pool) && this.warned.compareAndSet(false, true)) {
			this.listeners.later(() -> logger.warn(LoggingListener.POOL,
					"Callers that wait for locks, such as '{}', hold more than half of the {} connections of a database "
							+ "pool. Other requests may have to wait for a connection, and the pool deadlocks if the "
							+ "holder of the lock needs one. {}. To limit these callers instead, set max-waiting for "
							+ "the lock. Logged once per pool",
					waiter.request().name(), this.pool.size(), REMEDY));
		}
		schedule();
	}

	private void schedule() {
		if (!this.waiters.isEmpty() && this.scheduled.compareAndSet(false, true)) {
			this.time.after(PERIOD, () -> {
				try {
					inspect();
				}
				finally {
					this.scheduled.set(false);
					schedule();
				}
			});
		}
	}

	private void inspect() {
		Map<LockKey, List<Waiter>> byKey = this.waiters.stream()
			.filter(Waiter::isInLine)
			.collect(Collectors.groupingBy((waiter) -> waiter.key()));
		// Skip the stack inspection while a connection is certainly available for a
		// holder. One more connection may be in transit from a waiter that has just
		// failed to the next one.
		boolean exhausted = this.waiters.size() + byKey.size() + 1 >= this.pool.size();
		List<CriticalSection> holders = (exhausted) ? this.locks.sections()
			.stream()
			.filter((section) -> section.thread() != null && byKey.containsKey(section.key()))
			.toList() : List.of();
		long now = this.time.nanos();
		Map<CriticalSection, Long> starved = new HashMap<>();
		holders.stream()
			.filter(PoolDeadlockDetector::waitsForConnection)
			.forEach((holder) -> starved.put(holder, this.starvedSince.getOrDefault(holder, now)));
		this.starvedSince = starved;
		resolve(holders.stream().filter((holder) -> now - starved.getOrDefault(holder, now) >= DELAY).toList(), holders,
				byKey);
	}

	private static boolean waitsForConnection(CriticalSection holder) {
		Thread thread = holder.thread();
		return thread != null && thread.getState() != Thread.State.RUNNABLE && Arrays.stream(thread.getStackTrace())
			.anyMatch((frame) -> frame.getMethodName().equals("getConnection"));
	}

	/** Fails the newest waiter if the starved holders block all connections. */
	private void resolve(List<CriticalSection> starved, List<CriticalSection> holders,
			Map<LockKey, List<Waiter>> byKey) {
		Set<Waiter> blocked = new HashSet<>();
		Deque<CriticalSection> blocking = new ArrayDeque<>(starved);
		while (!blocking.isEmpty()) {
			CriticalSection holder = blocking.poll();
			for (Waiter waiter : byKey.getOrDefault(holder.key(), List.of())) {
				if (holder.excludes(waiter.request()) && blocked.add(waiter)) {
					// The callers that wait for the locks of this waiter are blocked too.
					holders.stream().filter((own) -> own.thread() == waiter.thread()).forEach(blocking::add);
				}
			}
		}
		long ofHolders = starved.stream()
			.filter((holder) -> this.pool.equals(holder.waiter.pool))
			.map(CriticalSection::thread)
			.distinct()
			.count();
		if (blocked.size() + ofHolders >= this.pool.size()) {
			blocked.stream().max(Comparator.comparingLong((waiter) -> waiter.startedAt)).ifPresent(this::fail);
		}
	}

	private void fail(Waiter waiter) {
		LockRequest request = waiter.request();
		this.listeners.publish((listener) -> listener.deadlocked(request));
		waiter.leave(this.rejections.poolDeadlock(request, this.pool));
	}

}
