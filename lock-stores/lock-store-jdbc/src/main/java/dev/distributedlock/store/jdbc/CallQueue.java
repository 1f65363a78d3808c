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

import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The calls that wait for one of the {@link ConnectionWorkers}, and the choice of the
 * next one. Not thread-safe.
 */
final class CallQueue {

	/*-
	 * The most urgent call begins first, if it leaves enough workers free for more urgent ones.
	 *
	 * That alone would starve the others: each release of a busy lock carries the next attempt for
	 * that lock, so its releases never end. A call that has been overtaken therefore goes first,
	 * as long as no call of its urgency is running. Such calls thus get one worker, and leave the
	 * others to the releases. They neither overtake a renewal nor take the worker that is kept for it.
	 */

	private static final Comparator<SqlCall<?>> OLDEST_FIRST = Comparator.comparingLong(SqlCall::number);

	private final Map<Urgency, Queue<SqlCall<?>>> calls = new EnumMap<>(Urgency.class);

	private final int workers;

	/** The number of the latest call that has begun, except for renewals. */
	private long latest = Long.MIN_VALUE;

	/**
	 * Creates an empty queue.
	 * @param workers the maximum number of workers
	 */
	CallQueue(int workers) {
		this.workers = workers;
	}

	void add(SqlCall<?> call) {
		queueOf(call).add(call);
	}

	private Queue<SqlCall<?>> queueOf(SqlCall<?> call) {
		return this.calls.computeIfAbsent(call.urgency(), (urgency) -> new PriorityQueue<>(OLDEST_FIRST));
	}

	/**
	 * Removes the call that an idle worker may begin, if there is one.
	 * @param running the urgency of each call that occupies a worker
	 */
	@Nullable SqlCall<?> take(List<Urgency> running) {
		SqlCall<?> next = next(running);
		if (next != null) {
			queueOf(next).remove();
			this.latest = next.urgency().isRenewal() ? this.latest : Math.max(this.latest, next.number());
		}
		return next;
	}

	private @Nullable SqlCall<?> next(List<Urgency> running) {
		SqlCall<?> urgent = oldestOfEachUrgency().findFirst().orElse(null);
		if (urgent == null) {
			return null;
		}
		SqlCall<?> overtaken = oldestOfEachUrgency()
			.filter((call) -> call.number() < this.latest && !running.contains(call.urgency()))
			.min(OLDEST_FIRST)
			.orElse(null);
		if (overtaken != null && !urgent.urgency().isRenewal() && hasRoom(Urgency.RELEASE, running)) {
			return overtaken;
		}
		return hasRoom(urgent.urgency(), running) ? urgent : null;
	}

	private Stream<SqlCall<?>> oldestOfEachUrgency() {
		return this.calls.values().stream().filter((queue) -> !queue.isEmpty()).map(Queue::element);
	}

	private boolean hasRoom(Urgency urgency, List<Urgency> running) {
		return running.size() < Math.max(1, this.workers - urgency.spared());
	}

	int size() {
		return this.calls.values().stream().mapToInt(Collection::size).sum();
	}

	boolean isEmpty() {
		return size() == 0;
	}

	Stream<SqlCall<?>> stream() {
		return this.calls.values().stream().flatMap(Collection::stream);
	}

	List<SqlCall<?>> takeAll() {
		List<SqlCall<?>> all = stream().toList();
		this.calls.clear();
		return all;
	}

}
