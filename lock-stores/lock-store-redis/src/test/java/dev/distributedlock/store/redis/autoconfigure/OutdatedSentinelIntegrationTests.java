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
package dev.distributedlock.store.redis.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the guide's remedies for a partition that separates the master and one sentinel
 * from two replicas and two sentinels, while the instances reach all of them. Each side
 * logs in as a separate user, and the partition locks that user out of the other side.
 */
@Tag("merge")
class OutdatedSentinelIntegrationTests {

	private static final Duration PATIENCE = Duration.ofSeconds(90);

	private static final String USERS = "user minority on nopass ~* &* +@all\nuser majority on nopass ~* &* +@all\n";

	private final List<RedisServer> minority = new ArrayList<>();

	private final List<RedisServer> majority = new ArrayList<>();

	private final List<RedisServer> sentinels = new ArrayList<>();

	private final List<AnnotationConfigApplicationContext> instances = new ArrayList<>();

	private RedisServer oldMaster;

	private RedisServer newMaster;

	@BeforeEach
	void start() {
		String server = USERS + "min-replicas-to-write 1\nrepl-diskless-sync-delay 0\n";
		this.oldMaster = start(this.minority, server);
		String replica = server + "masteruser majority\nmasterauth any\nreplicaof 127.0.0.1 " + this.oldMaster.port();
		this.newMaster = start(this.majority, replica + "\n");
		start(this.majority, replica + "\nreplica-priority 0\n");
		awaitReplicas(this.oldMaster, 2);
		startSentinel(this.minority, "minority");
		startSentinel(this.majority, "majority");
		startSentinel(this.majority, "majority");
		Awaitility.await("the sentinels know each other")
			.atMost(PATIENCE)
			.until(() -> this.sentinels.stream().allMatch((it) -> info(it).contains("slaves=2,sentinels=3")));
	}

	@AfterEach
	void stop() {
		this.instances.forEach(AnnotationConfigApplicationContext::close);
		this.minority.forEach(RedisServer::close);
		this.majority.forEach(RedisServer::close);
	}

	@Test
	void oldMasterGrantsNothingWithMinReplicasToWriteOrThroughLettuce() {
		LockRegistry redisson = instance("redisson");
		LockRegistry lettuce = instance("lettuce");
		LockRegistry withoutRecovery = instance("redisson", "distributed-lock.redis.recovery.enabled=false");
		partition();
		// Redisson asks a random sentinel, so it reaches both masters sooner or later.
		for (Outcome expected : List.of(Outcome.NEW_MASTER, Outcome.NO_REPLICAS)) {
			Awaitility.await(expected + " through Redisson").atMost(PATIENCE).until(() -> {
				Outcome outcome = lock(redisson);
				assertThat(outcome).isNotEqualTo(Outcome.OLD_MASTER);
				return outcome == expected;
			});
		}
		this.oldMaster.send("CONFIG", "SET", "min-replicas-to-write", "0");
		Awaitility.await("Lettuce has followed").atMost(PATIENCE).until(() -> lock(lettuce) == Outcome.NEW_MASTER);
		// Proof that Redisson still reaches the old master.
		Awaitility.await("a grant of the old master without recovery").atMost(PATIENCE).until(() -> {
			assertThat(lock(lettuce)).isNotEqualTo(Outcome.OLD_MASTER);
			return lock(withoutRecovery) == Outcome.OLD_MASTER;
		});
	}

	private void partition() {
		this.minority.forEach((server) -> lockOut(server, "majority"));
		this.majority.forEach((server) -> lockOut(server, "minority"));
		Awaitility.await("the failover starts")
			.atMost(PATIENCE)
			.ignoreExceptions()
			.until(() -> "OK".equals(this.sentinels.get(1).send("SENTINEL", "FAILOVER", "main")));
		Awaitility.await("the majority names the new master")
			.atMost(PATIENCE)
			.until(() -> info(this.sentinels.get(2)).contains("address=127.0.0.1:" + this.newMaster.port()));
		awaitReplicas(this.newMaster, 1);
	}

	private static void lockOut(RedisServer server, String user) {
		server.send("ACL", "SETUSER", user, "-@all");
		server.send("CLIENT", "KILL", "USER", user);
	}

	private Outcome lock(LockRegistry locks) {
		String key = UUID.randomUUID().toString();
		try (LockLease ignored = locks.acquire(LockRequest.of("where", key).waitTime(Duration.ZERO))) {
			return List.of().equals(this.oldMaster.send("KEYS", "*:lock:where:" + key)) ? Outcome.NEW_MASTER
					: Outcome.OLD_MASTER;
		}
		catch (LockStoreException | LockLostException ex) {
			return String.valueOf(ex.getMessage()).contains("NOREPLICAS") ? Outcome.NO_REPLICAS : Outcome.FAILURE;
		}
	}

	private LockRegistry instance(String client, String... properties) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		this.instances.add(context);
		String nodes = this.sentinels.stream().map((it) -> "127.0.0.1:" + it.port()).collect(Collectors.joining(","));
		// The first connection takes long on a busy machine.
		TestPropertyValues
			.of("spring.data.redis.sentinel.master=main", "spring.data.redis.sentinel.nodes=" + nodes,
					"distributed-lock.redis.client=" + client, "distributed-lock.command-timeout=15s",
					"distributed-lock.redis.connect-timeout=15s")
			.and(properties)
			.applyTo(context);
		context.register(Configurations
			.getClasses(AutoConfigurations.of(DataRedisAutoConfiguration.class, LettuceLockStoreAutoConfiguration.class,
					RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class)));
		context.refresh();
		return context.getBean(LockRegistry.class);
	}

	private void startSentinel(List<RedisServer> side, String user) {
		// No sentinel reports another as down, or Redisson would stay with a random side.
		this.sentinels.add(start(side, USERS + """
				sentinel monitor main 127.0.0.1 %1$s 2
				sentinel down-after-milliseconds main 600000
				sentinel auth-user main %2$s
				sentinel auth-pass main any
				sentinel sentinel-user %2$s
				sentinel sentinel-pass any
				""".formatted(this.oldMaster.port(), user), "--sentinel"));
	}

	private static RedisServer start(List<RedisServer> side, String configuration, String... options) {
		RedisServer server = RedisServer.startWithFile(RedisServer.freePort(), configuration, options);
		side.add(server);
		return server;
	}

	private static void awaitReplicas(RedisServer master, int count) {
		Awaitility.await("the replicas")
			.atMost(PATIENCE)
			.until(() -> info(master).contains("min_slaves_good_slaves:" + count));
	}

	private static String info(RedisServer server) {
		return String.valueOf(server.send("INFO"));
	}

	private enum Outcome {

		OLD_MASTER, NEW_MASTER, NO_REPLICAS, FAILURE

	}

}
