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
package dev.distributedlock.store.zookeeper.autoconfigure;

import java.time.Duration;
import java.util.UUID;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.LockClient;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.store.zookeeper.ZooKeeperLockStore;
import dev.distributedlock.testsupport.LibraryThreads;
import dev.distributedlock.testsupport.SameLocks;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.StoreMatrix;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.imps.CuratorFrameworkState;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ZooKeeperLockStoreAutoConfiguration} with a real ZooKeeper.
 */
class ZooKeeperLockStoreAutoConfigurationIntegrationTests {

	private static TestingServer server;

	private final String prefix = "ac-" + UUID.randomUUID();

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ZooKeeperLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=zookeeper", "distributed-lock.key-prefix=" + this.prefix,
				"distributed-lock.zookeeper.connect-string=" + server.getConnectString(),
				// The server responds only after each write has reached its disk.
				"distributed-lock.zookeeper.connect-timeout=10s");

	@BeforeAll
	static void start() throws Exception {
		server = new TestingServer(true);
	}

	@AfterAll
	static void stop() throws Exception {
		server.close();
	}

	@Test
	void locksAreHeldInZooKeeperAndTheClientIsClosedWithTheContext() throws Exception {
		CuratorFramework[] used = new CuratorFramework[1];
		try (CuratorFramework looker = client()) {
			this.contexts.run((context) -> {
				assertThat(context).hasSingleBean(ZooKeeperLockStore.class).doesNotHaveBean(CuratorFramework.class);
				StoreMatrix.assertDescribes(context.getBean(LockStore.class));
				used[0] = (CuratorFramework) context.getBean(LockClient.class).client();
				try (LockLease lease = acquire(context)) {
					assertThat(lease.isValid()).isTrue();
					assertThat(looker.getChildren().forPath("/distributed-lock/" + this.prefix + "/locks"))
						.containsExactly("order:1");
				}
				assertThat(looker.getChildren().forPath("/distributed-lock/" + this.prefix + "/locks")).isEmpty();
				assertThat(context.getBean(StoreAddress.class).describe())
					.isEqualTo(server.getConnectString() + ", root '/distributed-lock/" + this.prefix + "'");
			});
		}
		assertThat(used[0].getState()).isEqualTo(CuratorFrameworkState.STOPPED);
	}

	@ParameterizedTest
	@CsvSource({ "lock, /distributed-lock/lock/locks/moved:42", "shop/eu, /distributed-lock/shop%2feu/locks/moved:42",
			"'', /distributed-lock/locks/moved:42" })
	void storeThatIsBuiltInCodeHasTheSameLocks(String keyPrefix, String storedKey) {
		try (CuratorFramework client = client()) {
			this.contexts.withPropertyValues("distributed-lock.key-prefix=" + keyPrefix).run((context) -> {
				ZooKeeperLockStore store = new ZooKeeperLockStore(client);
				SameLocks.verify(context, SameLocks.prefixed(store, keyPrefix),
						() -> assertThat(client.checkExists().forPath(storedKey)).isNotNull());
			});
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void applicationClientTakesPrecedenceAndStaysOpen(CapturedOutput output) {
		CuratorFramework client = client();
		try {
			this.contexts.withPropertyValues("distributed-lock.zookeeper.connect-string=127.0.0.1:1")
				.withBean("own", CuratorFramework.class, () -> client,
						(definition) -> definition.setDestroyMethodName(""))
				.run((context) -> acquire(context).close());
			assertThat(client.getState()).isEqualTo(CuratorFrameworkState.STARTED);
			assertThat(output).contains("'distributed-lock.zookeeper.connect-string' has no effect");
		}
		finally {
			client.close();
		}
	}

	@Test
	void clientNamespaceContainsTheLocksAndIsReported() {
		try (CuratorFramework client = client()) {
			this.contexts
				.withBean(CuratorFramework.class, () -> client.usingNamespace("staging"),
						(definition) -> definition.setDestroyMethodName(""))
				.run((context) -> {
					try (LockLease lease = acquire(context)) {
						assertThat(client.getChildren().forPath("/staging/distributed-lock/" + this.prefix + "/locks"))
							.containsExactly(lease.key().value());
					}
					assertThat(context.getBean(StoreAddress.class).describe()).contains(server.getConnectString(),
							"namespace 'staging'");
				});
		}
	}

	@Test
	void severalClientsAreRejected() {
		try (CuratorFramework one = client(); CuratorFramework two = client()) {
			this.contexts.withBean("one", CuratorFramework.class, () -> one)
				.withBean("two", CuratorFramework.class, () -> two)
				.run((context) -> {
					FailureAnalysis analysis = StartupFailure.analysis(context);
					assertThat(analysis.getDescription()).contains("[one, two]");
					assertThat(analysis.getAction()).contains("@Primary");
				});
		}
	}

	@Test
	void clientThatIsNotStartedIsRejected() {
		try (CuratorFramework client = CuratorFrameworkFactory.newClient(server.getConnectString(),
				new RetryOneTime(100))) {
			this.contexts.withBean(CuratorFramework.class, () -> client)
				.run((context) -> assertThat(StartupFailure.analysis(context).getAction()).contains("initMethod"));
		}
	}

	@Test
	void userDefinedStoreTakesPrecedence() {
		this.contexts.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasSingleBean(LockStore.class)
				.doesNotHaveBean(ZooKeeperLockStore.class));
	}

	@Test
	void zooKeeperIsNotUsedIfAnotherStoreIsConfigured() {
		this.contexts.withPropertyValues("distributed-lock.store=other")
			.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(ZooKeeperLockStore.class));
	}

	@Test
	void disabledLocksNeedNoZooKeeper() {
		this.contexts
			.withPropertyValues("distributed-lock.enabled=false",
					"distributed-lock.zookeeper.connect-string=127.0.0.1:1")
			.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(ZooKeeperLockStore.class));
	}

	@Test
	void missingCuratorIsReportedWithTheDependencyToAdd() {
		this.contexts.withClassLoader(new FilteredClassLoader(CuratorFramework.class))
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("dev.distributedlock:lock-store-zookeeper"));
	}

	@Test
	void unavailableServerFailsStartup() {
		this.contexts
			.withPropertyValues("distributed-lock.zookeeper.connect-string=127.0.0.1:1",
					"distributed-lock.zookeeper.connect-timeout=300ms")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("127.0.0.1:1").hasLineCount(2);
				assertThat(analysis.getAction()).contains("distributed-lock.zookeeper.connect-string")
					.contains("distributed-lock.zookeeper.fail-fast");
			});
	}

	@Test
	void unavailableServerDoesNotFailStartupIfFailFastIsDisabled() {
		this.contexts
			.withPropertyValues("distributed-lock.zookeeper.connect-string=127.0.0.1:1",
					"distributed-lock.zookeeper.connect-timeout=300ms", "distributed-lock.zookeeper.fail-fast=false")
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(ZooKeeperLockStore.class));
	}

	@Test
	void nodesOfOneUserAreInaccessibleToOthers() {
		this.contexts
			.withPropertyValues("distributed-lock.zookeeper.root=/guarded", "distributed-lock.zookeeper.username=app",
					"distributed-lock.zookeeper.password=right")
			.run((context) -> acquire(context).close());
		this.contexts
			.withPropertyValues("distributed-lock.zookeeper.root=/guarded", "distributed-lock.zookeeper.username=app",
					"distributed-lock.zookeeper.password=wrong")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("credentials").doesNotContain("wrong");
				assertThat(analysis.getAction()).contains("distributed-lock.zookeeper.password");
			});
	}

	@Test
	void invalidRootPathIsRejected() {
		this.contexts.withPropertyValues("distributed-lock.zookeeper.root=locks/")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("distributed-lock.zookeeper.root"));
	}

	@Test
	void leasesAreShortUnlessConfiguredOtherwise() {
		this.contexts.run((context) -> {
			try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("order", 1))) {
				assertThat(lease.remaining()).isLessThan(Duration.ofSeconds(10));
			}
		});
	}

	@Test
	void tokensStartAtTheOffset() {
		this.contexts.withPropertyValues("distributed-lock.zookeeper.token-offset=2000000000000000").run((context) -> {
			try (LockLease lease = acquire(context)) {
				assertThat(lease.token()).isGreaterThan(2_000_000_000_000_000L);
			}
		});
	}

	@Test
	void noClientThreadIsLeft() {
		this.contexts.run((context) -> acquire(context).close());
		LibraryThreads.assertNone("distributed-lock-zookeeper");
	}

	private static LockLease acquire(AssertableApplicationContext context) {
		return context.getBean(LockRegistry.class)
			.acquire(LockRequest.of("order", 1).waitTime(Duration.ofSeconds(10)).leaseTime(Duration.ofSeconds(30)));
	}

	private static CuratorFramework client() {
		CuratorFramework client = CuratorFrameworkFactory.newClient(server.getConnectString(), new RetryOneTime(100));
		client.start();
		return client;
	}

}
