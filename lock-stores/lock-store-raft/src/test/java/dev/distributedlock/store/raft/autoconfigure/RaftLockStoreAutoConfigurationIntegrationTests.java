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
package dev.distributedlock.store.raft.autoconfigure;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.store.raft.RaftLockStore;
import dev.distributedlock.store.raft.RaftLockStoreOptions;
import dev.distributedlock.testsupport.LibraryThreads;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.SameLocks;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.StoreMatrix;
import dev.distributedlock.testsupport.TlsMaterial;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RaftLockStoreAutoConfiguration}. The instances are application
 * contexts in this JVM.
 */
class RaftLockStoreAutoConfigurationIntegrationTests {

	private final int port = RedisServer.freePort();

	private final String one = "n1=127.0.0.1:" + this.port;

	@TempDir
	private Path folder;

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(RaftLockStoreAutoConfiguration.class, SslAutoConfiguration.class,
				DistributedLockAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=raft", "distributed-lock.raft.bind-address=127.0.0.1",
				"distributed-lock.raft.volatile-storage=true");

	/** Returns an instance, which is the only one unless the list contains others. */
	private ApplicationContextRunner instance(String id, String peers) {
		return this.contexts.withPropertyValues("distributed-lock.raft.id=" + id,
				"distributed-lock.raft.peers=" + peers, "distributed-lock.raft.storage-dir=" + this.folder.resolve(id));
	}

	@Test
	void locksAreHeldByTheInstances() {
		String two = this.one + ", n2=127.0.0.1:" + RedisServer.freePort();
		instance("n1", two).run((first) -> instance("n2", two).run((second) -> {
			assertThat(second).hasSingleBean(RaftLockStore.class);
			StoreMatrix.assertDescribes(second.getBean(LockStore.class));
			assertThat(second.getBean(StoreAddress.class).describe()).contains("n2 of " + this.one)
				.contains(this.folder.toString());
			try (LockLease lease = acquire(first)) {
				assertThat(lease.isValid()).isTrue();
				assertThat(second.getBean(LockRegistry.class)
					.tryAcquire(LockRequest.of("order", 1).waitTime(Duration.ZERO))).isEmpty();
			}
			acquire(second).close();
		}));
	}

	@ParameterizedTest
	@CsvSource({ "lock, moved:42", "shop, :shop:moved:42" })
	void storeThatIsBuiltInCodeHasTheSameLocks(String keyPrefix, String storedKey) {
		List<String> peers = List.of(this.one, "n2=127.0.0.1:" + RedisServer.freePort());
		instance("n1", String.join(",", peers)).withPropertyValues("distributed-lock.key-prefix=" + keyPrefix)
			.run((context) -> {
				RaftLockStore store = new RaftLockStore(
						RaftLockStoreOptions.builder("n2", peers, this.folder.resolve("n2"))
							.bindAddress("127.0.0.1")
							.volatileStorage(true)
							.build());
				SameLocks.verify(context, SameLocks.prefixed(store, keyPrefix), storedKey);
			});
	}

	@Tag("proof")
	@Test
	void connectionsAreSecuredByAnSslBundle() throws Exception {
		String both = this.one + ", n2=127.0.0.1:" + RedisServer.freePort();
		String[] trusted = bundle(TlsMaterial.shared());
		instance("n1", both).withPropertyValues(trusted)
			.run((first) -> instance("n2", both).withPropertyValues(trusted).run((second) -> {
				acquire(first).close();
				acquire(second).close();
				assertThat(health(second)).containsKey("leader");
			}));
		instance("n1", both).withPropertyValues(trusted)
			.run((first) -> instance("n2", both).withPropertyValues(bundle(TlsMaterial.create(this.folder)))
				.withPropertyValues("distributed-lock.command-timeout=1s", "distributed-lock.raft.fail-fast=true")
				.run((stranger) -> assertThat(StartupFailure.analysis(stranger).getAction()).contains("certificates")));
	}

	@Test
	void bundleWithoutTrustedCertificatesFailsStartup() throws Exception {
		String bundle = "spring.ssl.bundle.jks.locks.keystore.";
		instance("n1", this.one)
			.withPropertyValues(bundle + "location=" + TlsMaterial.shared().keyStore(), bundle + "password=changeit",
					"distributed-lock.raft.ssl-bundle=locks")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("distributed-lock.raft")
				.hasMessageContaining("'locks' has no trusted certificates"));
	}

	@Test
	void unsecuredInstancesOnSeveralMachinesDoNotStartByDefault() {
		instance("n1", this.one + ",n2=198.51.100.2:9870").withPropertyValues("distributed-lock.raft.bind-address=")
			.run((context) -> assertThat(StartupFailure.analysis(context).getDescription())
				.contains("n2=198.51.100.2:9870 is not on the loopback interface")
				.contains("'ssl-bundle'"));
	}

	private static String[] bundle(TlsMaterial keys) {
		String bundle = "spring.ssl.bundle.jks.locks.";
		return new String[] { bundle + "keystore.location=" + keys.keyStore(), bundle + "keystore.password=changeit",
				bundle + "truststore.location=" + keys.keyStore(), bundle + "truststore.password=changeit",
				"distributed-lock.raft.ssl-bundle=locks" };
	}

	private static Map<String, Object> health(AssertableApplicationContext context) throws Exception {
		return context.getBean(LockStore.class).probe().toCompletableFuture().get(20, TimeUnit.SECONDS);
	}

	@Test
	void allMissingPropertiesAreReportedTogether() {
		this.contexts.run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("distributed-lock.raft.id")
				.contains("distributed-lock.raft.peers")
				.contains("distributed-lock.raft.storage-dir");
			assertThat(analysis.getAction()).contains("n1=host1:9870");
		});
	}

	@Test
	void invalidValuesAreRejected() {
		instance("n2", this.one).run((context) -> assertThat(context).getFailure()
			.rootCause()
			.hasMessageContaining("distributed-lock.raft")
			.hasMessageContaining("'id' must be one of 'peers' but was 'n2'"));
	}

	@Test
	void changedPeersFailStartup() {
		instance("n1", this.one).run((context) -> acquire(context).close());
		instance("n1", this.one + ",n2=127.0.0.1:1").run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("belongs to id=n1").contains("delete the storage");
			assertThat(analysis.getAction()).contains("distributed-lock.raft");
		});
	}

	@Test
	void instanceWithoutAMajorityStartsAndIsDown() {
		instance("n1", this.one + ",n2=127.0.0.1:1").withPropertyValues("distributed-lock.command-timeout=1s")
			.run((context) -> {
				assertThat(context).hasNotFailed();
				assertThat(context.getBean(LockStore.class).probe().toCompletableFuture())
					.failsWithin(Duration.ofSeconds(20));
			});
	}

	@Test
	void missingMajorityFailsStartupIfFailFastIsEnabled() {
		instance("n1", this.one + ",n2=127.0.0.1:1")
			.withPropertyValues("distributed-lock.command-timeout=500ms", "distributed-lock.raft.fail-fast=true")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("n2=127.0.0.1:1").contains("majority");
				assertThat(analysis.getAction()).contains("Start the other instances")
					.contains("'distributed-lock.raft.fail-fast'");
			});
	}

	@Test
	void userDefinedOptionsTakePrecedence() {
		this.contexts
			.withBean(RaftLockStoreOptions.class,
					() -> RaftLockStoreOptions.builder("n1", List.of(this.one), this.folder.resolve("own"))
						.bindAddress("127.0.0.1")
						.volatileStorage(true)
						.build())
			.run((context) -> {
				acquire(context).close();
				assertThat(this.folder.resolve("own/peers")).exists();
			});
	}

	@Test
	void userDefinedStoreTakesPrecedence() {
		this.contexts.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasSingleBean(LockStore.class).doesNotHaveBean(RaftLockStore.class));
	}

	@Test
	void disabledLocksNeedNoInstances() {
		this.contexts.withPropertyValues("distributed-lock.enabled=false")
			.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(RaftLockStore.class));
	}

	@Test
	void missingStoreIsReportedWithTheDependencyToAdd() {
		instance("n1", this.one).withClassLoader(new FilteredClassLoader(RaftLockStore.class))
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("dev.distributedlock:lock-store-raft"));
	}

	@Test
	void noThreadIsLeft() {
		// Ratis names its threads after the peer. It can leave one if a peer is closed
		// while it becomes the leader, as in other tests.
		instance("alone", "alone=127.0.0.1:" + RedisServer.freePort()).run((context) -> acquire(context).close());
		LibraryThreads.assertNone("distributed-lock-raft", "alone");
	}

	private static LockLease acquire(AssertableApplicationContext context) {
		return context.getBean(LockRegistry.class)
			.acquire(LockRequest.of("order", 1).waitTime(Duration.ofSeconds(20)).leaseTime(Duration.ofSeconds(30)));
	}

}
