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

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;

/**
 * The commands that wait for a worker: a shared queue for each urgency, and a lane for
 * each lock whose commands run separately. Does no I/O. Thread-safe.
 */
final class CommandQueues {

	/** The maximum number of locks in a batch. */
	static final int MAX_LOCKS = 128;

	/** The commands by lock, in order of arrival. */
	@GuardedBy("this")
	private final Map<Urgency, Map<String, List<LockCommand<?>>>> shared = new EnumMap<>(Urgency.class);

	@GuardedBy("this")
	private final Map<String, Lane> lanes = new HashMap<>();

	/** Adds a command to its shared queue, and returns whether it begins a new batch. */
	synchronized boolean add(LockCommand<?> command) {
		Map<String, List<LockCommand<?>>> locks = this.shared.computeIfAbsent(command.urgency,
				(urgency) -> new LinkedHashMap<>());
		List<LockCommand<?>> same = locks.computeIfAbsent(command.id, (id) -> new ArrayList<>(1));
		same.add(command);
		return same.size() == 1 && locks.size() % MAX_LOCKS == 1;
	}

	/** Removes the oldest batch of a shared queue. */
	synchronized List<LockCommand<?>> take(Urgency urgency) {
		List<LockCommand<?>> batch = new ArrayList<>();
		Iterator<List<LockCommand<?>>> locks = this.shared.getOrDefault(urgency, Map.of()).values().iterator();
		for (int i = 0; i < MAX_LOCKS && locks.hasNext(); i++) {
			batch.addAll(locks.next());
			locks.remove();
		}
		return batch;
	}

	/** Returns the number of commands in all queues and lanes. */
	synchronized int size() {
		Stream<Map<?, List<LockCommand<?>>>> queues = Stream.concat(this.shared.values().stream(),
				this.lanes.values().stream().map((lane) -> lane.waiting));
		return queues.flatMap((queue) -> queue.values().stream()).mapToInt(List::size).sum();
	}

	synchronized boolean hasLane(String id) {
		return this.lanes.containsKey(id);
	}

	synchronized boolean hasRenewalInLane(String id) {
		Lane lane = this.lanes.get(id);
		return lane != null && lane.waiting.containsKey(Urgency.RENEWAL);
	}

	/** Adds a command to its lane, and returns whether a worker must be requested. */
	synchronized boolean addToLane(LockCommand<?> command) {
		Lane lane = this.lanes.computeIfAbsent(command.id, (id) -> new Lane());
		List<LockCommand<?>> same = lane.waiting.computeIfAbsent(command.urgency, (urgency) -> new ArrayList<>(1));
		same.add(command);
		return !lane.occupied && same.size() == 1;
	}

	/**
	 * Removes commands from a lane. Unless the result is empty, the caller occupies the
	 * lane until it {@linkplain #leaveLane leaves}.
	 */
	synchronized List<LockCommand<?>> takeFromLane(String id, Urgency urgency) {
		Lane lane = this.lanes.get(id);
		if (lane == null || lane.occupied) {
			return List.of();
		}
		List<LockCommand<?>> commands = new ArrayList<>(1);
		// The releases of many holders never end, and would always overtake the attempts.
		boolean all = lane.waiting.getOrDefault(Urgency.ATTEMPT, List.of()).stream().anyMatch(CommandQueues::isShared);
		for (Urgency taken : all ? List.of(Urgency.values()) : List.of(urgency)) {
			commands.addAll(Objects.requireNonNullElse(lane.waiting.remove(taken), List.of()));
		}
		lane.occupied = !commands.isEmpty();
		return commands;
	}

	private static boolean isShared(LockCommand<?> command) {
		return command instanceof Attempt attempt && attempt.command.maxHolders() > 1;
	}

	/** Occupies a new lane, and returns {@code false} if the lock already has one. */
	synchronized boolean openLane(String id) {
		Lane lane = new Lane();
		lane.occupied = true;
		return this.lanes.putIfAbsent(id, lane) == null;
	}

	/** Returns the urgencies for which workers must be requested. */
	synchronized List<Urgency> leaveLane(String id) {
		Lane lane = Objects.requireNonNull(this.lanes.get(id));
		lane.occupied = false;
		if (lane.waiting.isEmpty()) {
			this.lanes.remove(id);
		}
		return List.copyOf(lane.waiting.keySet());
	}

	private static final class Lane {

		private final Map<Urgency, List<LockCommand<?>>> waiting = new EnumMap<>(Urgency.class);

		private boolean occupied;

	}

}
