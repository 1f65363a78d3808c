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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.engine.AdmissionControl.Ticket;
import dev.distributedlock.engine.Bid.Attempt;
import dev.distributedlock.engine.OutageTracker.Command;
import dev.distributedlock.engine.WaitOutcome.Rejected;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.hook.HeldPool;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the locks that this JVM waits for or holds. Dispatches their events, and then
 * sends the resulting commands to the store.
 */
final class Engine {

	private static final Logger logger = LoggerFactory.getLogger(Engine.class);

	final ConcurrentHashMap<Object, LocalLock> locks = new ConcurrentHashMap<>();

	final Policy policy;

	final StoreGateway gateway;

	final EventDispatcher listeners;

	/**
	 * Runs the continuations of non-blocking callers that have acquired a lock, or failed
	 * to.
	 */
	final Executor callers;

	/** Runs the continuations of non-blocking callers that have released a lock. */
	final Executor releasers;

	final PendingReleases pendingReleases = new PendingReleases(this);

	final StoreEventHandler messages = new StoreEventHandler(this);

	final AdmissionControl admission;

	final Heartbeat heartbeat;

	final Timeline time;

	private final Supplier<String> instanceIds;

	private final ConcurrentHashMap<HeldPool, PoolDeadlockDetector> pools = new ConcurrentHashMap<>();

	/**
	 * Created lazily, because several instances may be restored from the same JVM image.
	 */
	private final AtomicReference<@Nullable String> ownerPrefix = new AtomicReference<>();

	private final AtomicLong ownerNumbers = new AtomicLong();

	/**
	 * The effects that the current thread has yet to run. Running them in one loop avoids
	 * recursion.
	 */
	@SuppressWarnings("ThreadLocalUsage")
	private final ThreadLocal<@Nullable Queue<Runnable>> running = new ThreadLocal<>();

	Engine(Policy policy, Timeline time, StoreGateway gateway, EventDispatcher listeners, Executor callers,
			Supplier<String> instanceIds) {
		this(policy, time, gateway, listeners, callers, callers, instanceIds);
	}

	Engine(Policy policy, Timeline time, StoreGateway gateway, EventDispatcher listeners, Executor callers,
			Executor releasers, Supplier<String> instanceIds) {
		this.policy = policy;
		this.time = time;
		this.gateway = gateway;
		this.listeners = listeners;
		this.callers = callers;
		this.releasers = releasers;
		this.instanceIds = instanceIds;
		this.admission = new AdmissionControl(policy.timeout, time.nanos());
		this.heartbeat = new Heartbeat(this, time);
	}

	long now() {
		return this.time.nanos();
	}

	StoreTraits traits() {
		return this.gateway.traits;
	}

	Rejections rejections() {
		return this.policy.rejections;
	}

	String nextOwner() {
		String prefix = this.ownerPrefix.get();
		if (prefix == null) {
			prefix = this.ownerPrefix.updateAndGet((known) -> (known != null) ? known : this.instanceIds.get() + '-');
		}
		return Objects.requireNonNull(prefix) + Long.toString(this.ownerNumbers.incrementAndGet(), 36);
	}

	PoolDeadlockDetector watchOf(HeldPool pool) {
		return this.pools.computeIfAbsent(pool, (key) -> new PoolDeadlockDetector(this, key));
	}

	boolean isOwn(String owner) {
		String prefix = this.ownerPrefix.get();
		return prefix != null && owner.startsWith(prefix);
	}

	/** Runs a lock event under the lock's monitor, and then runs its effects. */
	void dispatch(LocalLock lock, Event event) {
		Queue<Runnable> effects = new ArrayDeque<>(3);
		long now;
		long pause;
		synchronized (lock) {
			now = now();
			lock.allowForPause(now);
			event.apply(now, effects);
			lock.proceed(now, effects);
			pause = lock.nanosUntilDue(now);
		}
		try {
			this.heartbeat.tickWithin(pause, now);
		}
		finally {
			perform(effects);
		}
	}

	/** Runs effects in order, after those that the current thread is running. */
	void perform(Queue<Runnable> steps) {
		Queue<Runnable> outer = this.running.get();
		if (outer != null) {
			outer.addAll(steps);
			return;
		}
		this.running.set(steps);
		Throwable failure = null;
		try {
			for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
				try {
					step.run();
				}
				// The other steps may belong to other callers.
				catch (Throwable ex) {
					failure = ex;
				}
			}
		}
		finally {
			this.running.set(null);
		}
		if (failure instanceof Error error) {
			throw error;
		}
		if (failure != null) {
			Throwable thrown = failure;
			this.listeners.later(() -> logger.warn("A step of the lock engine failed", thrown));
		}
	}

	void join(Waiter waiter) {
		LockKey key = waiter.call.key();
		Object id = waiter.call.bypassesLocalQueue() ? nextOwner() : key;
		while (waiter.lock == null) {
			LocalLock lock = this.locks.computeIfAbsent(id, (missing) -> new LocalLock(this, key, id));
			this.heartbeat.start();
			dispatch(lock, (now, effects) -> {
				if (!lock.removed) {
					lock.join(waiter, now, effects);
				}
			});
		}
	}

	/**
	 * Ends a caller's wait.
	 * @param reason the reason, or {@code null} if the wait timed out
	 */
	void leave(Waiter waiter, @Nullable Rejected reason) {
		LocalLock lock = waiter.lock;
		if (lock != null && !waiter.outcome.isDone()) {
			dispatch(lock, (now, effects) -> lock.leave(waiter, reason, now, effects));
		}
	}

	/** Asks the store again for a lock, because it may be free. */
	void wake(LockKey key) {
		LocalLock lock = this.locks.get(key);
		if (lock != null) {
			dispatch(lock, lock::wake);
		}
	}

	/**
	 * Admits a command, or queues it until its turn.
	 * @return whether it may be sent now
	 */
	boolean admit(Ticket ticket, long now, Queue<Runnable> effects) {
		if (this.admission.enter(ticket, now)) {
			return true;
		}
		effects.add(() -> this.heartbeat.tickWithin(this.admission.nanosUntilDue(now), now));
		return false;
	}

	void ask(Attempt attempt, Ticket ticket) {
		Bid bid = attempt.bid();
		subscribeToLosses();
		this.gateway.send(Command.ACQUIRE, this.gateway.deadline(attempt.sentAt(), attempt.waiter()),
				(store) -> store.acquire(bid.command), (result, failure) -> {
					subscribeIfDenied(bid.command, result);
					dispatch(bid.lock, (now, effects) -> {
						this.admission.completed(ticket, failure == null, now, effects);
						bid.onResponse(attempt, result, failure, now, effects);
					});
				});
	}

	void release(Grant grant, Ticket ticket, long sentAt) {
		Bid bid = grant.bid;
		this.gateway.send(Command.RELEASE, this.gateway.deadline(sentAt, grant),
				(store) -> store.release(bid.lock.key, bid.owner(), grant.firstToken()),
				(held, failure) -> dispatch(bid.lock, (now, effects) -> {
					this.admission.completed(ticket, failure == null, now, effects);
					grant.released(held, failure, now, effects);
				}));
	}

	/** Releases a grant and sends the attempt of the next bid, in one step. */
	void exchange(Grant grant, Attempt attempt, Ticket ticket) {
		Bid next = attempt.bid();
		subscribeToLosses();
		this.gateway.send(Command.ACQUIRE, this.gateway.deadline(attempt.sentAt(), attempt.waiter()),
				(store) -> store.exchange(grant.bid.owner(), grant.firstToken(), next.command), (response, failure) -> {
					AcquireResult result = (response != null) ? response.next() : null;
					subscribeIfDenied(next.command, result);
					dispatch(next.lock, (now, effects) -> {
						this.admission.completed(ticket, failure == null, now, effects);
						grant.released((response != null) ? response.released() : null, failure, now, effects);
						next.onResponse(attempt, result, failure, now, effects);
					});
				});
	}

	private void subscribeToLosses() {
		if (this.gateway.traits.has(StoreFeature.LOSSES)) {
			this.gateway.subscribe(this.messages);
		}
	}

	/** Subscribes before the denial is recorded, so that no later message is missed. */
	private void subscribeIfDenied(AcquireCommand command, @Nullable AcquireResult result) {
		if (command.waiting() && result instanceof AcquireResult.Denied) {
			this.gateway.subscribe(this.messages);
		}
	}

	void forEach(Consumer<LocalLock> action) {
		this.locks.values().forEach(action);
	}

	List<CriticalSection> sections() {
		List<CriticalSection> sections = new ArrayList<>();
		forEach((lock) -> {
			synchronized (lock) {
				sections.addAll(lock.sections());
			}
		});
		return sections;
	}

	List<Waiter> waiters() {
		List<Waiter> waiters = new ArrayList<>();
		forEach((lock) -> {
			synchronized (lock) {
				waiters.addAll(lock.waiters);
			}
		});
		return waiters;
	}

	/** A lock event, which collects the effects to run after it. */
	@FunctionalInterface
	interface Event {

		void apply(long now, Queue<Runnable> effects);

	}

}
