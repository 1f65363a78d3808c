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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.Ticket;
import dev.distributedlock.store.record.WaitingRoom.Transition;
import dev.distributedlock.store.record.WaitingRoom.View;
import dev.distributedlock.store.record.WaitingRoom.Visit;

/**
 * The data of a server with compare-and-set and waiting rooms.
 */
final class RecordModel {

	private final Map<String, Stored> values = new TreeMap<>();

	/** The tickets of each open room by their owners, in order. */
	private final Map<LockKey, Map<String, Ticket>> rooms = new HashMap<>();

	private long version;

	/** Skips versions, as those do that follow a clock. */
	void skip(long versions) {
		this.version += versions;
	}

	int size() {
		return this.values.size() + this.rooms.size();
	}

	Stored read(LockKey key) {
		return this.values.getOrDefault(key.value(), Stored.NONE);
	}

	Map<String, Stored> list(String start, int limit) {
		return this.values.entrySet()
			.stream()
			.filter((value) -> value.getKey().startsWith(start))
			.limit(limit)
			.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
	}

	Outcome write(Swap swap, Change change) {
		LockKey key = swap.key();
		Map<String, Ticket> room = this.rooms.getOrDefault(key, new HashMap<>());
		List<String> admitted = change.admitted().stream().map(Ticket::owner).toList();
		if (read(key).version() != swap.seen().version() || !room.keySet().containsAll(admitted)
				|| (change.transition() == Transition.CLOSE && room.size() > admitted.size())) {
			return Outcome.rejected(read(key));
		}
		Outcome outcome = swap.written(++this.version);
		this.values.compute(key.value(), (same, before) -> outcome.stored().exists() ? outcome.stored() : null);
		admitted.forEach(room::remove);
		add(room, change.added());
		if (swap.next() == null || change.transition() == Transition.CLOSE) {
			this.rooms.remove(key);
		}
		if (change.transition() == Transition.OPEN) {
			this.rooms.put(key, new LinkedHashMap<>());
		}
		return outcome;
	}

	View visit(Visit visit) {
		Map<String, Ticket> room = this.rooms.get(visit.key());
		if (room == null) {
			return new View(read(visit.key()), List.of(), "");
		}
		add(room, visit.written());
		room.keySet().removeAll(visit.removed());
		return new View(read(visit.key()), room.values().stream().limit(visit.limit()).toList(), "");
	}

	private void add(Map<String, Ticket> room, Map<String, String> written) {
		// Sorted, because the order of an immutable map differs between JVMs.
		new TreeMap<>(written).forEach((owner, value) -> room.put(owner, new Ticket(owner, ++this.version, value, "")));
	}

}
