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
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListener.Grant;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import dev.distributedlock.testsupport.RespClient;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.redisson.api.RedissonClient;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how locks behave during Redis faults.
 */
@Tag("proof")
@ParameterizedClass
@EnumSource
@ExtendWith(OutputCaptureExtension.class)
class RedissonLockStoreFaultIntegrationTests {

	private static final Duration LEASE = Duration.ofSeconds(60);

	private static final LockKey KEY = LockKey.of("orders", 42);

	private final RedisServer server;

	private final RedisStoreView view;

	private RedissonClient client;

	private RedissonLockStore store;

	RedissonLockStoreFaultIntegrationTests(RedisVersion version) {
		version.assumePresent();
		this.server = RedisServer.start(version);
		this.view = new RedisStoreView(this.server, "lock");
	}

	@BeforeEach
	void connect() {
		this.client = Clients.connect(this.server, (config) -> config.useSingleServer().setTimeout(5000));
		this.store = new RedissonLockStore(this.client, "lock");
	}

	@AfterEach
	void disconnect() {
		this.store.close();
		this.client.shutdown(0, 2, TimeUnit.SECONDS);
		this.server.close();
	}

	@Test
	void tokensKeepRisingWhenAllDataIsLost() throws Exception {
		long before = acquire("a");
		this.server.send("FLUSHALL");
		assertThat(get(this.store.renew(KEY, "a", LockStore.ANY_GRANT, LEASE))).as("the holder notices").isFalse();
		long after = acquire("b");
		assertThat(after).isGreaterThan(before);
		assertThat(get(this.store.release(KEY, "a"))).as("the old holder cannot release").isFalse();
	}

	@Test
	void tokensGoOnRisingWhenTheClockIsBehindTheCounter() throws Exception {
		String counter = new RedisKeys("lock").token(KEY);
		long ahead = 8_000_000_000_000_000L;
		this.server.send("SET", counter, Long.toString(ahead));
		assertThat(acquire("a")).isEqualTo(ahead + 1);
		get(this.store.release(KEY, "a"));
		assertThat(acquire("b")).isEqualTo(ahead + 2);
	}

	@Test
	void onlyCountersStayAndEveryLockHasAnExpiry() throws Exception {
		for (int i = 0; i < 500; i++) {
			LockKey key = LockKey.of("k", i);
			assertThat(get(this.store.acquire(command(key, "a", true)))).isInstanceOf(Acquired.class);
			get(this.store.acquire(command(key, "b", true)));
		}
		for (String name : this.view.all()) {
			if (!name.endsWith(":token")) {
				// -1 is a key without an expiry, -2 one that expired after the listing.
				assertThat((Long) this.server.send("PTTL", name)).as(name).isNotEqualTo(-1L);
			}
		}
		for (int i = 0; i < 500; i++) {
			get(this.store.release(LockKey.of("k", i), "b"));
			assertThat(get(this.store.release(LockKey.of("k", i), "a"))).isTrue();
		}
		// The notes of the waiters expire within three seconds.
		assertThat(this.view.all()).filteredOn((name) -> !name.matches("lock:\\{b00}:(gate|roster).*|.*:asked:.*"))
			.hasSize(64)
			.allMatch((name) -> name.matches("lock:\\{b[0-6][0-9]}:token"));
	}

	@Test
	void fullMemoryRefusesNewLocksButNotRenewalAndRelease() throws Exception {
		acquire("a");
		this.server.send("CONFIG", "SET", "maxmemory-policy", "noeviction");
		this.server.send("CONFIG", "SET", "maxmemory", "1");
		assertThat(failure(this.store.acquire(command(LockKey.of("other"), "b", false))))
			.returns(false, LockStoreException::isRetryable)
			.hasMessageContaining("maxmemory");
		assertThat(get(this.store.acquire(command(KEY, "b", true)))).as("a place that cannot be had")
			.isInstanceOf(Denied.class);
		assertThat(failure(this.store.probe())).hasMessageContaining("maxmemory");
		assertThat(get(this.store.renew(KEY, "a", LockStore.ANY_GRANT, LEASE.multipliedBy(2)))).isTrue();
		assertThat(this.view.remaining(KEY).orElseThrow()).isGreaterThan(LEASE);
		assertThat(get(this.store.acquire(command(KEY, "a", false)))).isInstanceOf(Acquired.class);
		assertThat(get(this.store.release(KEY, "a"))).isTrue();
		assertThat(this.view.entries()).isEmpty();
	}

	@Test
	void forgottenScriptsAreSentAgain() throws Exception {
		acquire("a");
		this.server.send("SCRIPT", "FLUSH");
		assertThat(get(this.store.renew(KEY, "a", LockStore.ANY_GRANT, LEASE))).isTrue();
		this.server.send("SCRIPT", "FLUSH");
		assertThat(get(this.store.release(KEY, "a"))).isTrue();
		this.server.send("SCRIPT", "FLUSH");
		assertThat(get(this.store.acquire(command(KEY, "b", false)))).isInstanceOf(Acquired.class);
	}

	@Test
	void aPairCostsTwoCommandsAndNoScriptText() throws Exception {
		acquire("a");
		get(this.store.release(KEY, "a"));
		// Repeated if a heartbeat, which is also a script, falls into the measurement.
		Awaitility.await().untilAsserted(() -> {
			this.server.send("CONFIG", "RESETSTAT");
			acquire("b");
			get(this.store.release(KEY, "b"));
			assertThat((String) this.server.send("INFO", "commandstats")).contains("cmdstat_evalsha:calls=2,")
				.doesNotContain("cmdstat_eval:")
				.doesNotContain("cmdstat_publish");
		});
	}

	@Test
	void lostSubscriptionResumesAndSignalsComeAgain() throws Exception {
		Recorder recorder = new Recorder();
		try (Subscription subscription = this.store.subscribe(recorder)) {
			Awaitility.await("subscribed").until(() -> recorder.resumed.get() > 0);
			int before = recorder.resumed.get();
			assertThat(this.server.send("CLIENT", "KILL", "TYPE", "pubsub")).isEqualTo(1L);
			Awaitility.await("subscribed again")
				.atMost(Duration.ofSeconds(20))
				.until(() -> recorder.resumed.get() > before
						&& !List.of().equals(this.server.send("PUBSUB", "CHANNELS")));
			acquire("a");
			assertThat(get(this.store.acquire(command(KEY, "b", true)))).isInstanceOf(Denied.class);
			get(this.store.release(KEY, "a"));
			Awaitility.await("the signal").atMost(Duration.ofSeconds(20)).until(() -> recorder.granted.get() > 0);
		}
		Awaitility.await("the subscription ends")
			.atMost(Duration.ofSeconds(20))
			.until(() -> List.of().equals(this.server.send("PUBSUB", "CHANNELS")));
	}

	@Test
	void restartedServerIsUsedAgain() throws Exception {
		Recorder recorder = new Recorder();
		this.store.subscribe(recorder);
		long before = acquire("a");
		this.server.kill();
		assertThat(failure(this.store.renew(KEY, "a", LockStore.ANY_GRANT, LEASE))).returns(true,
				LockStoreException::isRetryable);
		this.server.launch();
		Awaitility.await("connected again")
			.atMost(Duration.ofSeconds(30))
			.ignoreExceptions()
			.until(() -> get(this.store.probe()) != null);
		assertThat(get(this.store.renew(KEY, "a", LockStore.ANY_GRANT, LEASE))).as("reclaimed").isTrue();
		assertThat(get(this.store.release(KEY, "a", before))).isTrue();
		assertThat(acquire("b")).isGreaterThan(before);
		// As in the engine, no owner is used again: a new subscription repeats releases.
		AtomicInteger turns = new AtomicInteger();
		Awaitility.await("signals as well").atMost(Duration.ofSeconds(30)).until(() -> {
			int turn = turns.incrementAndGet();
			LockKey key = KEY.with(turn);
			get(this.store.acquire(command(key, "holder" + turn, false)));
			get(this.store.acquire(command(key, "waiter" + turn, true)));
			get(this.store.release(key, "holder" + turn));
			return recorder.granted.get() > 0;
		});
	}

	@Test
	void silentServerIsAnUnknownOutcomeThatIsRetryable() throws Exception {
		acquire("a");
		this.server.pause();
		long start = System.nanoTime();
		CompletionStage<Boolean> renewal = this.store.renew(KEY, "a", LockStore.ANY_GRANT, LEASE);
		assertThat(Duration.ofNanos(System.nanoTime() - start)).as("less than the time-out of the client")
			.isLessThan(Duration.ofSeconds(5));
		assertThat(failure(renewal)).returns(true, LockStoreException::isRetryable)
			.hasMessageContaining("the outcome is unknown");
		this.server.resume();
		Awaitility.await("answers again")
			.atMost(Duration.ofSeconds(20))
			.ignoreExceptions()
			.until(() -> get(this.store.renew(KEY, "a", LockStore.ANY_GRANT, LEASE)));
	}

	@Test
	void rejectionByAReplicaIsRetryable() throws Exception {
		get(this.store.probe());
		this.server.send("REPLICAOF", "127.0.0.1", Integer.toString(RedisServer.freePort()));
		assertThat(failure(this.store.acquire(command(KEY, "a", false)))).returns(true, LockStoreException::isRetryable)
			.hasMessageContaining("READONLY");
		assertThat(failure(this.store.probe())).returns(true, LockStoreException::isRetryable);
		this.server.send("REPLICAOF", "NO", "ONE");
		assertThat(get(this.store.acquire(command(KEY, "a", false)))).isInstanceOf(Acquired.class);
	}

	@Test
	void nobodyWaitsInTheQueueOfAReplica() throws Exception {
		acquire("a");
		this.server.send("REPLICAOF", "127.0.0.1", Integer.toString(RedisServer.freePort()));
		assertThat(failure(this.store.acquire(command(KEY, "b", true)))).returns(true, LockStoreException::isRetryable)
			.hasMessageContaining("READONLY");
	}

	@Test
	void replicaDoesNotConfirmARenewalThatExtendsNothing() throws Exception {
		acquire("a");
		assertThat(renewalByReplica("a")).hasMessageContaining("READONLY");
	}

	@Test
	void replicaDoesNotReportALockAsLost() throws Exception {
		acquire("a");
		assertThat(renewalByReplica("b")).hasMessageContaining("READONLY");
	}

	private LockStoreException renewalByReplica(String owner) throws Exception {
		demote();
		return failure(this.store.renew(KEY, owner, LockStore.ANY_GRANT, LEASE.dividedBy(2)));
	}

	@Test
	void replicaThatLacksAGrantDoesNotAnswerForItsMaster() throws Exception {
		long token = acquire("a");
		demote();
		assertThat(failure(this.store.release(KEY, "b"))).hasMessageContaining("READONLY");
		assertThat(failure(this.store.raiseTokens(KEY, "b", token))).hasMessageContaining("READONLY");
		assertThat(failure(this.store.revoke(KEY, token + 1))).hasMessageContaining("READONLY");
	}

	@Test
	void replicaThatCannotWaitForOthersIsRetryable() throws Exception {
		acquire("a");
		demote();
		try (RedissonLockStore replicated = new RedissonLockStore(this.client, "lock", 1)) {
			assertThat(failure(replicated.renew(KEY, "a", LockStore.ANY_GRANT, LEASE)))
				.returns(true, LockStoreException::isRetryable)
				.hasMessageContaining("READONLY");
		}
	}

	private void demote() {
		this.server.send("REPLICAOF", "127.0.0.1", Integer.toString(RedisServer.freePort()));
	}

	@Test
	void rejectionForTooFewReplicasIsRetryable() throws Exception {
		this.server.send("CONFIG", "SET", "min-replicas-to-write", "1");
		assertThat(failure(this.store.acquire(command(KEY, "a", false)))).returns(true, LockStoreException::isRetryable)
			.hasMessageContaining("NOREPLICAS");
		assertThat(failure(this.store.probe())).hasMessageContaining("NOREPLICAS");
		assertThat(this.view.entries()).isEmpty();
	}

	@Test
	void busyServerIsRetryable() throws Exception {
		get(this.store.probe());
		this.server.send("CONFIG", "SET", "lua-time-limit", "10");
		try (RespClient busy = this.server.client()) {
			Thread script = new Thread(() -> {
				try {
					busy.send("EVAL", "while true do end", "0");
				}
				catch (RespClient.RedisError ex) {
					// killed below
				}
			});
			script.start();
			LockStoreException failure = Awaitility.await("the script blocks the server")
				.ignoreExceptions()
				.until(() -> failure(this.store.probe()), (ex) -> ex.getMessage().contains("BUSY"));
			assertThat(failure.isRetryable()).isTrue();
			this.server.send("SCRIPT", "KILL");
			script.join();
		}
		assertThat(get(this.store.probe())).isNotNull();
	}

	@Test
	void foreignKeyOfTheSameNameIsReportedAndLeftAlone() throws Exception {
		String name = new RedisKeys("lock").lock(KEY);
		this.server.send("SET", name, "mine");
		for (CompletionStage<?> stage : List.of(this.store.acquire(command(KEY, "a", false)), this.store.holder(KEY))) {
			assertThat(failure(stage)).returns(false, LockStoreException::isRetryable)
				.hasMessageContaining("choose another key prefix");
		}
		assertThat(get(this.store.renew(KEY, "a", LockStore.ANY_GRANT, LEASE))).isFalse();
		assertThat(get(this.store.release(KEY, "a"))).isFalse();
		assertThat(this.server.send("GET", name)).isEqualTo("mine");
		this.server.send("DEL", name);
		this.server.send("HSET", name, "field", "mine");
		assertThat(failure(this.store.release(KEY, "a"))).hasMessageContaining("choose another key prefix");
	}

	@Test
	void leastPermissionsAreEnough(CapturedOutput output) throws Exception {
		RedissonClient limited = userWith("~lock:*", "&lock:*", "");
		try (RedissonLockStore own = new RedissonLockStore(limited, "lock")) {
			Recorder recorder = new Recorder();
			own.subscribe(recorder);
			Awaitility.await("subscribed").until(() -> recorder.resumed.get() > 0);
			assertThat(get(own.probe())).containsOnlyKeys("recovery");
			assertThat(get(own.acquire(command(KEY, "a", false)))).isInstanceOf(Acquired.class);
			assertThat(get(own.acquire(command(KEY, "a", false)))).isInstanceOf(Acquired.class);
			assertThat(get(own.acquire(command(KEY, "b", true)))).isInstanceOf(Denied.class);
			assertThat(get(own.holder(KEY))).isPresent();
			assertThat(get(own.renew(KEY, "a", LockStore.ANY_GRANT, LEASE.multipliedBy(2)))).isTrue();
			assertThat(get(own.release(KEY, "a"))).isTrue();
			Awaitility.await("the grant").until(() -> recorder.granted.get() > 0);
			assertThat(get(own.release(KEY, "b"))).isTrue();
			assertThat(get(own.probe())).containsOnlyKeys("recovery");
			List<?> log = (List<?>) this.server.send("ACL", "LOG");
			assertThat(String.valueOf(log)).doesNotContain("lock:")
				.doesNotContainIgnoringCase("script")
				.contains("info");
		}
		finally {
			limited.shutdown(0, 2, TimeUnit.SECONDS);
		}
		assertThat(output).doesNotContain("s3cret");
	}

	@Test
	void everyPermissionOfTheListIsNeeded() throws Exception {
		for (String missing : List.of("get", "getset", "set", "del", "exists", "zadd", "zpopmin", "zrange", "zrem",
				"pexpire", "pttl", "time", "publish", "subscribe")) {
			RedissonClient limited = userWith("~lock:*", "&lock:*", "-" + missing);
			try (RedissonLockStore own = new RedissonLockStore(limited, "lock")) {
				Recorder recorder = new Recorder();
				own.subscribe(recorder);
				// Without messages, waiting instances get their grants by polling.
				if (!missing.equals("publish") && !missing.equals("subscribe")) {
					assertThat(failure(own.probe())).as("probe without " + missing)
						.hasMessageContaining("grant the Redis user");
				}
				boolean works;
				try {
					get(own.acquire(command(KEY, "a", false)));
					get(own.acquire(command(KEY, "b", true)));
					get(own.acquire(command(KEY, "c", true)));
					get(own.release(KEY, "c"));
					get(own.release(KEY, "forgotten"));
					works = get(own.renew(KEY, "a", LockStore.ANY_GRANT, LEASE)) && get(own.release(KEY, "a"));
					Awaitility.await().atMost(Duration.ofMillis(500)).until(() -> recorder.granted.get() > 0);
				}
				catch (ExecutionException | ConditionTimeoutException ex) {
					works = false;
				}
				assertThat(works).as("works without " + missing).isFalse();
				// This user cannot read the policy, and copies have their own deadlines.
				assertThat(this.view.entries()).as("without " + missing)
					.filteredOn((name) -> !name.endsWith(":copies"))
					.noneMatch((name) -> Long.valueOf(-1).equals(this.server.send("PTTL", name)));
				this.server.send("FLUSHALL");
			}
			finally {
				limited.shutdown(0, 2, TimeUnit.SECONDS);
			}
		}
	}

	@Test
	void missingPermissionIsReportedWithoutSecretsAndLeavesNoLockWithoutExpiry() throws Exception {
		RedissonClient limited = userWith("~lock:*", "&lock:*", "-set");
		try (RedissonLockStore own = new RedissonLockStore(limited, "lock")) {
			LockStoreException failure = failure(own.acquire(command(KEY, "a", false)));
			assertThat(failure.isRetryable()).isFalse();
			assertThat(failure).hasMessageContaining("acquire a lock")
				.hasMessageContaining("grant the Redis user")
				.hasMessageNotContaining("s3cret");
			assertThat(this.view.entries()).isEmpty();
		}
		finally {
			limited.shutdown(0, 2, TimeUnit.SECONDS);
		}
	}

	@Test
	void evictionPolicyThatCanRemoveLocksIsReportedOnce(CapturedOutput output) throws Exception {
		Map<String, Object> details = get(this.store.probe());
		assertThat(details).containsEntry("mode", "standalone").containsEntry("role", "master").containsKey("version");
		assertThat(output).doesNotContain("maxmemory-policy");
		this.server.send("CONFIG", "SET", "maxmemory", "100mb");
		this.server.send("CONFIG", "SET", "maxmemory-policy", "volatile-lru");
		assertThat(get(this.store.probe())).containsEntry("maxmemoryPolicy", "volatile-lru");
		assertThat(output).doesNotContain("maxmemory-policy");
		this.server.send("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
		get(this.store.probe());
		assertThat(get(this.store.probe())).containsEntry("maxmemoryPolicy", "allkeys-lru");
		assertThat(output.getAll().split("Redis may remove held locks")).hasSize(2);
	}

	@Test
	void clientThatWasShutDownIsNotRetryable() throws Exception {
		RedissonClient closed = Clients.connect(this.server);
		closed.shutdown(0, 2, TimeUnit.SECONDS);
		// The first heartbeat may fail before or after the command begins to wait for it.
		for (int i = 0; i < 2000; i++) {
			RedissonLockStore own = new RedissonLockStore(closed, "lock");
			assertThat(failure(own.renew(KEY, "a", LockStore.ANY_GRANT, LEASE)))
				.returns(false, LockStoreException::isRetryable)
				.hasMessageContaining("shut down");
		}
	}

	private RedissonClient userWith(String keys, String channels, String change) {
		String all = "on >s3cret resetkeys " + keys + " resetchannels " + channels
				+ " -@all +evalsha +eval +script|load" + " +get +getset +set +del +exists +zadd +zpopmin +zrange +zrem"
				+ " +hget +hset +hdel +hgetall +pexpire +pttl +time +publish +pubsub +subscribe +unsubscribe"
				+ " +ping " + change;
		String[] command = ("ACL SETUSER app reset " + all.trim()).split(" ");
		this.server.send(command);
		return Clients.connect(this.server,
				(config) -> new RedissonApi(config, config.useSingleServer()).setLogin("app", "s3cret"));
	}

	private long acquire(String owner) throws Exception {
		return ((Acquired) get(this.store.acquire(command(KEY, owner, false)))).token();
	}

	private static AcquireCommand command(LockKey key, String owner, boolean waiting) {
		return new AcquireCommand(key, owner, "instance", LEASE, waiting);
	}

	private static <T> T get(CompletionStage<T> stage) throws Exception {
		return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
	}

	private static LockStoreException failure(CompletionStage<?> stage) throws Exception {
		try {
			Object value = get(stage);
			throw new AssertionError("Did not fail but returned " + value);
		}
		catch (ExecutionException ex) {
			@Nullable Throwable cause = ex.getCause();
			assertThat(cause).isInstanceOf(LockStoreException.class);
			return (LockStoreException) cause;
		}
	}

	private static final class Recorder implements StoreListener {

		private final AtomicInteger granted = new AtomicInteger();

		private final AtomicInteger resumed = new AtomicInteger();

		@Override
		public void granted(Grant grant) {
			this.granted.incrementAndGet();
		}

		@Override
		public void resumed() {
			this.resumed.incrementAndGet();
		}

	}

}
