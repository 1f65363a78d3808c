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
package dev.distributedlock.store.mongodb;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoOperationTimeoutException;
import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.FindOneAndUpdateOptions;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.ReturnDocument;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.Updates;
import dev.distributedlock.LockKey;
import dev.distributedlock.Ticker;
import dev.distributedlock.internal.Padding;
import dev.distributedlock.store.BlockingCalls;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.record.RecordPoll;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.record.WaitingRoom;
import org.bson.BsonDocument;
import org.bson.BsonObjectId;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.bson.types.ObjectId;
import org.jspecify.annotations.Nullable;

/**
 * One document for each lock. A released lock keeps its last version for a day, because
 * MongoDB provides no increasing revision number.
 */
final class MongoRecords implements RecordStore, WaitingRoom {

	/*-
	 * A primary that was replaced must not answer a read. A linearizable read ensures that with
	 * an empty write, but does not flush the journal for it, so it can wait for the next periodic
	 * flush, by default up to 100 ms. A read that may precede a grant therefore changes the
	 * document instead, which needs a majority as well, and is flushed at once.
	 */

	/**
	 * The number of threads for each of the two kinds of calls. A call occupies a thread
	 * for a round trip and a commit, so this number limits the throughput.
	 */
	private static final int THREADS = MongoLockStore.MAX_CONNECTIONS / 2;

	private static final int WAITING_CALLS = 100_000;

	private static final int OTHER_INDEX_OPTIONS = 85;

	private static final int BATCH_SIZE = 64;

	/** Small batches save little, because a read follows each batch of creations. */
	private static final int BATCH_WINDOW = 4;

	private final MongoCollection<Document> locks;

	private final Duration timeout;

	/**
	 * Reserved for updates of existing values, so that other calls do not delay renewals.
	 */
	private final BlockingCalls changes = new BlockingCalls("distributed-lock-mongodb-changes", THREADS, WAITING_CALLS,
			MongoFailure::of);

	private final BlockingCalls others = new BlockingCalls("distributed-lock-mongodb", THREADS, WAITING_CALLS,
			MongoFailure::of);

	private final RecordPoll poll = new RecordPoll(this::readAll);

	private final RecordPoll notifications = new RecordPoll(this::readNotified);

	/** The addresses for which notifications are polled; in practice there is one. */
	private final Set<String> addresses = ConcurrentHashMap.newKeySet();

	MongoRecords(MongoDatabase database, String collection, Duration timeout) {
		Padding.reject("collection", collection);
		// The application may have changed how values are read.
		this.locks = database.withCodecRegistry(MongoClientSettings.getDefaultCodecRegistry())
			.withReadPreference(ReadPreference.primary())
			// An election can roll back writes that have not reached a majority.
			.withReadConcern(ReadConcern.MAJORITY)
			.withWriteConcern(WriteConcern.MAJORITY.withJournal(true))
			.getCollection(collection);
		this.timeout = timeout;
	}

	/** {@inheritDoc} One command either replaces the document or returns it. */
	@Override
	public CompletionStage<Outcome> swap(Swap swap) {
		return swap(swap, Change.NONE);
	}

	@Override
	public CompletionStage<Outcome> swap(Swap swap, Change change) {
		boolean exists = swap.seen().exists();
		ObjectId write = new ObjectId();
		List<Bson> update = MongoDocuments.update(swap, change, write);
		return call(exists ? this.changes : this.others, (locks) -> {
			Document now = locks.findOneAndUpdate(Filters.eq(swap.key().value()), update,
					returning(MongoDocuments.WITHOUT_ROOM).upsert(!exists));
			return new Outcome(now != null && write.equals(now.get(MongoDocuments.WRITE)), MongoDocuments.stored(now));
		});
	}

	@Override
	public Optional<WaitingRoom> waitingRoom() {
		return Optional.of(this);
	}

	@Override
	public CompletionStage<View> visit(Visit visit) {
		Bson filter = Filters.eq(visit.key().value());
		Bson fields = (visit.limit() > 0) ? Projections.slice(MongoRoom.ROOM, visit.limit())
				: MongoDocuments.WITHOUT_ROOM;
		List<Bson> update = List.of(new BsonDocument("$set", new BsonDocument(MongoRoom.ROOM, MongoRoom.updated(visit))
			.append(MongoDocuments.WRITE, new BsonObjectId())));
		return call(this.others, (locks) -> {
			Document lock = locks.findOneAndUpdate(filter, update, returning(fields));
			lock = (lock != null) ? lock : readLatest(locks, filter, fields);
			return new View(MongoDocuments.stored(lock), MongoRoom.tickets(lock), "");
		});
	}

	@Override
	public int batchSize(Swap.Type type) {
		return BATCH_SIZE;
	}

	@Override
	public int batchWindow() {
		return BATCH_WINDOW;
	}

	@Override
	public CompletionStage<Map<LockKey, Outcome>> swapAll(List<Swap> swaps) {
		if (swaps.size() == 1) {
			// Unlike a bulk write, it needs no read if it is rejected.
			return swap(swaps.get(0)).thenApply((outcome) -> Map.of(swaps.get(0).key(), outcome));
		}
		return call(swaps.get(0).seen().exists() ? this.changes : this.others,
				(locks) -> new MongoBatch(locks, swaps).execute());
	}

	/**
	 * {@inheritDoc} A stale primary, which has not yet detected that it was replaced,
	 * does not return a result.
	 */
	@Override
	public CompletionStage<Stored> read(LockKey key) {
		Bson filter = Filters.eq(key.value());
		// Instances further back in the room are not next, and there may be hundreds.
		Bson mayBeNext = Filters.or(Filters.exists(MongoRoom.ROOM, false),
				Filters.in(MongoRoom.NOTIFIED, this.addresses));
		return call(this.others, (locks) -> {
			Document lock = locks.findOneAndUpdate(Filters.and(filter, mayBeNext),
					Updates.set(MongoDocuments.READ, new ObjectId()), returning(MongoDocuments.WITHOUT_ROOM));
			return MongoDocuments
				.stored((lock != null) ? lock : readLatest(locks, filter, MongoDocuments.WITHOUT_ROOM));
		});
	}

	private static FindOneAndUpdateOptions returning(Bson fields) {
		return new FindOneAndUpdateOptions().returnDocument(ReturnDocument.AFTER).projection(fields);
	}

	private static @Nullable Document readLatest(MongoCollection<Document> locks, Bson filter, Bson fields) {
		return MongoDocuments.linearizable(locks, (latest) -> latest.find(filter).projection(fields).first());
	}

	@Override
	public Subscription watch(LockKey key, Consumer<Stored> changed) {
		return this.poll.watch(key, changed);
	}

	@Override
	public Subscription watch(LockKey key, String address, Consumer<Stored> changed) {
		this.addresses.add(address);
		CompletionStage<?> ignored = readAll(Set.of(key.value()))
			.thenAccept((found) -> changed.accept(found.getOrDefault(key.value(), Stored.NONE)));
		return this.notifications.watch(key, (stored) -> {
			if (stored.exists()) {
				changed.accept(stored);
			}
		});
	}

	private CompletionStage<Map<String, Stored>> readNotified(Set<String> keys) {
		return find(Filters.and(Filters.in(MongoDocuments.ID, keys), Filters.in(MongoRoom.NOTIFIED, this.addresses)),
				keys.size());
	}

	private CompletionStage<Map<String, Stored>> readAll(Set<String> keys) {
		return find(Filters.in(MongoDocuments.ID, keys), keys.size());
	}

	@Override
	public CompletionStage<Map<String, Stored>> list(String start, int limit) {
		Bson range = Filters.and(Filters.gte(MongoDocuments.ID, start),
				Filters.lt(MongoDocuments.ID, start + Character.toString(Character.MAX_CODE_POINT)));
		return find(Filters.and(range, Filters.eq(MongoDocuments.FREE_SINCE, null)), limit);
	}

	@Override
	public boolean listsInPages() {
		return true;
	}

	@Override
	public CompletionStage<Map<String, Stored>> listAfter(String after, int limit) {
		return find(Filters.and(Filters.gt(MongoDocuments.ID, after), Filters.eq(MongoDocuments.FREE_SINCE, null)),
				limit);
	}

	private CompletionStage<Map<String, Stored>> find(Bson filter, int limit) {
		return call(this.others, (locks) -> {
			Map<String, Stored> found = new HashMap<>();
			locks.find(filter)
				.projection(MongoDocuments.WITHOUT_ROOM)
				.sort(Sorts.ascending(MongoDocuments.ID))
				.limit(limit)
				.forEach((lock) -> found.put(lock.getString(MongoDocuments.ID), MongoDocuments.stored(lock)));
			return found;
		});
	}

	/** {@inheritDoc} Requires a primary, a majority and write permission. */
	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return call(this.others, (locks) -> {
			// Matches no lock, because keys are never empty.
			locks.deleteOne(Filters.eq(""));
			return Map.of("collection", locks.getNamespace().getFullName());
		});
	}

	/**
	 * Starts the timeout now, so that a queued call does not run after it has timed out.
	 */
	private <T> CompletionStage<T> call(BlockingCalls threads, Function<MongoCollection<Document>, T> call) {
		long deadline = Ticker.system().nanos() + this.timeout.toNanos();
		return threads.call(() -> {
			long left = TimeUnit.NANOSECONDS.toMillis(deadline - Ticker.system().nanos());
			if (left <= 0) {
				throw new MongoOperationTimeoutException("Timed out waiting for earlier calls");
			}
			return call.apply(this.locks.withTimeout(left, TimeUnit.MILLISECONDS));
		});
	}

	/**
	 * Creates the TTL index that removes documents a day after their locks became free.
	 * Blocks.
	 */
	void createIndex() {
		try {
			this.locks.withTimeout(this.timeout.toMillis(), TimeUnit.MILLISECONDS)
				.createIndex(Indexes.ascending(MongoDocuments.FREE_SINCE),
						new IndexOptions().expireAfter(1L, TimeUnit.DAYS));
		}
		catch (RuntimeException ex) {
			// An operator may have chosen a different TTL.
			if (!(ex instanceof MongoCommandException rejection && rejection.getErrorCode() == OTHER_INDEX_OPTIONS)) {
				throw MongoFailure.of(ex);
			}
		}
	}

	@Override
	public void close() {
		this.changes.close();
		this.others.close();
	}

}
