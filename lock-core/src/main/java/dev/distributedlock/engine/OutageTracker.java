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
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the store is healthy and logs only changes: the first failure, and the
 * end of the outage. A partially unavailable store therefore does not flood the log.
 */
final class OutageTracker {

	/*-
	 * A store may reject only some commands: a Redis server that is out of memory
	 * releases and renews locks but grants none. An outage therefore ends when each kind
	 * of command that has failed succeeds again.
	 *
	 * A kind of command that is no longer sent gives no such signal, for example if the
	 * only nightly job has failed. After a minute without failures, the health
	 * indicator's probe decides.
	 */

	private static final Logger logger = LoggerFactory.getLogger(LoggingListener.NAME);

	private static final long SILENCE = TimeUnit.MINUTES.toNanos(1);

	private final String storeName;

	private final LockStore store;

	private final Timeline time;

	private final long quiet;

	private final EventDispatcher listeners;

	private final AtomicReference<@Nullable Outage> outage = new AtomicReference<>();

	private volatile boolean closed;

	/**
	 * Creates a state.
	 * @param quiet the minimum time without failures after which an outage can end
	 */
	OutageTracker(String storeName, LockStore store, Timeline time, Duration quiet, EventDispatcher listeners) {
		this.storeName = storeName;
		this.store = store;
		this.time = time;
		this.quiet = TimedWaits.nanos(quiet);
		this.listeners = listeners;
	}

	void failed(Command command, LockStoreException failure) {
		// The store's client may be closed after the registry, which is not an outage.
		if (this.closed) {
			return;
		}
		long now = this.time.nanos();
		Outage before = this.outage
			.getAndUpdate((current) -> ((current != null) ? current : new Outage(now)).failed(command, now));
		if (before == null) {
			this.listeners.later(() -> logger.warn(LoggingListener.STORE_FAILED,
					"The store '{}' is failing: {}. Held locks remain valid until their leases end; recovery "
							+ "will be logged. See " + Guides.URL + "production/troubleshooting.md#the-store-is-down",
					this.storeName, failure.getMessage()));
			if (this.store.traits().has(StoreFeature.PROBE)) {
				probeAfterSilence(now);
			}
		}
	}

	void succeeded(Command command) {
		if (this.outage.get() == null) {
			return;
		}
		Outage current = this.outage.updateAndGet((latest) -> (latest != null) ? latest.succeeded(command) : null);
		if (current != null && current.failing.isEmpty() && this.time.nanos() - current.last >= this.quiet) {
			end(current);
		}
	}

	/**
	 * Probes the store once a minute until the outage that began at the given time is
	 * over.
	 */
	private void probeAfterSilence(long since) {
		this.time.after(SILENCE, () -> {
			Outage current = this.outage.get();
			if (current == null || current.since != since || this.closed) {
				return;
			}
			if (this.time.nanos() - current.last < SILENCE) {
				probeAfterSilence(since);
				return;
			}
			CompletionStage<?> ignored = CompletableFuture.completedFuture(this.store)
				.thenCompose(LockStore::probe)
				.whenComplete((details, failure) -> {
					if (failure == null) {
						end(current);
					}
					probeAfterSilence(since);
				});
		});
	}

	/** Ends an outage unless a command has failed since. */
	private void end(Outage current) {
		if (this.outage.compareAndSet(current, null)) {
			this.listeners.later(() -> logger.info(LoggingListener.STORE_WORKS, "The store '{}' works again after {}",
					this.storeName, current.describe()));
		}
	}

	void close() {
		this.closed = true;
	}

	/** The kinds of commands that can fail while others succeed. */
	enum Command {

		ACQUIRE, RENEW, RELEASE

	}

	/**
	 * A period of failures.
	 *
	 * @param since the time of the first failure
	 * @param last the time of the latest failure
	 * @param failures the number of failures
	 * @param failing the commands that have not succeeded since they failed
	 */
	private record Outage(long since, long last, long failures, Set<Command> failing) {

		Outage(long now) {
			this(now, now, 0, Set.of());
		}

		Outage failed(Command command, long now) {
			Set<Command> commands = EnumSet.of(command);
			commands.addAll(this.failing);
			return new Outage(this.since, now, this.failures + 1, commands);
		}

		Outage succeeded(Command command) {
			if (!this.failing.contains(command)) {
				return this;
			}
			Set<Command> commands = EnumSet.copyOf(this.failing);
			commands.remove(command);
			return new Outage(this.since, this.last, this.failures, commands);
		}

		String describe() {
			return (this.failures == 1) ? "1 failed command" : this.failures + " failed commands within "
					+ LockMessages.duration(Duration.ofNanos(this.last - this.since));
		}

	}

}
