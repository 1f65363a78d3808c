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
package dev.distributedlock.store.zookeeper;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.Ticket;
import dev.distributedlock.store.record.WaitingRoom.Transition;
import dev.distributedlock.store.record.WaitingRoom.Visit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.ACL;

/**
 * The nodes of one lock's waiting room, and the operations on them.
 */
final class ZooKeeperRoom {

	/*-
	 *   <lock>/room                    exists while the room is open
	 *   <lock>/room/<owner>.<number>   a ticket, as a sequential node
	 *   <lock>/for-<address>           created and deleted by a write that notifies an instance
	 *
	 * A node with children cannot be deleted, which makes closing conditional. Tickets are not
	 * ephemeral: a session may outlive its instance for much longer than waiters can wait.
	 */

	private static final byte[] NOTHING = new byte[0];

	private final ZooKeeperNodes nodes;

	private final String lock;

	private final String room;

	ZooKeeperRoom(ZooKeeperNodes nodes, String lock) {
		this.nodes = nodes;
		this.lock = lock;
		this.room = lock + "/room";
	}

	String notification(String address) {
		return this.lock + "/for-" + address;
	}

	/** Returns the names of the tickets, in order. */
	CompletionStage<List<String>> names() {
		// A client's commands are processed in order.
		return this.nodes.sync(this.room)
			.thenCombine(this.nodes.children(this.room),
					(synced, names) -> Objects.requireNonNullElse(names, List.<String>of())
						.stream()
						.sorted(Comparator.comparing((name) -> name.substring(name.indexOf('.') + 1)))
						.toList());
	}

	private static String owner(String name) {
		return name.substring(0, Math.max(0, name.indexOf('.')));
	}

	/**
	 * Sends the writes of a visit. Each has its own transaction, because a ticket may
	 * have been admitted since it was listed.
	 */
	CompletionStage<?> write(Visit visit, List<String> names, List<ACL> acl) {
		Map<String, String> existing = names.stream()
			.collect(Collectors.toMap(ZooKeeperRoom::owner, (name) -> name, (first, later) -> first));
		List<Op> operations = new ArrayList<>();
		visit.written()
			.forEach((owner, value) -> operations.add(existing.containsKey(owner)
					? Op.setData(path(existing.get(owner)), bytes(value), -1) : create(owner, value, acl)));
		names.stream()
			.filter((name) -> visit.removed().contains(owner(name)))
			.forEach((name) -> operations.add(Op.delete(path(name), -1)));
		return CompletableFuture.allOf(operations.stream()
			.map((operation) -> this.nodes.write(List.of(operation)).toCompletableFuture())
			.toArray(CompletableFuture<?>[]::new));
	}

	/** Reads the first tickets that a visit has not removed. */
	CompletionStage<List<Ticket>> read(Visit visit, List<String> names) {
		CompletionStage<List<Ticket>> all = CompletableFuture.completedStage(new ArrayList<>());
		for (String name : names.stream()
			.filter((name) -> !visit.removed().contains(owner(name)))
			.limit(visit.limit())
			.toList()) {
			all = all.thenCombine(this.nodes.read(path(name)), (found, node) -> {
				if (node != null) {
					found.add(new Ticket(owner(name), node.state().getMzxid(), node.data(), name));
				}
				return found;
			});
		}
		return all;
	}

	/** Returns the operations of a change that precede the write of the value. */
	List<Op> removals(Change change) {
		List<Op> operations = new ArrayList<>();
		change.admitted().forEach((ticket) -> operations.add(Op.delete(path(ticket.tag()), -1)));
		if (change.transition() == Transition.CLOSE) {
			operations.add(Op.delete(this.room, -1));
		}
		return operations;
	}

	/** Returns the operations that remove a room with the given tickets. */
	List<Op> removals(List<String> names) {
		List<Op> operations = new ArrayList<>();
		names.forEach((name) -> operations.add(Op.delete(path(name), -1)));
		operations.add(Op.delete(this.room, -1));
		return operations;
	}

	/** Returns the operations of a change that follow the write of the value. */
	List<Op> creations(Change change, List<ACL> acl) {
		List<Op> operations = new ArrayList<>();
		if (change.transition() == Transition.OPEN) {
			operations.add(Op.create(this.room, NOTHING, acl, CreateMode.PERSISTENT));
		}
		change.added().forEach((owner, value) -> operations.add(create(owner, value, acl)));
		for (String address : change.notified()) {
			operations.add(Op.create(notification(address), NOTHING, acl, CreateMode.PERSISTENT));
			operations.add(Op.delete(notification(address), -1));
		}
		return operations;
	}

	private Op create(String owner, String value, List<ACL> acl) {
		return Op.create(path(owner + '.'), bytes(value), acl, CreateMode.PERSISTENT_SEQUENTIAL);
	}

	private String path(String name) {
		return this.room + '/' + name;
	}

	private static byte[] bytes(String value) {
		return value.getBytes(StandardCharsets.UTF_8);
	}

}
