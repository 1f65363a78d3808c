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
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.record.WaitingRoom;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.OptionsUtil;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;

/**
 * One key for each lock. Its modification revision is the version.
 */
final class EtcdRecords implements RecordStore, WaitingRoom {

	/** By default, a transaction and one nested in it have at most 128 operations. */
	private static final int BATCH_SIZE = 64;

	private final Client client;

	private final String root;

	private final String prefix;

	EtcdRecords(Client client, String prefix) {
		this.client = client;
		this.root = prefix;
		this.prefix = prefix + "/locks/";
	}

	@Override
	public CompletionStage<Outcome> swap(Swap swap) {
		return swap(swap, Change.NONE);
	}

	@Override
	public CompletionStage<Outcome> swap(Swap swap, Change change) {
		EtcdRoomKeys room = new EtcdRoomKeys(this.root, swap.key());
		String next = swap.next();
		Op[] inRoom = ((next != null) ? room.operations(change, next) : List.of(room.removeAll())).toArray(Op[]::new);
		return call((values) -> values.txn()
			.If(unchanged(swap))
			.If(room.conditions(change).toArray(Cmp[]::new))
			.Then(write(swap))
			.Then(inRoom)
			.Else(get(swap.key()))
			.commit()).thenApply((reply) -> outcome(swap, reply, reply.getHeader().getRevision()));
	}

	@Override
	public int batchSize(Swap.Type type) {
		return BATCH_SIZE;
	}

	/** {@inheritDoc} Each write is a nested transaction with its own condition. */
	@Override
	public CompletionStage<Map<LockKey, Outcome>> swapAll(List<Swap> swaps) {
		return call((values) -> values.txn()
			.Then(swaps.stream().map(this::nested).toArray(Op[]::new))
			// Never runs, but etcd checks quota and permissions only at the top level.
			.Else(swaps.stream().map(this::placeholder).toArray(Op[]::new))
			.commit()).thenApply((reply) -> {
				Map<LockKey, Outcome> outcomes = new HashMap<>();
				Iterator<TxnResponse> results = reply.getTxnResponses().iterator();
				swaps.forEach((swap) -> outcomes.put(swap.key(),
						outcome(swap, results.next(), reply.getHeader().getRevision())));
				return outcomes;
			});
	}

	private Op nested(Swap swap) {
		Op[] writes = (swap.next() != null) ? new Op[] { write(swap) }
				: new Op[] { write(swap), new EtcdRoomKeys(this.root, swap.key()).removeAll() };
		return Op.txn(new Cmp[] { unchanged(swap) }, writes, new Op[] { get(swap.key()) });
	}

	private Op placeholder(Swap swap) {
		return (swap.next() != null) ? Op.put(name(swap.key().value()), ByteSequence.EMPTY, PutOption.DEFAULT)
				: write(swap);
	}

	private static Outcome outcome(Swap swap, TxnResponse result, long revision) {
		return result.isSucceeded() ? swap.written(revision)
				: Outcome.rejected(stored(result.getGetResponses().get(0)));
	}

	private Cmp unchanged(Swap swap) {
		return new Cmp(name(swap.key().value()), Cmp.Op.EQUAL, CmpTarget.modRevision(swap.seen().version()));
	}

	private Op write(Swap swap) {
		ByteSequence name = name(swap.key().value());
		String next = swap.next();
		return (next != null) ? Op.put(name, ByteSequence.from(next, StandardCharsets.UTF_8), PutOption.DEFAULT)
				: Op.delete(name, DeleteOption.DEFAULT);
	}

	@Override
	public CompletionStage<Stored> read(LockKey key) {
		return call((values) -> values.get(name(key.value()))).thenApply(EtcdRecords::stored);
	}

	@Override
	public Optional<WaitingRoom> waitingRoom() {
		return Optional.of(this);
	}

	@Override
	public CompletionStage<View> visit(Visit visit) {
		EtcdRoomKeys room = new EtcdRoomKeys(this.root, visit.key());
		List<Op> operations = new ArrayList<>(room.write(visit.written()));
		visit.removed().forEach((owner) -> operations.add(room.remove(owner)));
		operations.add(get(visit.key()));
		if (visit.limit() > 0) {
			operations.add(room.first(visit.limit()));
		}
		return call((values) -> values.txn()
			.If(room.isOpen())
			.Then(operations.toArray(Op[]::new))
			.Else(get(visit.key()))
			.commit()).thenApply((reply) -> {
				List<GetResponse> found = reply.getGetResponses();
				List<Ticket> first = (found.size() > 1) ? found.get(1).getKvs().stream().map(room::ticket).toList()
						: List.of();
				return new View(stored(found.get(0)), first, Long.toString(reply.getHeader().getRevision()));
			});
	}

	private Op get(LockKey key) {
		return Op.get(name(key.value()), GetOption.DEFAULT);
	}

	@Override
	public Subscription watch(LockKey key, Consumer<Stored> changed) {
		return watch(key, name(key.value()), WatchOption.builder(), changed);
	}

	@Override
	public Subscription watch(LockKey key, String address, Consumer<Stored> changed) {
		return watch(key, new EtcdRoomKeys(this.root, key).notification(address),
				WatchOption.builder().withNoDelete(true), changed);
	}

	private Subscription watch(LockKey key, ByteSequence name, WatchOption.Builder options, Consumer<Stored> changed) {
		// Starts at the current revision, because etcd serves watches on past revisions
		// only every 100 ms.
		WatchOption fromNow = options.withRequireLeader(true).withCreateNotify(true).build();
		return this.client.getWatchClient().watch(name, fromNow, Watch.listener((response) -> {
			response.getEvents().forEach((event) -> changed.accept(stored(event.getKeyValue())));
			if (response.isCreatedNotify()) {
				read(key).thenAccept(changed);
			}
		}))::close;
	}

	@Override
	public CompletionStage<Map<String, Stored>> list(String start, int limit) {
		return list(name(start), GetOption.builder().isPrefix(true).withLimit(limit).build());
	}

	@Override
	public boolean listsInPages() {
		return true;
	}

	@Override
	public CompletionStage<Map<String, Stored>> listAfter(String after, int limit) {
		return list(name(after + '\0'),
				GetOption.builder().withRange(OptionsUtil.prefixEndOf(name(""))).withLimit(limit).build());
	}

	private CompletionStage<Map<String, Stored>> list(ByteSequence first, GetOption range) {
		return call((values) -> values.get(first, range)).thenApply((found) -> found.getKvs()
			.stream()
			.collect(Collectors.toMap((pair) -> text(pair.getKey()).substring(this.prefix.length()),
					EtcdRecords::stored)));
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		// Cannot collide with a lock, because lock keys are never empty.
		ByteSequence probe = name("");
		return call((values) -> values.txn()
			.If(new Cmp(probe, Cmp.Op.EQUAL, CmpTarget.version(0)))
			.Then(Op.delete(probe, DeleteOption.DEFAULT))
			// Never runs, but a full etcd rejects only transactions that may write.
			.Else(Op.put(probe, ByteSequence.EMPTY, PutOption.DEFAULT))
			.commit())
			.thenApply((reply) -> Map.of("revision", reply.getHeader().getRevision(), "term",
					reply.getHeader().getRaftTerm()));
	}

	private <T> CompletionStage<T> call(Function<KV, CompletionStage<T>> call) {
		return CompletableFuture.completedStage(this.client)
			.thenApply(Client::getKVClient)
			.thenCompose(call)
			.exceptionallyCompose((failure) -> CompletableFuture.failedStage(EtcdFailure.of(failure)));
	}

	private ByteSequence name(String key) {
		return ByteSequence.from(this.prefix + key, StandardCharsets.UTF_8);
	}

	private static Stored stored(GetResponse found) {
		return found.getKvs().isEmpty() ? Stored.NONE : stored(found.getKvs().get(0));
	}

	/** In a delete event, the key's write count is zero. */
	private static Stored stored(KeyValue pair) {
		return (pair.getVersion() != 0) ? new Stored(pair.getModRevision(), text(pair.getValue())) : Stored.NONE;
	}

	private static String text(ByteSequence bytes) {
		return bytes.toString(StandardCharsets.UTF_8);
	}

}
