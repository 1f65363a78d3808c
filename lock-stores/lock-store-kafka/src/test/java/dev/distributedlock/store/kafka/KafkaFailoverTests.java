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
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.test.KafkaClusterTestKit;
import org.apache.kafka.common.test.TestKitNodes;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three brokers and a dedicated controller: the leader is stopped while locks pass
 * between holders, and then another broker, so that a minority is left.
 */
@Tag("proof")
class KafkaFailoverTests {

	private static final Duration PATIENCE = Duration.ofSeconds(120);

	private static final KafkaLockStoreOptions OPTIONS = KafkaLockStoreOptions.defaults()
		.withTopic("failover", 1)
		.creatingTopics(3);

	private static final LockKey KEY = LockKey.of("contended");

	private final List<KafkaLockStore> instances = new ArrayList<>();

	private final AtomicInteger inside = new AtomicInteger();

	private final AtomicLong lastToken = new AtomicLong();

	private final AtomicLong grants = new AtomicLong();

	private final ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();

	private @Nullable KafkaClusterTestKit cluster;

	private @Nullable Admin admin;

	@BeforeEach
	void start() throws Exception {
		KafkaClusterTestKit started = new KafkaClusterTestKit.Builder(
				new TestKitNodes.Builder().setCombined(false).setNumBrokerNodes(3).setNumControllerNodes(1).build())
			.setConfigProp("broker.session.timeout.ms", "6000")
			.setConfigProp("broker.heartbeat.interval.ms", "500")
			.setConfigProp("offsets.topic.replication.factor", "1")
			.build();
		this.cluster = started;
		started.format();
		started.startup();
		started.waitForReadyBrokers();
		Map<String, Object> clients = Map.of("bootstrap.servers", started.bootstrapServers());
		this.admin = Admin.create(clients);
		for (int i = 0; i < 3; i++) {
			this.instances.add(new KafkaLockStore(clients, OPTIONS));
		}
		this.instances.forEach((instance) -> Awaitility.await()
			.atMost(PATIENCE)
			.ignoreException(LockStoreException.class)
			.until(() -> !await(instance.probe()).isEmpty()));
	}

	@AfterEach
	void stop() throws Exception {
		this.instances.forEach(KafkaLockStore::close);
		if (this.admin != null) {
			this.admin.close(Duration.ZERO);
		}
		if (this.cluster != null) {
			this.cluster.close();
		}
	}

	@Test
	void noGrantIsWrongAndNoLeaseIsLostWhenLeadersStop() throws Exception {
		LockKey kept = LockKey.of("kept");
		KafkaLockStore holder = this.instances.get(0);
		AcquireCommand command = command(kept, "holder", Duration.ofMinutes(5));
		long token = ((Acquired) await(holder.acquire(command))).token();
		AtomicBoolean ended = new AtomicBoolean();
		ExecutorService threads = Executors.newFixedThreadPool(3);
		try {
			this.instances.forEach((instance) -> threads.execute(() -> competeUntil(ended, instance)));
			awaitGrants(50);
			int stopped = stopLeader();
			awaitGrantAfterElection(stopped);
			awaitGrants(200);
			assertThat(answer(() -> holder.renew(kept, "holder", token, Duration.ofMinutes(5)))).isTrue();
			assertThat(answer(() -> this.instances.get(1).acquire(command(kept, "other", Duration.ofSeconds(5)))))
				.isInstanceOf(Denied.class);
		}
		finally {
			ended.set(true);
			threads.shutdown();
			assertThat(threads.awaitTermination(60, TimeUnit.SECONDS)).isTrue();
		}
		assertThat(this.violations).isEmpty();
		stopLeader();
		AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
		Awaitility.await("nothing is granted by a minority").atMost(PATIENCE).until(() -> {
			try {
				await(this.instances.get(1)
					.acquire(command(LockKey.of(UUID.randomUUID()), "late", Duration.ofSeconds(5))));
				return false;
			}
			catch (LockStoreException ex) {
				failure.set(ex);
				return true;
			}
		});
		assertThat(Objects.requireNonNull(failure.get())).isInstanceOfSatisfying(LockStoreException.class,
				(ex) -> assertThat(ex.isRetryable()).isTrue());
	}

	private void competeUntil(AtomicBoolean ended, LockStore instance) {
		while (!ended.get()) {
			String owner = UUID.randomUUID().toString();
			try {
				long sent = System.nanoTime();
				Duration lease = Duration.ofSeconds(60);
				if (await(instance.acquire(command(KEY, owner, lease))) instanceof Acquired acquired) {
					section(instance, owner, acquired.token(), sent + lease.toNanos());
				}
			}
			catch (LockStoreException ex) {
				// It is unknown whether the lock was granted, so it is released below.
			}
			giveBack(instance, owner);
		}
	}

	private void section(LockStore instance, String owner, long token, long validUntil) {
		if (this.inside.incrementAndGet() > 1) {
			this.violations.add("two holders at token " + token);
		}
		if (this.lastToken.getAndSet(token) >= token) {
			this.violations.add("token " + token + " does not rise");
		}
		this.grants.incrementAndGet();
		try {
			await(instance.renew(KEY, owner, token, Duration.ofSeconds(1)));
		}
		catch (LockStoreException ex) {
			// It has taken its time, which is all that it is for.
		}
		if (this.inside.decrementAndGet() > 0 && System.nanoTime() < validUntil) {
			this.violations.add("not alone at the end, with token " + token);
		}
	}

	private static void giveBack(LockStore instance, String owner) {
		for (boolean answered = false; !answered;) {
			try {
				await(instance.release(KEY, owner));
				answered = true;
			}
			catch (LockStoreException ex) {
				// Again: the lease is long.
			}
		}
	}

	private void awaitGrants(int more) {
		long before = this.grants.get();
		Awaitility.await(more + " more grants").atMost(PATIENCE).until(() -> this.grants.get() >= before + more);
	}

	private void awaitGrantAfterElection(int before) {
		Awaitility.await("another leader")
			.pollInterval(Duration.ofMillis(10))
			.atMost(PATIENCE)
			.ignoreExceptions()
			.until(() -> leader() != before);
		long elected = System.nanoTime();
		long grants = this.grants.get();
		Awaitility.await("a grant")
			.pollInterval(Duration.ofMillis(1))
			.atMost(PATIENCE)
			.until(() -> this.grants.get() > grants);
		System.out.println("kafka, leader stopped: next grant "
				+ Duration.ofNanos(System.nanoTime() - elected).toMillis() + " ms after the election");
	}

	private int stopLeader() throws Exception {
		int leader = leader();
		Objects.requireNonNull(this.cluster).brokers().get(leader).shutdown();
		return leader;
	}

	private int leader() throws Exception {
		return Objects.requireNonNull(this.admin)
			.describeTopics(List.of(OPTIONS.topic()))
			.allTopicNames()
			.get(60, TimeUnit.SECONDS)
			.get(OPTIONS.topic())
			.partitions()
			.get(0)
			.leader()
			.id();
	}

	private static AcquireCommand command(LockKey key, String owner, Duration lease) {
		return new AcquireCommand(key, owner, "instance", lease, false);
	}

	/**
	 * Returns the first response. Without its leader, a topic does not respond for a
	 * while.
	 */
	private static <T> T answer(Supplier<CompletionStage<T>> command) {
		return Awaitility.await("an answer")
			.atMost(PATIENCE)
			.ignoreException(LockStoreException.class)
			.until(() -> await(command.get()), (answer) -> true);
	}

	private static <T> T await(CompletionStage<T> stage) {
		try {
			return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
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
