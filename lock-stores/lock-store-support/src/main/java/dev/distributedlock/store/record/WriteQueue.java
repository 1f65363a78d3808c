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

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Swap;

/**
 * Combines concurrent writes of one type into batches. Confined to the thread of its
 * {@link RecordCalls}.
 */
final class WriteQueue {

	/*-
	 * As in group commit, a write waits only while earlier requests are outstanding, so a
	 * single caller is not delayed. Full batches have a larger window, because waiting would
	 * not make them cheaper. They are limited all the same: a server executes what it was sent
	 * during a stall when nobody waits for it anymore, and each of these writes makes the next
	 * one of its lock fail with a stale version.
	 *
	 * Requests to one unresponsive cluster member must not block the queue. As in TCP, a
	 * request therefore stops counting when a much later one has completed. If all requests
	 * seem to hang, one more is sent from time to time.
	 */

	static final int WINDOW_OF_FULL_BATCHES = 32;

	/** Limits the requests beyond the window while the server does not respond. */
	private static final int PROBES_PER_TIMEOUT = 20;

	private final NavigableSet<QueuedWrite> waiting = new TreeSet<>(
			Comparator.comparingLong(QueuedWrite::dueAt).thenComparingLong(QueuedWrite::number));

	/** The numbers of the requests that occupy the window. */
	private final NavigableSet<Long> outstanding = new TreeSet<>();

	private final RecordCalls calls;

	private final int batchSize;

	private final int window;

	private long added;

	private long lastSent;

	private long sentAt;

	private boolean scheduled;

	private Runnable cancelProbe = Timeline.NO_TASK;

	WriteQueue(RecordCalls calls, int batchSize) {
		this.calls = calls;
		this.batchSize = batchSize;
		this.window = Math.max(1, calls.store().batchWindow());
	}

	/**
	 * Adds a write.
	 * @param dueAt orders the writes, the lowest first; equal ones stay in order of
	 * arrival
	 */
	QueuedWrite add(Swap swap, long dueAt) {
		QueuedWrite write = new QueuedWrite(swap, dueAt, this.added++, nanos(), new CompletableFuture<>());
		this.waiting.add(write);
		schedule();
		return write;
	}

	/** Removes a write, and returns whether it was still waiting. */
	boolean withdraw(QueuedWrite write) {
		return this.waiting.remove(write);
	}

	/** Sends all writes, regardless of the window. */
	void flush() {
		while (!this.waiting.isEmpty()) {
			sendBatch();
		}
	}

	/** Sends after the tasks that are ready to run, because they may add writes. */
	private void schedule() {
		if (!this.scheduled && !this.waiting.isEmpty()) {
			this.scheduled = true;
			this.calls.execute(this::sendAvailable);
		}
	}

	private void sendAvailable() {
		this.scheduled = false;
		this.cancelProbe.run();
		while (!this.waiting.isEmpty() && (isWindowOpen() || nanosUntilProbe() <= 0)) {
			sendBatch();
		}
		this.cancelProbe = this.waiting.isEmpty() ? Timeline.NO_TASK
				: this.calls.timeline().after(nanosUntilProbe(), this::schedule);
	}

	private boolean isWindowOpen() {
		return this.outstanding.size() < this.window
				|| (this.waiting.size() >= this.batchSize && this.outstanding.size() < WINDOW_OF_FULL_BATCHES);
	}

	private long nanosUntilProbe() {
		return this.sentAt + this.calls.timeout().toNanos() / PROBES_PER_TIMEOUT - nanos();
	}

	private void sendBatch() {
		List<QueuedWrite> batch = new ArrayList<>();
		long now = nanos();
		while (batch.size() < this.batchSize && !this.waiting.isEmpty()) {
			QueuedWrite write = Objects.requireNonNull(this.waiting.pollFirst());
			if (now - write.queuedAt() < this.calls.timeout().toNanos()) {
				batch.add(write);
			}
			else {
				write.response().completeExceptionally(this.calls.timedOut());
			}
		}
		if (!batch.isEmpty()) {
			long number = ++this.lastSent;
			this.outstanding.add(number);
			this.sentAt = now;
			CompletionStage<?> ignored = new WriteBatch(this.calls, batch).send().whenComplete((done, failure) -> {
				this.outstanding.remove(number);
				this.outstanding.headSet(number - this.window).clear();
				schedule();
			});
		}
	}

	private long nanos() {
		return this.calls.timeline().nanos();
	}

	/**
	 * A write that waits for its batch, or for the response to it.
	 *
	 * @param swap what to write
	 * @param dueAt its place in the queue
	 * @param number its place among writes that are equally urgent
	 * @param queuedAt when it was added, in nanoseconds
	 * @param response its outcome, which never completes if the write is withdrawn
	 */
	record QueuedWrite(Swap swap, long dueAt, long number, long queuedAt, CompletableFuture<Outcome> response) {
	}

}
