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
package dev.distributedlock.store.etcd;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.record.StoredNames;
import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.Ticket;
import dev.distributedlock.store.record.WaitingRoom.Transition;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.GetOption.SortOrder;
import io.etcd.jetcd.options.GetOption.SortTarget;
import io.etcd.jetcd.options.OptionsUtil;
import io.etcd.jetcd.options.PutOption;

/**
 * The keys of one lock's waiting room, and the operations on them.
 */
final class EtcdRoomKeys {

	/*-
	 *   <prefix>/waiters/<key>/open             exists while the room is open
	 *   <prefix>/waiters/<key>/ticket/<owner>   a ticket; tickets are ordered by creation
	 *   <prefix>/waiters/<key>/for/<address>    a copy of the value, which one instance watches
	 *
	 * The client cannot compare a range of keys. Each write of a ticket therefore also
	 * writes 'open', whose revision then shows whether a ticket was added after a view.
	 */

	private static final DeleteOption PREFIX = DeleteOption.builder().isPrefix(true).build();

	private final String room;

	EtcdRoomKeys(String prefix, LockKey key) {
		this.room = prefix + "/waiters/" + StoredNames.escape(key.value()) + '/';
	}

	Cmp isOpen() {
		return exists(name("open"));
	}

	private static Cmp exists(ByteSequence name) {
		return new Cmp(name, Cmp.Op.GREATER, CmpTarget.version(0));
	}

	ByteSequence notification(String address) {
		return name("for/" + address);
	}

	Op removeAll() {
		return Op.delete(name(""), PREFIX);
	}

	Op remove(String owner) {
		return Op.delete(name("ticket/" + owner), DeleteOption.DEFAULT);
	}

	List<Op> write(Map<String, String> tickets) {
		List<Op> operations = new ArrayList<>();
		tickets.forEach((owner, value) -> operations.add(put(name("ticket/" + owner), value)));
		if (!tickets.isEmpty()) {
			operations.add(put(name("open"), ""));
		}
		return operations;
	}

	Op first(int limit) {
		return Op.get(name("ticket/"),
				GetOption.builder()
					.isPrefix(true)
					.withSortField(SortTarget.CREATE)
					.withSortOrder(SortOrder.ASCEND)
					.withLimit(limit)
					.build());
	}

	Ticket ticket(KeyValue pair) {
		String owner = pair.getKey().substring(name("ticket/").size()).toString(StandardCharsets.UTF_8);
		return new Ticket(owner, pair.getModRevision(), pair.getValue().toString(StandardCharsets.UTF_8), "");
	}

	List<Cmp> conditions(Change change) {
		List<Cmp> conditions = new ArrayList<>();
		change.admitted().forEach((ticket) -> conditions.add(exists(name("ticket/" + ticket.owner()))));
		if (change.transition() == Transition.CLOSE) {
			long viewed = Long.parseLong(change.viewTag());
			conditions.add(new Cmp(name("open"), Cmp.Op.LESS, CmpTarget.modRevision(viewed + 1)));
		}
		return conditions;
	}

	/** Returns the operations for a room change that is written together with a value. */
	List<Op> operations(Change change, String value) {
		List<Op> operations = new ArrayList<>();
		if (change.transition() == Transition.NONE) {
			change.admitted().forEach((ticket) -> operations.add(remove(ticket.owner())));
			operations.addAll(write(change.added()));
		}
		else {
			operations.add(Op.delete(name("ticket/"), PREFIX));
			operations.add((change.transition() == Transition.OPEN) ? put(name("open"), "")
					: Op.delete(name("open"), DeleteOption.DEFAULT));
		}
		if (!change.notified().isEmpty()) {
			operations.addAll(notify(change.notified(), value));
		}
		return operations;
	}

	/**
	 * Replaces the earlier copies. A transaction cannot delete a range in which it writes
	 * a key, so it deletes the ranges between the new ones.
	 */
	private List<Op> notify(Set<String> addresses, String value) {
		List<Op> operations = new ArrayList<>();
		ByteSequence from = notification("");
		for (String address : new TreeSet<>(addresses)) {
			operations.add(Op.delete(from, DeleteOption.builder().withRange(notification(address)).build()));
			operations.add(put(notification(address), value));
			from = notification(address + '\0');
		}
		operations
			.add(Op.delete(from, DeleteOption.builder().withRange(OptionsUtil.prefixEndOf(notification(""))).build()));
		return operations;
	}

	private static Op put(ByteSequence name, String value) {
		return Op.put(name, ByteSequence.from(value, StandardCharsets.UTF_8), PutOption.DEFAULT);
	}

	private ByteSequence name(String suffix) {
		return ByteSequence.from(this.room + suffix, StandardCharsets.UTF_8);
	}

}
