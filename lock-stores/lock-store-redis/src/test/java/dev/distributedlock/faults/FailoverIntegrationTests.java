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
package dev.distributedlock.faults;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.redis.LettuceLockStore;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.ReadMode;
import org.redisson.config.SubscriptionMode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A master behind sentinels dies while 16 threads lock, and a replica takes its place.
 */
@Tag("proof")
class FailoverIntegrationTests {

	private static final int THREADS = 16;

	private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(1);

	private final List<RedisServer> servers = new ArrayList<>();

	private final List<RedisServer> sentinels = new ArrayList<>();

	private final AtomicBoolean stop = new AtomicBoolean();

	private final AtomicInteger sections = new AtomicInteger();

	private final Queue<Throwable> unexpected = new ConcurrentLinkedQueue<>();

	private Duration lease = Duration.ofSeconds(3);

	/** The pause between a thread's critical sections. */
	private long pauseNanos;

	@BeforeEach
	void start() {
		RedisServer master = RedisServer.start();
		this.servers.add(master);
		for (int i = 0; i < 2; i++) {
			this.servers.add(RedisServer.start("--replicaof", "127.0.0.1", Integer.toString(master.port()),
					"--repl-diskless-sync-delay", "0"));
		}
		for (int i = 0; i < 3; i++) {
			this.sentinels.add(RedisServer.startWithFile(RedisServer.freePort(),
					"sentinel monitor mymaster 127.0.0.1 " + master.port() + " 2\n"
							+ "sentinel down-after-milliseconds mymaster 1000\n"
							+ "sentinel failover-timeout mymaster 3000\n",
					"--sentinel"));
		}
		Awaitility.await("the replicas")
			.atMost(Duration.ofSeconds(60))
			.until(() -> this.servers.subList(1, 3)
				.stream()
				.allMatch((replica) -> info(replica).contains("master_link_status:up")));
		// they find each other by the master, and replicas by asking it every ten seconds
		Awaitility.await("the sentinels")
			.atMost(Duration.ofSeconds(60))
			.until(() -> this.sentinels.stream()
				.allMatch((sentinel) -> count(sentinel, "SENTINELS") == 2 && count(sentinel, "REPLICAS") == 2));
	}

	@AfterEach
	void stop() {
		this.sentinels.forEach(RedisServer::close);
		this.servers.forEach(RedisServer::close);
	}

	@ParameterizedTest
	@CsvSource({ "1, 0", "2, 0", "1, 1" })
	void locksContinueWithEachNewMaster(int failovers, int replicas) throws Exception {
		RedissonClient client = connect();
		try (RedissonLockStore store = new RedissonLockStore(client, "failover", replicas)) {
			underLoad(store, failovers, this::kill);
		}
		finally {
			client.shutdown(0, 2, TimeUnit.SECONDS);
		}
	}

	/**
	 * It keeps acting as a master until it is demoted, and its successor lacks its latest
	 * writes.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 0, 2 })
	void releasedLocksAreFreeAfterTheMasterWasPaused(int replicas) throws Exception {
		this.lease = Duration.ofMinutes(1);
		// An instance remembers its last ten thousand releases.
		this.pauseNanos = TimeUnit.MILLISECONDS.toNanos(50);
		RedissonClient client = connect();
		try (RedissonLockStore store = new RedissonLockStore(client, "failover", replicas)) {
			underLoad(store, 1, this::stall);
		}
		finally {
			client.shutdown(0, 2, TimeUnit.SECONDS);
		}
	}

	@Test
	void locksThroughLettuceContinueWithTheNewMaster() throws Exception {
		RedisURI.Builder uri = RedisURI.builder().withSentinelMasterId("mymaster").withTimeout(COMMAND_TIMEOUT);
		this.sentinels.forEach((sentinel) -> uri.withSentinel("127.0.0.1", sentinel.port()));
		RedisClient client = RedisClient.create();
		client.setOptions(LettuceLockStore.options(COMMAND_TIMEOUT));
		try (LettuceLockStore store = new LettuceLockStore(client, uri.build(), "failover")) {
			underLoad(store, 1, this::kill);
		}
		finally {
			client.shutdown(Duration.ZERO, COMMAND_TIMEOUT);
		}
	}

	private void kill(RedisServer master) {
		master.kill();
		this.servers.remove(master);
		// No call has to fail: the failover may be shorter than the wait time.
		Awaitility.await("a new master")
			.atMost(Duration.ofSeconds(60))
			.until(() -> this.servers.stream().anyMatch((server) -> info(server).contains("role:master")));
	}

	private void stall(RedisServer master) {
		master.pause();
		Awaitility.await("a new master")
			.atMost(Duration.ofSeconds(60))
			.until(() -> this.servers.stream()
				.anyMatch((server) -> server != master && info(server).contains("role:master")));
		master.resume();
		Awaitility.await("it is demoted")
			.atMost(Duration.ofSeconds(60))
			.until(() -> info(master).contains("master_link_status:up"));
	}

	private void underLoad(LockStore store, int failovers, Consumer<RedisServer> fault) throws Exception {
		ExecutorService threads = Executors.newFixedThreadPool(THREADS);
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(store)
			.commandTimeout(COMMAND_TIMEOUT)
			.build()) {
			for (int i = 0; i < THREADS; i++) {
				// half of them want their own locks, the other half share one lock
				LockRequest request = LockRequest.of("failover", Math.min(i, THREADS / 2))
					.waitTime(Duration.ofSeconds(2))
					.leaseTime(this.lease);
				threads.execute(() -> load(registry, request));
			}
			for (int i = 0; i < failovers; i++) {
				awaitSections("load", 100);
				fault.accept(master());
				awaitSections("locks on the new master", 500);
			}
			this.stop.set(true);
			threads.shutdown();
			assertThat(threads.awaitTermination(20, TimeUnit.SECONDS)).as("every call ends").isTrue();
			assertThat(this.unexpected).isEmpty();
			for (int i = 0; i <= THREADS / 2; i++) {
				registry.acquire(LockRequest.of("failover", i).waitTime(Duration.ofSeconds(10))).close();
			}
			assertThat(registry.held()).isEmpty();
			new RedisKeys("failover").assertNoneLeft(master());
		}
		finally {
			this.stop.set(true);
			threads.shutdownNow();
		}
	}

	private void load(DefaultLockRegistry registry, LockRequest request) {
		while (!this.stop.get()) {
			LockSupport.parkNanos(this.pauseNanos);
			try (LockLease lease = registry.acquire(request)) {
				lease.ensureValid();
				this.sections.incrementAndGet();
			}
			catch (LockStoreException ex) {
				if (!ex.isRetryable()) {
					this.unexpected.add(ex);
				}
			}
			catch (LockLostException ex) {
				// A short lease may expire during the failover, but nothing else loses
				// it.
				if (String.valueOf(ex.getMessage()).contains("no longer held")) {
					this.unexpected.add(ex);
				}
			}
			catch (LockBusyException ex) {
				// behind a holder that waits for the response to its release
			}
			catch (RuntimeException | Error ex) {
				this.unexpected.add(ex);
			}
		}
	}

	private RedissonClient connect() {
		Config config = new Config();
		config.setThreads(2).setNettyThreads(2);
		config.useSentinelServers()
			.setMasterName("mymaster")
			.addSentinelAddress(this.sentinels.stream().map(RedisServer::url).toArray(String[]::new))
			.setReadMode(ReadMode.MASTER)
			.setSubscriptionMode(SubscriptionMode.MASTER)
			.setMasterConnectionPoolSize(8)
			.setMasterConnectionMinimumIdleSize(1)
			.setTimeout((int) COMMAND_TIMEOUT.toMillis())
			.setConnectTimeout((int) COMMAND_TIMEOUT.toMillis())
			.setRetryAttempts(0);
		return Node.connect(config);
	}

	private void awaitSections(String what, int number) {
		int before = this.sections.get();
		Awaitility.await(what).atMost(Duration.ofSeconds(60)).until(() -> this.sections.get() > before + number);
	}

	private RedisServer master() {
		return this.servers.stream().filter((server) -> info(server).contains("role:master")).findFirst().orElseThrow();
	}

	/** Sentinel closes all connections of a server when it changes its role. */
	private static String info(RedisServer server) {
		return Awaitility.await("a response")
			.atMost(Duration.ofSeconds(30))
			.pollDelay(Duration.ZERO)
			.ignoreExceptionsInstanceOf(UncheckedIOException.class)
			.until(() -> String.valueOf(server.send("INFO", "replication")), (info) -> true);
	}

	private static int count(RedisServer sentinel, String what) {
		List<?> found = (List<?>) sentinel.send("SENTINEL", what, "mymaster");
		return (found != null) ? found.size() : 0;
	}

}
