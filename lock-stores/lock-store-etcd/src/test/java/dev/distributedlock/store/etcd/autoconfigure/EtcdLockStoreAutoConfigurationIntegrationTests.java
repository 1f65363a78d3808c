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
package dev.distributedlock.store.etcd.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.etcd.EtcdLockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.EtcdServer;
import dev.distributedlock.testsupport.SameLocks;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.StoreMatrix;
import dev.distributedlock.testsupport.TcpProxy;
import dev.distributedlock.testsupport.TlsMaterial;
import io.etcd.jetcd.Auth;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.auth.Permission;
import io.etcd.jetcd.options.GetOption;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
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
 * Tests for {@link EtcdLockStoreAutoConfiguration} with a real etcd.
 */
class EtcdLockStoreAutoConfigurationIntegrationTests {

	private final String prefix = "ac-" + UUID.randomUUID();

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, EtcdLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=etcd", "distributed-lock.key-prefix=" + this.prefix,
				"distributed-lock.etcd.endpoints=" + EtcdServer.SHARED.url());

	@BeforeAll
	static void assumePresent() {
		EtcdServer.SHARED.assumePresent();
	}

	@Test
	void locksAreHeldInEtcd() {
		try (Client looker = client()) {
			this.contexts.run((context) -> {
				assertThat(context).hasSingleBean(EtcdLockStore.class).doesNotHaveBean(Client.class);
				StoreMatrix.assertDescribes(context.getBean(LockStore.class));
				try (LockLease lease = acquire(context)) {
					assertThat(lease.remaining()).isGreaterThan(Duration.ofSeconds(10));
					assertThat(count(looker)).isEqualTo(1);
				}
				assertThat(count(looker)).isZero();
				assertThat(context.getBean(StoreAddress.class).describe())
					.isEqualTo(EtcdServer.SHARED.url() + ", prefix '/distributed-lock/" + this.prefix + "'");
			});
		}
	}

	@ParameterizedTest
	@CsvSource({ "lock, /distributed-lock/lock/locks/moved:42", "shop/eu, /distributed-lock/shop/eu/locks/moved:42",
			"'', /distributed-lock/locks/moved:42" })
	void storeThatIsBuiltInCodeHasTheSameLocks(String keyPrefix, String storedKey) {
		try (Client client = client()) {
			this.contexts.withPropertyValues("distributed-lock.key-prefix=" + keyPrefix).run((context) -> {
				EtcdLockStore store = new EtcdLockStore(client);
				SameLocks.verify(context, SameLocks.prefixed(store, keyPrefix),
						() -> assertThat(
								client.getKVClient().get(bytes(storedKey)).get(30, TimeUnit.SECONDS).getCount())
							.isOne());
			});
		}
	}

	private long count(Client client) throws Exception {
		return client.getKVClient()
			.get(bytes("/distributed-lock/" + this.prefix), GetOption.builder().isPrefix(true).build())
			.get(10, TimeUnit.SECONDS)
			.getCount();
	}

	@Test
	void applicationClientTakesPrecedenceAndStaysOpen() throws Exception {
		try (Client client = client()) {
			this.contexts.withPropertyValues("distributed-lock.etcd.endpoints=http://127.0.0.1:1")
				.withBean("own", Client.class, () -> client, (definition) -> definition.setDestroyMethodName(""))
				.run((context) -> acquire(context).close());
			assertThat(count(client)).isZero();
		}
	}

	@Test
	void clientNamespacesSeparateEnvironments() {
		inNamespace("staging").run((staging) -> {
			try (LockLease lease = acquire(staging)) {
				inNamespace("staging").run((same) -> assertThat(
						same.getBean(LockRegistry.class).tryAcquire(LockRequest.of("order", 1).waitTime(Duration.ZERO)))
					.isEmpty());
				inNamespace("production").run((other) -> acquire(other).close());
				assertThat(lease.isValid()).isTrue();
			}
		});
	}

	private ApplicationContextRunner inNamespace(String namespace) {
		return this.contexts.withBean(Client.class,
				() -> Client.builder()
					.endpoints(EtcdServer.SHARED.url())
					.namespace(ByteSequence.from(namespace, StandardCharsets.UTF_8))
					.build());
	}

	@Test
	void severalClientsAreRejected() {
		try (Client one = client(); Client two = client()) {
			this.contexts.withBean("one", Client.class, () -> one)
				.withBean("two", Client.class, () -> two)
				.run((context) -> {
					FailureAnalysis analysis = StartupFailure.analysis(context);
					assertThat(analysis.getDescription()).contains("[one, two]");
					assertThat(analysis.getAction()).contains("@Primary");
				});
		}
	}

	@Test
	void userDefinedStoreTakesPrecedence() {
		this.contexts.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasSingleBean(LockStore.class).doesNotHaveBean(EtcdLockStore.class));
	}

	@Test
	void disabledLocksNeedNoEtcd() {
		this.contexts
			.withPropertyValues("distributed-lock.enabled=false", "distributed-lock.etcd.endpoints=http://127.0.0.1:1")
			.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(EtcdLockStore.class));
	}

	@Test
	void missingJetcdIsReportedWithTheDependencyToAdd() {
		this.contexts.withClassLoader(new FilteredClassLoader(Client.class))
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("dev.distributedlock:lock-store-etcd"));
	}

	@Test
	void unavailableServerFailsStartup() {
		this.contexts
			.withPropertyValues("distributed-lock.etcd.endpoints=http://127.0.0.1:1",
					"distributed-lock.etcd.connect-timeout=1s")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("http://127.0.0.1:1").hasLineCount(2);
				assertThat(analysis.getAction()).contains("distributed-lock.etcd.endpoints")
					.contains("distributed-lock.etcd.fail-fast");
			});
	}

	@Test
	void httpsNeedsNoBundleToBeEncrypted() throws IOException {
		try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
			server.setSoTimeout(60_000);
			this.contexts
				.withPropertyValues("distributed-lock.etcd.endpoints=https://127.0.0.1:" + server.getLocalPort(),
						"distributed-lock.etcd.fail-fast=false")
				.run((context) -> {
					try (Socket connection = server.accept()) {
						connection.setSoTimeout(60_000);
						assertThat(connection.getInputStream().read()).as("type of the TLS record").isEqualTo(22);
					}
				});
		}
	}

	@Test
	void certificatesComeFromTheSslBundle() throws Exception {
		TlsMaterial material = TlsMaterial.shared();
		try (EtcdServer.Cluster server = EtcdServer.Cluster.encrypted(material.certificate(), material.key())) {
			ApplicationContextRunner encrypted = this.contexts
				.withPropertyValues("distributed-lock.etcd.endpoints=" + server.urls().get(0));
			encrypted
				.withPropertyValues("distributed-lock.etcd.ssl-bundle=locks",
						"spring.ssl.bundle.pem.locks.truststore.certificate=file:" + material.certificate())
				.run((context) -> acquire(context).close());
			encrypted.withPropertyValues("distributed-lock.etcd.connect-timeout=2s")
				.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
					.contains("distributed-lock.etcd."));
		}
	}

	@Test
	void passwordInAnAddressIsRejectedAndNotShown() {
		this.contexts.withPropertyValues("distributed-lock.etcd.endpoints=https://app:secret@127.0.0.1:1")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("distributed-lock.etcd.endpoints")
					.doesNotContain("secret");
				assertThat(analysis.getAction()).contains("distributed-lock.etcd.password");
			});
	}

	/** As on a machine that is slow to load the client. */
	@Test
	void firstResponseMayTakeLongerThanTheCommandTimeout() {
		try (TcpProxy slow = new TcpProxy(URI.create(EtcdServer.SHARED.url()).getPort())) {
			slow.silent(true);
			CompletableFuture.delayedExecutor(2500, TimeUnit.MILLISECONDS).execute(() -> slow.silent(false));
			this.contexts.withPropertyValues("distributed-lock.etcd.endpoints=http://127.0.0.1:" + slow.port())
				.run((context) -> assertThat(context).hasNotFailed());
		}
	}

	@Test
	void unavailableServerDoesNotFailStartupIfFailFastIsDisabled() {
		this.contexts
			.withPropertyValues("distributed-lock.etcd.endpoints=http://127.0.0.1:1",
					"distributed-lock.etcd.fail-fast=false")
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(EtcdLockStore.class));
	}

	@Test
	void wrongPasswordAndForbiddenPrefixAreReported() throws Exception {
		try (EtcdServer.Cluster own = new EtcdServer.Cluster(1)) {
			String url = own.urls().get(0);
			try (Client admin = Client.builder().endpoints(url).build()) {
				Auth auth = admin.getAuthClient();
				auth.userAdd(bytes("root"), bytes("root")).get(10, TimeUnit.SECONDS);
				auth.roleAdd(bytes("root")).get(10, TimeUnit.SECONDS);
				auth.userGrantRole(bytes("root"), bytes("root")).get(10, TimeUnit.SECONDS);
				auth.userAdd(bytes("app"), bytes("right")).get(10, TimeUnit.SECONDS);
				auth.roleAdd(bytes("locks")).get(10, TimeUnit.SECONDS);
				auth.roleGrantPermission(bytes("locks"), bytes("/mine/"), bytes("/mine0"), Permission.Type.READWRITE)
					.get(10, TimeUnit.SECONDS);
				auth.userGrantRole(bytes("app"), bytes("locks")).get(10, TimeUnit.SECONDS);
				auth.authEnable().get(10, TimeUnit.SECONDS);
			}
			ApplicationContextRunner guarded = this.contexts.withPropertyValues(
					"distributed-lock.etcd.endpoints=" + url, "distributed-lock.etcd.username=app",
					"distributed-lock.etcd.prefix=/mine");
			guarded.withPropertyValues("distributed-lock.etcd.password=right")
				.run((context) -> acquire(context).close());
			guarded.withPropertyValues("distributed-lock.etcd.password=false").run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).doesNotContain("false").hasLineCount(2);
				assertThat(analysis.getAction()).contains("distributed-lock.etcd.password");
			});
			guarded.withPropertyValues("distributed-lock.etcd.password=right", "distributed-lock.etcd.prefix=/others")
				.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
					.contains("distributed-lock.etcd.prefix"));
		}
	}

	@Test
	void fullDatabaseIsReported() {
		try (EtcdServer.Cluster full = new EtcdServer.Cluster(1, "--quota-backend-bytes", "1000")) {
			this.contexts.withPropertyValues("distributed-lock.etcd.endpoints=" + full.urls().get(0)).run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("its database is full");
				assertThat(analysis.getAction()).contains("etcdctl defrag", "--auto-compaction-retention")
					.doesNotContain("distributed-lock.etcd.password");
			});
		}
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
		this.contexts.withPropertyValues("distributed-lock.etcd.token-offset=2000000000000000").run((context) -> {
			try (LockLease lease = acquire(context)) {
				assertThat(lease.token()).isGreaterThan(2_000_000_000_000_000L);
			}
		});
	}

	private static LockLease acquire(AssertableApplicationContext context) {
		return context.getBean(LockRegistry.class)
			.acquire(LockRequest.of("order", 1).waitTime(Duration.ofSeconds(10)).leaseTime(Duration.ofSeconds(30)));
	}

	private static ByteSequence bytes(String text) {
		return ByteSequence.from(text, StandardCharsets.UTF_8);
	}

	private static Client client() {
		return Client.builder().endpoints(EtcdServer.SHARED.url()).build();
	}

}
