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
package dev.distributedlock.store.kubernetes;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.record.RecordStore.Stored;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One watch for all locks that this instance waits for. It is opened for the first
 * waiter, and again after it has ended if there still are waiters. Thread-safe.
 */
final class LeaseWatch {

	/*-
	 * A watch is never resumed from a resourceVersion, which may have expired (410 Gone).
	 * Each one begins with the Leases that exist, so it needs no state from its
	 * predecessor. Only a deletion between two watches is not reported. Waiters read the
	 * record about once a second anyway, so a missed event only causes a delay.
	 */

	/** After this time, the server ends a watch. */
	private static final Duration LIFETIME = Duration.ofMinutes(2);

	/** After this time, a watch whose connection has died silently is abandoned. */
	private static final Duration LIMIT = LIFETIME.plusSeconds(10);

	private static final long MIN_PAUSE = TimeUnit.SECONDS.toNanos(1);

	private static final long MAX_PAUSE = TimeUnit.SECONDS.toNanos(16);

	private static final Logger logger = LoggerFactory.getLogger(LeaseWatch.class);

	private final Map<String, Consumer<Stored>> listeners = new ConcurrentHashMap<>();

	private final TimerThread timer = new TimerThread("distributed-lock-kubernetes-watch");

	private final ApiServer server;

	private final Supplier<String> path;

	// The remaining fields are confined to the timer thread.

	private @Nullable CompletableFuture<?> stream;

	private Runnable nextAttempt = Timeline.NO_TASK;

	private boolean active;

	private long pause = MIN_PAUSE;

	LeaseWatch(ApiServer server, Supplier<String> path) {
		this.server = server;
		this.path = path;
	}

	/** Returns the path of a watch that the server can serve from its cache. */
	static String path(Leases leases) {
		return leases.selection() + "&watch=true&resourceVersion=0&timeoutSeconds=" + LIFETIME.toSeconds();
	}

	/** Reports changes to the named Lease, starting approximately now. */
	Subscription add(String name, Consumer<Stored> listener) {
		this.listeners.put(name, listener);
		this.timer.after(0, () -> {
			if (!this.active) {
				open();
			}
		});
		return () -> this.listeners.remove(name, listener);
	}

	private void open() {
		this.active = !this.listeners.isEmpty();
		long throttled = this.server.pauseNanos();
		if (this.active && throttled > 0) {
			this.nextAttempt = this.timer.after(throttled, this::open);
		}
		else if (this.active) {
			Events events = new Events();
			CompletableFuture<?> opened = connect(events);
			this.stream = opened;
			Runnable endOfLimit = this.timer.after(LIMIT.toNanos(), () -> opened.cancel(true));
			CompletionStage<?> ignored = opened.whenComplete((response, failure) -> {
				endOfLimit.run();
				logger.debug("The Lease watch has ended", failure);
				this.timer.after(0, () -> reopen(events.delivered));
			});
		}
	}

	private CompletableFuture<?> connect(Events events) {
		try {
			return this.server.stream(this.path.get(), events);
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	/** Backs off while watches fail, to avoid load on a server that is starting. */
	private void reopen(boolean worked) {
		this.stream = null;
		this.pause = worked ? MIN_PAUSE : Math.min(2 * this.pause, MAX_PAUSE);
		this.active = !this.listeners.isEmpty();
		if (this.active) {
			this.nextAttempt = this.timer.after(this.pause, this::open);
		}
	}

	void close() {
		this.listeners.clear();
		this.timer.after(0, () -> {
			this.nextAttempt.run();
			if (this.stream != null) {
				this.stream.cancel(true);
			}
		});
		this.timer.retire();
	}

	/** Reads the events of one watch. The server ends it after an event of type ERROR. */
	private final class Events implements Flow.Subscriber<String> {

		private volatile boolean delivered;

		@Override
		public void onSubscribe(Flow.Subscription subscription) {
			subscription.request(Long.MAX_VALUE);
		}

		@Override
		public void onNext(String line) {
			Json event = Json.parse(line);
			Json lease = event.at("object");
			if (lease.text("kind").equals("Lease")) {
				this.delivered = true;
				Consumer<Stored> listener = LeaseWatch.this.listeners.get(lease.text("metadata", "name"));
				if (listener != null) {
					listener.accept(event.text("type").equals("DELETED") ? Stored.NONE : Leases.stored(lease));
				}
			}
		}

		@Override
		public void onError(Throwable failure) {
		}

		@Override
		public void onComplete() {
		}

	}

}
