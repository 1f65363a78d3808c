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

import java.util.List;
import java.util.function.Function;

import com.mongodb.MongoServerException;
import com.mongodb.ReadConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Projections;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom.Change;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonObjectId;
import org.bson.BsonString;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;
import org.bson.types.ObjectId;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a lock's document, and how they are written and read.
 */
final class MongoDocuments {

	private static final int NOT_A_REPLICA_SET = 123;

	static final String ID = "_id";

	static final String VERSION = "version";

	static final String VALUE = "value";

	/** Identifies the last write, so that its writer recognizes it in the response. */
	static final String WRITE = "write";

	/** Lets a read change the document. Has no meaning, and any write may drop it. */
	static final String READ = "read";

	static final String FREE_SINCE = "freeSince";

	private static final BsonDocument HAS_NO_VALUE = RawBsonDocument.parse("{$eq: [{$type: '$value'}, 'missing']}");

	/**
	 * The clock keeps versions increasing if a document was removed or restored from a
	 * backup.
	 */
	private static final BsonDocument NEXT_VERSION = RawBsonDocument
		.parse("{$max: [{$toLong: '$$NOW'}, {$add: ['$version', {$numberLong: '1'}]}]}");

	static final Bson WITHOUT_ROOM = Projections.exclude(MongoRoom.ROOM, MongoRoom.NOTIFIED);

	private MongoDocuments() {
	}

	/** Returns a pipeline that makes a write if its conditions are met. */
	static List<Bson> update(Swap swap, Change change, ObjectId write) {
		boolean exists = swap.seen().exists();
		BsonInt64 seen = new BsonInt64(swap.seen().version());
		BsonDocument unchanged = exists ? MongoRoom.operator("$eq", new BsonString('$' + VERSION), seen) : HAS_NO_VALUE;
		BsonDocument next = new BsonDocument(ID, new BsonString('$' + ID)).append(WRITE, new BsonObjectId(write));
		if (swap.next() != null) {
			next.append(VERSION, NEXT_VERSION).append(VALUE, new BsonDocument("$literal", new BsonString(swap.next())));
			if (exists || !change.equals(Change.NONE)) {
				MongoRoom.append(next, change);
			}
		}
		else {
			// No token is derived from this version, and a constant costs the server
			// less.
			next.append(VERSION, exists ? new BsonInt64(seen.getValue() + 1) : NEXT_VERSION)
				.append(FREE_SINCE, new BsonString("$$NOW"));
		}
		return List.of(new BsonDocument("$replaceWith",
				MongoRoom.operator("$cond", MongoRoom.condition(unchanged, change), next, new BsonString("$$ROOT"))));
	}

	static Stored stored(@Nullable Document lock) {
		return (lock != null && lock.containsKey(VALUE)) ? new Stored(lock.getLong(VERSION), lock.getString(VALUE))
				: Stored.NONE;
	}

	/** Runs a query whose documents reflect every confirmed write. */
	static <T extends @Nullable Object> T linearizable(MongoCollection<Document> locks,
			Function<MongoCollection<Document>, T> query) {
		try {
			return query.apply(locks.withReadConcern(ReadConcern.LINEARIZABLE));
		}
		catch (MongoServerException ex) {
			if (ex.getCode() != NOT_A_REPLICA_SET) {
				throw ex;
			}
			// No other server can replace a standalone one. The server type is not
			// cached, because the server may join a replica set while the application
			// runs.
			return query.apply(locks);
		}
	}

}
