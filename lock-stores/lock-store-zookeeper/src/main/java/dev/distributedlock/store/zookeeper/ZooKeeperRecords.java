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
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.record.StoredNames;
import dev.distributedlock.store.record.WaitingRoom;
import dev.distributedlock.store.zookeeper.ZooKeeperNodes.Node;
import dev.distributedlock.store.zookeeper.ZooKeeperNodes.Transaction;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * One node for each lock. The version is the id of the transaction that last wrote it.
 */
final class ZooKeeperRecords implements RecordStore, WaitingRoom {

	/*-
	 * ZooKeeper compares only the number of writes since a node was created, which
	 * restarts whenever the node is recreated. An instance that saw the old node could
	 * overwrite the new one. Each node therefore has a child with a random name, which is
	 * the first line of its data, and whose existence is a condition of each write.
	 *
	 * The tag of a value is the name of that child, a space and the number of writes.
	 */

	private static final byte[] NOTHING = new byte[0];

	/** With the longest keys and values, a batch has half the size that servers allow. */
	private static final int BATCH_SIZE = 64;

	private final ZooKeeperNodes nodes;

	private final ZooKeeperRoot home;

	ZooKeeperRecords(CuratorFramework client, String root) {
		this.nodes = new ZooKeeperNodes(client);
		this.home = new ZooKeeperRoot(client, this.nodes, root);
	}

	/**
	 * {@inheritDoc} A rejected transaction does not return the value, so a read follows.
	 */
	@Override
	public CompletionStage<Outcome> swap(Swap swap) {
		return swap(swap, Change.NONE);
	}

	@Override
	public CompletionStage<Outcome> swap(Swap swap, Change change) {
		Write write = new Write(swap, this.home.node(swap.key().value()));
		return this.home.acl().thenCompose((acl) -> transact(write, change, acl)).thenCompose((result) -> {
			if (result.code() == Code.OK) {
				return CompletableFuture.completedStage(written(write, result.written().iterator()));
			}
			if (result.code() == Code.NONODE && !swap.seen().exists()) {
				this.home.forget();
			}
			// The rejection came from the leader, so this server is up to date.
			return get(swap.key().value()).thenApply(Outcome::rejected);
		});
	}

	private CompletionStage<Transaction> transact(Write write, Change change, List<ACL> acl) {
		ZooKeeperRoom room = room(write.swap().key());
		Function<List<Op>, CompletionStage<Transaction>> after = (removals) -> this.nodes.write(
				Stream.of(removals, write.operations(acl), room.creations(change, acl)).flatMap(List::stream).toList());
		return after.apply(room.removals(change)).thenCompose((result) -> {
			// The value is unchanged, but there is a room that it does not account for.
			boolean leftOver = write.swap().seen().exists() && change.transition() != Transition.CLOSE
					&& (result.code() == Code.NOTEMPTY || result.code() == Code.NODEEXISTS);
			return leftOver ? room.names().thenApply(room::removals).thenCompose(after)
					: CompletableFuture.completedStage(result);
		});
	}

	private ZooKeeperRoom room(LockKey key) {
		return new ZooKeeperRoom(this.nodes, this.home.node(key.value()));
	}

	@Override
	public Optional<WaitingRoom> waitingRoom() {
		return Optional.of(this);
	}

	@Override
	public CompletionStage<View> visit(Visit visit) {
		ZooKeeperRoom room = room(visit.key());
		return this.home.acl().thenCompose((acl) -> room.names().thenCompose((names) -> {
			// A client's commands are processed in order.
			CompletionStage<?> written = room.write(visit, names, acl);
			return get(visit.key().value())
				.thenCombine(room.read(visit, names), (stored, first) -> new View(stored, first, ""))
				.thenCombine(written, (view, done) -> view);
		}));
	}

	@Override
	public int batchSize(Swap.Type type) {
		return BATCH_SIZE;
	}

	@Override
	public CompletionStage<Map<LockKey, Outcome>> swapAll(List<Swap> swaps) {
		List<Write> writes = swaps.stream().map((swap) -> new Write(swap, this.home.node(swap.key().value()))).toList();
		return this.home.acl()
			.thenApply((acl) -> writes.stream().flatMap((write) -> write.operations(acl).stream()).toList())
			.thenCompose(this.nodes::write)
			.thenCompose((result) -> (result.code() == Code.OK)
					? CompletableFuture.completedStage(written(writes, result)) : rejected(swaps));
	}

	private Map<LockKey, Outcome> written(List<Write> writes, Transaction result) {
		Map<LockKey, Outcome> outcomes = new HashMap<>();
		Iterator<Stat> states = result.written().iterator();
		for (Write write : writes) {
			outcomes.put(write.swap().key(), written(write, states));
		}
		return outcomes;
	}

	private Outcome written(Write write, Iterator<Stat> states) {
		Swap swap = write.swap();
		if (!swap.seen().exists()) {
			this.home.created(swap.key().value());
		}
		return new Outcome(true, (swap.next() != null) ? write.stored(states.next()) : Stored.NONE);
	}

	/**
	 * Finds the values that have changed, of which a transaction reports only the first.
	 * The reads are pipelined: a single response could exceed the client's limit, which
	 * would close its connection.
	 */
	private CompletionStage<Map<LockKey, Outcome>> rejected(List<Swap> swaps) {
		CompletionStage<Map<LockKey, Outcome>> all = CompletableFuture.completedStage(new HashMap<>());
		for (Swap swap : swaps) {
			all = all.thenCombine(get(swap.key().value()), (outcomes, stored) -> {
				if (!stored.equals(swap.seen())) {
					outcomes.put(swap.key(), Outcome.rejected(stored));
				}
				return outcomes;
			});
		}
		return all;
	}

	@Override
	public CompletionStage<Stored> read(LockKey key) {
		// A client's commands are processed in order.
		return this.nodes.sync(this.home.node(key.value())).thenCombine(get(key.value()), (synced, stored) -> stored);
	}

	private CompletionStage<Stored> get(String key) {
		return this.nodes.read(this.home.node(key)).thenApply(ZooKeeperRecords::stored);
	}

	private static Stored stored(@Nullable Node node) {
		if (node == null) {
			return Stored.NONE;
		}
		String child = node.data().lines().findFirst().orElse("");
		return stored(node.state(), child, node.data().substring(node.data().indexOf('\n') + 1));
	}

	private static Stored stored(Stat state, String child, @Nullable String value) {
		return new Stored(state.getMzxid(), value, child + ' ' + state.getVersion());
	}

	@Override
	public Subscription watch(LockKey key, Consumer<Stored> changed) {
		return this.nodes.watch(this.home.node(key.value()), (event) -> true,
				() -> get(key.value()).thenAccept(changed));
	}

	@Override
	public Subscription watch(LockKey key, String address, Consumer<Stored> changed) {
		return this.nodes.watch(room(key).notification(address), (event) -> event != EventType.NodeDeleted,
				() -> get(key.value()).thenAccept(changed));
	}

	@Override
	public CompletionStage<Map<String, Stored>> list(String start, int limit) {
		return list((key) -> key.startsWith(start), limit);
	}

	@Override
	public boolean listsInPages() {
		return true;
	}

	@Override
	public CompletionStage<Map<String, Stored>> listAfter(String after, int limit) {
		return list((key) -> key.compareTo(after) > 0, limit);
	}

	private CompletionStage<Map<String, Stored>> list(Predicate<String> keys, int limit) {
		return this.home.names().thenCompose((names) -> {
			CompletionStage<Map<String, Stored>> all = CompletableFuture.completedStage(new HashMap<>());
			for (String key : names.stream().map(StoredNames::unescape).filter(keys).sorted().limit(limit).toList()) {
				all = all.thenCombine(get(key), (found, stored) -> {
					found.put(key, stored);
					return found;
				});
			}
			return all;
		});
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return this.home.touch().thenApply((state) -> Map.of("transaction", Long.toHexString(state.getMzxid())));
	}

	/**
	 * A swap as a transaction.
	 *
	 * @param swap what to write
	 * @param node the path of the lock
	 * @param tag the name of the child, and the number of writes
	 */
	private record Write(Swap swap, String node, List<String> tag) {

		Write(Swap swap, String node) {
			this(swap, node, swap.seen().exists() ? List.of(swap.seen().tag().split(" ", 2))
					: List.of(Long.toHexString(ThreadLocalRandom.current().nextLong()), "0"));
		}

		List<Op> operations(List<ACL> acl) {
			String child = this.node + '/' + this.tag.get(0);
			int writes = Integer.parseInt(this.tag.get(1));
			if (this.swap.next() == null) {
				return List.of(Op.delete(child, -1), Op.delete(this.node, writes));
			}
			// Also needed for a new node, because only this result contains the
			// transaction id.
			Op set = Op.setData(this.node, (this.tag.get(0) + '\n' + this.swap.next()).getBytes(StandardCharsets.UTF_8),
					writes);
			return this.swap.seen().exists() ? List.of(Op.check(child, -1), set)
					: List.of(Op.create(this.node, NOTHING, acl, CreateMode.PERSISTENT),
							Op.create(child, NOTHING, acl, CreateMode.PERSISTENT), set);
		}

		Stored stored(Stat state) {
			return ZooKeeperRecords.stored(state, this.tag.get(0), this.swap.next());
		}

	}

}
