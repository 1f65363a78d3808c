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
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListener.Grant;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.testsupport.RedisCluster;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import dev.distributedlock.testsupport.RespClient;
import dev.distributedlock.testsupport.TlsMaterial;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for locks on a real cluster, with real sentinels and with real replicas.
 */
@Tag("merge")
class RedisTopologyIntegrationTests {

	private final List<RedisServer> servers = new ArrayList<>();

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, DataRedisAutoConfiguration.class,
				RedisLockStoreAutoConfiguration.class))
		.withInitializer(RedisLockStoreAutoConfigurationIntegrationTests::askForTheStore)
		// The first connection takes long on a busy machine.
		.withPropertyValues("distributed-lock.key-prefix=topology", "distributed-lock.command-timeout=5s",
				"distributed-lock.redis.connect-timeout=5s");

	@AfterEach
	void stop() {
		this.servers.forEach(RedisServer::close);
	}

	@ParameterizedTest
	@EnumSource
	void locksAreSpreadOverAClusterAndSignalsCrossIt(RedisVersion version) {
		version.assumePresent();
		try (RedisCluster cluster = RedisCluster.start(version, 3)) {
			this.contexts.withPropertyValues("spring.data.redis.cluster.nodes=" + nodes(cluster.masters()))
				.run((context) -> {
					assertThat(context).hasNotFailed();
					useLocks(context.getBean(RedissonLockStore.class));
					assertThat(cluster.masters())
						.allSatisfy((server) -> assertThat((Long) server.send("DBSIZE")).isPositive());
				});
		}
	}

	@Test
	@Tag("boot4")
	void masterIsFoundAmongReplicasInAnyOrder() {
		RedisServer master = start();
		RedisServer replica = start("--replicaof", "127.0.0.1", Integer.toString(master.port()));
		awaitReplica(replica);
		this.contexts.withPropertyValues("spring.data.redis.masterreplica.nodes=" + nodes(List.of(replica, master)))
			.run((context) -> {
				assertThat(context).hasNotFailed();
				useLocks(context.getBean(RedissonLockStore.class));
			});
	}

	@Test
	void sentinelNamesTheMaster() {
		RedisServer master = start();
		RedisServer sentinel = startSentinel(master, "");
		this.contexts
			.withPropertyValues("spring.data.redis.sentinel.master=mymaster",
					"spring.data.redis.sentinel.nodes=" + nodes(List.of(sentinel)))
			.run((context) -> {
				assertThat(context).hasNotFailed();
				useLocks(context.getBean(RedissonLockStore.class));
			});
	}

	/** Redisson 3 handles the connection events of a lazy client differently. */
	@Test
	void lazyClientConnectsOnceItsLoginIsAccepted() {
		RedisServer master = start();
		assertConnectsLater(master, "spring.data.redis.sentinel.master=mymaster", "spring.data.redis.sentinel.nodes="
				+ nodes(List.of(startSentinel(master, "user locks on >s3cret ~* &* +@all\n"))));
		try (RedisCluster cluster = RedisCluster.start(RedisVersion.REDIS_6, 2)) {
			cluster.masters()
				.stream()
				.filter((node) -> node != cluster.first())
				.forEach(RedisTopologyIntegrationTests::addUser);
			assertConnectsLater(cluster.first(), "spring.data.redis.cluster.nodes=" + nodes(List.of(cluster.first())));
		}
	}

	private void assertConnectsLater(RedisServer refusing, String... location) {
		this.contexts.withPropertyValues(location)
			.withPropertyValues("distributed-lock.redis.fail-fast=false", "spring.data.redis.username=locks",
					"spring.data.redis.password=s3cret")
			.run((context) -> {
				RedissonLockStore store = context.getBean(RedissonLockStore.class);
				assertThat(store.probe()).failsWithin(Duration.ofSeconds(60))
					.withThrowableOfType(ExecutionException.class);
				addUser(refusing);
				Awaitility.await("the store")
					.atMost(Duration.ofSeconds(60))
					.ignoreExceptions()
					.until(() -> get(store.probe()) != null);
			});
	}

	private static void addUser(RedisServer server) {
		server.send("ACL", "SETUSER", "locks", "on", ">s3cret", "~*", "&*", "+@all");
	}

	@Test
	void sentinelMayHaveAPasswordAlthoughTheMasterHasNone() {
		RedisServer master = start();
		RedisServer sentinel = startSentinel(master, "requirepass s3ntinel\n");
		this.contexts
			.withPropertyValues("spring.data.redis.sentinel.master=mymaster",
					"spring.data.redis.sentinel.password=s3ntinel",
					"spring.data.redis.sentinel.nodes=" + nodes(List.of(sentinel)))
			.run((context) -> {
				assertThat(context).hasNotFailed();
				useLocks(context.getBean(RedissonLockStore.class));
			});
	}

	@ParameterizedTest
	@EnumSource
	void locksWorkOverTlsWithTheTrustOfABundle(RedisVersion version) throws Exception {
		version.assumePresent();
		TlsMaterial tls = TlsMaterial.shared();
		String port = Integer.toString(RedisServer.freePort());
		this.servers.add(RedisServer.start(version, "--tls-port", port, "--tls-cert-file", tls.certificate().toString(),
				"--tls-key-file", tls.key().toString(), "--tls-ca-cert-file", tls.certificate().toString(),
				"--tls-auth-clients", "no"));
		ApplicationContextRunner encrypted = this.contexts.withPropertyValues("spring.data.redis.port=" + port);
		encrypted
			.withPropertyValues("spring.data.redis.ssl.bundle=locks",
					"spring.ssl.bundle.pem.locks.truststore.certificate=file:" + tls.certificate())
			.run((context) -> {
				assertThat(context).hasNotFailed();
				useLocks(context.getBean(RedissonLockStore.class));
			});
		encrypted.withPropertyValues("spring.data.redis.ssl.enabled=true")
			.run((context) -> assertThat(context).as("the certificate is trusted by nobody").hasFailed());
	}

	@ParameterizedTest
	@EnumSource
	void clientPresentsTheCertificateOfItsBundle(RedisVersion version) throws Exception {
		version.assumePresent();
		TlsMaterial tls = TlsMaterial.shared();
		String port = Integer.toString(RedisServer.freePort());
		this.servers.add(RedisServer.start(version, "--tls-port", port, "--tls-cert-file", tls.certificate().toString(),
				"--tls-key-file", tls.key().toString(), "--tls-ca-cert-file", tls.certificate().toString(),
				"--tls-auth-clients", "yes"));
		ApplicationContextRunner encrypted = this.contexts.withPropertyValues("spring.data.redis.port=" + port,
				"spring.data.redis.ssl.bundle=locks",
				"spring.ssl.bundle.pem.locks.truststore.certificate=file:" + tls.certificate());
		encrypted
			.withPropertyValues("spring.ssl.bundle.pem.locks.keystore.certificate=file:" + tls.certificate(),
					"spring.ssl.bundle.pem.locks.keystore.private-key=file:" + tls.key())
			.run((context) -> {
				assertThat(context).hasNotFailed();
				useLocks(context.getBean(RedissonLockStore.class));
			});
		encrypted.run((context) -> assertThat(context).as("without a certificate").hasFailed());
	}

	private void useLocks(RedissonLockStore store) throws Exception {
		AtomicInteger resumed = new AtomicInteger();
		AtomicInteger granted = new AtomicInteger();
		StoreListener listener = new StoreListener() {

			@Override
			public void granted(Grant grant) {
				granted.incrementAndGet();
			}

			@Override
			public void resumed() {
				resumed.incrementAndGet();
			}

		};
		int locks = 100;
		try (Subscription subscription = store.subscribe(listener)) {
			Awaitility.await("subscribed").atMost(Duration.ofSeconds(60)).until(() -> resumed.get() > 0);
			for (int i = 0; i < locks; i++) {
				LockKey key = LockKey.of("k", i);
				assertThat(get(store.acquire(command(key, "a")))).isInstanceOf(Acquired.class);
				assertThat(get(store.acquire(command(key, "b")))).isInstanceOf(Denied.class);
			}
			// In a cluster, each bucket has its own channel, which is subscribed to by
			// the first waiter.
			awaitNoMore(resumed);
			for (int i = 0; i < locks; i++) {
				LockKey key = LockKey.of("k", i);
				assertThat(get(store.renew(key, "a", LockStore.ANY_GRANT, Duration.ofSeconds(90)))).isTrue();
				assertThat(get(store.holder(key))).isPresent();
				// As registries do: in a cluster, waiters that have been silent for three
				// seconds are skipped.
				assertThat(get(store.acquire(command(key, "b")))).isInstanceOf(Denied.class);
				assertThat(get(store.release(key, "a"))).isTrue();
				// Otherwise the grant ends after three seconds.
				assertThat(get(store.renew(key, "b", LockStore.ANY_GRANT, Duration.ofSeconds(90)))).isTrue();
			}
			Awaitility.await("all grants").atMost(Duration.ofSeconds(60)).until(() -> granted.get() == locks);
			for (int i = 0; i < locks; i++) {
				assertThat(get(store.release(LockKey.of("k", i), "b"))).isTrue();
			}
		}
		assertThat(get(store.probe())).containsEntry("role", "master");
	}

	private static void awaitNoMore(AtomicInteger subscriptions) {
		AtomicInteger last = new AtomicInteger(subscriptions.get());
		Awaitility.await("no more subscriptions")
			.pollInterval(Duration.ofSeconds(1))
			.atMost(Duration.ofSeconds(60))
			.until(() -> last.getAndSet(subscriptions.get()) == subscriptions.get());
	}

	private RedisServer start(String... options) {
		RedisServer server = RedisServer.start(options);
		this.servers.add(server);
		return server;
	}

	private RedisServer startSentinel(RedisServer master, String more) {
		RedisServer sentinel = RedisServer.startWithFile(RedisServer.freePort(),
				"sentinel monitor mymaster 127.0.0.1 " + master.port() + " 1\n" + more, "--sentinel");
		this.servers.add(sentinel);
		return sentinel;
	}

	private static void awaitReplica(RedisServer replica) {
		Awaitility.await("the replica").atMost(Duration.ofSeconds(60)).until(() -> {
			try (RespClient client = replica.client()) {
				return String.valueOf(client.send("INFO", "replication")).contains("master_link_status:up");
			}
		});
	}

	private static String nodes(List<RedisServer> servers) {
		return String.join(",", servers.stream().map((server) -> "127.0.0.1:" + server.port()).toList());
	}

	private static AcquireCommand command(LockKey key, String owner) {
		return new AcquireCommand(key, owner, "instance", Duration.ofSeconds(60), true);
	}

	private static <T> T get(CompletionStage<T> stage) throws Exception {
		return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
	}

}
