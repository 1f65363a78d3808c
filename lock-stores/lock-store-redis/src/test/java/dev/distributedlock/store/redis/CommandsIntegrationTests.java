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

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import dev.distributedlock.testsupport.RespClient;
import org.assertj.core.util.Throwables;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * How commands travel.
 */
@Tag("merge")
class CommandsIntegrationTests {

	private static final Duration LEASE = Duration.ofSeconds(60);

	private final RedisServer server = RedisServer.start();

	private RedissonClient client = Clients.connect(this.server);

	private RedissonLockStore store = new RedissonLockStore(this.client, "lock");

	@AfterEach
	void disconnect() {
		this.store.close();
		this.client.shutdown(0, 2, TimeUnit.SECONDS);
		this.server.close();
	}

	/** Continues with a client that times out quickly. */
	private void connectHasty() {
		this.store.close();
		this.client.shutdown(0, 2, TimeUnit.SECONDS);
		this.client = Clients.connectHasty(this.server);
		this.store = new RedissonLockStore(this.client, "lock");
	}

	@Test
	void commandsIssuedTogetherShareFewConnections() throws IOException {
		// With ten or more, Redisson gives each in-flight command its own connection.
		RedissonClient large = Clients.connect(this.server,
				(config) -> config.useSingleServer().setConnectionPoolSize(24));
		try (RedissonLockStore own = new RedissonLockStore(large, "lock"); RespClient monitor = this.server.client()) {
			await(List.of(own.probe().toCompletableFuture()));
			await(List.of(own.acquire(new AcquireCommand(key(1000), "owner", "instance", LEASE, false))
				.toCompletableFuture()));
			monitor.send("MONITOR");
			await(IntStream.range(0, 1000)
				.mapToObj((i) -> own.acquire(new AcquireCommand(key(i), "owner", "instance", LEASE, false))
					.toCompletableFuture())
				.toList());
			this.server.send("ECHO", "the end");
			Set<String> connections = new HashSet<>();
			for (String line = ""; !line.contains("the end"); line = String.valueOf(monitor.read())) {
				if (line.contains("\"EVALSHA\"") && line.contains(":lock:")) {
					connections.add(line.substring(line.indexOf('['), line.indexOf(']')));
				}
			}
			assertThat(connections).as("connections that have carried commands").hasSizeBetween(1, 4);
		}
		finally {
			large.shutdown(0, 2, TimeUnit.SECONDS);
		}
	}

	@Test
	void failingCommandFailsAlone() {
		String foreign = new RedisKeys("lock").lock(key(500));
		this.server.send("HSET", foreign, "field", "mine");
		List<CompletableFuture<AcquireResult>> answers = IntStream.range(0, 1000).mapToObj(this::acquire).toList();
		settle(answers);
		for (int i = 0; i < 1000; i++) {
			assertThat(answers.get(i).isCompletedExceptionally()).as("lock " + i).isEqualTo(i == 500);
		}
		List<CompletionStage<Boolean>> renewals = this.store.renewAll(IntStream.range(0, 1000)
			.mapToObj((i) -> new RenewCommand(key(i), "owner", LockStore.ANY_GRANT, LEASE))
			.toList());
		settle(renewals.stream().map(CompletionStage::toCompletableFuture).toList());
		for (int i = 0; i < 1000; i++) {
			CompletableFuture<Boolean> renewal = renewals.get(i).toCompletableFuture();
			assertThat(renewal.isCompletedExceptionally()).as("renewal " + i).isEqualTo(i == 500);
		}
		assertThatThrownBy(() -> renewals.get(500).toCompletableFuture().join()).cause()
			.isInstanceOf(LockStoreException.class)
			.hasMessageContaining("choose another key prefix");
	}

	@Test
	void forgottenScriptsOfManyCommandsAreSentAgain() {
		await(List.of(acquire(0)));
		this.server.send("SCRIPT", "FLUSH");
		assertThat(await(IntStream.range(1, 501).mapToObj(this::acquire).toList()))
			.allMatch((result) -> result instanceof Acquired);
	}

	/** A batch ends without a response to the calls that hit this error. */
	@Test
	void everyCommandOfABatchReportsThatTheServerIsLoading() {
		RedisVersion.REDIS_7.assumePresent();
		try (RedisServer loading = RedisServer.start(RedisVersion.REDIS_7, "--enable-debug-command", "yes",
				"--loading-process-events-interval-bytes", "1024", "--rdbcompression", "no")) {
			// The server responds after each of these values.
			loading.send("EVAL", "for i = 1, 5000 do redis.call('SET', i, string.rep('x', 1024)) end", "0");
			this.store.close();
			this.client.shutdown(0, 2, TimeUnit.SECONDS);
			// The error replaces the connections, and a new one would wait for its PING.
			this.client = Clients.connect(loading, (config) -> config.useSingleServer().setPingConnectionInterval(0));
			this.store = new RedissonLockStore(this.client, "lock");
			await(List.of(acquire(0)));
			// Loading lasts until the test ends it, so that no attempt can miss it.
			loading.send("CONFIG", "SET", "key-load-delay", "20000");
			CompletableFuture<?> reload = CompletableFuture.runAsync(() -> loading.send("DEBUG", "RELOAD"));
			Awaitility.await("loading")
				.atMost(Duration.ofMinutes(1))
				.until(() -> String.valueOf(loading.send("INFO", "persistence")).contains("\nloading:1"));
			List<CompletableFuture<AcquireResult>> answers = attempts(100);
			loading.send("CONFIG", "SET", "key-load-delay", "0");
			assertThat(answers).allSatisfy((answer) -> assertThat(answer).failsWithin(Duration.ZERO)
				.withThrowableThat()
				.havingCause()
				.isInstanceOf(LockStoreException.class)
				.withMessageContaining("LOADING"));
			assertThat(reload).succeedsWithin(Duration.ofSeconds(30));
			assertThat(await(attempts(100))).allMatch((result) -> result instanceof Acquired);
		}
	}

	private List<CompletableFuture<AcquireResult>> attempts(int number) {
		List<CompletableFuture<AcquireResult>> attempts = IntStream.range(0, number).mapToObj(this::acquire).toList();
		settle(attempts);
		return attempts;
	}

	/** Redisson makes the failures of the others part of the first one. */
	@Test
	void failureDoesNotShowTheKeysOfOthers() {
		RedisKeys keys = new RedisKeys("lock");
		IntStream.range(0, 200).forEach((i) -> this.server.send("HSET", keys.lock(key(i)), "field", "mine"));
		assertThat(attempts(200)).allSatisfy((answer) -> assertThat(answer).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.satisfies((ex) -> assertThat(Throwables.getStackTrace(ex)).doesNotContain("lock:{")));
	}

	@Test
	void tenThousandLocksTakeTenCommandsToRenew() {
		List<RenewCommand> commands = IntStream.range(0, 10_000)
			.mapToObj((i) -> new RenewCommand(key(i), "owner", LockStore.ANY_GRANT, LEASE))
			.toList();
		await(IntStream.range(0, 10_000).mapToObj(this::acquire).toList());
		renewAll(commands);
		// Repeated if a heartbeat, which is also a script, falls into the measurement.
		Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
			this.server.send("CONFIG", "RESETSTAT");
			assertThat(renewAll(commands)).hasSize(10_000).allMatch((renewed) -> renewed);
			assertThat((String) this.server.send("INFO", "commandstats")).contains("cmdstat_evalsha:calls=10,");
		});
	}

	@Test
	void serverThatWantsOneSlotInAScriptGetsOneForEachBucket() {
		try (RedisServer strict = RedisServer.start("--cluster-enabled", "yes", "--cluster-config-file",
				"strict.conf")) {
			List<String> slots = new ArrayList<>(List.of("CLUSTER", "ADDSLOTS"));
			IntStream.range(0, 16384).mapToObj(Integer::toString).forEach(slots::add);
			strict.send(slots.toArray(String[]::new));
			Awaitility.await("the slots are served")
				.until(() -> String.valueOf(strict.send("CLUSTER", "INFO")).contains("cluster_state:ok"));
			// a client that does not know of slots, as behind a proxy
			RedissonClient unaware = Clients.connect(strict);
			try (RedissonLockStore own = new RedissonLockStore(unaware, "lock")) {
				List<RenewCommand> commands = IntStream.range(0, 200)
					.mapToObj((i) -> new RenewCommand(key(i), "owner", LockStore.ANY_GRANT, LEASE))
					.toList();
				await(commands.stream()
					.map((command) -> own.acquire(new AcquireCommand(command.key(), "owner", "instance", LEASE, false))
						.toCompletableFuture())
					.toList());
				for (int i = 0; i < 2; i++) {
					assertThat(
							await(own.renewAll(commands).stream().map(CompletionStage::toCompletableFuture).toList()))
						.hasSize(200)
						.allMatch((renewed) -> renewed);
				}
			}
			finally {
				unaware.shutdown(0, 2, TimeUnit.SECONDS);
			}
		}
	}

	@Test
	void clientThatIsWrappedWorks() {
		RedissonClient wrapped = (RedissonClient) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { RedissonClient.class },
				(proxy, method, arguments) -> method.invoke(this.client, arguments));
		try (RedissonLockStore own = new RedissonLockStore(wrapped, "lock")) {
			List<RenewCommand> commands = IntStream.range(0, 100)
				.mapToObj((i) -> new RenewCommand(key(i), "owner", LockStore.ANY_GRANT, LEASE))
				.toList();
			await(commands.stream()
				.map((command) -> own.acquire(new AcquireCommand(command.key(), "owner", "instance", LEASE, false))
					.toCompletableFuture())
				.toList());
			assertThat(await(own.renewAll(commands).stream().map(CompletionStage::toCompletableFuture).toList()))
				.hasSize(100)
				.allMatch((renewed) -> renewed);
		}
	}

	@Test
	void connectionsToADemotedMasterAreReopened() {
		await(List.of(acquire(1)));
		await(List.of(this.store.renew(key(1), "owner", LockStore.ANY_GRANT, LEASE).toCompletableFuture()));
		List<String> before = carriers();
		assertThat(before).isNotEmpty();
		// a replica keeps the connections that it had as a master
		this.server.send("REPLICAOF", "127.0.0.1", Integer.toString(RedisServer.freePort()));
		settle(List.of(acquire(2),
				this.store.renew(key(1), "owner", LockStore.ANY_GRANT, LEASE.multipliedBy(2)).toCompletableFuture()));
		Awaitility.await("both have been left")
			.atMost(Duration.ofSeconds(20))
			.untilAsserted(() -> assertThat(carriers()).doesNotContainAnyElementsOf(before));
		this.server.send("REPLICAOF", "NO", "ONE");
		assertThat(await(List.of(acquire(2)))).allMatch((result) -> result instanceof Acquired);
	}

	@Test
	void inFlightCommandsEndWhenTheClientIsShutDown() {
		connectHasty();
		await(List.of(this.store.probe().toCompletableFuture()));
		await(List.of(acquire(0)));
		this.server.pause();
		List<CompletableFuture<AcquireResult>> answers = IntStream.range(1, 1001).mapToObj(this::acquire).toList();
		this.client.shutdown(0, 1, TimeUnit.SECONDS);
		settle(answers);
		assertThat(answers).allMatch(CompletableFuture::isCompletedExceptionally);
		this.server.resume();
	}

	@Test
	void commandsToASilentServerEndInTimeAndLaterOnesArrive() {
		connectHasty();
		await(List.of(acquire(0)));
		this.server.pause();
		List<CompletableFuture<AcquireResult>> answers = IntStream.range(1, 1001).mapToObj(this::acquire).toList();
		settle(answers);
		assertThat(answers).allMatch(CompletableFuture::isCompletedExceptionally);
		this.server.resume();
		Awaitility.await("connected again")
			.atMost(Duration.ofSeconds(20))
			.ignoreExceptions()
			.until(() -> await(List.of(acquire(2000))) != null);
	}

	/** The connections that have carried scripts. */
	private List<String> carriers() {
		return ((String) this.server.send("CLIENT", "LIST")).lines()
			.filter((line) -> line.contains("cmd=eval"))
			.map((line) -> line.substring(0, line.indexOf(' ')))
			.toList();
	}

	private CompletableFuture<AcquireResult> acquire(int number) {
		return this.store.acquire(new AcquireCommand(key(number), "owner", "instance", LEASE, false))
			.toCompletableFuture();
	}

	private List<Boolean> renewAll(List<RenewCommand> commands) {
		return await(this.store.renewAll(commands).stream().map(CompletionStage::toCompletableFuture).toList());
	}

	private static LockKey key(int number) {
		return LockKey.of("k", number);
	}

	private static <T> List<T> await(List<CompletableFuture<T>> answers) {
		settle(answers);
		return answers.stream().map(CompletableFuture::join).toList();
	}

	/** Wait until all have responded or failed. */
	private static void settle(List<? extends CompletableFuture<?>> answers) {
		Awaitility.await("all answers")
			.atMost(Duration.ofSeconds(60))
			.pollInterval(Duration.ofMillis(5))
			.until(() -> answers.stream().allMatch(CompletableFuture::isDone));
	}

}
