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
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.engine.HistoryChecks;
import dev.distributedlock.engine.SimulatedNetwork;
import dev.distributedlock.engine.SimulatedNode;
import dev.distributedlock.store.LockStore.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one process to the {@link RecordServers}.
 */
final class RecordClient implements RecordStore, WaitingRoom {

	private final RecordServers servers;

	private final SimulatedNode node;

	private final HistoryChecks checks;

	private final SimulatedNetwork network;

	private final List<Watch> watches = new ArrayList<>();

	RecordClient(RecordServers servers, SimulatedNode node, HistoryChecks checks) {
		this.servers = servers;
		this.node = node;
		this.checks = checks;
		this.network = new SimulatedNetwork(servers.time, node, /* ordered= */ false);
	}

	void interrupt(long nanos) {
		this.network.interrupt(nanos);
	}

	/** Ends the current watches without telling the process. */
	void breakWatches() {
		this.watches.clear();
	}

	private <T> CompletionStage<T> send(Supplier<T> command) {
		return this.network.mayFail(this.network.send(command, command, (delivered) -> {
		}));
	}

	@Override
	public CompletionStage<Stored> read(LockKey key) {
		return send(() -> this.servers.data.read(key));
	}

	@Override
	public CompletionStage<Map<String, Stored>> list(String start, int limit) {
		return send(() -> this.servers.data.list(start, limit));
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return send(Map::of);
	}

	@Override
	public Optional<WaitingRoom> waitingRoom() {
		return this.servers.transactions ? Optional.of(this) : Optional.empty();
	}

	@Override
	public int batchSize(Swap.Type type) {
		return this.servers.transactions ? 64 : 1;
	}

	@Override
	public CompletionStage<Outcome> swap(Swap swap) {
		return swap(swap, Change.NONE);
	}

	@Override
	public CompletionStage<Outcome> swap(Swap swap, Change change) {
		// etcd refuses a transaction that both writes and deletes a key.
		if (change.admitted().stream().anyMatch((ticket) -> change.added().containsKey(ticket.owner()))) {
			this.checks.violation("a ticket is added and admitted");
		}
		return send(() -> write(swap, change))
			.thenCompose((outcome) -> (outcome.written() || !this.servers.readsAfterRejection)
					? CompletableFuture.completedStage(outcome) : read(swap.key()).thenApply(Outcome::rejected));
	}

	@Override
	public CompletionStage<Map<LockKey, Outcome>> swapAll(List<Swap> swaps) {
		return send(() -> swaps.stream().collect(Collectors.toMap(Swap::key, (swap) -> write(swap, Change.NONE))));
	}

	private Outcome write(Swap swap, Change change) {
		Outcome outcome = this.servers.write(this.node, this.checks, swap, change);
		this.checks.changed(swap.key());
		return outcome;
	}

	@Override
	public CompletionStage<View> visit(Visit visit) {
		if (!Collections.disjoint(visit.written().keySet(), visit.removed())) {
			this.checks.violation("a ticket is written and removed");
		}
		return send(() -> this.servers.data.visit(visit));
	}

	@Override
	public Subscription watch(LockKey key, Consumer<Stored> changed) {
		return start(new Watch(key, null, changed));
	}

	@Override
	public Subscription watch(LockKey key, String address, Consumer<Stored> changed) {
		return start(new Watch(key, address, changed));
	}

	private Subscription start(Watch watch) {
		this.watches.add(watch);
		this.servers.time.after(this.node.delay(), () -> report(watch, this.servers.data.read(watch.key())));
		return () -> this.watches.remove(watch);
	}

	void written(LockKey key, Stored stored, Set<String> notified) {
		this.watches.stream()
			.filter((watch) -> watch.key().equals(key))
			.filter((watch) -> watch.address() == null || notified.contains(watch.address()))
			.forEach((watch) -> report(watch, stored));
	}

	private void report(Watch watch, Stored stored) {
		this.network.deliver(() -> watch.changed().accept(stored));
	}

	/**
	 * A watch of one record.
	 *
	 * @param address the instance that a write must notify, {@code null} for all writes
	 */
	private record Watch(LockKey key, @Nullable String address, Consumer<Stored> changed) {

	}

}
