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
package dev.distributedlock.store.zookeeper;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.StoredNames;
import dev.distributedlock.testsupport.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.AsyncCallback.ChildrenCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests listings that approach or exceed the client's limit for a response.
 */
class ZooKeeperListingIntegrationTests {

	private static final String ROOT = ZooKeeperLockStoreOptions.defaults().path();

	private static final int DEFAULT_LIMIT = 1_048_575;

	private static final int LIMIT = 100_020;

	private static final String LISTED = "listed";

	private final Deque<AutoCloseable> resources = new ArrayDeque<>();

	private final AtomicInteger disconnects = new AtomicInteger();

	/** The number of further listings during which the network fails. */
	private final AtomicInteger outages = new AtomicInteger();

	private TcpProxy proxy;

	/** The client of other instances. */
	private CuratorFramework other;

	@BeforeEach
	void start() throws Exception {
		TestingServer server = open(new TestingServer(true));
		this.proxy = open(new TcpProxy(server.getPort()));
		this.other = open(ZooKeeperServers.client(server.getConnectString(), 30_000));
	}

	@AfterEach
	void stop() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void newInstanceWarnsAboutTooManyRecordsAndStaysConnected(CapturedOutput output) throws Exception {
		write(16_000, (i) -> LockKey.of("submit", UUID.randomUUID() + "/" + UUID.randomUUID()));
		ZooKeeperLockStore store = open(new ZooKeeperLockStore(client(DEFAULT_LIMIT)));
		assertThat(store.probe()).succeedsWithin(30, TimeUnit.SECONDS);
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(
					() -> assertThat(output).contains("WARN", "16000 lock nodes", "1048575 bytes", "jute.maxbuffer"));
		assertThat(store.list(null, 10)).failsWithin(30, TimeUnit.SECONDS)
			.withThrowableThat()
			.withMessageContaining("jute.maxbuffer");
		assertThat(this.disconnects).hasValue(0);
		assertThat(output).doesNotContain("submit");
		assertThat(list(client(2 * DEFAULT_LIMIT), 1)).containsExactly(LISTED);
	}

	@ParameterizedTest
	@ValueSource(strings = { "a", "\u9501" })
	void longNamesAreListedAgainOnceTheyFit(String letter) throws Exception {
		List<String> names = write(700, (i) -> LockKey.of("orders", letter.repeat(150) + i));
		CuratorFramework client = client(LIMIT);
		ZooKeeperRecords records = new ZooKeeperRecords(client, ROOT);
		assertThat(list(records)).contains("100020 bytes", "jute.maxbuffer");
		delete(names.subList(60, 700));
		assertThat(list(records)).isEqualTo(LISTED);
		assertThat(this.disconnects).hasValue(0);
	}

	/** A name takes four bytes more than its length, and the response a further 20. */
	@Test
	void namesAreListedUpToTheLastByte() throws Exception {
		write(1_000, (i) -> LockKey.of("orders", "%089d".formatted(i)));
		assertThat(list(client(LIMIT), 2)).containsExactly(LISTED, LISTED);
		assertThat(list(client(LIMIT - 1), 1)).singleElement().asString().contains("about 100020 bytes");
		assertThat(this.disconnects).hasValue(0);
	}

	@Test
	void longNamesOfReleasedLocksDoNotPreventListings() throws Exception {
		write(2_500, (i) -> LockKey.of("orders", i));
		ZooKeeperRecords records = new ZooKeeperRecords(client(LIMIT), ROOT);
		assertThat(list(records)).isEqualTo(LISTED);
		LockKey key = LockKey.of("reports", "a".repeat(400));
		for (int i = 0; i < 130; i++) {
			Stored stored = join(records.swap(new Swap(key, Stored.NONE, "value"))).stored();
			join(records.swap(new Swap(key, stored, null)));
		}
		assertThat(list(records)).isEqualTo(LISTED);
	}

	@Test
	void burstsOfLongNamesDoNotPreventListingsOnceTheyAreReleased() throws Exception {
		write(1_000, (i) -> LockKey.of("orders", i));
		assertThat(list(client(LIMIT), 1)).containsExactly(LISTED);
		delete(write(900, (i) -> LockKey.of("reports", "a".repeat(400) + i)));
		assertThat(list(client(LIMIT), 1)).containsExactly(LISTED);
	}

	@Test
	void namesOfUnknownLengthDisconnectTheClientOnlyOnce() throws Exception {
		List<String> names = plant(600, 200);
		CuratorFramework client = client(LIMIT);
		ZooKeeperRecords records = new ZooKeeperRecords(client, ROOT);
		assertThat(list(records)).contains("CONNECTIONLOSS");
		awaitReconnection(client, 1);
		for (int i = 0; i < 3; i++) {
			assertThat(list(records)).contains("600 lock nodes", "100020 bytes", "jute.maxbuffer");
		}
		delete(names.subList(450, 600));
		assertThat(list(records)).isEqualTo(LISTED);
		assertThat(this.disconnects).hasValue(1);
	}

	@Test
	void wrongStoredSizeDisconnectsTheClientAtMostTwice() throws Exception {
		plant(600, 200);
		this.other.setData().forPath(ROOT + "/locks", new ListingSize(600, 50_000, 0).toData());
		CuratorFramework client = client(LIMIT);
		ZooKeeperRecords records = new ZooKeeperRecords(client, ROOT);
		for (int i = 1; i <= 2; i++) {
			assertThat(list(records)).contains("CONNECTIONLOSS");
			awaitReconnection(client, i);
		}
		assertThat(list(records)).contains("jute.maxbuffer");
		assertThat(this.disconnects).hasValue(2);
	}

	@ParameterizedTest
	@ValueSource(ints = { 10, 1_500 })
	void ordinaryConnectionLossDoesNotEndListings(int count) throws Exception {
		write(count, (i) -> LockKey.of("orders", i));
		CuratorFramework client = client(LIMIT);
		ZooKeeperRecords records = new ZooKeeperRecords(client, ROOT);
		this.outages.set(2);
		for (int i = 1; i <= 2; i++) {
			assertThat(list(records)).contains("CONNECTIONLOSS");
			awaitReconnection(client, i);
		}
		assertThat(list(records)).isEqualTo(LISTED);
	}

	/** Creates records as another instance does, and returns their names. */
	private List<String> write(int count, IntFunction<LockKey> keys) throws Exception {
		ZooKeeperRecords records = new ZooKeeperRecords(this.other, ROOT);
		List<Swap> swaps = IntStream.range(0, count)
			.mapToObj((i) -> new Swap(keys.apply(i), Stored.NONE, "value"))
			.toList();
		for (int i = 0; i < count; i += 64) {
			join(records.swapAll(swaps.subList(i, Math.min(count, i + 64))));
		}
		// Two round trips, after which the background writes of this client are done.
		join(records.read(keys.apply(0)));
		join(records.read(keys.apply(0)));
		return swaps.stream().map((swap) -> StoredNames.escape(swap.key().value())).toList();
	}

	/** Creates nodes as an earlier version does, which stores no size. */
	private List<String> plant(int count, int length) throws Exception {
		this.other.create().creatingParentsIfNeeded().forPath(ROOT + "/locks", new byte[0]);
		List<String> names = IntStream.range(0, count).mapToObj((i) -> "a".repeat(length) + i).toList();
		this.other.getZookeeperClient()
			.getZooKeeper()
			.multi(names.stream()
				.map((name) -> Op.create(ROOT + "/locks/" + name, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE,
						CreateMode.PERSISTENT))
				.toList());
		return names;
	}

	private void delete(List<String> names) throws Exception {
		for (String name : names) {
			this.other.delete().deletingChildrenIfNeeded().forPath(ROOT + "/locks/" + name);
		}
	}

	private static List<String> list(CuratorFramework client, int times) throws Exception {
		ZooKeeperRecords records = new ZooKeeperRecords(client, ROOT);
		List<String> results = new ArrayList<>();
		for (int i = 0; i < times; i++) {
			results.add(list(records));
		}
		return results;
	}

	/** Returns {@link #LISTED}, or the failure. */
	private static String list(ZooKeeperRecords records) throws Exception {
		try {
			assertThat(join(records.listAfter("", 10))).hasSize(10);
			return LISTED;
		}
		catch (ExecutionException ex) {
			return ex.toString();
		}
	}

	private static <T> T join(CompletionStage<T> stage) throws Exception {
		return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
	}

	private void awaitReconnection(CuratorFramework client, int disconnects) {
		await().atMost(Duration.ofSeconds(30))
			.until(() -> this.disconnects.get() == disconnects && client.getZookeeperClient().isConnected());
	}

	/** Returns the client of the application under test. */
	private CuratorFramework client(int limit) throws InterruptedException {
		ZKClientConfig config = new ZKClientConfig();
		if (limit != DEFAULT_LIMIT) {
			config.setProperty(ZKConfig.JUTE_MAXBUFFER, Integer.toString(limit));
		}
		CuratorFramework client = open(CuratorFrameworkFactory.builder()
			.connectString("127.0.0.1:" + this.proxy.port())
			.retryPolicy(new RetryOneTime(100))
			.ensembleTracker(false)
			.zookeeperFactory((servers, timeout, watcher, readOnly) -> new Client(servers, timeout, watcher, config))
			.build());
		client.getConnectionStateListenable().addListener((same, state) -> {
			if (state == ConnectionState.SUSPENDED) {
				this.disconnects.incrementAndGet();
			}
		});
		client.start();
		assertThat(client.blockUntilConnected(30, TimeUnit.SECONDS)).isTrue();
		return client;
	}

	private <T extends AutoCloseable> T open(T resource) {
		this.resources.push(resource);
		return resource;
	}

	// The inherited close method can throw InterruptedException.
	@SuppressWarnings("try")
	private final class Client extends ZooKeeper {

		Client(String servers, int timeout, Watcher watcher, ZKClientConfig config) throws IOException {
			super(servers, timeout, watcher, config);
		}

		@Override
		public void getChildren(String path, boolean watch, ChildrenCallback callback, Object context) {
			TcpProxy network = ZooKeeperListingIntegrationTests.this.proxy;
			boolean fails = ZooKeeperListingIntegrationTests.this.outages.getAndDecrement() > 0;
			if (fails) {
				network.holdReplies();
			}
			super.getChildren(path, watch, callback, context);
			if (fails) {
				network.cut();
				network.pass();
			}
		}

	}

}
