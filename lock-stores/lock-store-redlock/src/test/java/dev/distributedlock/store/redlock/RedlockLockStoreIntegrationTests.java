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
package dev.distributedlock.store.redlock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.store.redlock.RedlockLockStore.Member;
import dev.distributedlock.store.tck.HolderLookupContract;
import dev.distributedlock.store.tck.LockStoreContract;
import dev.distributedlock.store.tck.ProgressLimit;
import dev.distributedlock.store.tck.RemoteStore;
import dev.distributedlock.store.tck.SharedGrantsContract;
import dev.distributedlock.store.tck.StoreProbeContract;
import dev.distributedlock.store.tck.StoreView;
import dev.distributedlock.testsupport.LaterFormatContract;
import dev.distributedlock.testsupport.ProxiedNetwork;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.StoredSampleContract;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * The contract on five Redis servers, two of which are down.
 */
class RedlockLockStoreIntegrationTests extends LockStoreContract implements SharedGrantsContract, HolderLookupContract,
		StoreProbeContract, LaterFormatContract, StoredSampleContract {

	private static final List<Integer> RUNNING = List.of(0, 2, 3);

	private static FiveServers servers;

	private static List<RedissonClient> firstClients;

	private static List<RedissonClient> secondClients;

	private final String prefix = "t-" + UUID.randomUUID();

	private final List<AutoCloseable> opened = new ArrayList<>();

	private final LockStore first = open(firstClients);

	private final LockStore second = open(secondClients);

	@BeforeAll
	static void start() {
		servers = new FiveServers();
		firstClients = servers.connect();
		secondClients = servers.connect();
		servers.get(1).kill();
		servers.get(4).kill();
	}

	@AfterAll
	static void stop() {
		if (servers != null) {
			servers.close();
		}
	}

	private LockStore open(List<RedissonClient> clients) {
		List<RedissonLockStore> stores = FiveServers.stores(clients, this.prefix);
		LockStore quorum = new RedlockLockStore(stores.stream().map(Member::new).toList(), Duration.ofSeconds(30));
		this.opened.add(quorum);
		this.opened.addAll(stores);
		return quorum;
	}

	/** All at the same time, because a store waits for its server, which may be down. */
	@AfterEach
	void close() {
		CompletableFuture.allOf(this.opened.stream().map((one) -> CompletableFuture.runAsync(() -> {
			try {
				one.close();
			}
			catch (Exception ex) {
				throw new IllegalStateException(ex);
			}
		}, (task) -> new Thread(task).start())).toArray(CompletableFuture[]::new)).join();
	}

	@Override
	public LockStore store() {
		return this.first;
	}

	@Override
	public LockStore otherInstance() {
		return this.second;
	}

	@Override
	public RemoteStore openRemoteStore() {
		ProxiedNetwork network = new ProxiedNetwork();
		List<RedissonClient> clients = new ArrayList<>(secondClients);
		RUNNING.forEach((server) -> clients.set(server,
				servers.connect("redis://127.0.0.1:" + network.route(servers.get(server).port()))));
		return network.connect(open(clients),
				() -> RUNNING.forEach((server) -> clients.get(server).shutdown(0, 1, TimeUnit.SECONDS)));
	}

	@Override
	public Set<ProgressLimit> statedLimits() {
		return Set.of(ProgressLimit.NO_TURNS);
	}

	@Override
	public Duration shortLease() {
		return Duration.ofSeconds(1);
	}

	/**
	 * A lease does not end on all servers at the same moment. In between, the two that
	 * are down would decide the vote, so a command fails and has to be retried.
	 */
	@Override
	public ConditionFactory eventually(String condition) {
		return super.eventually(condition)
			.ignoreExceptionsMatching((ex) -> ex instanceof LockStoreException failure && failure.isRetryable());
	}

	@Override
	public void rewriteInLaterFormat(LockKey key) {
		RUNNING.forEach((server) -> new RedisKeys(this.prefix).raiseFormats(servers.get(server)));
	}

	@Override
	public String sampleName() {
		return "redlock";
	}

	@Override
	public Map<String, String> readFromServer() {
		Map<String, String> all = new TreeMap<>();
		RUNNING.forEach((server) -> new RedisKeys(this.prefix).readFrom(servers.get(server))
			.forEach((name, value) -> all.put(server + name, value)));
		return all;
	}

	@Override
	public void writeToServer(Map<String, String> sample) {
		for (int server : RUNNING) {
			Map<String, String> own = new TreeMap<>();
			sample.forEach((name, value) -> {
				if (name.startsWith(server + ":")) {
					own.put(name.substring(1), value);
				}
			});
			new RedisKeys(this.prefix).writeTo(servers.get(server), own);
		}
	}

	/** Only the instance that has collected the votes can release them. */
	@Override
	public boolean endLeaseInSample(String owner, long token) {
		RUNNING.forEach((server) -> endLease(server, SAMPLE_KEY));
		return true;
	}

	/** Each server has the format of the Redis store, and no keys for a recovery. */
	@Test
	void sampleOfAVoteIsWrittenInTheSameWayAndRead() {
		String name = this.prefix + ":{b09}:lock:orders:ä/1";
		String sample = "owner:1\n1700000000000000\n1700000000000000\n1700000000000000\n\ninstance-1\n1";
		LockKey key = LockKey.of("orders", "ä/1");
		acquire(key, "owner", LONG);
		for (int server : RUNNING) {
			assertThat(names(server)).containsExactlyInAnyOrder(name, this.prefix + ":{b09}:token");
			assertThat(String.valueOf(servers.get(server).send("GET", name)).replaceAll("\\d{16}", "1700000000000000"))
				.as("Instances of two releases would not exclude each other")
				.isEqualTo(sample);
			servers.get(server).send("SET", name, sample.replace("instance-1", "sample"), "PX", "60000");
		}
		assertThat(await(otherInstance().holder(key)).orElseThrow().instance()).isEqualTo("sample");
	}

	@Test
	void leaseThatHasEndedOnSomeServersIsUndecidedUntilItHasEndedOnAll() {
		LockKey key = newKey();
		String owner = newOwner();
		acquire(key, owner, LONG);
		endLease(RUNNING.get(0), key);
		assertThatThrownBy(() -> await(store().shorten(key, owner, LONG)))
			.isInstanceOfSatisfying(LockStoreException.class, (ex) -> assertThat(ex.isRetryable()).isTrue());
		Iterator<Integer> running = RUNNING.iterator();
		eventually("the end of the lease").until(() -> {
			endLease(running.next(), key);
			return !await(store().shorten(key, owner, LONG));
		});
		assertThat(running).isExhausted();
	}

	/** With two servers down, an attempt needs the votes of all others. */
	@Override
	protected boolean grantsAlwaysToOne() {
		return false;
	}

	@Override
	public LockStore unreachable() {
		FiveServers lost = new FiveServers();
		LockStore quorum = open(lost.connect());
		this.opened.add(lost);
		lost.kill();
		return quorum;
	}

	/** A lock that no server knows, because it was not acquired, needs no response. */
	@Test
	@Override
	public void commandsFailWithoutBlockingTheCallerWhenTheStoreIsGone() {
		FiveServers lost = new FiveServers();
		LockStore quorum = open(lost.connect());
		this.opened.add(lost);
		AcquireCommand command = new AcquireCommand(newKey(), newOwner(), "instance-1", LONG, false);
		assertThat(await(quorum.acquire(command))).isInstanceOf(Acquired.class);
		lost.kill();
		long start = System.nanoTime();
		CompletionStage<Boolean> renewal = quorum.renew(command.key(), command.owner(), LockStore.ANY_GRANT, LONG);
		CompletionStage<Boolean> release = quorum.release(command.key(), command.owner());
		assertThat(PAUSES.timeWithout(start, System.nanoTime())).isLessThan(Duration.ofSeconds(1));
		for (CompletionStage<Boolean> answer : List.of(renewal, release)) {
			assertThatThrownBy(() -> await(answer)).isInstanceOfSatisfying(LockStoreException.class,
					(ex) -> assertThat(ex.isRetryable()).as(ex.getMessage()).isTrue());
		}
	}

	@Override
	public StoreView storeView() {
		return new StoreView() {

			/**
			 * A lock is held if the three running servers have it, and for as long as all
			 * do.
			 */
			@Override
			public Optional<Duration> remaining(LockKey key) {
				List<Long> leases = RUNNING.stream().flatMap((server) -> lease(server, key).stream()).toList();
				return (leases.size() < RUNNING.size()) ? Optional.empty()
						: leases.stream().min(Comparator.naturalOrder()).map(Duration::ofMillis);
			}

			@Override
			public Set<String> entries() {
				return RUNNING.stream()
					.flatMap((server) -> names(server).stream())
					.filter((name) -> !name.endsWith("}:token"))
					.collect(Collectors.toSet());
			}

		};
	}

	private Optional<Long> lease(int server, LockKey key) {
		return name(server, key).map((name) -> (Long) Objects.requireNonNull(servers.get(server).send("PTTL", name)));
	}

	private void endLease(int server, LockKey key) {
		name(server, key).ifPresent((name) -> servers.get(server).send("DEL", name));
	}

	private Optional<String> name(int server, LockKey key) {
		return names(server).stream()
			.filter((name) -> name.substring(this.prefix.length())
				.matches(":\\{b..}:lock:" + Pattern.quote(key.value())))
			.findFirst();
	}

	private List<String> names(int server) {
		return new RedisKeys(this.prefix).on(servers.get(server));
	}

}
