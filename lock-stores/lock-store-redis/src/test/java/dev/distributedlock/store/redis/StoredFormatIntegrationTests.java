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
package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.StoredSampleContract;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Samples of what the scripts write. {@code TIME} stands for microseconds or a token,
 * {@code EPOCH} for tens of microseconds, and {@code ID} for a random identifier.
 */
@Tag("merge")
class StoredFormatIntegrationTests implements StoredSampleContract {

	private static final String FORMAT_IS_FIXED = "Instances of two releases share these keys. Revert the change, "
			+ "or raise the format at the end of a lock's value and state in CHANGELOG.md how to upgrade";

	private static final LockKey EXCLUSIVE = LockKey.of("orders", "ä/1");

	private static final LockKey SHARED = LockKey.of("reports");

	/** The commands that would write the locks. */
	private static final List<List<String>> LOCKS = List.of(
			List.of("SET", "lock:{b09}:lock:orders:ä/1", "holder\nTIME\nTIME\nTIME\n\npod ä\n1"),
			List.of("ZADD", "lock:{b09}:queue:orders:ä/1", "TIME", "waiter\nlock:grants:ID\n300000\n3\n0\n7\npod ä"),
			List.of("HSET", "lock:{b09}:asked:orders:ä/1", "", "TIME", "+lock:grants:ID", "TIME"),
			List.of("SET", "lock:{b09}:token", "TIME.079743454"), List.of("HSET", "lock:{b05}:lock:reports", "",
					"5:1\nTIME\n\n0\n1", "reader", "TIME\nTIME\nTIME\nTIME\n5\npod ä"),
			List.of("SET", "lock:{b05}:token", "TIME"));

	private static final List<List<String>> RECOVERY = List.of(List.of("SET", "lock:{b00}:gate", "EPOCH"),
			List.of("SET", "lock:{b00}:gate:backup", "EPOCH"), List.of("ZADD", "lock:{b00}:roster", "TIME", "ID shop"),
			List.of("SET", "lock:{b00}:roster:version", "TIME"));

	private final RedisServer server = RedisServer.start();

	private final RedissonClient client = Clients.connect(this.server);

	private final RedissonLockStore store = new RedissonLockStore(this.client, "lock", 0,
			new RecoveryOptions(true, Duration.ofSeconds(30), "shop"));

	@AfterEach
	void close() {
		this.store.close();
		this.client.shutdown();
		this.server.close();
	}

	@Override
	public LockStore store() {
		return this.store;
	}

	@Override
	public String sampleName() {
		return "redis";
	}

	@Override
	public Map<String, String> readFromServer() {
		return new dev.distributedlock.testsupport.RedisKeys("lock").readFrom(this.server);
	}

	@Override
	public void writeToServer(Map<String, String> sample) {
		new dev.distributedlock.testsupport.RedisKeys("lock").writeTo(this.server, sample);
	}

	@Test
	void sampleIsWrittenInTheSameWay() throws InterruptedException {
		CountDownLatch subscribed = new CountDownLatch(1);
		this.store.subscribe(new StoreListener() {

			@Override
			public void resumed() {
				subscribed.countDown();
			}

		});
		assertThat(subscribed.await(60, TimeUnit.SECONDS)).isTrue();
		attempt(EXCLUSIVE, "holder", 1);
		attempt(SHARED, "reader", 5);
		Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
			attempt(EXCLUSIVE, "waiter", 7);
			assertThat(new RedisStoreView(this.server, "lock").all()).map(this::command)
				.as(FORMAT_IS_FIXED)
				.containsExactlyInAnyOrderElementsOf(Stream.concat(LOCKS.stream(), RECOVERY.stream()).toList());
		});
	}

	@Test
	void sampleOfCopiesIsWrittenInTheSameWay() {
		this.server.send("CONFIG", "SET", "maxmemory-policy", "volatile-lru");
		attempt(EXCLUSIVE, "holder", 1);
		attempt(SHARED, "reader", 5);
		assertThat(new RedisStoreView(this.server, "lock").all()).filteredOn((key) -> key.contains(":cop"))
			.map(this::command)
			.as(FORMAT_IS_FIXED)
			.containsExactlyInAnyOrder(List.of("SET", "lock:{b00}:gate:copy", "TIME\nEPOCH"),
					List.of("HSET", "lock:{b09}:copies", "", "TIME\n0\nTIME", "lock:{b09}:lock:orders:ä/1",
							"TIME\nTIME\nholder\nTIME\nTIME\nTIME\n\npod ä\n1"),
					List.of("HSET", "lock:{b05}:copies", "", "TIME\n0\nTIME", "lock:{b05}:lock:reports", "TIME\nTIME\n",
							"lock:{b05}:lock:reports\nreader", "TIME\nTIME\nTIME\nTIME\nTIME\nTIME\n5\npod ä"));
	}

	@Test
	void sampleIsRead() {
		long time = (System.currentTimeMillis() + 300_000) * 1_000;
		Stream.concat(LOCKS.stream(), RECOVERY.stream())
			.map((command) -> command.stream()
				.map((word) -> word.replace("TIME", Long.toString(time)).replace("EPOCH", "170000000000000")))
			.forEach((command) -> this.server.send(command.toArray(String[]::new)));
		this.server.send("PEXPIRE", "lock:{b09}:lock:orders:ä/1", "300000");
		assertThat(attempt(SHARED, "second", 2)).as(FORMAT_IS_FIXED)
			.isInstanceOfSatisfying(Acquired.class, (acquired) -> assertThat(acquired.token()).isEqualTo(time + 1));
		assertThat(attempt(SHARED, "third", 2)).isInstanceOf(Denied.class);
		assertThat(join(this.store.list(EXCLUSIVE, 1))).singleElement().satisfies((lock) -> {
			assertThat(lock.holders()).map(LockHolder::token).containsExactly(time);
			assertThat(lock.waiters()).containsExactly("pod ä");
		});
		assertThat(join(this.store.renew(EXCLUSIVE, "holder", time, Duration.ofMinutes(5)))).isTrue();
		assertThat(this.server.send("GET", "lock:{b00}:gate")).as("no recovery").isEqualTo("170000000000000");
	}

	private List<String> command(String key) {
		List<String> command = new ArrayList<>();
		switch (String.valueOf(this.server.send("TYPE", key))) {
			case "string" -> command.addAll(List.of("SET", key, String.valueOf(this.server.send("GET", key))));
			case "hash" -> {
				command.addAll(List.of("HSET", key));
				pairs("HGETALL", key).forEach((field, value) -> command.addAll(List.of(field, value)));
			}
			default -> {
				command.addAll(List.of("ZADD", key));
				pairs("ZRANGE", key, "0", "-1", "WITHSCORES")
					.forEach((member, score) -> command.addAll(List.of(score, member)));
			}
		}
		return command.stream()
			.map((word) -> word.replaceAll("(?<=grants:).{36}|^\\p{XDigit}+(?= shop)", "ID")
				.replaceAll("\\d{16}", "TIME")
				.replaceAll("\\d{15}", "EPOCH"))
			.toList();
	}

	private Map<String, String> pairs(String... command) {
		List<?> reply = (List<?>) Objects.requireNonNull(this.server.send(command));
		Map<String, String> pairs = new TreeMap<>();
		for (int i = 0; i < reply.size(); i += 2) {
			pairs.put(String.valueOf(reply.get(i)), String.valueOf(reply.get(i + 1)));
		}
		return pairs;
	}

	private AcquireResult attempt(LockKey key, String owner, int maxHolders) {
		return join(this.store
			.acquire(new AcquireCommand(key, owner, "pod ä", Duration.ofMinutes(5), true, 3, maxHolders)));
	}

	private static <T> T join(CompletionStage<T> stage) {
		return stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
	}

}
