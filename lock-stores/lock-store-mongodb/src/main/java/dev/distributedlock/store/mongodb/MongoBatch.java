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

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoException;
import com.mongodb.bulk.BulkWriteResult;
import com.mongodb.bulk.WriteConcernError;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.BulkWriteOptions;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.Updates;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom.Change;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.bson.types.ObjectId;

/**
 * Writes of one type as an unordered bulk write. Used once, by one thread.
 */
final class MongoBatch {

	/*-
	 * A bulk write returns how many updates have matched, but not which. Each document
	 * therefore gets the id of the batch, and is read if its outcome is unknown. This is always
	 * so for a creation, whose version comes from the clock of the server.
	 *
	 * A read is not enough for a removal, because the next holder may already have replaced
	 * the id. It is an upsert instead, for which the server reports a mismatch: the upsert
	 * either fails with a duplicate key, or inserts a document without a value.
	 *
	 * The read needs no commit, but may be stale. It therefore proves a rejection only if it
	 * shows a later version than the write has seen, or all creations that the server has counted.
	 * The caller repeats the other writes.
	 */

	private static final UpdateOptions UPSERT = new UpdateOptions().upsert(true);

	private static final Bson REMOVAL = Updates
		.combine(Updates.inc(MongoDocuments.VERSION, 1L), Updates.currentDate(MongoDocuments.FREE_SINCE),
				Updates.unset(MongoDocuments.VALUE), Updates.unset(MongoRoom.ROOM), Updates.unset(MongoRoom.NOTIFIED))
		.toBsonDocument();

	private final ObjectId id = new ObjectId();

	private final Map<LockKey, Outcome> outcomes = new HashMap<>();

	/** The writes that have caused an error. */
	private final Set<Swap> failed = new HashSet<>();

	private final MongoCollection<Document> locks;

	private final List<Swap> swaps;

	/** How many creations have succeeded, or -1 for other writes. */
	private int created = -1;

	MongoBatch(MongoCollection<Document> locks, List<Swap> swaps) {
		this.locks = locks;
		this.swaps = swaps;
	}

	/** Makes the writes, and returns the outcomes that are known. Blocks. */
	Map<LockKey, Outcome> execute() {
		switch (this.swaps.get(0).type()) {
			case CREATE -> create();
			case REPLACE -> replace();
			case REMOVE -> remove();
		}
		List<Swap> unknown = this.swaps.stream().filter((swap) -> !this.outcomes.containsKey(swap.key())).toList();
		if (!unknown.isEmpty()) {
			try {
				this.outcomes.putAll(read(unknown));
			}
			catch (MongoException ex) {
				// The known outcomes stand, and the caller repeats the other writes.
				if (this.outcomes.isEmpty()) {
					throw ex;
				}
			}
		}
		return this.outcomes;
	}

	private void create() {
		BulkWriteResult result = write((swap) -> new UpdateOneModel<>(Filters.eq(swap.key().value()),
				MongoDocuments.update(swap, Change.NONE, this.id), UPSERT));
		this.created = result.getModifiedCount() + result.getUpserts().size();
	}

	/** No token is derived from these versions, so they need not follow the clock. */
	private void replace() {
		BulkWriteResult result = write((swap) -> new UpdateOneModel<>(unchanged(swap),
				Updates.combine(Updates.set(MongoDocuments.VERSION, swap.seen().version() + 1),
						Updates.set(MongoDocuments.VALUE, swap.next()), Updates.set(MongoDocuments.WRITE, this.id))));
		if (result.getMatchedCount() == this.swaps.size()) {
			this.swaps.forEach(this::confirm);
		}
	}

	private void remove() {
		BulkWriteResult result = write((swap) -> new UpdateOneModel<>(unchanged(swap), REMOVAL, UPSERT));
		this.swaps.stream().filter((swap) -> !this.failed.contains(swap)).forEach(this::confirm);
		result.getUpserts().forEach((inserted) -> this.outcomes.remove(this.swaps.get(inserted.getIndex()).key()));
	}

	private static Bson unchanged(Swap swap) {
		return new Document(MongoDocuments.ID, swap.key().value()).append(MongoDocuments.VERSION,
				swap.seen().version());
	}

	private void confirm(Swap swap) {
		this.outcomes.put(swap.key(), swap.written(swap.seen().version() + 1));
	}

	private BulkWriteResult write(Function<Swap, UpdateOneModel<Document>> update) {
		try {
			return this.locks.bulkWrite(this.swaps.stream().map(update).toList(),
					new BulkWriteOptions().ordered(false));
		}
		catch (MongoBulkWriteException ex) {
			WriteConcernError unconfirmed = ex.getWriteConcernError();
			if (unconfirmed != null) {
				// Without the cause, whose message may contain keys.
				throw new MongoException(unconfirmed.getCode(), unconfirmed.getMessage());
			}
			ex.getWriteErrors().forEach((error) -> this.failed.add(this.swaps.get(error.getIndex())));
			return ex.getWriteResult();
		}
	}

	/**
	 * Returns the outcomes that the documents prove. There is none for a document that is
	 * malformed, so that a single write reports the reason.
	 */
	private Map<LockKey, Outcome> read(List<Swap> unknown) {
		Map<String, Document> documents = new HashMap<>();
		this.locks.find(Filters.in(MongoDocuments.ID, unknown.stream().map((swap) -> swap.key().value()).toList()))
			.projection(MongoDocuments.WITHOUT_ROOM)
			.forEach((lock) -> documents.put(lock.getString(MongoDocuments.ID), lock));
		boolean showsAllCreations = documents.values().stream().filter(this::hasOwnId).count() == this.created;
		Map<LockKey, Outcome> shown = new HashMap<>();
		for (Swap swap : unknown) {
			Document lock = documents.getOrDefault(swap.key().value(), new Document());
			if (isWellFormed(lock)) {
				Stored stored = MongoDocuments.stored(lock);
				boolean written = hasOwnId(lock) && Objects.equals(stored.value(), swap.next());
				if (written || isLater(lock, swap.seen()) || (showsAllCreations && stored.exists())) {
					shown.put(swap.key(), new Outcome(written, stored));
				}
			}
		}
		return shown;
	}

	private boolean hasOwnId(Document lock) {
		return this.id.equals(lock.get(MongoDocuments.WRITE));
	}

	private static boolean isLater(Document lock, Stored seen) {
		return seen.exists() && lock.get(MongoDocuments.VERSION) instanceof Long version && version > seen.version();
	}

	private static boolean isWellFormed(Document lock) {
		return !lock.containsKey(MongoDocuments.VALUE) || (lock.get(MongoDocuments.VALUE) instanceof String
				&& lock.get(MongoDocuments.VERSION) instanceof Long);
	}

}
