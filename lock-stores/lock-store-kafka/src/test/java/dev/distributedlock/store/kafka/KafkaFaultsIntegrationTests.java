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

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.testsupport.ContendedFaults;
import dev.distributedlock.testsupport.ContendedRun;
import dev.distributedlock.testsupport.KeptLock;
import dev.distributedlock.testsupport.PausedHolder;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests locks under Kafka node and holder faults. Each node is a process, so it can be
 * killed like a real one.
 */
@Tag("proof")
class KafkaFaultsIntegrationTests {

	static final Duration LEASE = Duration.ofSeconds(4);

	private static final int SIZE = 3;

	private static KafkaNodes nodes;

	private final KafkaLockStoreOptions options = options("faults-" + UUID.randomUUID());

	static KafkaLockStoreOptions options(String topic) {
		return KafkaLockStoreOptions.defaults().withTopic(topic, 1).creatingTopics(SIZE);
	}

	@BeforeAll
	static void start(@TempDir Path directory) {
		nodes = new KafkaNodes(SIZE, directory);
	}

	@AfterAll
	static void stop() {
		if (nodes != null) {
			nodes.close();
		}
	}

	private KafkaLockStore open() {
		return new KafkaLockStore(Map.of("bootstrap.servers", nodes.servers()), this.options);
	}

	@Test
	void contendedLocksSurviveAPauseAStallAndAKilledWaiter(@TempDir Path directory) throws Exception {
		try (KafkaLockStore store = open()) {
			ContendedFaults.check(store,
					(stalled) -> IntStream.range(0, SIZE)
						.forEach((node) -> nodes.signal(node, stalled ? "-STOP" : "-CONT")),
					directory, Contender.class, nodes.servers(), this.options.topic());
		}
	}

	@Test
	void killingTheLeaderUnderLoadLosesNoLock() throws Exception {
		try (KafkaLockStore one = open(); KafkaLockStore two = open()) {
			KeptLock kept = new KeptLock(one);
			nodes.awaitReplicas(this.options.topic());
			ContendedRun seen = ContendedRun.of(one, two, () -> {
				LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(3));
				int leader = nodes.leader(this.options.topic());
				nodes.kill(leader);
				LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(12));
				nodes.start(leader);
				return null;
			});
			System.out.println("kafka, leader killed: " + seen);
			seen.assertSafe();
			kept.assertHeld(two);
		}
	}

	@Test
	void minorityGrantsNothingAndForgetsNothing() throws Exception {
		try (KafkaLockStore one = open(); KafkaLockStore two = open()) {
			KeptLock kept = new KeptLock(one);
			nodes.awaitReplicas(this.options.topic());
			int leader = nodes.leader(this.options.topic());
			// The leader is left: it still accepts connections and records.
			nodes.kill((leader + 1) % SIZE);
			nodes.kill((leader + 2) % SIZE);
			KeptLock.assertNothingIsGranted(two);
			nodes.start((leader + 1) % SIZE);
			nodes.start((leader + 2) % SIZE);
			kept.assertHeld(two);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "-STOP", "-KILL" })
	void silentHolderIsReplacedWhenItsLeaseHasEnded(String signal) throws Exception {
		try (PausedHolder holder = PausedHolder.start(KafkaHolderProcess.class, nodes.servers(), this.options.topic());
				KafkaLockStore store = open();
				DefaultLockRegistry registry = DefaultLockRegistry.builder(store).build()) {
			holder.assertReplaced(signal, LEASE, registry);
		}
	}

	@Test
	void topicWhoseRecordsOneReplicaMayConfirmIsRejected() throws Exception {
		try (KafkaLockStore store = open()) {
			new KeptLock(store).assertHeld(store);
		}
		nodes.set(this.options.topic(), "min.insync.replicas", "1");
		Awaitility.await("a node that knows it").atMost(1, TimeUnit.MINUTES).untilAsserted(() -> {
			try (KafkaLockStore store = open()) {
				assertThatThrownBy(() -> store.probe().toCompletableFuture().get(1, TimeUnit.MINUTES)).cause()
					.isInstanceOfSatisfying(LockStoreException.class, (ex) -> {
						assertThat(ex.isRetryable()).isFalse();
						assertThat(ex).hasMessageContaining("min.insync.replicas=1, but needs 2");
					});
			}
		});
	}

	/** The other process of {@link ContendedFaults}. */
	static final class Contender {

		private Contender() {
		}

		public static void main(String[] arguments) throws Exception {
			ContendedFaults
				.contend(new KafkaLockStore(Map.of("bootstrap.servers", arguments[0]), options(arguments[1])));
		}

	}

}
