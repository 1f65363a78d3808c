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
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Keys with the library's names that another application has filled with its own data.
 */
@Tag("merge")
class ForeignDataIntegrationTests {

	private static final LockRequest REQUEST = LockRequest.of("orders", 42);

	private static RedisServer server;

	private static RedissonClient client;

	private final RedisKeys keys = new RedisKeys("foreign");

	private final RedissonLockStore store = new RedissonLockStore(client, "foreign");

	private final DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store).build();

	@BeforeAll
	static void start() {
		server = RedisServer.start();
		client = Clients.connect(server);
	}

	@AfterAll
	static void stop() {
		if (client != null) {
			client.shutdown();
			server.close();
		}
	}

	@AfterEach
	void close() {
		this.registry.close();
		this.store.close();
		server.send("FLUSHALL");
	}

	@ParameterizedTest
	@ValueSource(strings = { "LPUSH", "SADD" })
	void foreignLockKeyIsReportedInEveryModeAndLeftAlone(String command) {
		String key = this.keys.lock(REQUEST.key());
		server.send(command, key, "mine");
		Object type = server.send("TYPE", key);
		for (LockRequest request : new LockRequest[] { REQUEST, REQUEST.shared(), REQUEST.fair(true) }) {
			assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> this.registry.acquire(request))
				.returns(false, LockStoreException::isRetryable)
				.withMessageContaining("choose another key prefix");
		}
		assertThat(server.send("TYPE", key)).isEqualTo(type);
	}

	@Test
	void lockOfALaterFormatIsRejected() {
		server.send("SET", this.keys.lock(REQUEST.key()), "owner\n1\n2\n3\n\ninstance\nmore\n2");
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> this.registry.acquire(REQUEST))
			.withMessageContainingAll("LOCKFORMAT 2", "upgrade this instance");
	}

	/** That holder may have reclaimed a later grant, which this version cannot see. */
	@Test
	void reclaimDoesNotReplaceALockOfALaterFormat() {
		String key = this.keys.lock(REQUEST.key());
		String later = "anything\n2";
		assertThat(attempt("earlier", 1)).isInstanceOf(Acquired.class);
		// The gate of a replica that has become the master.
		server.send("MSET", key, later, this.keys.roster(0).get(0), "copy");
		assertThat(Awaitility.await()
			.atMost(Duration.ofSeconds(60))
			.ignoreExceptions()
			.until(() -> join(this.store.renew(REQUEST.key(), "earlier", LockStore.ANY_GRANT, Duration.ofMinutes(1))),
					Objects::nonNull))
			.isFalse();
		assertThat(server.send("GET", key)).isEqualTo(later);
	}

	/** Tokens could not rise from there. */
	@ParameterizedTest
	@ValueSource(strings = { "abc", "inf", "nan", "1e300", "9223372036854775807", "99999999999999999999" })
	void tokenCounterThatNoClockReachesIsReplaced(String number) {
		long before = token("a", 1);
		server.send("SET", this.keys.token(REQUEST.key()), number);
		long token = token("b", 1);
		assertThat(token).isGreaterThan(before);
		server.send("SET", this.keys.token(REQUEST.key()), number);
		assertThat(token("reader", Integer.MAX_VALUE)).isGreaterThan(token);
		server.send("SET", this.keys.token(REQUEST.key()), number);
		assertThat(attempt("c", 1)).isInstanceOf(Denied.class);
		long raised = token + TimeUnit.DAYS.toMicros(1);
		assertThat(join(this.store.raiseTokens(REQUEST.key(), "reader", raised))).isTrue();
		assertThat(join(this.store.release(REQUEST.key(), "reader"))).isTrue();
		assertThat(token("d", 1)).isGreaterThan(raised);
	}

	@Test
	void foreignQueueIsReported() {
		server.send("LPUSH", this.keys.queue(REQUEST.key()), "mine");
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> this.registry.acquire(REQUEST))
			.withMessageContaining("choose another key prefix");
	}

	@Test
	void foreignQueueDoesNotKeepALockFromBeingReleased() {
		try (LockLease lease = this.registry.acquire(REQUEST)) {
			lease.ensureValid();
			server.send("LPUSH", this.keys.queue(REQUEST.key()), "mine");
		}
		assertThat(server.send("EXISTS", this.keys.lock(REQUEST.key()))).isEqualTo(0L);
	}

	/** Acquires the lock, and releases it if nobody may share it. */
	private long token(String owner, int maxHolders) {
		long token = ((Acquired) attempt(owner, maxHolders)).token();
		if (maxHolders == 1) {
			assertThat(join(this.store.release(REQUEST.key(), owner, token))).isTrue();
		}
		return token;
	}

	private AcquireResult attempt(String owner, int maxHolders) {
		return join(this.store.acquire(new AcquireCommand(REQUEST.key(), owner, "instance", Duration.ofMinutes(1),
				/* waiting= */ false, 1, maxHolders, 0)));
	}

	private static <T> T join(CompletionStage<T> answer) {
		return answer.toCompletableFuture().join();
	}

}
