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
package dev.distributedlock.store.kubernetes;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.testsupport.KubernetesServer;
import dev.distributedlock.testsupport.KubernetesServer.Cluster;
import dev.distributedlock.testsupport.TlsMaterial;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Counts the requests of instances in the audit log of the API server.
 */
class RequestsIntegrationTests {

	private static final String FLOW_CONTROL = "/apis/flowcontrol.apiserver.k8s.io/v1/";

	private final Cluster cluster = KubernetesServer.SHARED.cluster();

	private final String prefix = "t-" + UUID.randomUUID();

	private final Deque<AutoCloseable> opened = new ArrayDeque<>();

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable resource : this.opened) {
			resource.close();
		}
	}

	@Test
	void uncontendedLockIsOneCreateAndOneDelete() {
		registry("alone").acquire(LockRequest.of("orders", 1).leaseTime(Duration.ofMinutes(10))).close();
		eventually().untilAsserted(() -> assertThat(requests("alone")).containsExactly("create 201", "delete 200"));
	}

	@Test
	void repeatedAttemptsOnAHeldLockOnlyRead() {
		LockRequest job = LockRequest.of("job").leaseTime(Duration.ofMinutes(10)).waitTime(Duration.ZERO);
		DefaultLockRegistry skipping = registry("skipping");
		try (LockLease running = registry("running").acquire(job)) {
			IntStream.range(0, 10).forEach((i) -> assertThat(skipping.tryAcquire(job)).isEmpty());
			eventually().until(() -> requests("skipping").size() >= 10);
			assertThat(writes("skipping")).isSubsetOf("create 409").hasSizeLessThan(2);
		}
	}

	@Test
	@Tag("proof")
	void standbysDoNotWriteWhileTheLeaderRenews() {
		LockLease leader = closing(registry("leader").acquire(LockRequest.of("feed").leaseTime(Duration.ofMinutes(5))));
		List<String> standbys = List.of("standby-1", "standby-2", "standby-3");
		List<LeaderElection> elections = standbys.stream()
			.map((name) -> closing(new LeaderElection(registry(name), "feed")))
			.toList();
		elections.forEach(LeaderElection::start);
		for (int i = 0; i < 3; i++) {
			awaitReads(standbys, 4);
			leader.extend(Duration.ofMinutes(7 + i));
		}
		// The first attempt does not know that the Lease exists.
		assertThat(standbys).allSatisfy((name) -> assertThat(writes(name)).isSubsetOf("create 409").hasSizeLessThan(2));
		assertThat(writes("leader")).doesNotContain("update 409");

		leader.close();
		eventually().until(() -> elections.stream().anyMatch(LeaderElection::isLeader));
	}

	private void awaitReads(List<String> instances, int more) {
		List<Long> before = instances.stream().map(this::reads).toList();
		eventually().until(() -> IntStream.range(0, instances.size())
			.allMatch((i) -> reads(instances.get(i)) >= before.get(i) + more));
	}

	@Test
	@Tag("proof")
	void throttledCreationsWaitForRetryAfterAndDoNotStopRenewals() {
		Account account = account("throttled");
		KubernetesRecords records = closing(account.records(this.cluster.port(), this.prefix));
		LockKey held = LockKey.of("held");
		Stored stored = records.swap(new Swap(held, Stored.NONE, "held")).toCompletableFuture().join().stored();
		String schema = limitCreations("throttled");
		KubernetesRecords impatient = closing(new KubernetesRecords(
				account.server(this.cluster.port(), Duration.ofSeconds(1)), account.leases(this.prefix)));
		// The first requests may arrive before the new configuration applies.
		eventually().pollInSameThread().untilAsserted(() -> {
			closing(occupySeat(account));
			assertThat(impatient.probe()).failsWithin(Account.PATIENCE)
				.withThrowableThat()
				.havingCause()
				.withMessageContaining("Retry-After")
				.isInstanceOfSatisfying(LockStoreException.class, (ex) -> assertThat(ex.isRetryable()).isTrue());
		});
		long before = rejections("throttled");

		long start = System.nanoTime();
		List<CompletableFuture<Outcome>> creations = new ArrayList<>();
		for (int i = 0; i < 50; i++) {
			creations.add(records.swap(new Swap(LockKey.of("burst", i), Stored.NONE, "new")).toCompletableFuture());
		}
		eventually().until(() -> rejections("throttled") > before + 5);
		assertThat(records.swap(new Swap(held, stored, "renewed")).toCompletableFuture().join().written()).isTrue();
		long rejected = rejections("throttled") - before;
		// Retry-After is a second or more, and four requests are in flight at a time. The
		// log may also have been behind when the count began.
		assertThat(rejected).isLessThanOrEqualTo(4 * (2 + Duration.ofNanos(System.nanoTime() - start).toSeconds()));

		this.cluster.call("DELETE", schema, "");
		assertThat(creations).allMatch((creation) -> creation.join().written());
	}

	/** Configures API Priority and Fairness with a priority level that has one seat. */
	private String limitCreations(String instance) {
		String metadata = "{'metadata':{'name':'" + this.prefix + "'},";
		this.cluster.create(FLOW_CONTROL + "prioritylevelconfigurations", metadata + "'spec':{'type':'Limited',"
				+ "'limited':{'nominalConcurrencyShares':0,'borrowingLimitPercent':0,'limitResponse':{'type':'Reject'}}}}");
		this.cluster.create(FLOW_CONTROL + "flowschemas",
				metadata + "'spec':{'matchingPrecedence':100,'priorityLevelConfiguration':{'name':'" + this.prefix
						+ "'},'rules':[{'subjects':[{'kind':'ServiceAccount','serviceAccount':{'namespace':'"
						+ Cluster.AUDITED + "','name':'" + instance + "'}}],'resourceRules':[{'verbs':['create'],"
						+ "'apiGroups':['coordination.k8s.io'],'resources':['leases'],'namespaces':['*']}]}]}}");
		return FLOW_CONTROL + "flowschemas/" + this.prefix;
	}

	/** Begins a creation whose body never arrives. */
	private Socket occupySeat(Account account) throws IOException, GeneralSecurityException {
		Socket socket = TlsMaterial.trusting(this.cluster.tls().certificate())
			.getSocketFactory()
			.createSocket("127.0.0.1", this.cluster.port());
		socket.getOutputStream()
			.write(("POST " + account.leases(this.prefix).path() + " HTTP/1.1\r\nHost: localhost\r\n"
					+ "Authorization: Bearer " + Files.readString(account.folder().resolve("token"))
					+ "\r\nContent-Type: application/json\r\nContent-Length: 100\r\n\r\n")
				.getBytes(StandardCharsets.US_ASCII));
		return socket;
	}

	private long rejections(String instance) {
		return requests(instance).stream().filter("create 429"::equals).count();
	}

	private long reads(String instance) {
		return requests(instance).stream().filter("get 200"::equals).count();
	}

	private List<String> writes(String instance) {
		return requests(instance).stream().filter((request) -> !request.matches("(get|watch) .*")).toList();
	}

	/** Leaves out the listing that each instance does in the background. */
	private List<String> requests(String instance) {
		return this.cluster.requests(instance).stream().filter((request) -> !request.startsWith("list")).toList();
	}

	private DefaultLockRegistry registry(String instance) {
		LockStore store = closing(account(instance).store(this.cluster.port(), this.prefix, Account.PATIENCE));
		return closing(DefaultLockRegistry.builder(store).instance(instance).build());
	}

	private Account account(String instance) {
		return new Account(this.cluster.serviceAccount(Cluster.AUDITED, instance, KubernetesServer.VERBS));
	}

	private <T extends AutoCloseable> T closing(T resource) {
		this.opened.push(resource);
		return resource;
	}

	private static ConditionFactory eventually() {
		return Awaitility.await().atMost(Account.PATIENCE);
	}

}
