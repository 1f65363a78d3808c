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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.StoreRecoveringException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.RedisCluster;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.AdditionalAnswers;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Tests a reclaim of several batches. Each batch waits until the test passes it to the
 * server.
 */
@Tag("proof")
class ReclaimIntegrationTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static final Duration LEASE = Duration.ofHours(1);

	private static final Duration SHORT_GRACE = Duration.ofSeconds(2);

	private static final Duration LONG_GRACE = Duration.ofMinutes(5);

	private static final RedisKeys KEYS = new RedisKeys("lock");

	private static final String GATE = KEYS.roster(0).get(0);

	/** Three batches, also in a cluster. */
	private static final List<LockKey> LOCKS = IntStream.iterate(0, (i) -> i + 1)
		.mapToObj((i) -> LockKey.of("orders", i))
		.filter((key) -> RedisKeys.bucket(key) == 0)
		.limit(2L * Renewals.LARGEST + 10)
		.toList();

	private static final LockKey SHORT_LEASE = LOCKS.get(LOCKS.size() - 1);

	private static final LockKey LONG_LEASE = LOCKS.get(0);

	private final Deque<AutoCloseable> opened = new ArrayDeque<>();

	private final RedisServer server = own(RedisServer.start());

	@AfterEach
	void close() throws Exception {
		while (!this.opened.isEmpty()) {
			this.opened.pop().close();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void continuesAfterTheGateHasExpired(boolean keepsData) {
		Holder holder = new Holder(LONG_GRACE);
		if (keepsData) {
			this.server.send("SAVE");
		}
		restart();
		continuesWithoutGate(holder, this.server);
	}

	@Test
	void continuesInACluster() {
		RedisCluster cluster = own(RedisCluster.start(this.server.version(), 2));
		Holder holder = new Holder(Clients.connect(cluster), LONG_GRACE);
		RedisServer master = cluster.owner(cluster.slot(GATE));
		master.kill();
		master.launch();
		continuesWithoutGate(holder, master);
	}

	private void continuesWithoutGate(Holder holder, RedisServer master) {
		List<String> first = holder.pass();
		master.send("DEL", GATE);
		assertThat(holder.passRest()).doesNotContainAnyElementsOf(first);
		assertThat(holder.lost()).isEmpty();
	}

	@Test
	void continuesWithASmallerBatchAfterATimeout() {
		Holder holder = new Holder(LONG_GRACE);
		restart();
		List<String> first = holder.pass();
		holder.timeOut();
		assertThat(holder.pass()).hasSizeLessThan(first.size()).doesNotContainAnyElementsOf(first);
		holder.passRest();
		assertThat(holder.lost()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "false, +info", "true, +info", "true, -info" })
	void startsAgainAfterAnotherRestart(boolean fromSnapshot, String permission) {
		RedisServer master = own(
				RedisServer.start("--user", "default", "on", "nopass", "~*", "&*", "+@all", permission));
		Holder holder = new Holder(Clients.connect(master), LONG_GRACE);
		master.kill();
		master.launch();
		holder.awaitBatch();
		if (fromSnapshot) {
			// It has the epoch and the last heartbeat, but lacks the first batch.
			master.send("SAVE");
		}
		holder.pass();
		holder.awaitBatch();
		master.kill();
		master.launch();
		holder.timeOut();
		holder.passRest();
		assertThat(holder.lost()).isEmpty();
	}

	@Test
	void slowReclaimExtendsTheGateWithoutOpeningIt() {
		Holder holder = new Holder(SHORT_GRACE);
		restart();
		holder.awaitBatch();
		Object recovering = this.server.send("GET", GATE);
		long end = gateExpiry();
		long left = number("PTTL", GATE);
		await().until(() -> number("PTTL", GATE) < left - SHORT_GRACE.toMillis());
		holder.pass();
		holder.awaitBatch();
		assertThat(gateExpiry()).isGreaterThan(end + SHORT_GRACE.toMillis() / 2);
		assertThat(this.server.send("GET", GATE)).isEqualTo(recovering);
		holder.passRest();
		assertThat(holder.lost()).isEmpty();
	}

	@Test
	void shortestLeaseIsRenewedWhileOtherCallsWait() {
		Holder holder = new Holder(LONG_GRACE);
		restart();
		assertThat(holder.pass()).contains(owner(SHORT_LEASE));
		assertThat(join(holder.renew(SHORT_LEASE))).isTrue();
		List<CompletionStage<?>> calls = List.of(holder.renew(LONG_LEASE),
				holder.store.release(SHORT_LEASE, owner(SHORT_LEASE), LockStore.ANY_GRANT),
				rival(LONG_GRACE).acquire(rivalCommand()));
		calls.forEach((call) -> assertThatException().isThrownBy(() -> join(call))
			.withCauseInstanceOf(StoreRecoveringException.class));
		holder.passRest();
		assertThat(join(holder.renew(LONG_LEASE))).isTrue();
	}

	@Test
	void lockThatWasGrantedAfterTheGracePeriodIsLost() {
		Holder holder = new Holder(SHORT_GRACE);
		restart();
		List<String> first = holder.pass();
		LockStore rival = rival(SHORT_GRACE);
		await().ignoreExceptions().until(() -> join(rival.acquire(rivalCommand())) instanceof Acquired);
		join(rival.release(LONG_LEASE, "rival", LockStore.ANY_GRANT));
		holder.timeOut();
		assertThat(holder.passRest()).filteredOn(owner(LONG_LEASE)::equals).hasSizeGreaterThan(1);
		assertThat(join(rival.acquire(rivalCommand()))).isNotInstanceOf(Acquired.class);
		assertThat(holder.lost()).contains(owner(LONG_LEASE)).doesNotContainAnyElementsOf(first);
	}

	private void restart() {
		this.server.kill();
		this.server.launch();
	}

	private long gateExpiry() {
		return System.currentTimeMillis() + number("PTTL", GATE);
	}

	private long number(String... command) {
		return (Long) Objects.requireNonNull(this.server.send(command));
	}

	private LockStore rival(Duration grace) {
		return store(transport(Clients.connect(this.server)), grace);
	}

	private RedisTransport transport(RedissonClient client) {
		this.opened.push(client::shutdown);
		return new RedissonTransport(client, KEYS, 0);
	}

	private LockStore store(RedisTransport transport, Duration grace) {
		return own(new RedissonLockStore(transport, KEYS, new RecoveryOptions(true, grace, "shop")));
	}

	private <T extends AutoCloseable> T own(T resource) {
		this.opened.push(resource);
		return resource;
	}

	private static AcquireCommand rivalCommand() {
		return new AcquireCommand(LONG_LEASE, "rival", "other", LEASE, false);
	}

	private static String owner(LockKey key) {
		return "owner-" + key.value();
	}

	private static <T> T join(CompletionStage<T> stage) {
		return stage.toCompletableFuture().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(10));
	}

	/** An instance that holds all locks. */
	private final class Holder {

		private final BlockingQueue<ScriptCall> batches = new LinkedBlockingQueue<>();

		private final RedisTransport transport;

		private final LockStore store;

		Holder(Duration grace) {
			this(Clients.connect(ReclaimIntegrationTests.this.server), grace);
		}

		Holder(RedissonClient client, Duration grace) {
			this.transport = transport(client);
			RedisTransport intercepted = mock(RedisTransport.class, AdditionalAnswers.delegatesTo(this.transport));
			willAnswer((invocation) -> this.batches.add(invocation.getArgument(0))).given(intercepted)
				.send(argThat((call) -> call.script() == LockScript.RECLAIM));
			this.store = store(intercepted, grace);
			join(this.store.probe());
			for (LockKey key : LOCKS) {
				Duration lease = LEASE.multipliedBy(key.equals(SHORT_LEASE) ? 1 : key.equals(LONG_LEASE) ? 3 : 2);
				join(this.store.acquire(new AcquireCommand(key, owner(key), "shop", lease, false)));
			}
		}

		void awaitBatch() {
			await().until(() -> !this.batches.isEmpty());
		}

		/** Passes batches until one has succeeded, and returns its owners. */
		List<String> pass() {
			awaitBatch();
			ScriptCall batch = this.batches.remove();
			CompletableFuture<Boolean> succeeded = new CompletableFuture<>();
			this.transport.send(batch.withResponse((reply, failure) -> {
				batch.response().accept(reply, failure);
				succeeded.complete(failure == null);
			}));
			return join(succeeded) ? Arrays.stream(batch.arguments()).filter((it) -> it.startsWith("owner-")).toList()
					: pass();
		}

		/** Passes batches until an attempt is answered, and returns their owners. */
		List<String> passRest() {
			List<String> owners = new ArrayList<>();
			await().until(() -> {
				CompletableFuture<?> attempt = this.store
					.acquire(new AcquireCommand(LOCKS.get(1), "another", "shop", LEASE, false))
					.toCompletableFuture();
				await().until(() -> {
					owners.addAll(this.batches.isEmpty() ? List.of() : pass());
					return attempt.isDone();
				});
				return !attempt.isCompletedExceptionally();
			});
			return owners;
		}

		void timeOut() {
			awaitBatch();
			this.batches.remove().response().fail(LockStoreException.retryable("Timeout"));
		}

		CompletionStage<Boolean> renew(LockKey key) {
			return this.store.renew(key, owner(key), LockStore.ANY_GRANT, LEASE);
		}

		/** Renews all locks, and returns the owners that have lost theirs. */
		List<String> lost() {
			return LOCKS.stream().filter((key) -> !join(renew(key))).map(ReclaimIntegrationTests::owner).toList();
		}

	}

}
