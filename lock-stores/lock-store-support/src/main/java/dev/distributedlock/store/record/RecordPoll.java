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

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.record.RecordStore.Stored;
import org.jspecify.annotations.Nullable;

/**
 * Watches values by polling a server that has no change notifications, with one query at
 * a time for all of them. The polling interval grows from 10 to 100 ms until a value
 * changes. Has a thread only while there are watches. Thread-safe.
 */
public final class RecordPoll {

	private static final long MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private final Function<Set<String>, CompletionStage<Map<String, Stored>>> query;

	private final Timeline timeline;

	private final Map<String, Watch> watches = new HashMap<>();

	private boolean polling;

	private long pause;

	/**
	 * Creates a poller.
	 * @param query reads the values of several {@linkplain LockKey#value() keys} without
	 * blocking; keys without a value may be absent from its result. Its stage must
	 * complete
	 */
	public RecordPoll(Function<Set<String>, CompletionStage<Map<String, Stored>>> query) {
		this(query, retired(new TimerThread("distributed-lock-poll")));
	}

	RecordPoll(Function<Set<String>, CompletionStage<Map<String, Stored>>> query, Timeline timeline) {
		this.query = query;
		this.timeline = timeline;
	}

	private static Timeline retired(TimerThread thread) {
		thread.retire();
		return thread;
	}

	/**
	 * Watches a value, as {@link RecordStore#watch} does.
	 * @param key the lock
	 * @param changed receives what is stored
	 * @return the subscription
	 */
	public synchronized Subscription watch(LockKey key, Consumer<Stored> changed) {
		Watch watch = new Watch(changed);
		this.watches.put(key.value(), watch);
		this.pause = MIN_NANOS;
		if (!this.polling) {
			plan();
		}
		return () -> end(key, watch);
	}

	private synchronized void end(LockKey key, Watch watch) {
		this.watches.remove(key.value(), watch);
	}

	private void plan() {
		this.polling = !this.watches.isEmpty();
		if (this.polling) {
			Map<String, Watch> asked = Map.copyOf(this.watches);
			this.timeline.after(this.pause, () -> poll(asked));
		}
	}

	private void poll(Map<String, Watch> asked) {
		CompletionStage<?> ignored = CompletableFuture.completedStage(asked.keySet())
			.thenCompose(this.query)
			.whenComplete((found, failure) -> onResponse(asked, found));
	}

	private synchronized void onResponse(Map<String, Watch> asked, @Nullable Map<String, Stored> found) {
		this.pause = Math.min(MAX_NANOS, this.pause * 5 / 4);
		if (found != null) {
			asked.forEach((key, watch) -> {
				Stored stored = found.getOrDefault(key, Stored.NONE);
				if (stored.version() != watch.version && this.watches.get(key) == watch) {
					watch.version = stored.version();
					this.pause = MIN_NANOS;
					watch.changed.accept(stored);
				}
			});
		}
		plan();
	}

	private static final class Watch {

		private final Consumer<Stored> changed;

		private long version = -1;

		Watch(Consumer<Stored> changed) {
			this.changed = changed;
		}

	}

}
