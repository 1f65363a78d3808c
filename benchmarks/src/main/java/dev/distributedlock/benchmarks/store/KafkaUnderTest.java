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
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.benchmarks.harness.Rival.Hold;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.kafka.KafkaLockStore;
import dev.distributedlock.store.kafka.KafkaLockStoreOptions;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.test.KafkaClusterTestKit;
import org.apache.kafka.common.test.TestKitNodes;
import org.jspecify.annotations.Nullable;

/**
 * Kafka brokers, in this JVM.
 */
final class KafkaUnderTest extends StoreUnderTest {

	private static final String TOPIC = "leader";

	private static final Duration POLL = Duration.ofSeconds(1);

	/** The election timeout, including the time until the previous leader resigns. */
	private static final Duration ELECTION = Duration.ofMinutes(1);

	private final int brokers = Settings.number("brokers", 3);

	private final String servers;

	KafkaUnderTest() throws Exception {
		// Uses a separate controller. Several combined nodes lose their controller soon
		// after startup, and then no topic can be created, not even the internal one for
		// consumer groups.
		KafkaClusterTestKit cluster = closing(
				new KafkaClusterTestKit.Builder(new TestKitNodes.Builder().setCombined(false)
					.setNumBrokerNodes(this.brokers)
					.setNumControllerNodes(1)
					.build()).setConfigProp("offsets.topic.num.partitions", "1")
					.setConfigProp("offsets.topic.replication.factor", String.valueOf(this.brokers))
					.setConfigProp("group.initial.rebalance.delay.ms", "0")
					.build());
		cluster.format();
		cluster.startup();
		cluster.waitForReadyBrokers();
		this.servers = cluster.bootstrapServers();
		try (Admin admin = Admin.create(Map.of("bootstrap.servers", this.servers))) {
			admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) this.brokers)))
				.all()
				.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
		}
	}

	@Override
	public boolean isLog() {
		return true;
	}

	@Override
	public boolean isElection(String rival) {
		return !rival.equals(OURS);
	}

	@Override
	public List<String> rivals() {
		return List.of(OURS, "consumer group");
	}

	/**
	 * Returns the election of a leader by a consumer group: the consumer that is assigned
	 * the only partition of a topic leads until it leaves the group.
	 */
	@Override
	Lock open(String rival) {
		return (key) -> lead(new KafkaConsumer<>(
				Map.of("bootstrap.servers", this.servers, "group.id", key, "partition.assignment.strategy",
						CooperativeStickyAssignor.class.getName()),
				new ByteArrayDeserializer(), new ByteArrayDeserializer()));
	}

	private static Hold lead(KafkaConsumer<byte[], byte[]> consumer) {
		CompletableFuture<@Nullable Void> leads = new CompletableFuture<>();
		Thread member = new Thread(() -> {
			try (consumer) {
				consumer.subscribe(List.of(TOPIC), new Assignment(leads));
				while (true) {
					consumer.poll(POLL);
				}
			}
			catch (WakeupException ex) {
				// The leader has resigned, and leaves the group when its consumer closes.
			}
			catch (RuntimeException ex) {
				leads.completeExceptionally(ex);
			}
		}, "member");
		member.start();
		leads.orTimeout(ELECTION.toSeconds(), TimeUnit.SECONDS).join();
		return consumer::wakeup;
	}

	@Override
	public LockStore open() {
		return new KafkaLockStore(Map.of("bootstrap.servers", this.servers),
				KafkaLockStoreOptions.defaults().creatingTopics(this.brokers).withResponseTimeout(PATIENCE));
	}

	/**
	 * Detects when a consumer becomes the leader.
	 *
	 * @param leads completed when the consumer becomes the leader
	 */
	private record Assignment(CompletableFuture<@Nullable Void> leads) implements ConsumerRebalanceListener {

		@Override
		public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
			if (!partitions.isEmpty()) {
				this.leads.complete(null);
			}
		}

		@Override
		public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
			// Only when the consumer leaves.
		}

	}

}
