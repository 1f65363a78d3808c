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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.log.Decisions.Response;
import dev.distributedlock.store.log.LogCommand.Attempts;
import org.jspecify.annotations.Nullable;

/**
 * Batches the retries of waiters for a short time, so that they share an entry. Every
 * waiter retries about once a second, and every instance reads every entry. Thread-safe.
 */
final class RetryBatcher {

	/*-
	 * Repeated attempts are not answered from the local replica. If the log contains a
	 * grant that is not applied here yet, a local denial would be later than that grant,
	 * and the engine would count the lease from that denial.
	 */

	/** How long an attempt waits for others. A takeover may be delayed by this time. */
	static final Duration WINDOW = Duration.ofMillis(50);

	private static final int LIMIT = 1_000;

	private final LogPartition partition;

	private final Timeline timeline;

	private final Object guard = new Object();

	@GuardedBy("guard")
	private List<Repeat> collected = new ArrayList<>();

	/**
	 * The preallocated list that replaces the collected attempts when they are sent. If
	 * allocating it failed at that point, the attempts would remain, and no timer would
	 * be scheduled for them again.
	 */
	@GuardedBy("guard")
	private List<Repeat> next = new ArrayList<>();

	RetryBatcher(LogPartition partition, Timeline timeline) {
		this.partition = partition;
		this.timeline = timeline;
	}

	CompletionStage<AcquireResult> add(AcquireCommand attempt) {
		Repeat repeat = new Repeat(attempt, new CompletableFuture<>());
		synchronized (this.guard) {
			if (this.collected.isEmpty()) {
				this.next = new ArrayList<>();
				this.timeline.after(WINDOW.toNanos(), this::send);
			}
			this.collected.add(repeat);
			// The timer of a closed store runs no more tasks.
			if (this.collected.size() >= LIMIT || this.partition.isStopped()) {
				send();
			}
		}
		return repeat.response();
	}

	/**
	 * Sends the collected attempts if they include one of the given owner, so that it
	 * precedes the owner's next command.
	 */
	void sendBefore(String owner) {
		synchronized (this.guard) {
			if (this.collected.stream().anyMatch((repeat) -> repeat.attempt().owner().equals(owner))) {
				send();
			}
		}
	}

	/** Sends the collected attempts. */
	void send() {
		synchronized (this.guard) {
			List<Repeat> sent = this.collected;
			if (!sent.isEmpty()) {
				this.collected = this.next;
				try {
					this.partition.send(new Attempts(sent.stream().map(Repeat::attempt).toList()))
						.whenComplete((responses, failure) -> complete(sent, responses, failure));
				}
				catch (RuntimeException | Error ex) {
					complete(sent, null, ex);
					throw ex;
				}
			}
		}
	}

	private static void complete(List<Repeat> sent, @Nullable List<Response> responses, @Nullable Throwable failure) {
		for (int i = 0; i < sent.size(); i++) {
			AcquireResult result = (responses != null) ? responses.get(i).result() : null;
			if (result != null) {
				sent.get(i).response().complete(result);
			}
			else if (failure != null) {
				sent.get(i).response().completeExceptionally(failure);
			}
		}
	}

	private record Repeat(AcquireCommand attempt, CompletableFuture<AcquireResult> response) {
	}

}
