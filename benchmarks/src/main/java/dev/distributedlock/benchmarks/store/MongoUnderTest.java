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
package dev.distributedlock.benchmarks.store;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.rival.LettuceLocks;
import dev.distributedlock.benchmarks.rival.OurApplication;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.mongodb.MongoLockStore;
import dev.distributedlock.testsupport.MongoServer;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.mongo.MongoLockProvider;
import org.bson.Document;

/**
 * MongoDB, a replica set of one server. Each instance has a client.
 */
final class MongoUnderTest extends StoreUnderTest {

	/** With 32 instances, an attempt each millisecond would overload the server. */
	private static final String POLLED = "ShedLock every 10 ms";

	private static final String DATABASE = "benchmark";

	private final String url;

	MongoUnderTest(Duration commitDelay) {
		if (commitDelay.isZero()) {
			MongoServer.SHARED.assumePresent();
			this.url = MongoServer.SHARED.url();
		}
		else {
			this.url = closing(MongoServer.Cluster.withSlowDisk(commitDelay)).url();
			// Logging slow operations would penalize the lock that sends more of them.
			connect(this.url).runCommand(new Document("profile", 0).append("slowms", 10_000));
		}
	}

	private MongoDatabase connect(String url) {
		return closing(createClient(url)).getDatabase(DATABASE).withWriteConcern(WriteConcern.MAJORITY);
	}

	private MongoClient createClient(String url) {
		// Otherwise the driver bypasses a proxy, with the address that the server
		// reports.
		String direct = url + (url.contains("?") ? "&" : "?") + "directConnection=true";
		return MongoClients.create(url.equals(url()) ? url : direct);
	}

	@Override
	public String url() {
		return this.url;
	}

	@Override
	public List<String> peers() {
		return List.of(POLLED);
	}

	@Override
	public double measureCommitMicros() throws Exception {
		MongoCollection<Document> commits = connect(url()).getCollection("commits");
		return CommitTimer.medianMicros((id) -> commits.insertOne(new Document("_id", id)));
	}

	@Override
	protected Lock open(String rival, String url) {
		LockProvider provider = new MongoLockProvider(connect(url).getCollection("shedLock"));
		return LettuceLocks.shedLock(provider, 10);
	}

	@Override
	public OurApplication startApplication(String url) {
		// The starter only copies the settings of this client, whose connections must not
		// count.
		try (MongoClient client = createClient(url)) {
			return new OurApplication(
					Map.of("distributed-lock.store", "mongodb", "distributed-lock.mongodb.database", DATABASE), client);
		}
	}

	@Override
	protected LockStore openStore(String url) {
		MongoLockStore store = new MongoLockStore(connect(url), MongoLockStore.DEFAULT_COLLECTION, PATIENCE);
		store.createIndex();
		return store;
	}

	/** The store still polls a lock for a second after its last waiter has left. */
	@Override
	public Duration pauseAfter(String rival) {
		return Duration.ofSeconds(rival.equals(OURS) ? 1 : 0);
	}

}
