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

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.ReadConcern;
import com.mongodb.ReadPreference;
import com.mongodb.ServerAddress;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandStartedEvent;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.Transition;
import dev.distributedlock.store.record.WaitingRoom.Visit;
import dev.distributedlock.store.tck.BatchedWritesContract;
import dev.distributedlock.store.tck.LossyConnection;
import dev.distributedlock.store.tck.RecordStoreContract;
import dev.distributedlock.store.tck.RemoteStore;
import dev.distributedlock.store.tck.WaitingRoomContract;
import dev.distributedlock.testsupport.MongoServer;
import dev.distributedlock.testsupport.ProxiedNetwork;
import dev.distributedlock.testsupport.RecordLayoutContract;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.Document;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the store contract tests on a replica set of one server.
 */
class MongoLockStoreIntegrationTests extends RecordStoreContract
		implements WaitingRoomContract, BatchedWritesContract, RecordLayoutContract {

	private static final String COLLECTION = MongoLockStore.DEFAULT_COLLECTION;

	private static MongoClient client;

	private static MongoClient nowhere;

	private final MongoDatabase database = client.getDatabase("contract");

	private final MongoCollection<Document> documents = this.database.getCollection(COLLECTION);

	@BeforeAll
	static void connect() {
		MongoServer.SHARED.assumePresent();
		client = MongoClients.create(MongoServer.SHARED.url());
		nowhere = MongoClients.create("mongodb://127.0.0.1:1");
	}

	@AfterAll
	static void disconnect() {
		if (client != null) {
			client.close();
			nowhere.close();
		}
	}

	@AfterEach
	void removeDocuments() {
		this.documents.deleteMany(new Document());
	}

	@Override
	protected RecordStore open(int instance) {
		return new MongoRecords(this.database, COLLECTION, awaitTimeout());
	}

	@Override
	protected LossyConnection<RecordStore> openLossy() {
		TcpProxy proxy = new TcpProxy(
				new ServerAddress(new ConnectionString(MongoServer.SHARED.url()).getHosts().get(0)).getPort());
		MongoClient retrying = MongoClients
			.create("mongodb://127.0.0.1:" + proxy.port() + "/?directConnection=true&retryWrites=true");
		return proxy.lossy(new MongoRecords(retrying.getDatabase("contract"), COLLECTION, awaitTimeout()),
				retrying::close);
	}

	@Override
	public RemoteStore openRemoteStore() {
		ProxiedNetwork network = new ProxiedNetwork();
		int port = network
			.route(new ServerAddress(new ConnectionString(MongoServer.SHARED.url()).getHosts().get(0)).getPort());
		MongoClient proxied = MongoClients.create("mongodb://127.0.0.1:" + port + "/?directConnection=true");
		return network.connect(
				lockStoreOn(new MongoRecords(proxied.getDatabase("contract"), COLLECTION, awaitTimeout())),
				proxied::close);
	}

	@Override
	protected RecordStore openUnreachable() {
		return new MongoRecords(nowhere.getDatabase("contract"), COLLECTION, Duration.ofSeconds(1));
	}

	@Override
	public Map<String, String> sample() {
		return Map.of("orders:ä/1", """
				{"notified": ["a1"], "room": [{"owner": "o%2f1", "version": {"$numberLong": "1700000000000"}, \
				"value": "a ticket"}], "value": "a value", "version": {"$numberLong": "1700000000000"}, \
				"write": {"$oid": "0123456789abcdef01234567"}}""");
	}

	@Override
	public Map<String, String> sampleOfFreeLock() {
		return Map.of("orders:ä/1",
				"""
						{"freeSince": {"$date": {"$numberLong": "1700000000000"}}, "version": {"$numberLong": "1700000000000"}, \
						"write": {"$oid": "0123456789abcdef01234567"}}""");
	}

	@Override
	public String sampleName() {
		return "mongodb";
	}

	@Override
	public String asInSample(String text) {
		return text.replaceAll("\"\\d{13}\"", "\"1700000000000\"")
			.replaceAll("\\p{XDigit}{24}", "0123456789abcdef01234567");
	}

	@Override
	public Map<String, String> readFromServer() {
		JsonWriterSettings withTypes = JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build();
		Map<String, String> found = new TreeMap<>();
		this.database.getCollection("distributed_lock")
			.find()
			.forEach((document) -> found.put((String) document.remove("_id"),
					new Document(new TreeMap<>(document)).toJson(withTypes)));
		return found;
	}

	@Override
	public void writeToServer(Map<String, String> sample) {
		sample.forEach((id, json) -> this.documents.insertOne(Document.parse(json).append("_id", id)));
	}

	@Test
	void serverRemovesOnlyWhatWasFreeForADay() {
		try (MongoLockStore store = new MongoLockStore(this.database, COLLECTION, awaitTimeout())) {
			store.createIndex();
			store.createIndex();
		}
		assertThat(this.documents.listIndexes()).filteredOn((index) -> index.containsKey("expireAfterSeconds"))
			.singleElement()
			.satisfies((index) -> {
				assertThat(index.get("key", Document.class)).containsOnlyKeys("freeSince");
				assertThat(index.get("expireAfterSeconds", Number.class).longValue())
					.isEqualTo(TimeUnit.DAYS.toSeconds(1));
			});
		LockKey key = newKey();
		acquire(key, "first", LONG);
		await(store().release(key, "first"));
		assertThat(this.documents.find(Filters.eq(key.value())).first().getDate("freeSince")).isNotNull();
		acquire(key, "second", LONG);
		assertThat(this.documents.find(Filters.eq(key.value())).first()).doesNotContainKey("freeSince");
	}

	/** The first write after the restore is the grant, as with an old backup. */
	@Test
	void tokensIncreaseAfterABackupWithAHeldLockIsRestored() {
		LockKey key = newKey();
		acquire(key, "first", Duration.ofMillis(1_500));
		Document backup = this.documents.find(Filters.eq(key.value())).first();
		await(store().release(key, "first"));
		long last = acquire(key, "second", LONG);
		await(store().release(key, "second"));
		this.documents.replaceOne(Filters.eq(key.value()), backup);
		AcquireResult next = Awaitility.await()
			.atMost(awaitTimeout())
			.until(() -> attempt(key, "third", LONG), Acquired.class::isInstance);
		assertThat(((Acquired) next).token()).isGreaterThan(last);
	}

	@Test
	void thirtyTwoAcquisitionsAreInFlightAndDelayNoRenewalOrRelease() throws InterruptedException {
		Semaphore inFlight = new Semaphore(0);
		CompletableFuture<@Nullable Void> responses = new CompletableFuture<>();
		CommandListener slowAcquisitions = new CommandListener() {
			@Override
			public void commandStarted(CommandStartedEvent event) {
				if (event.getCommand().getBoolean("upsert", BsonBoolean.FALSE).getValue()) {
					inFlight.release();
					responses.join();
				}
			}
		};
		LockKey held = newKey();
		Stored first = new Stored(1, "first");
		this.documents.insertOne(new Document("_id", held.value()).append("version", 1L).append("value", "first"));
		try (MongoClient limited = MongoClients.create(MongoClientSettings.builder()
			.applyConnectionString(new ConnectionString(MongoServer.SHARED.url()))
			.applyToConnectionPoolSettings((pool) -> pool.maxSize(MongoLockStore.MAX_CONNECTIONS))
			.addCommandListener(slowAcquisitions)
			.build());
				MongoRecords records = new MongoRecords(limited.getDatabase("contract"), COLLECTION,
						Duration.ofMinutes(5))) {
			List<CompletionStage<Outcome>> acquisitions = Stream
				.generate(() -> records.swap(new Swap(newKey(), Stored.NONE, "value")))
				.limit(100)
				.toList();
			assertThat(inFlight.tryAcquire(32, 1, TimeUnit.MINUTES)).isTrue();
			Stored renewed = await(records.swapAll(List.of(new Swap(held, first, "renewed")))).get(held).stored();
			Stored extended = await(records.swap(new Swap(held, renewed, "extended"))).stored();
			assertThat(await(records.swap(new Swap(held, extended, null))).written()).isTrue();
			assertThat(inFlight.availablePermits()).as("further acquisitions in flight").isZero();
			responses.complete(null);
			acquisitions.forEach((acquisition) -> assertThat(await(acquisition).written()).isTrue());
		}
		finally {
			responses.complete(null);
		}
	}

	@Test
	void malformedDocumentsFailNoOtherWriteOfTheirBatch() {
		List<Swap> swaps = Stream.generate(() -> new Swap(newKey(), Stored.NONE, "value")).limit(3).toList();
		this.documents.insertOne(new Document("_id", swaps.get(0).key().value()).append("version", "text"));
		this.documents.insertOne(new Document("_id", swaps.get(1).key().value()).append("value", 1));
		assertThat(await(records().swapAll(swaps))).containsOnlyKeys(swaps.get(2).key());
	}

	@Test
	void removalIsConfirmedAlthoughTheReadForAnotherKeyOfItsBatchFails() {
		LockKey key = newKey();
		Stored seen = await(records().swap(new Swap(key, Stored.NONE, "value"))).stored();
		try (TcpProxy proxy = new TcpProxy(URI.create(MongoServer.SHARED.url()).getPort())) {
			CommandListener failingReads = new CommandListener() {
				@Override
				public void commandStarted(CommandStartedEvent event) {
					if (event.getCommandName().equals("find")) {
						proxy.cut();
					}
				}
			};
			try (MongoClient failing = MongoClients.create(MongoClientSettings.builder()
				.applyConnectionString(new ConnectionString(
						"mongodb://127.0.0.1:" + proxy.port() + "/?directConnection=true&retryReads=false"))
				.addCommandListener(failingReads)
				.build());
					MongoRecords records = new MongoRecords(failing.getDatabase("contract"), COLLECTION,
							awaitTimeout())) {
				assertThat(await(records.swapAll(List.of(new Swap(key, seen, null), new Swap(newKey(), seen, null)))))
					.isEqualTo(Map.of(key, new Outcome(true, Stored.NONE)));
			}
		}
	}

	@Test
	void batchDoesNotRestoreDocumentsThatAnOperatorHasDeleted() {
		LockKey key = newKey();
		Stored seen = await(records().swap(new Swap(key, Stored.NONE, "value"))).stored();
		this.documents.deleteOne(Filters.eq(key.value()));
		for (Swap swap : List.of(new Swap(key, seen, "renewed"), new Swap(key, seen, null))) {
			assertThat(await(records().swapAll(List.of(swap, new Swap(newKey(), seen, swap.next())))).values())
				.noneMatch(Outcome::written);
			assertThat(await(records().swapAll(List.of(swap)))).containsEntry(key, Outcome.rejected(Stored.NONE));
		}
		assertThat(await(records().list("", 10))).isEmpty();
	}

	/** A single server behaves the same with weaker options. */
	@Test
	void everyCommandNeedsAMajorityOrThePrimaryWhateverTheApplicationHasSet() {
		List<BsonDocument> commands = new CopyOnWriteArrayList<>();
		try (MongoClient lax = MongoClients.create(recording(commands).writeConcern(WriteConcern.W1)
			.readConcern(ReadConcern.LOCAL)
			.readPreference(ReadPreference.secondaryPreferred())
			.build());
				MongoRecords records = new MongoRecords(lax.getDatabase("contract"), COLLECTION, awaitTimeout())) {
			LockKey key = newKey();
			Stored seen = await(records.swap(new Swap(key, Stored.NONE, "value"))).stored();
			await(records.swapAll(List.of(new Swap(key, seen, "renewed"), new Swap(newKey(), seen, "rejected"))));
			await(records.visit(new Visit(key, Map.of("waiter", "ticket"), Set.of(), 1)));
			await(records.visit(new Visit(key, Map.of(), Set.of(), 1)));
			await(records.read(key));
			await(records.read(newKey()));
			await(records.probe());
			assertThat(commands).filteredOn((command) -> !command.containsKey("find"))
				.hasSize(7)
				.allSatisfy((write) -> assertThat(write.getDocument("writeConcern"))
					.containsAllEntriesOf(BsonDocument.parse("{ w: 'majority', j: true }")));
			assertThat(readConcerns(commands)).containsExactly("majority", "linearizable");
			commands.clear();
			await(records.list("", 10));
			assertThat(readConcerns(commands)).containsExactly("majority");
			// On a direct connection, the driver does not send the read preference.
			assertThat(records).extracting("locks.readPreference").isEqualTo(ReadPreference.primary());
		}
	}

	/** It would wait for the server's periodic journal flush. */
	@Test
	void onlyInstancesThatAreNotNextMakeALinearizableRead() {
		List<BsonDocument> commands = new CopyOnWriteArrayList<>();
		try (MongoClient recorded = MongoClients.create(recording(commands).build());
				MongoRecords records = new MongoRecords(recorded.getDatabase("contract"), COLLECTION, awaitTimeout())) {
			LockKey key = newKey();
			Stored first = await(records.swap(new Swap(key, Stored.NONE, "first"))).stored();
			Stored second = await(records.swap(new Swap(key, first, "second"))).stored();
			assertThat(await(records.read(key))).isEqualTo(second);
			for (Swap stale : List.of(new Swap(key, Stored.NONE, "value"), new Swap(key, first, "value"),
					new Swap(key, first, null))) {
				await(records.swapAll(List.of(stale)));
				await(records.swapAll(List.of(stale, new Swap(newKey(), stale.seen(), stale.next()))));
			}
			records.watch(key, "next", (stored) -> {
			}).close();
			Stored third = await(records.swap(new Swap(key, second, "third"),
					new Change(Transition.OPEN, "", List.of(), Map.of(), Set.of("next"))))
				.stored();
			await(records.visit(new Visit(key, Map.of(), Set.of(), 3)));
			assertThat(await(records.read(key))).isEqualTo(third);
			assertThat(readConcerns(commands)).doesNotContain("linearizable");

			Stored fourth = await(records.swap(new Swap(key, third, "fourth"),
					new Change(Transition.NONE, "", List.of(), Map.of(), Set.of("another"))))
				.stored();
			Document before = this.documents.find(Filters.eq(key.value())).first();
			assertThat(await(records.read(key))).isEqualTo(fourth);
			assertThat(readConcerns(commands)).containsOnlyOnce("linearizable");
			assertThat(this.documents.find(Filters.eq(key.value())).first()).isEqualTo(before);
		}
	}

	/** The read of a new primary can show a value from before the batch. */
	@Test
	void batchTakesOnlyALaterVersionForARejection() {
		LockKey later = newKey();
		LockKey earlier = newKey();
		this.documents.insertOne(new Document("_id", later.value()).append("version", 6L).append("value", "other"));
		this.documents.insertOne(new Document("_id", earlier.value()).append("version", 4L).append("value", "other"));
		Stored seen = new Stored(5, "own");
		assertThat(await(records().swapAll(List.of(new Swap(later, seen, "next"), new Swap(earlier, seen, "next")))))
			.isEqualTo(Map.of(later, Outcome.rejected(new Stored(6, "other"))));
	}

	/** Otherwise, each of them would be repeated on its own. */
	@Test
	void batchReportsCreationsOfBusyLocksAsRejected() {
		LockKey busy = newKey();
		LockKey released = newKey();
		LockKey unused = newKey();
		this.documents.insertOne(new Document("_id", busy.value()).append("version", 6L).append("value", "other"));
		this.documents.insertOne(new Document("_id", released.value()).append("version", 4L));
		Map<LockKey, Outcome> outcomes = await(records()
			.swapAll(Stream.of(busy, released, unused).map((key) -> new Swap(key, Stored.NONE, "next")).toList()));
		assertThat(outcomes).hasSize(3).containsEntry(busy, Outcome.rejected(new Stored(6, "other")));
		assertThat(outcomes.values()).filteredOn(Outcome::written).hasSize(2);
	}

	private static MongoClientSettings.Builder recording(List<BsonDocument> commands) {
		return MongoClientSettings.builder()
			.applyConnectionString(new ConnectionString(MongoServer.SHARED.url()))
			.addCommandListener(new CommandListener() {
				@Override
				public void commandStarted(CommandStartedEvent event) {
					commands.add(event.getCommand().clone());
				}
			});
	}

	private static Stream<String> readConcerns(List<BsonDocument> commands) {
		return commands.stream()
			.filter((command) -> command.containsKey("find"))
			.map((read) -> read.getDocument("readConcern").getString("level").getValue());
	}

	@Test
	void standaloneServerCanBeRead() {
		try (MongoServer.Standalone server = new MongoServer.Standalone();
				MongoClient alone = MongoClients.create(server.url());
				MongoRecords records = new MongoRecords(alone.getDatabase("alone"), COLLECTION, awaitTimeout())) {
			LockKey key = newKey();
			Stored written = await(records.swap(new Swap(key, Stored.NONE, "value"))).stored();
			assertThat(await(records.read(key))).isEqualTo(written);
			assertThat(await(records.list("", 10))).containsValue(written);
		}
	}

	@Test
	void tokensIncreaseAfterTheServerHasRemovedTheDocument() {
		LockKey key = newKey();
		String owner = newOwner();
		long token = acquire(key, owner, LONG);
		assertThat(await(store().release(key, owner, token))).isTrue();
		this.documents.deleteOne(Filters.eq(key.value()));
		assertThat(acquire(key, newOwner(), LONG)).isGreaterThan(token);
	}

}
