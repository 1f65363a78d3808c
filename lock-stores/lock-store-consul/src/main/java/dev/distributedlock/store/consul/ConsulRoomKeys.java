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
package dev.distributedlock.store.consul;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.StoredNames;
import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.Ticket;
import dev.distributedlock.store.record.WaitingRoom.Transition;
import dev.distributedlock.store.record.WaitingRoom.View;
import dev.distributedlock.store.record.WaitingRoom.Visit;

/**
 * The keys of one lock's waiting room, and the operations on them.
 */
final class ConsulRoomKeys {

	/*-
	 *   <prefix>/waiters/<key>/open             exists while the room is open
	 *   <prefix>/waiters/<key>/ticket/<owner>   a ticket; tickets are ordered by creation
	 *   <prefix>/waiters/<key>/for/<address>    a copy of the value, which one instance watches
	 *
	 * Each write of a ticket also writes 'open', whose index then shows whether a ticket
	 * was added after a view. A transaction fails if it reads a key that does not exist.
	 *
	 * A tree with watched keys is deleted by the first write of a transaction. If an earlier write
	 * has changed a neighboring key, Consul 1.7 does not wake the blocking queries within the tree,
	 * and they miss all later changes until they time out.
	 */

	private final String room;

	private final String open;

	private final String tickets;

	ConsulRoomKeys(String prefix, LockKey key) {
		this.room = prefix + "/waiters/" + ConsulLockStoreOptions.escaped(key.value()) + '/';
		this.open = this.room + "open";
		this.tickets = this.room + "ticket/";
	}

	String notification(String address) {
		return this.room + "for/" + escape(address);
	}

	private String ticket(String owner) {
		return this.tickets + escape(owner);
	}

	private static String escape(String name) {
		return ConsulLockStoreOptions.escaped(StoredNames.unescape(name));
	}

	/** Returns the operations for a visit, which fail if the room is closed. */
	List<String> operations(Visit visit) {
		List<String> operations = new ArrayList<>(List.of(Operations.get(this.open)));
		operations.addAll(write(visit.written()));
		visit.removed().forEach((owner) -> operations.add(Operations.delete(ticket(owner))));
		if (visit.limit() > 0) {
			// Consul neither sorts nor limits the result.
			operations.add(Operations.getTree(this.tickets));
		}
		return operations;
	}

	private List<String> write(Map<String, String> values) {
		List<String> operations = new ArrayList<>();
		values.forEach((owner, value) -> operations.add(Operations.set(ticket(owner), value)));
		if (!values.isEmpty()) {
			operations.add(Operations.set(this.open, ""));
		}
		return operations;
	}

	View view(Stored stored, ConsulResponse response, int limit) {
		Map<String, Stored> pairs = response.pairs();
		Map<String, Long> created = response.creations();
		List<Ticket> first = pairs.entrySet()
			.stream()
			.filter((pair) -> pair.getKey().startsWith(this.tickets))
			.sorted(Comparator.comparing((pair) -> created.getOrDefault(pair.getKey(), 0L)))
			.limit(limit)
			.map((pair) -> new Ticket(
					pair.getKey().substring(this.tickets.length()).replace(',', ':').replace('=', '%'),
					pair.getValue().version(), String.valueOf(pair.getValue().value()), ""))
			.toList();
		return new View(stored, first, Long.toString(pairs.getOrDefault(this.open, Stored.NONE).version()));
	}

	List<String> conditions(Change change) {
		List<String> conditions = new ArrayList<>();
		change.admitted().forEach((ticket) -> conditions.add(Operations.get(ticket(ticket.owner()))));
		if (change.transition() == Transition.CLOSE) {
			conditions.add(Operations.check(this.open, Long.parseLong(change.viewTag())));
		}
		return conditions;
	}

	String removeAll() {
		return Operations.deleteTree(this.room);
	}

	/** Returns the operations for a room change that is written together with a value. */
	List<String> operations(Change change, String value) {
		List<String> operations = new ArrayList<>();
		if (!change.notified().isEmpty()) {
			operations.add(Operations.deleteTree(notification("")));
			change.notified().forEach((address) -> operations.add(Operations.set(notification(address), value)));
		}
		if (change.transition() == Transition.NONE) {
			change.admitted().forEach((ticket) -> operations.add(Operations.delete(ticket(ticket.owner()))));
			operations.addAll(write(change.added()));
		}
		else {
			operations.add(Operations.deleteTree(this.tickets));
			operations.add((change.transition() == Transition.OPEN) ? Operations.set(this.open, "")
					: Operations.delete(this.open));
		}
		return operations;
	}

}
