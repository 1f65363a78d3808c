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

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.redis.LettuceLockStore;
import dev.distributedlock.testsupport.FaultsContract;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Redis fault tests for Lettuce.
 */
class LettuceFaultsIntegrationTests extends FaultsContract {

	private static final String PREFIX = "faults";

	private static final Duration TIMEOUT = Duration.ofSeconds(1);

	private static final Duration PATIENCE = Duration.ofSeconds(20);

	private RedisServer server;

	@BeforeEach
	void start() {
		RedisVersion.REDIS_7.assumePresent();
		// A server that forgets its data when it is killed also forgets who has a lock.
		this.server = closing(RedisServer.start(RedisVersion.REDIS_7, "--appendonly", "yes"));
	}

	@Override
	protected List<Integer> ports() {
		return List.of(this.server.port());
	}

	@Override
	protected LockStore open(List<Integer> ports) {
		return open(ports.get(0), TIMEOUT);
	}

	private LockStore open(int port, Duration timeout) {
		RedisClient client = RedisClient.create();
		closing(() -> client.shutdown(Duration.ZERO, TIMEOUT));
		client.setOptions(LettuceLockStore.options(timeout));
		RedisURI uri = RedisURI.Builder.redis("127.0.0.1", port).withTimeout(timeout).build();
		return new LettuceLockStore(client, uri, PREFIX);
	}

	// A replica keeps the connections that it had as a master.
	@Test
	void connectionsToADemotedMasterAreReplaced() throws Exception {
		// The first command of a client may take longer than the timeout for later
		// commands.
		LockStore store = closing(open(this.server.port(), PATIENCE));
		LockKey key = LockKey.of("demoted");
		assertThat(store.renew(key, "owner", LockStore.ANY_GRANT, TIMEOUT)).succeedsWithin(PATIENCE).isEqualTo(false);
		List<String> renewals = connections("eval");
		assertThat(renewals).as("with the connection of the heartbeat").hasSize(2);
		this.server.send("REPLICAOF", "127.0.0.1", Integer.toString(RedisServer.freePort()));
		assertThat(store.renew(key, "owner", LockStore.ANY_GRANT, TIMEOUT)).failsWithin(PATIENCE)
			.withThrowableThat()
			.withMessageContaining("READONLY");
		Awaitility.await("it was replaced")
			.atMost(PATIENCE)
			.untilAsserted(() -> assertThat(connections("eval")).doesNotContainAnyElementsOf(renewals));
	}

	/** Otherwise, it would detect the loss of its lock late. */
	@Test
	void holderListensAgainAfterItsSubscriptionWasCut() {
		LockLease held = registry().acquire(LockRequest.of("held").leaseTime(Duration.ofSeconds(9)));
		Awaitility.await("it listens").atMost(PATIENCE).until(() -> !connections("subscribe").isEmpty());
		this.server.send("CLIENT", "KILL", "TYPE", "pubsub");
		Awaitility.await("it listens again").atMost(PATIENCE).until(() -> !connections("subscribe").isEmpty());
		assertThat(held.isValid()).isTrue();
	}

	// Each new subscription would wake the waiter, whose rejected attempt would replace
	// it again.
	@Test
	void waiterPausesWhileTheAddressLeadsToAReplica() {
		LockRequest request = LockRequest.of("demoted").waitTime(Duration.ofSeconds(10));
		registry().acquire(request);
		CompletionStage<LockLease> waiter = registry().acquireAsync(request);
		Awaitility.await("it listens").atMost(PATIENCE).until(() -> !connections("subscribe").isEmpty());
		this.server.send("REPLICAOF", "127.0.0.1", Integer.toString(RedisServer.freePort()));
		long before = connectionsSoFar();
		assertThat(waiter).failsWithin(PATIENCE.multipliedBy(2)).withThrowableThat().withMessageContaining("READONLY");
		assertThat(connectionsSoFar() - before).isLessThan(125);
	}

	private DefaultLockRegistry registry() {
		return closing(DefaultLockRegistry.builder(closing(open(ports()))).build());
	}

	private long connectionsSoFar() {
		return String.valueOf(this.server.send("INFO", "stats"))
			.lines()
			.filter((line) -> line.startsWith("total_connections_received:"))
			.mapToLong((line) -> Long.parseLong(line.substring(line.indexOf(':') + 1)))
			.sum();
	}

	/** Returns the connections whose last command starts with the given string. */
	private List<String> connections(String command) {
		return String.valueOf(this.server.send("CLIENT", "LIST"))
			.lines()
			.filter((line) -> line.contains("cmd=" + command))
			.map((line) -> line.substring(0, line.indexOf(' ')))
			.toList();
	}

	@Override
	protected Collection<String> entries() {
		return new RedisKeys(PREFIX).on(this.server).stream().filter((key) -> !RedisKeys.isPermanent(key)).toList();
	}

	@Override
	protected void kill(int node) {
		this.server.kill();
	}

	@Override
	protected void restart(int node) {
		this.server.launch();
	}

	@Override
	protected void signal(int node, String signal) {
		this.server.signal(signal);
	}

}
