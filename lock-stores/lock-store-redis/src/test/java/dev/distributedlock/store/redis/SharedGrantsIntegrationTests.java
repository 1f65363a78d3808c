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
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import dev.distributedlock.testsupport.RespClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests how shared locks behave during Redis faults, and what they cost.
 */
@ParameterizedClass
@EnumSource
@Tag("merge")
class SharedGrantsIntegrationTests {

	/** Longer than any test: the server looks at all holders when one has ended. */
	private static final Duration LEASE = Duration.ofMinutes(10);

	private static final LockKey KEY = LockKey.of("orders", 42);

	private final RedisServer server;

	private final RedisStoreView view;

	private final RedissonClient client;

	private final RedissonLockStore store;

	SharedGrantsIntegrationTests(RedisVersion version) {
		version.assumePresent();
		this.server = RedisServer.start(version);
		this.view = new RedisStoreView(this.server, "lock");
		this.client = Clients.connect(this.server);
		// Without heartbeats, whose commands would be counted.
		this.store = new RedissonLockStore(this.client, "lock", 0, RecoveryOptions.DISABLED);
	}

	@AfterEach
	void disconnect() {
		this.store.close();
		this.client.shutdown(0, 2, TimeUnit.SECONDS);
		this.server.close();
	}

	@Test
	void holdersKeepAndFreeTheirLockWhenMemoryIsFull() throws Exception {
		granted(reader("a", false));
		granted(reader("b", false));
		this.server.send("CONFIG", "SET", "maxmemory-policy", "noeviction");
		this.server.send("CONFIG", "SET", "maxmemory", "1");
		assertThatThrownBy(() -> get(this.store.acquire(reader("c", false)))).cause()
			.isInstanceOf(LockStoreException.class)
			.hasMessageContaining("maxmemory");
		assertThat(get(this.store.renew(KEY, "a", LockStore.ANY_GRANT, LEASE.multipliedBy(2)))).isTrue();
		assertThat(this.view.remaining(KEY).orElseThrow()).isGreaterThan(LEASE);
		assertThat(get(this.store.acquire(reader("a", false)))).isInstanceOf(Acquired.class);
		assertThat(get(this.store.release(KEY, "b"))).isTrue();
		assertThat(get(this.store.release(KEY, "a"))).isTrue();
		assertThat(this.view.entries()).isEmpty();
	}

	@Test
	void tokensKeepRisingWhenAllDataIsLostAndTheHoldersDetectTheLoss() throws Exception {
		granted(reader("a", false));
		long before = granted(reader("b", false)).token();
		this.server.send("FLUSHALL");
		assertThat(get(this.store.renew(KEY, "a", LockStore.ANY_GRANT, LEASE))).isFalse();
		assertThat(granted(alone("writer", false)).token()).isGreaterThan(before);
		assertThat(get(this.store.release(KEY, "b"))).isFalse();
		assertThat(get(this.store.release(KEY, "writer"))).isTrue();
	}

	@Test
	void lossOfTheCounterAloneDoesNotKeepAnybodyFromAsking() throws Exception {
		long before = granted(reader("a", false)).token();
		this.server.send("DEL", new RedisKeys("lock").token(KEY));
		Denied denied = (Denied) get(this.store.acquire(alone("writer", false)));
		assertThat(denied.lastToken()).isGreaterThan(before);
		assertThat(get(this.store.release(KEY, "a"))).isTrue();
		assertThat(granted(alone("writer", false)).token()).isGreaterThan(denied.lastToken());
		assertThat(get(this.store.release(KEY, "writer"))).isTrue();
	}

	@Test
	void placeOfAnotherFormatKeepsNobodyFromAsking() throws Exception {
		granted(reader("holder", false));
		this.server.send("ZADD", new RedisKeys("lock").queue(KEY), "1", "of a later version\nthat has other lines");
		granted(reader("next", false));
		assertThat(get(this.store.acquire(alone("writer", false)))).isInstanceOf(Denied.class);
		assertThat(get(this.store.release(KEY, "holder"))).isTrue();
		assertThat(get(this.store.release(KEY, "next"))).isTrue();
		assertThat(this.view.entries()).isEmpty();
		this.server.send("ZADD", new RedisKeys("lock").queue(KEY), "1", "of a later version\nthat has other lines");
		granted(alone("writer", false));
		assertThat(get(this.store.release(KEY, "writer"))).isTrue();
		assertThat(this.view.entries()).isEmpty();
	}

	@Test
	void waiterWhoseInstanceIsGoneDoesNotKeepReadersOutAtAll() throws Exception {
		granted(reader("holder", false));
		try (RespClient listener = this.server.client()) {
			listener.send("SUBSCRIBE", "dead");
			assertThat(attempt("dead", "dead", 1)).startsWith(0L);
			listener.send("UNSUBSCRIBE", "dead");
		}
		granted(reader("next", false));
		assertThat(get(this.store.release(KEY, "holder"))).isTrue();
		assertThat(get(this.store.release(KEY, "next"))).isTrue();
		assertThat(this.view.entries()).isEmpty();
	}

	@Test
	void keyOfAnotherApplicationIsRejectedAndNotTouched() {
		String name = new RedisKeys("lock").lock(KEY);
		this.server.send("HSET", name, "field", "mine");
		for (CompletionStage<?> answer : List.of(this.store.acquire(reader("a", false)),
				this.store.acquire(alone("a", false)), this.store.renew(KEY, "a", LockStore.ANY_GRANT, LEASE),
				this.store.release(KEY, "a"), this.store.holder(KEY))) {
			assertThatThrownBy(() -> get(answer)).cause()
				.isInstanceOf(LockStoreException.class)
				.hasMessageContaining("choose another key prefix");
		}
		assertThat(this.server.send("HGET", name, "field")).isEqualTo("mine");
		assertThat(this.server.send("HLEN", name)).isEqualTo(1L);
	}

	// Earlier scripts could lose the field of a very short lease, but not its count.
	@Test
	void holderThatIsCountedOnlyIsForgottenWithItsLease() throws Exception {
		granted(oneOfTwo("a", Duration.ofMillis(20)));
		granted(oneOfTwo("b", LEASE));
		this.server.send("HDEL", new RedisKeys("lock").lock(KEY), "a");
		Awaitility.await().untilAsserted(() -> granted(oneOfTwo("c", LEASE)));
		assertThat(get(this.store.release(KEY, "b"))).isTrue();
		assertThat(get(this.store.release(KEY, "c"))).isTrue();
		assertThat(this.view.entries()).isEmpty();
	}

	@Test
	void lockExpiresIfALeaseEndsWhileAReleaseGrantsIt() throws Exception {
		granted(alone("holder", false));
		try (RespClient somebody = this.server.client()) {
			queueAnExpiringReaderAndAWriter(somebody);
			assertThat(get(this.store.release(KEY, "holder"))).isTrue();
			assertThat(this.server.send("PTTL", new RedisKeys("lock").lock(KEY))).as("time to live").isNotEqualTo(-1L);
			assertThat(attempt("writer", "somebody", 1)).startsWith(1L);
		}
	}

	@Test
	void attemptIsAnsweredIfALeaseEndsWhileItGrantsTheLock() {
		try (RespClient somebody = this.server.client()) {
			queueAnExpiringReaderAndAWriter(somebody);
			assertThat(attempt("latecomer", "", 1)).startsWith(0L);
			assertThat(attempt("writer", "somebody", 1)).startsWith(1L);
		}
	}

	@Test
	void manyReadersCostNoMoreThanFew() throws Exception {
		this.server.send("CONFIG", "SET", "slowlog-log-slower-than", "20000");
		for (int i = 0; i < 2000; i++) {
			granted(reader("reader-" + i, false));
		}
		this.server.send("CONFIG", "RESETSTAT");
		for (int i = 0; i < 2000; i++) {
			assertThat(get(this.store.renew(KEY, "reader-" + i, LockStore.ANY_GRANT, LEASE))).isTrue();
		}
		assertThat(get(this.store.acquire(alone("writer", false)))).isInstanceOf(Denied.class);
		for (int i = 0; i < 2000; i++) {
			assertThat(get(this.store.release(KEY, "reader-" + i))).isTrue();
		}
		String stats = (String) this.server.send("INFO", "commandstats");
		assertThat(stats).as("no look at all of them").doesNotContain("cmdstat_hgetall");
		assertThat(this.view.entries()).isEmpty();
	}

	@Test
	void thousandsOfWaitersThatGiveUpTogetherDoNotCauseQueueScans() throws Exception {
		granted(alone("holder", false));
		assertThat(pipelined(2000, (i) -> this.store.acquire(alone("waiter-" + i, true))))
			.hasOnlyElementsOfType(Denied.class);
		String queue = new RedisKeys("lock").queue(KEY);
		assertThat(this.server.send("ZCARD", queue)).isEqualTo(2000L);
		this.server.send("CONFIG", "RESETSTAT");
		// Each waiter is released twice.
		assertThat(pipelined(4000, (i) -> this.store.release(KEY, "waiter-" + (1999 - i % 2000)))).containsOnly(false);
		assertThat((String) this.server.send("INFO", "commandstats")).doesNotContain("cmdstat_zrange:");
		assertThat(this.server.send("EXISTS", queue)).isEqualTo(0L);
		assertThat(get(this.store.release(KEY, "holder"))).isTrue();
		assertThat(this.view.entries()).isEmpty();
	}

	@Test
	void releaseToVeryManyReadersIsDoneInBatches() {
		RedisKeys keys = new RedisKeys("lock");
		RespClient somebody = this.server.client();
		somebody.send("SUBSCRIBE", "somebody");
		assertThat(attempt("holder", "", 1)).startsWith(1L);
		// Places from the future, because real ones count as dead after three seconds
		// without an attempt, and a busy machine needs longer for 900 of them.
		long future = (System.currentTimeMillis() + 600_000) * 1000;
		for (int i = 0; i < 900; i++) {
			this.server.send("ZADD", keys.queue(KEY), Long.toString(future + i),
					"reader-" + i + "\nsomebody\n30000\n1\n0\n" + LockRequest.SHARED + "\ntest");
		}
		assertThat(this.server.send("EVAL", LockScript.RELEASE.text(), "4", keys.lock(KEY), keys.token(KEY),
				keys.queue(KEY), keys.asked(KEY), "holder\n", "1\n" + KEY + "\n"))
			.isEqualTo(1L);
		assertThat(this.server.send("HLEN", keys.lock(KEY))).as("with the summary").isEqualTo(501L);
		assertThat(attempt("reader-899", "somebody", LockRequest.SHARED)).as("who asks brings it on").startsWith(1L);
		assertThat(this.server.send("HLEN", keys.lock(KEY))).isEqualTo(901L);
		assertThat(this.server.send("EXISTS", keys.queue(KEY))).isEqualTo(0L);
		somebody.close();
	}

	/** One at a time, a busy machine would take longer than queue entries last. */
	private static <T> List<T> pipelined(int count, IntFunction<CompletionStage<T>> command) throws Exception {
		List<T> results = new ArrayList<>();
		for (int from = 0; from < count; from += 100) {
			for (CompletionStage<T> response : IntStream.range(from, from + 100).mapToObj(command).toList()) {
				results.add(get(response));
			}
		}
		return results;
	}

	/**
	 * The reader's lease of zero always ends within the script that grants it. A lease of
	 * a millisecond does so about once in 10 000 grants.
	 */
	private void queueAnExpiringReaderAndAWriter(RespClient somebody) {
		somebody.send("SUBSCRIBE", "somebody");
		long future = (System.currentTimeMillis() + 600_000) * 1000;
		this.server.send("ZADD", new RedisKeys("lock").queue(KEY), Long.toString(future),
				"reader\nsomebody\n0\n1\n0\n" + LockRequest.SHARED + "\ntest", Long.toString(future + 1),
				"writer\nsomebody\n30000\n1\n0\n1\ntest");
	}

	private List<Object> attempt(String owner, String channel, int maxHolders) {
		RedisKeys keys = new RedisKeys("lock");
		@SuppressWarnings("unchecked")
		List<Object> reply = (List<Object>) this.server.send("EVAL", LockScript.ACQUIRE.text(), "4", keys.lock(KEY),
				keys.token(KEY), keys.queue(KEY), keys.asked(KEY), owner, "30000", "test", channel, "1", KEY.value(),
				"1", "", Integer.toString(maxHolders));
		return reply;
	}

	private Acquired granted(AcquireCommand command) throws Exception {
		Object result = get(this.store.acquire(command));
		assertThat(result).isInstanceOf(Acquired.class);
		return (Acquired) result;
	}

	private static AcquireCommand reader(String owner, boolean waiting) {
		return new AcquireCommand(KEY, owner, "instance", LEASE, waiting, 1, LockRequest.SHARED);
	}

	private static AcquireCommand oneOfTwo(String owner, Duration lease) {
		return new AcquireCommand(KEY, owner, "instance", lease, /* waiting= */ false, 1, 2);
	}

	private static AcquireCommand alone(String owner, boolean waiting) {
		return new AcquireCommand(KEY, owner, "instance", LEASE, waiting);
	}

	private static <T> T get(CompletionStage<T> stage) throws InterruptedException, ExecutionException {
		try {
			return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
		}
		catch (TimeoutException ex) {
			throw new AssertionError("No answer", ex);
		}
	}

}
