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
package dev.distributedlock.store.consul.autoconfigure;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.consul.ConsulKeys;
import dev.distributedlock.store.consul.ConsulLockStore;
import dev.distributedlock.store.consul.ConsulLockStoreOptions;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.ConsulServer;
import dev.distributedlock.testsupport.SameLocks;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.StoreMatrix;
import dev.distributedlock.testsupport.TlsMaterial;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ConsulLockStoreAutoConfiguration} with a real Consul.
 */
@ExtendWith(OutputCaptureExtension.class)
class ConsulLockStoreAutoConfigurationIntegrationTests {

	private static final String ADMIN = UUID.randomUUID().toString();

	private static final Pattern SECRET = Pattern.compile("\"SecretID\":\\s*\"([^\"]+)\"");

	private final String prefix = "ac-" + UUID.randomUUID();

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ConsulLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=consul", "distributed-lock.key-prefix=" + this.prefix,
				"distributed-lock.consul.url=" + ConsulServer.SHARED.url());

	@BeforeAll
	static void assumePresent() {
		ConsulServer.SHARED.assumePresent();
	}

	@Test
	void locksAreHeldInConsul() {
		ConsulKeys keys = new ConsulKeys(ConsulServer.SHARED.url());
		this.contexts.run((context) -> {
			assertThat(context).hasSingleBean(ConsulLockStore.class);
			StoreMatrix.assertDescribes(context.getBean(LockStore.class));
			try (LockLease lease = acquire(context)) {
				assertThat(lease.remaining()).isGreaterThan(Duration.ofSeconds(10));
				assertThat(keys.of("distributed-lock/" + this.prefix)).hasSize(1);
			}
			assertThat(keys.of("distributed-lock/" + this.prefix)).isEmpty();
			assertThat(context.getBean(StoreAddress.class).describe())
				.isEqualTo(ConsulServer.SHARED.url() + ", prefix 'distributed-lock/" + this.prefix + "'");
		});
	}

	@ParameterizedTest
	@CsvSource({ "lock, 'distributed-lock/lock/locks/moved,42'", "shop/eu, 'distributed-lock/shop=2feu/locks/moved,42'",
			"'', 'distributed-lock/locks/moved,42'" })
	void storeThatIsBuiltInCodeHasTheSameLocks(String keyPrefix, String storedKey) {
		String url = ConsulServer.SHARED.url();
		this.contexts.withPropertyValues("distributed-lock.key-prefix=" + keyPrefix).run((context) -> {
			ConsulLockStore store = new ConsulLockStore(URI.create(url), "", HttpClient.newBuilder(),
					ConsulLockStoreOptions.defaults());
			SameLocks.verify(context, SameLocks.prefixed(store, keyPrefix),
					() -> assertThat(new ConsulKeys(url).of("distributed-lock")).contains(storedKey));
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "spring.cloud.consul.host=agent", "spring.config.import=optional:consul:agent:8500" })
	void defaultAgentIsRejectedIfSpringCloudUsesAnother(String property) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ConsulLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class))
			.withPropertyValues("distributed-lock.store=consul", property)
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("distributed-lock.consul.url", "http://agent:8500"));
		this.contexts.withPropertyValues(property).run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void anyKeyPrefixCanBeUsed() {
		this.contexts.withPropertyValues("distributed-lock.key-prefix=../ä\"{x}").run((context) -> {
			try (LockLease lease = acquire(context)) {
				assertThat(lease.isValid()).isTrue();
				assertThat(context.getBean(LockMonitor.class).findHolder(lease.key())).isPresent();
			}
		});
	}

	@Test
	void userDefinedStoreTakesPrecedence() {
		this.contexts.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasSingleBean(LockStore.class)
				.doesNotHaveBean(ConsulLockStore.class));
	}

	@Test
	void disabledLocksNeedNoConsul() {
		this.contexts
			.withPropertyValues("distributed-lock.enabled=false", "distributed-lock.consul.url=http://127.0.0.1:1")
			.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(ConsulLockStore.class));
	}

	@Test
	void unavailableAgentFailsStartup() {
		this.contexts.withPropertyValues("distributed-lock.consul.url=http://127.0.0.1:1").run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("http://127.0.0.1:1").hasLineCount(2);
			assertThat(analysis.getAction()).contains("distributed-lock.consul.url")
				.contains("distributed-lock.consul.fail-fast");
		});
	}

	@Test
	void unavailableAgentDoesNotFailStartupIfFailFastIsDisabled() {
		this.contexts
			.withPropertyValues("distributed-lock.consul.url=http://127.0.0.1:1",
					"distributed-lock.consul.fail-fast=false")
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(ConsulLockStore.class));
	}

	@ParameterizedTest
	@ValueSource(strings = { "http://app:secret@127.0.0.1:8500", "localhost:8500",
			"http://127.0.0.1:8500/v1?token=secret", "ftp://127.0.0.1" })
	void invalidAgentAddressIsRejectedAndNotShown(String url, CapturedOutput output) {
		this.contexts.withPropertyValues("distributed-lock.consul.url=" + url).run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("distributed-lock.consul")
				.contains("http://localhost:8500")
				.doesNotContain("secret");
		});
		assertThat(output).doesNotContain("secret");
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
		this.contexts.withPropertyValues("distributed-lock.consul.token-offset=2000000000000000").run((context) -> {
			try (LockLease lease = acquire(context)) {
				assertThat(lease.token()).isGreaterThan(2_000_000_000_000_000L);
			}
		});
	}

	@Test
	void agentWithTlsIsTrustedThroughAnSslBundle() throws Exception {
		TlsMaterial material = TlsMaterial.shared();
		try (ConsulServer.Cluster server = ConsulServer.Cluster.encrypted(material.certificate(), material.key())) {
			ApplicationContextRunner encrypted = this.contexts
				.withPropertyValues("distributed-lock.consul.url=" + server.urls().get(0));
			encrypted
				.withPropertyValues("distributed-lock.consul.ssl-bundle=locks",
						"spring.ssl.bundle.pem.locks.truststore.certificate=file:" + material.certificate())
				.run((context) -> acquire(context).close());
			encrypted.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("distributed-lock.consul.ssl-bundle"));
		}
	}

	@Test
	void wrongAclTokenAndMissingPermissionsAreReportedWithoutTheToken(CapturedOutput output) {
		String acl = "acl { enabled = true, default_policy = \"deny\", tokens { master = \"%s\" } }".formatted(ADMIN);
		try (ConsulServer.Cluster server = new ConsulServer.Cluster(1, acl)) {
			ApplicationContextRunner guarded = this.contexts
				.withPropertyValues("distributed-lock.consul.url=" + server.urls().get(0));
			String right = token(server, "mine");
			String foreign = token(server, "others");
			guarded
				.withPropertyValues("distributed-lock.consul.prefix=mine", "distributed-lock.consul.acl-token=" + right)
				.run((context) -> {
					acquire(context).close();
					assertThat(context.getBean(ConsulLockStoreProperties.class).toString()).doesNotContain(right);
				});
			for (String wrong : new String[] { UUID.randomUUID().toString(), "", foreign, "line\nbreak" }) {
				guarded.withPropertyValues("distributed-lock.consul.prefix=mine")
					.withSystemProperties("distributed-lock.consul.acl-token=" + wrong)
					.run((context) -> {
						FailureAnalysis analysis = StartupFailure.analysis(context);
						assertThat(analysis.getDescription()).contains("ACL token");
						if (!wrong.isEmpty()) {
							assertThat(analysis.getDescription() + analysis.getAction()).doesNotContain(wrong);
							assertThat(context.getStartupFailure()).hasStackTraceContaining("ACL token");
							assertThat(output).doesNotContain(wrong);
						}
					});
			}
			assertThat(output).doesNotContain(right);
		}
	}

	/** Creates a token for keys with a prefix. */
	private static String token(ConsulServer.Cluster server, String prefix) {
		ConsulKeys keys = new ConsulKeys(server.urls().get(0));
		String rules = "key_prefix \"%s/\" { policy = \"write\" }";
		String name = "p-" + UUID.randomUUID();
		String policy = "{\"Name\":\"%s\",\"Rules\":\"%s\"}".formatted(name,
				rules.formatted(prefix).replace("\"", "\\\""));
		// A new leader creates the administrator's token after its election.
		return Awaitility.await("a token").atMost(Duration.ofMinutes(1)).until(() -> {
			keys.call("PUT", "/v1/acl/policy?token=" + ADMIN, policy);
			Matcher secret = SECRET.matcher(keys
				.call("PUT", "/v1/acl/token?token=" + ADMIN, "{\"Policies\":[{\"Name\":\"%s\"}]}".formatted(name))
				.body());
			return secret.find() ? secret.group(1) : "";
		}, (token) -> !token.isEmpty());
	}

	private static LockLease acquire(AssertableApplicationContext context) {
		return context.getBean(LockRegistry.class)
			.acquire(LockRequest.of("order", 1).waitTime(Duration.ofSeconds(10)).leaseTime(Duration.ofSeconds(30)));
	}

}
