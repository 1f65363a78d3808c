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
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a client leaves an old master that keeps its connections, whichever error it
 * returns. Only new connections to the fixed address lead to its successor.
 */
@Tag("merge")
@ParameterizedClass
@CsvSource({ "redisson,MASTERDOWN", "lettuce,MASTERDOWN", "redisson,NOREPLICAS", "lettuce,NOREPLICAS" })
class OldMasterIntegrationTests {

	private static final LockKey KEY = LockKey.of("orders", 42);

	private static final Duration LEASE = Duration.ofMinutes(10);

	private static final Duration PATIENCE = Duration.ofSeconds(20);

	private final RedisServer old;

	private final RedisServer successor;

	private final TcpProxy address;

	private final ConnectedStore connected;

	private final LockStore store;

	private final String error;

	OldMasterIntegrationTests(String client, String error) {
		RedisVersion.REDIS_7.assumePresent();
		this.old = RedisServer.start(RedisVersion.REDIS_7, "--replica-serve-stale-data", "no");
		this.successor = RedisServer.start(RedisVersion.REDIS_7);
		this.address = new TcpProxy(this.old.port());
		this.connected = ConnectedStore.open(client, this.address.port());
		this.store = this.connected.store();
		this.error = error;
	}

	@BeforeEach
	void connect() {
		assertThat(this.store.probe()).succeedsWithin(PATIENCE);
		assertThat(this.store.renew(KEY, "nobody", LockStore.ANY_GRANT, LEASE)).succeedsWithin(PATIENCE);
	}

	@AfterEach
	void stop() {
		this.connected.close();
		this.address.close();
		this.successor.close();
		this.old.close();
	}

	/** The old master still has a holder that has released the lock. */
	@Test
	void waiterGetsTheLockFromTheSuccessor() {
		hold(this.old);
		failOver();
		assertThat(firstResult(() -> this.store.acquire(new AcquireCommand(KEY, "waiter", "test", LEASE, true))))
			.isInstanceOf(Acquired.class);
	}

	/** The old master lacks the grant, and must not report it as lost. */
	@Test
	void holderRenewsAtTheSuccessor() {
		hold(this.successor);
		failOver();
		assertThat(firstResult(() -> this.store.renew(KEY, "holder", LockStore.ANY_GRANT, LEASE))).isEqualTo(true);
	}

	private static void hold(RedisServer server) {
		List<String> keys = new RedisKeys("lock").all(KEY);
		server.send("EVAL", LockScript.ACQUIRE.text(), "4", keys.get(0), keys.get(1), keys.get(2), keys.get(3),
				"holder", Long.toString(LEASE.toMillis()), "test", "", "1", KEY.value(), "1", "", "1");
	}

	private void failOver() {
		this.address.leadTo(this.successor.port());
		if (this.error.equals("NOREPLICAS")) {
			this.old.send("CONFIG", "SET", "min-replicas-to-write", "1");
		}
		else {
			// It stays unsynchronized, as with a large data set.
			this.successor.send("ACL", "SETUSER", "default", "-psync", "-sync");
			this.old.send("REPLICAOF", "127.0.0.1", Integer.toString(this.successor.port()));
		}
	}

	private static Object firstResult(Supplier<CompletionStage<?>> command) {
		return Awaitility.await("a command succeeds")
			.atMost(PATIENCE)
			.pollDelay(Duration.ZERO)
			.ignoreExceptions()
			.until(() -> command.get().toCompletableFuture().get(), (result) -> true);
	}

}
