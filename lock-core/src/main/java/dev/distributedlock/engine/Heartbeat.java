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
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.engine.LeaseRenewer.Renewal;
import dev.distributedlock.engine.OutageTracker.Command;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.StoreFeature;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the due work of each lock, once a second and whenever a lock requests it, and
 * sends renewals in batches. Active only while there are locks or pending releases.
 */
final class Heartbeat {

	private static final Logger logger = LoggerFactory.getLogger(Heartbeat.class);

	static final long PERIOD = TimeUnit.SECONDS.toNanos(1);

	private static final long MAX_REST = TimeUnit.MILLISECONDS.toNanos(20);

	private static final long NONE = Long.MAX_VALUE;

	private final Engine engine;

	private final Timeline time;

	/**
	 * The time of the next check. A timer that finds a different time here does nothing.
	 */
	private final AtomicLong alarm = new AtomicLong(NONE);

	/**
	 * A check enters the monitor of every lock, so the delay between checks grows with
	 * their duration.
	 */
	private volatile long rest;

	private Runnable periodic = Timeline.NO_TASK;

	private volatile boolean beating;

	private volatile boolean ended;

	Heartbeat(Engine engine, Timeline time) {
		this.engine = engine;
		this.time = time;
	}

	/**
	 * Starts the heartbeat, unless it is running. Must be called after a lock is added.
	 */
	void start() {
		if (!this.beating) {
			schedule();
		}
	}

	private synchronized void schedule() {
		if (!this.beating && !this.ended) {
			this.periodic = this.time.every(PERIOD, this::beat);
			this.beating = true;
		}
	}

	private void beat() {
		this.alarm.set(NONE);
		check();
		if (isIdle()) {
			stop();
		}
	}

	private boolean isIdle() {
		return this.engine.locks.isEmpty() && this.engine.pendingReleases.all().isEmpty();
	}

	private void stop() {
		synchronized (this) {
			this.periodic.run();
			this.beating = false;
		}
		if (!isIdle()) {
			start();
		}
	}

	/** Stops permanently. Nothing is renewed afterwards. */
	void end() {
		this.ended = true;
		stop();
	}

	/** Ensures that all locks are checked within the given time. */
	void tickWithin(long pause, long now) {
		if (pause >= PERIOD || this.ended) {
			return;
		}
		long wait = Math.max(pause, this.rest);
		long at = now + wait;
		long current = this.alarm.get();
		while (current == NONE || at - current < 0) {
			if (this.alarm.compareAndSet(current, at)) {
				this.time.after(wait, () -> {
					if (this.alarm.compareAndSet(at, NONE)) {
						check();
					}
				});
				return;
			}
			current = this.alarm.get();
		}
	}

	private void check() {
		if (this.ended) {
			return;
		}
		long start = this.engine.now();
		List<Renewal> renewals = new ArrayList<>();
		StoreGateway gateway = this.engine.gateway;
		boolean listens = gateway.isSubscribed() || !gateway.traits.has(StoreFeature.REVOCATION);
		List<LocalLock> locks = this.engine.locks.values()
			.stream()
			.filter((lock) -> !listens || !lock.isQuiet(start))
			.toList();
		// Renewals that are nearly due are batched with those that are due.
		boolean early = locks.stream().anyMatch((lock) -> lock.isSectionDue(start));
		locks.forEach((lock) -> check(lock, renewals, early));
		if (!renewals.isEmpty()) {
			send(renewals);
		}
		Queue<Runnable> effects = new ArrayDeque<>();
		this.engine.admission.runDueWork(start, effects);
		this.engine.perform(effects);
		tickWithin(this.engine.admission.nanosUntilDue(start), start);
		this.engine.pendingReleases.sendDue();
		this.rest = Math.min(MAX_REST, 4 * (this.engine.now() - start));
	}

	private void check(LocalLock lock, List<Renewal> renewals, boolean early) {
		try {
			this.engine.dispatch(lock, (now, effects) -> {
				lock.runDueWork(now, effects);
				CriticalSection section = lock.section;
				if (section != null) {
					section.renewer.collect(renewals, early, now, effects);
				}
				if (section != null && now - section.grant.grantedAt >= PERIOD && !this.engine.gateway.isSubscribed()
						&& this.engine.traits().has(StoreFeature.REVOCATION)) {
					// An operator may revoke a lock that is held for a long time.
					effects.add(() -> this.engine.gateway.subscribe(this.engine.messages));
				}
			});
		}
		// The other locks must still be renewed.
		catch (RuntimeException | Error ex) {
			this.engine.listeners.later(() -> logger.warn("A periodic lock check failed", ex));
		}
	}

	private void send(List<Renewal> renewals) {
		renewals.sort(Comparator.comparingLong(Renewal::validUntil));
		StoreGateway gateway = this.engine.gateway;
		List<CompletionStage<Boolean>> responses = gateway.renewAll(renewals.stream().map(Renewal::command).toList());
		for (int i = 0; i < renewals.size(); i++) {
			Renewal renewal = renewals.get(i);
			CompletionStage<Boolean> response = responses.get(i);
			LocalLock lock = renewal.grant().bid.lock;
			gateway.send(Command.RENEW, CommandDeadline.NONE, (store) -> response, (held, failure) -> this.engine
				.dispatch(lock, (now, effects) -> renewal.onResponse(held, failure, now, effects)));
		}
	}

}
