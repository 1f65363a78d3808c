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
package dev.distributedlock.store.mongodb.autoconfigure;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.concurrent.TimeUnit;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoException;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import org.bson.Document;
import org.bson.types.ObjectId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies that the application's client finds a document that the lock client has
 * written. Equal settings do not prove that: one address may lead to several independent
 * servers.
 */
final class SameDatabaseCheck {

	private static final Logger logger = LoggerFactory.getLogger(SameDatabaseCheck.class);

	private SameDatabaseCheck() {
	}

	/**
	 * Returns whether the probe was written, and the application's client did not find
	 * it. If the check cannot run, that is logged.
	 */
	static boolean findsMismatch(MongoClient locks, ApplicationDatabase application, String collection,
			Duration timeout) {
		if (!locks.getClusterDescription().hasWritableServer()) {
			logSkipped(application, "no primary is available");
			return false;
		}
		MongoCollection<Document> documents = locks.getDatabase(application.requiredName())
			.withCodecRegistry(MongoClientSettings.getDefaultCodecRegistry())
			.withWriteConcern(WriteConcern.MAJORITY)
			.withTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
			.getCollection(collection);
		// The id is not a string, so the probe cannot be mistaken for a lock.
		Document id = new Document("_id", new ObjectId());
		try {
			// The TTL index removes the probe if this instance cannot.
			documents.insertOne(new Document(id).append("freeSince", Date.from(InstantSource.system().instant())));
			Document found = application.client()
				.run(application.requiredName(), new Document("find", collection).append("filter", id), timeout);
			documents.deleteOne(id);
			return found.getEmbedded(List.of("cursor", "firstBatch"), List.of()).isEmpty();
		}
		catch (MongoException ex) {
			logSkipped(application, ex.getMessage());
			return false;
		}
	}

	private static void logSkipped(ApplicationDatabase application, @Nullable String reason) {
		logger.warn("Could not verify that locks are stored with the application's data ({}): {}",
				application.describe(), reason);
	}

}
