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
package dev.distributedlock.store.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.Ticker;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.log.EntrySender;
import dev.distributedlock.store.log.ReplicatedLog;
import dev.distributedlock.testsupport.LogVersionContract;
import dev.distributedlock.testsupport.StoredLogContract;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests topics, snapshots and their failure modes, on a real broker.
 */
@ExtendWith(OutputCaptureExtension.class)
class KafkaLogIntegrationTests implements LogVersionContract, StoredLogContract {

	private static final Duration PATIENCE = Duration.ofMinutes(3);

	private static final Map<String, String> LOG = Map.of("message.timestamp.type", "LogAppendTime", "retention.ms",
			"-1", "cleanup.policy", "delete");

	private final KafkaBroker broker = KafkaBroker.shared();

	private final String topic = "log-" + UUID.randomUUID();

	private final List<KafkaLockStore> opened = new ArrayList<>();

	private KafkaLockStore open(KafkaLockStoreOptions options) {
		KafkaLockStore store = new KafkaLockStore(this.broker.clients(), options);
		this.opened.add(store);
		return store;
	}

	private KafkaLockStoreOptions options(int partitions) {
		return KafkaLockStoreOptions.defaults()
			.withTopic(this.topic, partitions)
			.withResponseTimeout(Duration.ofSeconds(30));
	}

	@AfterEach
	void close() {
		this.opened.forEach(KafkaLockStore::close);
	}

	@Override
	public String sampleName() {
		return "kafka";
	}

	@Override
	public ReplicatedLog openLog(int instance) {
		return new KafkaLog(this.broker.clients(), options(1).creatingTopics(1), Ticker.system());
	}

	@Test
	void missingTopicIsReportedWithHowToCreateIt() {
		assertThatThrownBy(() -> await(open(options(1)).probe())).isInstanceOfSatisfying(LockStoreException.class,
				(ex) -> {
					assertThat(ex.isRetryable()).isFalse();
					assertThat(ex).hasMessageContaining(this.topic).hasMessageContaining("create-topics=true");
				});
	}

	@ParameterizedTest
	@CsvSource({ "message.timestamp.type, CreateTime", "cleanup.policy, compact", "retention.ms, 3600000",
			"unclean.leader.election.enable, true" })
	void topicThatIsNotSafeIsRejectedWithTheSetting(String name, String value) {
		this.broker.create(this.topic, 1, LOG);
		this.broker.create(this.topic + "-snapshots", 1, Map.of("cleanup.policy", "compact"));
		assertThat(await(open(options(1)).probe())).containsEntry("topic", this.topic);
		this.broker.set(this.topic, name, value);
		assertThatThrownBy(() -> await(open(options(1)).probe())).isInstanceOfSatisfying(LockStoreException.class,
				(ex) -> {
					assertThat(ex.isRetryable()).isFalse();
					assertThat(ex).hasMessageContaining(name + '=' + value);
				});
	}

	@Test
	void anotherNumberOfPartitionsIsRejected() {
		await(open(options(2).creatingTopics(1)).probe());
		assertThatThrownBy(() -> await(open(options(3)).probe())).isInstanceOfSatisfying(LockStoreException.class,
				(ex) -> {
					assertThat(ex.isRetryable()).isFalse();
					assertThat(ex).hasMessageContaining("has 2 partitions, not 3");
				});
	}

	@Test
	void createdTopicsHaveTheRequiredSettings() {
		await(open(options(2).creatingTopics(1)).probe());
		assertThat(await(open(options(2)).probe())).containsEntry("partitions", 2);
	}

	/** By default, each start would read up to a gigabyte of them. */
	@Test
	void outdatedSnapshotsAreRemovedSoon() {
		await(open(options(1).creatingTopics(1)).probe());
		assertThat(this.broker.setting(this.topic + "-snapshots", "segment.bytes")).isEqualTo("52428800");
	}

	@Test
	void instanceThatJoinsLaterKnowsWhoHoldsTheLock() {
		KafkaLockStore first = open(options(1).creatingTopics(1));
		LockKey key = LockKey.of("a");
		long token = acquired(first, key, "one");
		KafkaLockStore later = open(options(1));
		assertThat(await(later.acquire(command(key, "two")))).isInstanceOf(Denied.class);
		first.close();
		assertThat(await(later.release(key, "one"))).isTrue();
		assertThat(acquired(later, key, "two")).isGreaterThan(token);
	}

	@Test
	void snapshotOfManyPartsIsReadBackWithoutTheRecordsBeforeIt() throws Exception {
		await(open(options(1).creatingTopics(1)).probe());
		ClientSettings clients = new ClientSettings(this.broker.clients(), Duration.ofSeconds(15));
		EntrySender<ProducerRecord<byte[], byte[]>> sender = new EntrySender<>("Kafka",
				new EntryProducer(clients::producer, Duration.ofSeconds(15)), Ticker.system(), Duration.ofSeconds(15));
		sender.open();
		try (var admin = clients.admin(); var consumer = clients.consumer()) {
			var id = new KafkaTopics(admin, options(1)).check();
			KafkaSnapshots snapshots = new KafkaSnapshots(this.topic + "-snapshots", sender);
			byte[] large = new byte[1_700_000];
			large[1_699_999] = 7;
			await(snapshots.save(id, 0, 100, large));
			await(snapshots.save(id, 0, 50, new byte[] { 1 }));
			// The removal of the first one is in flight. It comes before this record.
			await(sender.send(new ProducerRecord<>(this.topic + "-snapshots", 0, new byte[1], new byte[1])));
			assertThat(snapshots.load(id, consumer).get(0)).satisfies((newest) -> {
				assertThat(newest.position()).isEqualTo(50);
				assertThat(newest.state()).containsExactly(1);
			});
			await(snapshots.save(id, 0, 200, large));
			assertThat(new KafkaSnapshots(this.topic + "-snapshots", sender).load(id, consumer).get(0))
				.satisfies((newest) -> {
					assertThat(newest.position()).isEqualTo(200);
					assertThat(newest.state()).isEqualTo(large);
				});
			assertThat(snapshots.load(org.apache.kafka.common.Uuid.randomUuid(), consumer)).as("of another topic")
				.isEmpty();
		}
		finally {
			sender.close();
		}
	}

	@Test
	void recreatedTopicLosesAllLocksAndTheStoreRecovers(CapturedOutput output) {
		KafkaLockStore first = open(options(1).creatingTopics(1));
		LockKey key = LockKey.of("a");
		List<String> lost = new CopyOnWriteArrayList<>();
		first.subscribe(new StoreListener() {

			@Override
			public void lost(LockKey which, String owner) {
				lost.add(owner);
			}

		});
		long token = acquired(first, key, "one");
		for (int i = 0; i < 5; i++) {
			await(first.probe());
		}
		this.broker.delete(this.topic);
		this.broker.create(this.topic, 1, LOG);
		Awaitility.await("the loss").atMost(PATIENCE).until(() -> lost.contains("one"));
		Awaitility.await("a new grant")
			.atMost(PATIENCE)
			.ignoreExceptionsInstanceOf(LockStoreException.class)
			.untilAsserted(() -> assertThat(acquired(first, key, "two")).isGreaterThan(token));
		assertThat(await(open(options(1)).acquire(command(key, "three")))).isInstanceOf(Denied.class);
		assertThat(output).contains("locks are lost");
	}

	@Test
	void recordsThatNoSnapshotCoversMustNotBeDeleted() {
		KafkaLockStore first = open(options(1).creatingTopics(1));
		for (int i = 0; i < 5; i++) {
			await(first.probe());
		}
		first.close();
		this.broker.deleteBefore(this.topic, 4);
		assertThatThrownBy(() -> await(open(options(1)).probe())).isInstanceOfSatisfying(LockStoreException.class,
				(ex) -> {
					assertThat(ex.isRetryable()).isFalse();
					assertThat(ex).hasMessageContaining("begins at offset 4").hasMessageContaining("retention.ms=-1");
				});
	}

	private static AcquireCommand command(LockKey key, String owner) {
		return new AcquireCommand(key, owner, "instance", Duration.ofSeconds(60), false);
	}

	private static long acquired(LockStore store, LockKey key, String owner) {
		return ((Acquired) await(store.acquire(command(key, owner)))).token();
	}

	private static <T> T await(CompletionStage<T> stage) {
		try {
			return stage.toCompletableFuture().get(90, TimeUnit.SECONDS);
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof RuntimeException cause) {
				throw cause;
			}
			throw new AssertionError(ex);
		}
		catch (InterruptedException | TimeoutException ex) {
			throw new AssertionError(ex);
		}
	}

}
