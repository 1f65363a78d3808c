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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.Deadlock;
import dev.distributedlock.DeadlockDetection;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects and reports callers that wait for each other's locks. Deadlocks within one
 * registry are detected without the store, and others by a
 * {@link DistributedDeadlockDetector}. The engine does not depend on this class.
 */
final class DeadlockDetector {

	/*-
	 * Only a new wait can close a cycle. So each caller that holds locks and has waited
	 * for DELAY searches once: it follows the callers that want its locks, then the
	 * callers that want their locks, and so on. The last caller of a cycle finds it, and
	 * no other does. The search runs on the thread that renews leases. In this direction it
	 * usually ends at once, because a queue forms for few locks.
	 *
	 * A wait that has ended never resumes, and a lost lock is never regained. All waits
	 * that a search finds therefore existed at the same time when it began.
	 *
	 * The cross-instance search sends commands for each long wait, so it runs only if the
	 * application has asked for deadlocks to be resolved (decision 18).
	 */

	private static final Logger logger = LoggerFactory.getLogger(LoggingListener.NAME);

	private static final long DELAY = TimeUnit.SECONDS.toNanos(2);

	private static final int REMEMBERED = 20;

	private final DeadlockDetection mode;

	private final LockTable locks;

	private final Timeline time;

	private final StoreTraits traits;

	private final String instance;

	private final Rejections rejections;

	private final EventDispatcher listeners;

	/** The callers that hold locks and have waited for a long time, by wanted key. */
	private final Map<LockKey, Set<Wait>> waits = new ConcurrentHashMap<>();

	private final DistributedDeadlockDetector distributed;

	/** The latest deadlocks, newest first. Guarded by its own monitor. */
	private final Deque<Found> latest = new ArrayDeque<>();

	DeadlockDetector(DeadlockDetection mode, LockTable locks, Timeline time, StoreTraits traits, String instance,
			Rejections rejections, EventDispatcher listeners, WaitForGraph graph, OwnerIds owners) {
		this.mode = mode;
		this.locks = locks;
		this.time = time;
		this.traits = traits;
		this.instance = instance;
		this.rejections = rejections;
		this.listeners = listeners;
		this.distributed = new DistributedDeadlockDetector(graph, owners, time, instance,
				(victim, cycle) -> report(victim, cycle, cycle.stream().map(LockMessages::describe)));
	}

	/** Watches a caller that holds other locks, until its wait has ended. */
	void watch(Waiter waiter, Call caller) {
		if (this.mode != DeadlockDetection.OFF && waiter.isInLine() && caller.holdsAny()) {
			watch(waiter, DELAY, () -> check(new Wait(waiter, sections(caller))));
			if (this.mode == DeadlockDetection.FAIL && this.traits.has(StoreFeature.HOLDER)) {
				watch(waiter, DistributedDeadlockDetector.DELAY, () -> this.distributed.add(waiter, sections(caller)));
			}
		}
	}

	private void watch(Waiter waiter, long delay, Runnable check) {
		waiter.decided().thenRun(this.time.after(delay, () -> {
			// A successor needs no release, only the end of an earlier call.
			if (waiter.access.forTurns(waiter.key()).isEmpty()) {
				check.run();
			}
		}));
	}

	List<Deadlock> latest() {
		synchronized (this.latest) {
			long now = this.time.nanos();
			return this.latest.stream()
				.map((found) -> new Deadlock(Duration.ofNanos(now - found.at), found.cycle))
				.toList();
		}
	}

	/** Removes the notes of waits that a shutdown has ended. */
	void close() {
		this.distributed.removeEnded();
	}

	private List<CriticalSection> sections(Call caller) {
		List<CriticalSection> sections = new ArrayList<>();
		for (LockLease lease : caller.held()) {
			if (lease instanceof DefaultLockLease own && own.belongsTo(this.locks)) {
				sections.add(own.section());
			}
		}
		return sections;
	}

	private void check(Wait wait) {
		LockKey wanted = wait.waiter.key();
		this.waits.compute(wanted, (key, known) -> {
			Set<Wait> all = (known != null) ? known : ConcurrentHashMap.newKeySet();
			all.add(wait);
			return all;
		});
		wait.waiter.decided().thenRun(() -> this.waits.computeIfPresent(wanted, (key, all) -> {
			all.remove(wait);
			return all.isEmpty() ? null : all;
		}));
		List<CriticalSection> cycle = cycleOf(wait);
		if (!cycle.isEmpty()) {
			report(wait.waiter, cycle.stream().map((section) -> LockMessages.member(section, this.instance)).toList(),
					cycle.stream()
						.map((section) -> section.describe() + ", acquired " + LockMessages.acquiredBy(section) + " in "
								+ this.instance));
		}
	}

	/**
	 * Returns the locks of the deadlock that a wait closes, beginning with the one that
	 * it wants, or none.
	 */
	private List<CriticalSection> cycleOf(Wait last) {
		Set<Wait> reached = new HashSet<>(Set.of(last));
		Set<CriticalSection> followed = new HashSet<>();
		Deque<Step> steps = new ArrayDeque<>();
		for (Step step = new Step(last, null, null); step != null; step = steps.poll()) {
			for (CriticalSection section : step.caller.held) {
				if (step.blocker != null && last.isBlockedBy(section)) {
					List<CriticalSection> cycle = step.wayFrom(section);
					// Parallel calls under one lock may wait for that lock without
					// deadlocking
					// holders, so a cycle needs two different holders.
					if (Set.copyOf(cycle).size() > 1) {
						return cycle;
					}
				}
				Set<Wait> wanting = this.waits.get(section.key());
				if (wanting != null && followed.add(section)) {
					for (Wait next : wanting) {
						if (next.isBlockedBy(section) && reached.add(next)) {
							steps.add(new Step(next, section, step));
						}
					}
				}
			}
		}
		return List.of();
	}

	private void report(Waiter last, List<Deadlock.Member> cycle, Stream<String> descriptions) {
		Deadlock deadlock = new Deadlock(Duration.ZERO, cycle);
		synchronized (this.latest) {
			this.latest.addFirst(new Found(this.time.nanos(), cycle));
			if (this.latest.size() > REMEMBERED) {
				this.latest.removeLast();
			}
		}
		String callers = descriptions
			.collect(Collectors.joining("; ", "the holder of each of these locks waits for the next one: ", ""));
		boolean fails = this.mode == DeadlockDetection.FAIL;
		this.listeners.later(() -> logger.warn(LoggingListener.DEADLOCK,
				"Deadlock: {}. {}. Next step: acquire these locks in the same order everywhere, or together", callers,
				fails ? "The last holder's call fails" : "They stay blocked until one of them times out"));
		LockRequest request = last.request();
		this.listeners.publish((listener) -> listener.deadlocked(request, deadlock));
		if (fails) {
			last.leave(this.rejections.deadlock(request, callers));
		}
	}

	private record Found(long at, List<Deadlock.Member> cycle) {

	}

	/** A caller that waits for a lock while it holds others. */
	private static final class Wait {

		private final Waiter waiter;

		private final List<CriticalSection> held;

		Wait(Waiter waiter, List<CriticalSection> held) {
			this.waiter = waiter;
			this.held = held;
		}

		boolean isBlockedBy(CriticalSection section) {
			return section.excludes(this.waiter.request()) && this.waiter.isInLine();
		}

	}

	/**
	 * A caller that a search has reached.
	 *
	 * @param caller the caller
	 * @param wanted the lock that it waits for, {@code null} where the search began
	 * @param blocker the holder of that lock
	 */
	private record Step(Wait caller, @Nullable CriticalSection wanted, @Nullable Step blocker) {

		/** Returns a lock of this caller, and the locks that lead to the start. */
		List<CriticalSection> wayFrom(CriticalSection held) {
			List<CriticalSection> way = new ArrayList<>(List.of(held));
			for (Step step = this; step != null && step.wanted != null; step = step.blocker) {
				way.add(step.wanted);
			}
			return way;
		}

	}

}
