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

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.testsupport.KubernetesServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests what the store writes, and how it copes with the peculiarities of the API server.
 */
class LeasesIntegrationTests {

	private static final LockKey KEY = LockKey.of("orders", 42);

	private static KubernetesServer.Cluster cluster;

	private static Account account;

	private final String prefix = "t-" + UUID.randomUUID();

	private final Leases leases = account.leases(this.prefix);

	@AutoClose
	private final KubernetesRecords records = account.records(cluster.port(), this.prefix);

	@AutoClose
	private final LockStore store = account.store(cluster.port(), this.prefix, Account.PATIENCE);

	@BeforeAll
	static void createAccount() {
		cluster = KubernetesServer.SHARED.cluster();
		account = new Account(cluster.serviceAccount("leases", "app", KubernetesServer.VERBS));
	}

	/** Instances of different versions must agree on it. */
	@Test
	void nameOfALeaseNeverChanges() {
		// printf %s /shop:orders:42 | sha256sum
		assertThat(new Leases("any", "shop").name(KEY)).isEqualTo("shop-aa9fa7ce5873ce8b4b95203e281ba136");
	}

	@ParameterizedTest
	@MethodSource("texts")
	void kubectlShowsTheHolderAndAnyLockNameButNoKey(String name) {
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store).instance("pod-7").build();
				LockLease lease = registry.acquire(LockRequest.of(name, "alice@example.com"))) {
			assertThat(holders()).containsExactly("pod-7 (" + name + ')');
			assertThat(cluster.call("GET", this.leases.path(lease.key()), "").body()).doesNotContain("alice");
		}
		assertThat(holders()).isEmpty();
	}

	static Stream<String> texts() {
		return Stream.of("orders", "Order_Service.place", "库存", "-a/b: \"c\"\\.", "x".repeat(62) + ".y".repeat(100));
	}

	/** As for an annotation that has a key but no name. */
	@Test
	void firstPartOfAKeyIsNotTakenForTheName() {
		LockKey key = LockKey.of("alice", "smith");
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store).instance("pod-7").build();
				LockLease lease = registry.acquire(new LockRequest("Users.rename", key, LockOptions.NONE))) {
			assertThat(holders()).containsExactly("pod-7 (Users.rename)");
			assertThat(cluster.call("GET", this.leases.path(lease.key()), "").body()).doesNotContain("alice", "smith");
		}
	}

	@Test
	void holderColumnFollowsTheLockAndKeepsItsName() {
		join(this.store.acquire(new AcquireCommand(KEY, "a", "pod-a", Account.PATIENCE, true, 1, 1, 0, "orders")));
		try (LockStore other = account.store(cluster.port(), this.prefix, Account.PATIENCE)) {
			join(other.acquire(new AcquireCommand(KEY, "b", "pod-b", Account.PATIENCE, true)));
			assertThat(holders()).containsExactly("pod-a (orders)");
			join(other.release(KEY, "a"));
			join(other.acquire(new AcquireCommand(KEY, "b", "pod-b", Account.PATIENCE, true)));
			assertThat(holders()).containsExactly("pod-b (orders)");
		}
	}

	@Test
	void manyHoldersAreAbbreviated() {
		IntStream.range(0, 5)
			.forEach((i) -> join(this.store
				.acquire(new AcquireCommand(KEY, "o" + i, "p" + i, Account.PATIENCE, false, 1, 5, 0, "orders"))));
		assertThat(holders()).containsExactly("p0,p1,p2 + 2 more (orders)");
	}

	/** Returns the column HOLDER of the table that kubectl requests and prints. */
	private List<String> holders() {
		Json table = Json.parse(cluster
			.call("GET", this.leases.selection(), "", "Accept", "application/json;as=Table;v=v1;g=meta.k8s.io")
			.body());
		assertThat(table.at("columnDefinitions").elements().get(1).text("name")).isEqualTo("Holder");
		return table.at("rows").elements().stream().map((row) -> row.at("cells").elements().get(1).text()).toList();
	}

	@Test
	void anyPrefixSeparatesLocksEvenIfItsLabelIsTheSame() {
		Stream.concat(texts(), Stream.of("", "商店", "a b", "a/b")).forEach((prefix) -> {
			try (KubernetesRecords own = account.records(cluster.port(), prefix)) {
				Outcome outcome = join(own.swap(new Swap(KEY, Stored.NONE, "value")));
				assertThat(join(own.list("", 10))).isEqualTo(Map.of(KEY.value(), outcome.stored()));
				assertThat(outcome.written()).isTrue();
			}
		});
	}

	@Test
	void lateUpdateDoesNotRecreateADeletedLease() {
		Stored seen = write(Stored.NONE, "held");
		cluster.call("DELETE", this.leases.path(KEY), "");
		Swap late = new Swap(KEY, seen, "renewed");
		assertThat(join(this.records.swap(late))).isEqualTo(Outcome.rejected(Stored.NONE));

		String withoutUid = this.leases.body(late).replaceFirst("\"uid\":\"[^\"]+\",", "");
		assertThat(cluster.call("PUT", this.leases.path(KEY), withoutUid).statusCode())
			.as("the same request without the uid")
			.isEqualTo(201);
	}

	@Test
	void writeOfTheSameValueHasALargerVersion() {
		Stored first = write(write(Stored.NONE, "same"), "same");
		assertThat(write(first, "same").version()).isGreaterThan(first.version());
	}

	@Test
	void updateThatCompletesADeletionIsNotConfirmed() {
		write(Stored.NONE, "held");
		cluster.call("DELETE", this.leases.path(KEY) + "?propagationPolicy=Foreground", "");
		Stored terminating = join(this.records.read(KEY));
		assertThat(terminating.exists()).isTrue();
		assertThatThrownBy(() -> write(terminating, "renewed")).hasCauseInstanceOf(LockStoreException.class);
		assertThat(join(this.records.read(KEY))).isEqualTo(Stored.NONE);
	}

	@ParameterizedTest
	@ValueSource(strings = { "'labels':{'team':'shop'}", "'annotations':{'team':'shop'}",
			"'finalizers':['example.com/backup']" })
	void metadataThatAnotherProgramAddsToANewLeaseDoesNotEndTheLock(String metadata) {
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store).build();
				LockLease lease = registry.acquire(LockRequest.of("orders", 42))) {
			patch(metadata);
			lease.extend(Duration.ofMinutes(5));
			assertThat(join(this.store.holder(KEY)).orElseThrow().token()).isEqualTo(lease.token());
		}
	}

	@Test
	void labeledLockIsHandedOnAfterAWaiterHasRewrittenItsLease() {
		long first = token(this.store, "a");
		patch("'labels':{'team':'shop'}");
		try (LockStore other = account.store(cluster.port(), this.prefix, Account.PATIENCE)) {
			join(other.acquire(new AcquireCommand(KEY, "b", "pod-b", Account.PATIENCE, true)));
			assertThat(join(this.store.release(KEY, "a", first))).isTrue();
			long second = token(other, "b");
			patch("'labels':{'team':'shop'}");
			assertThat(second).isGreaterThan(first);
			assertThat(join(other.release(KEY, "b", second))).isTrue();
		}
		assertThat(holders()).isEmpty();
	}

	@Test
	void finalizerDoesNotKeepAReleasedLock() {
		long first = token(this.store, "a");
		assertThat(join(this.store.renew(KEY, "a", first, Account.PATIENCE))).isTrue();
		patch("'finalizers':['example.com/backup']");
		assertThat(join(this.store.release(KEY, "a", first))).isTrue();
		assertThat(holders()).isEmpty();
		assertThat(token(this.store, "b")).isGreaterThan(first);
	}

	private void patch(String metadata) {
		assertThat(cluster.call("PATCH", this.leases.path(KEY), "{'metadata':{" + metadata + "}}").statusCode())
			.isEqualTo(200);
	}

	private static long token(LockStore store, String owner) {
		return ((Acquired) join(store.acquire(new AcquireCommand(KEY, owner, "pod", Account.PATIENCE, true)))).token();
	}

	@Test
	void leasesOfOthersAreNeitherListedNorChanged() {
		String copy = this.leases.body(new Swap(LockKey.of("copied"), Stored.NONE, "lock/1 0"))
			.replace(this.leases.name(LockKey.of("copied")), this.prefix + "-copy");
		cluster.create(this.leases.path(), copy);
		cluster.create(this.leases.path(), "{'metadata':{'name':'" + this.prefix
				+ "-operator','labels':{'distributedlock.dev/prefix':'" + this.prefix + "'}}}");
		String before = cluster.create(this.leases.path(),
				"{'metadata':{'name':'" + this.leases.name(KEY) + "'},'spec':{'holderIdentity':'operator'}}");

		assertThat(join(this.records.list("", 10))).isEmpty();
		assertThatThrownBy(() -> join(this.store.acquire(new AcquireCommand(KEY, "a", "a", Account.PATIENCE, true))))
			.hasMessageContaining("another program");
		assertThatThrownBy(() -> join(this.store.release(KEY, "a"))).hasMessageContaining("another program");
		assertThat(cluster.call("GET", this.leases.path(KEY), "").body()).isEqualTo(before);
	}

	@Test
	@Tag("proof")
	void leaseOfADeadHolderIsDeletedByAnInstanceThatNeverAskedForIt() {
		try (LockStore dead = account.store(cluster.port(), this.prefix, Account.PATIENCE)) {
			join(dead.acquire(new AcquireCommand(KEY, "a", "dead", Duration.ofSeconds(1), false)));
		}
		eventually().atMost(Duration.ofMinutes(3)).until(() -> holders().isEmpty());
	}

	@Test
	@Tag("proof")
	void listContinuesOverSeveralPages() {
		IntStream.range(0, 501)
			.mapToObj((i) -> this.records.swap(new Swap(LockKey.of("many", i), Stored.NONE, "value")))
			.toList()
			.forEach(LeasesIntegrationTests::join);
		assertThat(join(this.records.list("many:", 1_000))).hasSize(501);
	}

	@Test
	void watchContinuesAfterItsVersionHasExpiredOrItHasTimedOutOrItsConnectionIsCut() {
		Stored stored = write(Stored.NONE, "first");
		String expired = this.leases.selection() + "&watch=true&resourceVersion=1&timeoutSeconds=30";
		assertThat(cluster.call("GET", expired, "").body()).contains("\"ERROR\"", "\"code\":410");
		String path = LeaseWatch.path(this.leases);
		List<String> paths = List.of(expired, path.replaceFirst("timeoutSeconds=\\d+", "timeoutSeconds=1"), path);
		AtomicInteger opened = new AtomicInteger();
		Queue<Stored> reported = new ConcurrentLinkedQueue<>();
		try (TcpProxy proxy = new TcpProxy(cluster.port())) {
			ApiServer server = account.server(proxy.port(), Account.PATIENCE);
			LeaseWatch watch = new LeaseWatch(server, () -> paths.get(Math.min(opened.getAndIncrement(), 2)));
			try {
				watch.add(this.leases.name(KEY), reported::add);
				eventually().until(() -> opened.get() >= paths.size());
				Stored second = write(stored, "second");
				eventually().until(() -> reported.contains(second));
				proxy.cut();
				Stored third = write(second, "third");
				eventually().until(() -> reported.contains(third));
				assertThat(reported).allMatch(Stored::exists);
				write(third, null);
				eventually().until(() -> reported.contains(Stored.NONE));
			}
			finally {
				watch.close();
				server.close();
			}
		}
	}

	private Stored write(Stored seen, String next) {
		Outcome outcome = join(this.records.swap(new Swap(KEY, seen, next)));
		assertThat(outcome.written()).isTrue();
		return outcome.stored();
	}

	private static ConditionFactory eventually() {
		return Awaitility.await().atMost(Account.PATIENCE);
	}

	private static <T> T join(CompletionStage<T> stage) {
		return stage.toCompletableFuture().join();
	}

}
