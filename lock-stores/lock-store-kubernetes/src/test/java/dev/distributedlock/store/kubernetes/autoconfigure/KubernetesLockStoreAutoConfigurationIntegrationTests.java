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
package dev.distributedlock.store.kubernetes.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.net.ServerSocketFactory;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.DisabledLocksAutoConfiguration;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.kubernetes.KubernetesLockStore;
import dev.distributedlock.store.kubernetes.KubernetesLockStoreOptions;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.KubernetesServer;
import dev.distributedlock.testsupport.SameLocks;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.StoreMatrix;
import dev.distributedlock.testsupport.TcpProxy;
import dev.distributedlock.testsupport.TlsMaterial;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.BDDMockito.given;

/**
 * Tests for {@link KubernetesLockStoreAutoConfiguration} with a real API server.
 */
@ExtendWith(OutputCaptureExtension.class)
class KubernetesLockStoreAutoConfigurationIntegrationTests {

	private static final String PROPERTY = "distributed-lock.kubernetes.";

	/** All tokens of service accounts begin with the second one. */
	private static final String[] SECRETS = { "s3cret", "eyJhbGci" };

	private static KubernetesServer.Cluster cluster;

	private static Path account;

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, KubernetesLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class))
		// The tests may run in a pod themselves.
		.withPropertyValues("distributed-lock.store=kubernetes", "distributed-lock.command-timeout=60s",
				PROPERTY + "connect-timeout=50s", "KUBERNETES_SERVICE_HOST=",
				PROPERTY + "service-account-directory=/missing");

	@TempDir
	private Path folder;

	@BeforeAll
	static void createAccount() {
		cluster = KubernetesServer.SHARED.cluster();
		account = cluster.serviceAccount("shop", "app", KubernetesServer.VERBS);
	}

	@AfterEach
	void noTokenIsLogged(CapturedOutput output) {
		assertThat(output).doesNotContain(SECRETS);
	}

	private ApplicationContextRunner inPod(Path files) {
		return this.contexts.withPropertyValues("KUBERNETES_SERVICE_HOST=127.0.0.1",
				"KUBERNETES_SERVICE_PORT=" + cluster.port(), PROPERTY + "service-account-directory=" + files);
	}

	private ApplicationContextRunner outside() {
		return this.contexts.withPropertyValues(PROPERTY + "url=" + cluster.url() + '/', PROPERTY + "namespace=shop",
				PROPERTY + "ssl-bundle=cluster",
				"spring.ssl.bundle.pem.cluster.truststore.certificate=file:" + cluster.tls().certificate());
	}

	@Test
	void podNeedsNoConfiguration() {
		inPod(account).run((context) -> {
			assertThat(context).hasSingleBean(KubernetesLockStore.class);
			StoreMatrix.assertDescribes(context.getBean(LockStore.class));
			try (LockLease lease = acquire(context)) {
				assertThat(cluster.call("GET", "/apis/coordination.k8s.io/v1/namespaces/shop/leases", "").body())
					.contains("\"name\":\"lock-", "(orders)");
			}
			assertThat(context.getBean(StoreAddress.class).describe())
				.isEqualTo(cluster.url() + ", namespace 'shop', prefix 'lock'");
		});
	}

	@ParameterizedTest
	@CsvSource({ "lock, lock-542404c92c29ceb777c5c8fab4445f66", "shop/eu, shop-eu-94c55f6519941d12d17b4c2e1b53479a" })
	void storeThatIsBuiltInCodeHasTheSameLocks(String keyPrefix, String storedKey) {
		inPod(account).withPropertyValues("distributed-lock.key-prefix=" + keyPrefix).run((context) -> {
			String token = Files.readString(account.resolve("token"));
			HttpClient.Builder http = HttpClient.newBuilder()
				.sslContext(TlsMaterial.trusting(account.resolve("ca.crt")));
			KubernetesLockStore store = new KubernetesLockStore(URI.create(cluster.url()), () -> token, http,
					KubernetesLockStoreOptions.defaults("shop"));
			SameLocks.verify(context, SameLocks.prefixed(store, keyPrefix),
					() -> assertThat(
							cluster.call("GET", "/apis/coordination.k8s.io/v1/namespaces/shop/leases", "").body())
						.contains(storedKey));
		});
	}

	@Test
	void addressOfThePodMayBeIpv6() throws IOException {
		ServerSocketFactory ipv6 = Mockito.mock();
		try {
			ServerSocket listener = new ServerSocket(0, 50, InetAddress.getByName("::1"));
			given(ipv6.createServerSocket(anyInt(), anyInt(), any())).willReturn(listener);
		}
		catch (IOException ex) {
			Assumptions.abort("This machine has no IPv6");
		}
		try (TcpProxy proxy = new TcpProxy(cluster.port(), ipv6)) {
			assertLocks(inPod(account).withPropertyValues("KUBERNETES_SERVICE_HOST=::1",
					"KUBERNETES_SERVICE_PORT=" + proxy.port()));
		}
	}

	@Test
	void podIgnoresTheInternetProxy() {
		assertLocks(inPod(account).withSystemProperties("https.proxyHost=127.0.0.1", "https.proxyPort=1",
				"http.nonProxyHosts="));
	}

	@Test
	void everyCertificateOfTheCaBundleIsTrustedAndNoOther() throws Exception {
		FileSystemUtils.copyRecursively(account, this.folder);
		String other = Files.readString(TlsMaterial.shared().certificate());
		Files.writeString(this.folder.resolve("ca.crt"), other + Files.readString(account.resolve("ca.crt")) + other);
		assertLocks(inPod(this.folder));
		Files.writeString(this.folder.resolve("ca.crt"), other);
		assertFails(inPod(this.folder), "cannot be reached", PROPERTY + "ssl-bundle");
	}

	@Test
	void rotatedTokenIsUsed() {
		Path pod = cluster.serviceAccount("shop", "rotating", KubernetesServer.VERBS);
		inPod(pod).run((context) -> {
			LockStore store = context.getBean(LockStore.class);
			try (LockLease lease = acquire(context)) {
				Files.writeString(pod.resolve("token"), "expired-s3cret");
				assertThat(store.probe()).failsWithin(Duration.ofMinutes(1))
					.withThrowableThat()
					.withMessageContaining("401");
				Files.writeString(pod.resolve("token"), Files.readString(account.resolve("token")) + '\n');
				lease.extend(Duration.ofMinutes(5));
			}
		});
	}

	@Test
	void propertiesOverrideThePodConfiguration() throws IOException {
		assertLocks(outside().withPropertyValues(PROPERTY + "token-file=" + account.resolve("token")));
		assertLocks(outside().withPropertyValues(PROPERTY + "token=" + Files.readString(account.resolve("token"))));
	}

	@Test
	void tokenOfThePodIsOnlySentToItsOwnCluster() {
		assertLocks(inPod(account).withPropertyValues(PROPERTY + "url=https://localhost:" + cluster.port()));
		assertFails(outside().withPropertyValues(PROPERTY + "service-account-directory=" + account), "system:anonymous",
				PROPERTY + "token-file");
	}

	@Test
	void manifestOfTheGuideIsSufficient() throws IOException {
		Path pod = cluster.serviceAccount("guide", "shop", List.of("patch"));
		String guide = Files.readString(Path.of("../../docs/reference/stores/kubernetes.md"));
		String[] objects = guide.substring(guide.indexOf("apiVersion: v1")).split("---\n|```", 4);
		String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/guide/";
		cluster.call("POST", rbac + "roles", objects[1], "Content-Type", "application/yaml");
		cluster.call("POST", rbac + "rolebindings", objects[2], "Content-Type", "application/yaml");
		Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertLocks(inPod(pod)));
	}

	@ParameterizedTest
	@MethodSource("verbs")
	void missingVerbFailsStartupByName(String missing) {
		Path pod = cluster.serviceAccount("shop", "without-" + missing,
				verbs().filter((verb) -> !verb.equals(missing)).toList());
		assertFails(inPod(pod), "verbs [" + missing + "] for leases.coordination.k8s.io in the namespace 'shop'",
				"RoleBinding");
	}

	static Stream<String> verbs() {
		return KubernetesServer.VERBS.stream();
	}

	@Test
	void roleInAnotherNamespaceDoesNotCount() {
		assertFails(inPod(account).withPropertyValues(PROPERTY + "namespace=other"),
				KubernetesServer.VERBS + " for leases.coordination.k8s.io in the namespace 'other'", "RoleBinding");
	}

	@Test
	void exhaustedQuotaFailsStartup() {
		Path pod = cluster.serviceAccount("full", "app", KubernetesServer.VERBS);
		String quotas = "/api/v1/namespaces/full/resourcequotas";
		String none = "{'count/leases.coordination.k8s.io':'0'}";
		cluster.create(quotas, "{'metadata':{'name':'none'},'spec':{'hard':" + none + "}}");
		cluster.call("PATCH", quotas + "/none/status", "{'status':{'hard':" + none + ",'used':" + none + "}}");
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertFails(inPod(pod), "exceeded quota", "quotas"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "token=wrong-s3cret", "token=two\ns3cret", "token-file=s3cret" })
	void unusableTokenIsExplainedAndNotShown(String property) {
		assertFails(outside().withPropertyValues(PROPERTY + property), cluster.url(), PROPERTY + "token-file");
	}

	@ParameterizedTest
	@ValueSource(strings = { "https://app:s3cret@127.0.0.1", "localhost:6443", "https://127.0.0.1?token=s3cret",
			"https://s3cret @host" })
	void invalidAddressIsRejectedAndNotShown(String url) {
		failure(outside().withPropertyValues(PROPERTY + "url=" + url),
				(analysis) -> assertThat(analysis.getDescription() + analysis.getAction())
					.contains("https://host:6443"));
	}

	@Test
	void missingSettingsAreNamed() {
		assertFails(this.contexts, "KUBERNETES_SERVICE_HOST", PROPERTY + "url");
		assertFails(inPod(this.folder), "namespace", "automountServiceAccountToken");
		assertFails(inPod(this.folder).withPropertyValues(PROPERTY + "namespace=shop"), "ca.crt",
				PROPERTY + "ssl-bundle");
		assertFails(inPod(account).withPropertyValues(PROPERTY + "namespace=Shop/1"), PROPERTY + "namespace", "");
		assertFails(outside().withPropertyValues(PROPERTY + "token=s3cret", PROPERTY + "token-file=file"), "Both",
				"Remove");
	}

	@Test
	void unreachableServerFailsStartupUnlessFailFastIsDisabled() {
		ApplicationContextRunner unreachable = inPod(account).withPropertyValues("KUBERNETES_SERVICE_PORT=1");
		assertFails(unreachable, "https://127.0.0.1:1", PROPERTY + "fail-fast");
		unreachable.withPropertyValues(PROPERTY + "fail-fast=false")
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(KubernetesLockStore.class));
	}

	@Test
	void userDefinedStoreTakesPrecedence() {
		this.contexts.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasSingleBean(LockStore.class)
				.doesNotHaveBean(KubernetesLockStore.class));
	}

	@Test
	void disabledLocksNeedNoCluster() {
		this.contexts.withPropertyValues("distributed-lock.enabled=false")
			.withConfiguration(AutoConfigurations.of(DisabledLocksAutoConfiguration.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(KubernetesLockStore.class));
	}

	@Test
	void tokensStartAtTheOffset() {
		inPod(account).withPropertyValues(PROPERTY + "token-offset=2000000000000000").run((context) -> {
			try (LockLease lease = acquire(context)) {
				assertThat(lease.token()).isGreaterThan(2_000_000_000_000_000L);
			}
		});
	}

	private static void assertLocks(ApplicationContextRunner runner) {
		runner.run((context) -> {
			assertThat(context).hasNotFailed();
			acquire(context).close();
		});
	}

	private static void assertFails(ApplicationContextRunner runner, String description, String action) {
		failure(runner, (analysis) -> {
			assertThat(analysis.getDescription()).contains(description);
			assertThat(analysis.getAction()).contains(action);
		});
	}

	private static void failure(ApplicationContextRunner runner, Consumer<FailureAnalysis> assertions) {
		runner.run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription() + analysis.getAction()).doesNotContain(SECRETS);
			for (Throwable cause = context.getStartupFailure(); cause != null; cause = cause.getCause()) {
				assertThat(cause.toString()).doesNotContain(SECRETS);
			}
			assertions.accept(analysis);
		});
	}

	private static LockLease acquire(ApplicationContext context) {
		return context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", UUID.randomUUID()));
	}

}
