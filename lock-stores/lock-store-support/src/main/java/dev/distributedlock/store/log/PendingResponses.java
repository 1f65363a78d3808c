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
package dev.distributedlock.store.log;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.log.Decisions.Response;
import org.jspecify.annotations.Nullable;

/**
 * The entries that this session has sent but not read back yet. Each gets a response or
 * fails after a timeout, because a log can accept an entry and then lose it. Thread-safe.
 */
final class PendingResponses {

	private final ConcurrentSkipListMap<Long, Pending> pending = new ConcurrentSkipListMap<>();

	private final Messages messages;

	private final Timeline timeline;

	private final Duration timeout;

	PendingResponses(Messages messages, Timeline timeline, Duration timeout) {
		this.messages = messages;
		this.timeline = timeline;
		this.timeout = timeout;
	}

	/** Registers an entry that is about to be sent. */
	CompletableFuture<List<Response>> expect(long number) {
		CompletableFuture<List<Response>> response = new CompletableFuture<>();
		// First, because after a process pause the timer may run immediately.
		this.pending.put(number, new Pending(response, Timeline.NO_TASK));
		Runnable timer = this.timeline.after(this.timeout.toNanos(), () -> fail(number, noResponse()));
		this.pending.replace(number, new Pending(response, timer));
		return response;
	}

	boolean isExpected(long number) {
		return this.pending.containsKey(number);
	}

	/**
	 * Completes the response to an entry that was read back. Earlier ones that are still
	 * pending fail, because the state machine no longer accepts them, see
	 * {@link Sessions#accept}.
	 */
	void respond(long number, List<Response> responses) {
		this.pending.headMap(number).keySet().forEach((earlier) -> fail(earlier, overtaken()));
		Pending completed = take(number);
		if (completed != null) {
			this.messages.run(() -> completed.response().complete(responses));
		}
	}

	void fail(long number, LockStoreException failure) {
		Pending failed = take(number);
		if (failed != null) {
			this.messages.run(() -> failed.response().completeExceptionally(failure));
		}
	}

	void failAll(LockStoreException failure) {
		this.pending.keySet().forEach((number) -> fail(number, failure));
	}

	private @Nullable Pending take(long number) {
		Pending taken = this.pending.remove(number);
		if (taken != null) {
			taken.timer().run();
		}
		return taken;
	}

	private LockStoreException noResponse() {
		return LockStoreException
			.retryable("A sent entry did not appear in the log within " + this.timeout.toMillis() + " ms");
	}

	private static LockStoreException overtaken() {
		return LockStoreException.retryable("A sent entry was lost: the log contains a later one");
	}

	private record Pending(CompletableFuture<List<Response>> response, Runnable timer) {
	}

}
