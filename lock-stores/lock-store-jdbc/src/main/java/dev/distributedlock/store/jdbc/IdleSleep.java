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
package dev.distributedlock.store.jdbc;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.StoreSleep;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the store keeps connections: it does not while it is suspended, or
 * while it is unused and the application's pool is empty. Thread-safe.
 */
final class IdleSleep implements StoreSleep {

	/*-
	 * Commands other than releases are uses, as are heartbeats of a registry with holders or waiters.
	 * Checks without a use are counted instead of time, so a pause of the JVM is not idleness.
	 *
	 * The store falls asleep only if its last login has succeeded. It thus keeps a connection
	 * that it could not replace, and only the first callers of an outage wait for a wake-up.
	 *
	 * A pool with connections keeps the database awake, and survives rejected logins. Sleeping
	 * beside it would save nothing, and fail locks while the application's queries work.
	 */

	/** The number of checks within the idle timeout. */
	private static final int CHECKS = 4;

	private final Timeline timeline;

	private final SessionSource sessions;

	private final ConnectionOpener opener;

	private final ConnectionWorkers workers;

	private final @Nullable PostgresChannel channel;

	private final Housekeeping housekeeping;

	/** The checks since the last use. Changed under the monitor. */
	private volatile int unused;

	private volatile boolean asleep;

	private volatile CompletableFuture<Boolean> awake = CompletableFuture.completedFuture(true);

	@GuardedBy("this")
	private boolean suspended;

	IdleSleep(Timeline timeline, SessionSource sessions, ConnectionOpener opener, ConnectionWorkers workers,
			@Nullable PostgresChannel channel, Housekeeping housekeeping) {
		this.timeline = timeline;
		this.sessions = sessions;
		this.opener = opener;
		this.workers = workers;
		this.channel = channel;
		this.housekeeping = housekeeping;
	}

	void start(Duration idleTimeout) {
		this.timeline.every(idleTimeout.toNanos() / CHECKS, this::check);
		this.timeline.every(SessionSource.CHECK_NANOS, () -> {
			if (this.asleep && !this.sessions.isPoolEmpty()) {
				followPool();
			}
		});
	}

	/** Wakes up without a use, and so sleeps again as soon as the pool is empty. */
	private synchronized void followPool() {
		if (this.asleep && !this.suspended) {
			wakeUp();
			this.unused = CHECKS;
		}
	}

	/** Looks at the pool outside the monitor, for which callers may be waiting. */
	private void check() {
		if (this.unused < CHECKS || this.sessions.isPoolEmpty()) {
			countUnused();
		}
	}

	private synchronized void countUnused() {
		if (this.asleep || this.suspended || !this.awake.isDone()) {
			return;
		}
		// The first check may follow the use immediately.
		int periods = this.unused;
		this.unused = periods + 1;
		if (periods > 0 && periods % CHECKS == 0) {
			// Otherwise, an instance that rarely locks might never be awake for a purge.
			connect().thenCompose((connected) -> this.housekeeping.purge()).thenRun(this::fallAsleep);
		}
	}

	private synchronized void fallAsleep() {
		if (this.unused > CHECKS && this.sessions.canLogIn()) {
			this.asleep = true;
			applyToWorkers();
			applyToChannel();
		}
	}

	@Override
	public boolean isAsleep() {
		return this.asleep;
	}

	@Override
	public CompletableFuture<?> wake() {
		use();
		return this.awake;
	}

	/** Restarts the idle timeout, and begins to wake up if necessary. */
	void use() {
		if (this.unused == 0) {
			return;
		}
		synchronized (this) {
			if (this.asleep) {
				wakeUp();
			}
			// Written last: a caller that skips the monitor must see the new future.
			this.unused = 0;
		}
	}

	@GuardedBy("this")
	private void wakeUp() {
		CompletableFuture<Boolean> ended = new CompletableFuture<>();
		this.timeline.after(ChangingSettings.WAKE_UP_TIMEOUT.toNanos(), () -> ended.complete(true));
		this.awake = ended;
		this.asleep = false;
		this.opener.expectWakeUp();
		applyToWorkers();
		connect().whenComplete((connected, failure) -> {
			applyToChannel();
			if (failure == null && this.channel != null) {
				// The first holder would miss a revocation that precedes the LISTEN.
				this.channel.resumption().thenRun(() -> ended.complete(true));
			}
			else {
				ended.complete(true);
			}
		});
	}

	private CompletionStage<Boolean> connect() {
		return CommandDeadline.NONE.applyTo(() -> this.workers.callInBackground(Urgency.LOOKUP, (connection) -> true));
	}

	/** Keeps no connection until {@link #resume}, and waits briefly for them to close. */
	void suspend() {
		synchronized (this) {
			this.suspended = true;
			applyToWorkers();
			applyToChannel();
		}
		if (this.channel != null) {
			this.channel.awaitSuspension();
		}
		this.workers.awaitSuspension();
	}

	/** Connects again. The database may have suspended itself in the meantime. */
	synchronized void resume() {
		this.suspended = false;
		if (this.sessions.idleTimeout().isPresent()) {
			wakeUp();
		}
		else {
			applyToWorkers();
			applyToChannel();
			connect();
		}
		this.unused = 0;
	}

	private synchronized void applyToWorkers() {
		this.workers.setSuspended(this.asleep || this.suspended);
	}

	private synchronized void applyToChannel() {
		if (this.channel != null) {
			this.channel.setSuspended(this.asleep || this.suspended);
		}
	}

}
