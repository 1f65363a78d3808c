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
package dev.distributedlock.store.redlock.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.store.redis.RecoveryOptions;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.store.redlock.RedlockLockStore;
import dev.distributedlock.store.redlock.RedlockLockStore.Member;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.SameLocks;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.StoreMatrix;
import dev.distributedlock.testsupport.TlsMaterial;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@ExtendWith(OutputCaptureExtension.class)
class RedlockLockStoreAutoConfigurationIntegrationTests {

	/** Startup without a majority gives up after ten times this time. */
	private static final String SOON = "distributed-lock.redlock.store-timeout=500ms";

	private final List<RedisServer> servers = new ArrayList<>();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(RedlockLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=redlock", "distributed-lock.redlock.store-timeout=1s",
				"distributed-lock.redlock.restart-delay=0s");

	@AfterEach
	void stop() {
		this.servers.forEach(RedisServer::close);
	}

	@Test
	void locksByAQuorumOfServers() {
		start(3);
		this.runner.withPropertyValues(addresses()).run((context) -> {
			assertThat(context.getBean(LockStore.class)).isInstanceOf(RedlockLockStore.class);
			StoreMatrix.assertDescribes(context.getBean(LockStore.class));
			LockRegistry locks = context.getBean(LockRegistry.class);
			this.servers.get(1).close();
			try (LockLease lease = locks.acquire(LockRequest.of("orders", 1))) {
				assertThat(lease.isValid()).isTrue();
				LockRequest second = LockRequest.of("orders", 1).waitTime(Duration.ofSeconds(2));
				CompletableFuture
					.runAsync(() -> assertThatExceptionOfType(LockBusyException.class)
						.isThrownBy(() -> locks.acquire(second)))
					.join();
			}
		});
	}

	@ParameterizedTest
	@CsvSource({ "lock, lock:{b11}:lock:moved:42", "shop, shop:{b11}:lock:moved:42" })
	void storeThatIsBuiltInCodeHasTheSameLocks(String keyPrefix, String storedKey) {
		start(3);
		List<RedissonClient> clients = this.servers.stream().map((server) -> {
			Config config = new Config();
			config.useSingleServer().setAddress(server.url());
			return Redisson.create(config);
		}).toList();
		List<Member> members = clients.stream()
			.map((client) -> new Member(new RedissonLockStore(client, keyPrefix, 0, RecoveryOptions.DISABLED)))
			.toList();
		try {
			this.runner.withPropertyValues("distributed-lock.key-prefix=" + keyPrefix, addresses()).run((context) -> {
				RedlockLockStore store = new RedlockLockStore(members, Duration.ofSeconds(5));
				SameLocks.verify(context, store,
						() -> assertThat(this.servers)
							.anySatisfy((server) -> assertThat(server.send("KEYS", "*:moved:42"))
								.asInstanceOf(InstanceOfAssertFactories.LIST)
								.contains(storedKey)));
			});
		}
		finally {
			members.forEach((member) -> member.store().close());
			clients.forEach(RedissonClient::shutdown);
		}
	}

	@Test
	void serverThatHasJustStartedDoesNotVote() {
		start(3);
		this.runner.withPropertyValues(addresses(), SOON, "distributed-lock.redlock.restart-delay=1h")
			.run((context) -> assertThat(action(context)).contains("distributed-lock.redlock.restart-delay", "INFO")
				.doesNotContain("distributed-lock.redlock.addresses"));
	}

	@Test
	void wrongPasswordIsReportedWithItsProperty() {
		for (int i = 0; i < 3; i++) {
			this.servers.add(RedisServer.start("--requirepass", "right"));
		}
		this.runner.withPropertyValues(addresses(), "distributed-lock.redlock.password=right")
			.run((context) -> assertThat(context).hasNotFailed());
		for (String wrong : List.of("", "secret")) {
			this.runner.withPropertyValues(addresses(), SOON, "distributed-lock.redlock.password=" + wrong)
				.run((context) -> assertThat(action(context)).contains("distributed-lock.redlock.password")
					.doesNotContain("secret")
					.doesNotContain("distributed-lock.redlock.addresses"));
		}
	}

	@Test
	void serverVotesWhenItHasBeenUpForLongEnough() {
		Duration delay = Duration.ofMillis(2900);
		long start = System.nanoTime();
		start(3);
		this.runner
			.withPropertyValues(addresses(), "distributed-lock.redlock.restart-delay=" + delay,
					"distributed-lock.defaults.lease-time=" + delay, "distributed-lock.redlock.fail-fast=false")
			.run((context) -> {
				assertThat(context).hasNotFailed();
				LockRegistry locks = context.getBean(LockRegistry.class);
				Awaitility.await()
					.atMost(Duration.ofSeconds(30))
					.ignoreExceptions()
					.untilAsserted(() -> locks.acquire(LockRequest.of("orders", 1)).close());
				assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(delay);
			});
	}

	@Test
	void serverWithTwoAddressesHasOneVote(CapturedOutput output) {
		start(1);
		String url = this.servers.get(0).url();
		this.runner
			.withPropertyValues(
					"distributed-lock.redlock.addresses=" + url + "," + url.replace("127.0.0.1", "localhost")
							+ ",redis://127.0.0.1:" + RedisServer.freePort(),
					"distributed-lock.redlock.restart-delay=1s", "distributed-lock.defaults.lease-time=1s",
					"distributed-lock.redlock.fail-fast=false", SOON)
			.run((context) -> {
				LockRegistry locks = context.getBean(LockRegistry.class);
				Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> {
					assertThatExceptionOfType(DistributedLockException.class)
						.isThrownBy(() -> locks.acquire(LockRequest.of("orders", 1).waitTime(Duration.ZERO)));
					return output.getOut().contains("another address leads to the same server");
				});
			});
	}

	/** Its server would vote for the next holder while the lock is still valid. */
	@Test
	void leaseThatOutlivesTheRestartDelayIsRejected() {
		start(3);
		this.runner
			.withPropertyValues(addresses(), "distributed-lock.redlock.restart-delay=1m",
					"distributed-lock.redlock.store-timeout=100ms", "distributed-lock.redlock.fail-fast=false")
			.run((context) -> {
				LockRegistry locks = context.getBean(LockRegistry.class);
				locks.requireSupport(LockRequest.of("orders", 1).leaseTime(Duration.ofMinutes(1)));
				assertThatExceptionOfType(UnsupportedOperationException.class)
					.isThrownBy(() -> locks.acquire(LockRequest.of("orders", 1).leaseTime(Duration.ofSeconds(61))))
					.withMessageContaining("at most 1m");
			});
	}

	/**
	 * A host without power does not respond at all, not even by refusing the connection.
	 */
	@Test
	void hostThatNeverRespondsDoesNotBlockLocks() throws IOException {
		start(2);
		List<SocketChannel> waiting = new ArrayList<>();
		try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			for (int i = 0; i < 5; i++) {
				SocketChannel one = SocketChannel.open();
				one.configureBlocking(false);
				one.connect(silent.getLocalSocketAddress());
				waiting.add(one);
			}
			this.runner
				.withPropertyValues(
						"distributed-lock.redlock.addresses=redis://127.0.0.1:" + silent.getLocalPort() + ","
								+ this.servers.get(0).url() + "," + this.servers.get(1).url(),
						"distributed-lock.redlock.restart-delay=5s", "distributed-lock.defaults.lease-time=5s",
						"distributed-lock.redlock.fail-fast=false")
				.run((context) -> {
					LockRegistry locks = context.getBean(LockRegistry.class);
					Awaitility.await("a lock")
						.atMost(Duration.ofSeconds(30))
						.ignoreExceptions()
						.untilAsserted(() -> locks.acquire(LockRequest.of("orders", 1)).close());
				});
		}
		finally {
			for (SocketChannel one : waiting) {
				one.close();
			}
		}
	}

	@Test
	void certificatesAreThoseOfTheBundle() throws Exception {
		TlsMaterial material = TlsMaterial.shared();
		List<String> addresses = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			int port = RedisServer.freePort();
			addresses.add("rediss://localhost:" + port);
			this.servers.add(RedisServer.start("--tls-port", Integer.toString(port), "--tls-auth-clients", "no",
					"--tls-cert-file", material.certificate().toString(), "--tls-key-file", material.key().toString(),
					"--tls-ca-cert-file", material.certificate().toString()));
		}
		ApplicationContextRunner encrypted = this.runner
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class))
			.withPropertyValues("distributed-lock.redlock.addresses=" + String.join(",", addresses));
		encrypted
			.withPropertyValues("distributed-lock.redlock.ssl-bundle=locks",
					"spring.ssl.bundle.pem.locks.truststore.certificate=file:" + material.certificate())
			.run((context) -> context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", 1)).close());
		encrypted.withPropertyValues(SOON)
			.run((context) -> assertThat(action(context)).contains("distributed-lock.redlock.ssl-bundle"));
	}

	/**
	 * As if this machine were too busy during startup to process their responses in time.
	 */
	@Test
	void initiallyUnresponsiveServersDoNotFailStartup() {
		start(3);
		this.servers.forEach(RedisServer::pause);
		CompletableFuture<Void> answers = CompletableFuture.runAsync(() -> this.servers.forEach(RedisServer::resume),
				CompletableFuture.delayedExecutor(6, TimeUnit.SECONDS));
		this.runner.withPropertyValues(addresses(), "distributed-lock.redlock.store-timeout=300ms").run((context) -> {
			assertThat(answers).isDone();
			assertThat(context).hasNotFailed();
		});
	}

	@Test
	void missingMajorityFailsAtStartup() {
		start(3);
		this.servers.get(0).close();
		this.servers.get(1).close();
		this.runner.withPropertyValues(addresses(), SOON).run((context) -> {
			assertThat(context.getStartupFailure()).hasStackTraceContaining("1 of 3");
			assertThat(action(context)).contains("distributed-lock.redlock.addresses");
		});
	}

	@Test
	void evenNumberOfServersIsRejected() {
		this.runner.withPropertyValues("distributed-lock.redlock.addresses=redis://a:1,redis://b:1")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("odd number")
				.hasMessageContaining("distributed-lock.redlock.addresses"));
	}

	@Test
	void oneServerHasOneVote() {
		this.runner.withPropertyValues("distributed-lock.redlock.addresses=redis://a:1,redis://b:1,redis://a:1")
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining("twice"));
	}

	@Test
	void prefixWithAHashTagIsRejectedWithItsProperty() {
		this.runner
			.withPropertyValues(
					"distributed-lock.redlock.addresses=redis://127.0.0.1:1,redis://127.0.0.1:2,redis://127.0.0.1:3",
					"distributed-lock.key-prefix={shop}")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("'{shop}'")
				.hasMessageContaining("distributed-lock.key-prefix")
				.hasMessageContaining("braces"));
	}

	@Test
	void databaseInAnAddressIsRejectedBecauseItWouldBeIgnored() {
		this.runner.withPropertyValues("distributed-lock.redlock.addresses=redis://a:1/0,redis://b:1/,redis://c:1/2")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll("redis://c:1/2", "distributed-lock.key-prefix"));
	}

	@Test
	void passwordInAnAddressIsRejectedAndNotShown() {
		this.runner
			.withPropertyValues("distributed-lock.redlock.addresses=redis://u:secret@a:1,redis://b:1,redis://c:1")
			.run((context) -> {
				assertThat(action(context)).contains("distributed-lock.redlock.password");
				assertThat(context.getStartupFailure()).rootCause().hasMessageNotContaining("secret");
			});
	}

	@Test
	void applicationStoreWins() {
		this.runner.withBean(InMemoryLockStore.class)
			.run((context) -> assertThat(context).hasSingleBean(LockStore.class)
				.doesNotHaveBean(RedlockLockStore.class));
	}

	@Test
	void missingClientIsReported() {
		this.runner.withClassLoader(new FilteredClassLoader(RedlockLockStore.class))
			.run((context) -> assertThat(context).hasFailed());
	}

	private static String action(AssertableApplicationContext context) {
		return StartupFailure.analysis(context).getAction();
	}

	private void start(int count) {
		for (int i = 0; i < count; i++) {
			this.servers.add(RedisServer.start());
		}
	}

	private String addresses() {
		return "distributed-lock.redlock.addresses="
				+ this.servers.stream().map(RedisServer::url).collect(Collectors.joining(","));
	}

}
