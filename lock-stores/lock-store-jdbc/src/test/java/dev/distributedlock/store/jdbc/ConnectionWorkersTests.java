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
package dev.distributedlock.store.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.testsupport.LibraryThreads;
import org.awaitility.Awaitility;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ConnectionWorkers}, with a database that opens connections as the test
 * wants.
 */
class ConnectionWorkersTests {

	private static final int MOST = 6;

	private final AtomicLong now = new AtomicLong();

	private final AtomicInteger open = new AtomicInteger();

	private final List<Integer> opened = new CopyOnWriteArrayList<>();

	private final AtomicInteger checks = new AtomicInteger();

	private final CountDownLatch awake = new CountDownLatch(1);

	private volatile int allowed = MOST;

	private volatile int asleepAfter = MOST;

	private volatile boolean away;

	private final Workers parts = new Workers(dataSource(), MOST, this.now::get);

	private final ConnectionWorkers workers = this.parts.workers;

	@AfterEach
	void close() {
		this.awake.countDown();
		this.parts.close();
		Awaitility.await("all connections are closed").until(() -> this.open.get() == 0);
	}

	private DataSource dataSource() {
		JdbcDataSource h2 = new JdbcDataSource();
		h2.setURL("jdbc:h2:mem:workers");
		return proxy(DataSource.class, h2, (method) -> {
			if (method.equals("getConnection") && this.open.get() >= this.asleepAfter) {
				this.awake.await();
			}
			if (method.equals("getConnection") && this.open.get() >= this.allowed) {
				throw new SQLException("too many connections for role", "53300");
			}
		});
	}

	/** Calls a method of the target after an action, and counts open connections. */
	private <T> T proxy(Class<T> type, T target, Before before) {
		return type
			.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (proxy, method, arguments) -> {
				before.call(method.getName());
				Object result;
				try {
					result = method.invoke(target, arguments);
				}
				catch (InvocationTargetException ex) {
					throw ex.getCause();
				}
				if (result instanceof Connection connection) {
					this.open.incrementAndGet();
					Connection counted = proxy(Connection.class, connection, this::count);
					this.opened.add(System.identityHashCode(counted));
					return counted;
				}
				return result;
			}));
	}

	private void count(String method) throws SQLException {
		if (method.equals("close")) {
			this.open.decrementAndGet();
		}
		if (method.equals("isValid")) {
			this.checks.incrementAndGet();
			if (this.away) {
				throw new SQLException("No answer in time");
			}
		}
	}

	private CompletableFuture<Boolean> call(Urgency urgency) {
		return this.workers.call(urgency, (connection) -> true).toCompletableFuture();
	}

	private List<CompletableFuture<Integer>> calls(int number) {
		return IntStream.range(0, number)
			.mapToObj((call) -> this.workers.call(Urgency.ATTEMPT, (connection) -> call).toCompletableFuture())
			.toList();
	}

	/** Occupies workers until the returned latch is released. */
	private CountDownLatch occupy(int number) throws InterruptedException {
		return occupy(number, Urgency.RENEWAL);
	}

	private CountDownLatch occupy(int number, Urgency urgency) throws InterruptedException {
		CountDownLatch working = new CountDownLatch(number);
		CountDownLatch done = new CountDownLatch(1);
		for (int i = 0; i < number; i++) {
			this.workers.call(urgency, (connection) -> {
				working.countDown();
				Database.await(done);
				return true;
			});
		}
		working.await();
		return done;
	}

	@Test
	void databaseThatRefusesFurtherConnectionsServesAllCallsWithThoseThatItHas() {
		this.allowed = 1;
		assertThat(calls(100)).allSatisfy((call) -> assertThat(call).succeedsWithin(Duration.ofSeconds(60)));
		assertThat(this.open).hasValue(1);
	}

	@Test
	void connectionThatTakesLongToOpenDelaysNoCall() {
		this.asleepAfter = 1;
		assertThat(calls(100)).allSatisfy((call) -> assertThat(call).succeedsWithin(Duration.ofSeconds(60)));
		assertThat(this.open).hasValue(1);
	}

	@Test
	void databaseWithoutAnyConnectionFailsAllWaitingCallsWithTheReason() {
		this.allowed = 0;
		for (CompletableFuture<Integer> call : calls(3)) {
			assertThatExceptionOfType(CompletionException.class).isThrownBy(call::join)
				.havingCause()
				.isInstanceOfSatisfying(LockStoreException.class, (ex) -> assertThat(ex.isRetryable()).isTrue())
				.withMessageContaining("too many connections for role");
		}
		assertThat(this.workers.isStarving()).isTrue();
		this.allowed = 1;
		call(Urgency.LOOKUP).join();
		assertThat(this.workers.isStarving()).isFalse();
	}

	@Test
	void renewalsAndReleasesOvertakeAttempts() throws Exception {
		this.allowed = 1;
		List<Urgency> order = new ArrayList<>();
		CountDownLatch done = occupy(1);
		List<CompletionStage<Boolean>> answers = new ArrayList<>();
		for (Urgency urgency : List.of(Urgency.ATTEMPT, Urgency.RELEASE, Urgency.RENEWAL)) {
			answers.add(this.workers.call(urgency, (connection) -> order.add(urgency)));
		}
		done.countDown();
		answers.forEach((answer) -> answer.toCompletableFuture().join());
		assertThat(order).containsExactly(Urgency.RENEWAL, Urgency.RELEASE, Urgency.ATTEMPT);
	}

	/** Attempts may all wait for rows that an operator has locked. */
	@Test
	void attemptsLeaveWorkersToReleasesAndRenewals() throws Exception {
		CountDownLatch done = occupy(MOST - 2, Urgency.ATTEMPT);
		CompletableFuture<Boolean> attempt = call(Urgency.ATTEMPT);
		call(Urgency.RELEASE).join();
		call(Urgency.RENEWAL).join();
		assertThat(attempt).isNotDone();
		done.countDown();
		attempt.join();
	}

	/** Each release of a busy lock is followed by the next one. */
	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, MOST })
	void endlessReleasesStarveNoOtherCall(int max) {
		try (Workers busy = new Workers(dataSource(), max, this.now::get)) {
			CountDownLatch queued = new CountDownLatch(1);
			for (int lock = 0; lock < 2 * max; lock++) {
				releaseEndlessly(busy.workers, queued);
			}
			List<CompletionStage<Boolean>> others = Stream.of(Urgency.LOOKUP, Urgency.ATTEMPT, Urgency.ATTEMPT)
				.map((urgency) -> busy.workers.call(urgency, (connection) -> true))
				.toList();
			queued.countDown();
			others.forEach((call) -> assertThat(call).succeedsWithin(Duration.ofSeconds(30)));
		}
	}

	private static void releaseEndlessly(ConnectionWorkers workers, CountDownLatch begin) {
		workers.call(Urgency.RELEASE, (connection) -> {
			Database.await(begin);
			releaseEndlessly(workers, begin);
			return true;
		});
	}

	/** Each validation of a dead connection takes the full timeout. */
	@Test
	void failoverCostsOneCheckUntilTheNextConnection() throws Exception {
		occupy(3).countDown();
		Awaitility.await("they rest").until(() -> this.open.get() == 3);
		this.now.addAndGet(Duration.ofSeconds(10).toNanos());
		this.away = true;
		call(Urgency.RENEWAL).join();
		assertThat(this.checks).hasValue(1);
	}

	@Test
	void workThatConflictsWithAnotherTransactionIsRetried() {
		AtomicInteger attempts = new AtomicInteger();
		CompletionStage<Boolean> answer = this.workers.call(Urgency.ATTEMPT, (connection) -> {
			if (attempts.incrementAndGet() < 4) {
				throw new SQLException("could not serialize access due to concurrent update", "40001");
			}
			return true;
		});
		answer.toCompletableFuture().join();
		assertThat(attempts).hasValue(4);
		assertThat(this.open).hasValue(1);
	}

	private Connection connection() {
		return this.workers.call(Urgency.LOOKUP, (connection) -> connection).toCompletableFuture().join();
	}

	@Test
	void idleConnectionIsReplacedAfterItsLifetime() throws Exception {
		Connection first = connection();
		Awaitility.await("it is closed").atMost(Duration.ofSeconds(60)).until(() -> {
			this.now.addAndGet(SessionSource.LIFETIME.toNanos() / 2);
			return first.isClosed();
		});
		assertThat(connection().isClosed()).isFalse();
	}

	@Test
	@Timeout(60)
	void connectionsThatAreNeverIdleAreReplacedWithoutAFailedCall() {
		this.asleepAfter = 2 * MOST;
		this.allowed = 2 * MOST;
		Set<Integer> used = ConcurrentHashMap.newKeySet();
		while (used.size() < 5 * MOST) {
			this.now.addAndGet(SessionSource.LIFETIME.toNanos() / 4);
			IntStream.range(0, 100).mapToObj((i) -> this.workers.call(Urgency.RENEWAL, (connection) -> {
				used.add(System.identityHashCode(connection));
				return connection.isClosed();
			}).toCompletableFuture()).toList().forEach((closed) -> assertThat(closed.join()).isFalse());
		}
		Awaitility.await("no connection is left over").until(() -> this.open.get() <= MOST);
	}

	@Test
	void expiredConnectionIsUsedUntilItsSuccessorIsOpen() {
		this.allowed = 1;
		Connection first = connection();
		for (int i = 0; i < 10; i++) {
			this.now.addAndGet(SessionSource.LIFETIME.toNanos());
			assertThat(connection()).isSameAs(first);
		}
		this.allowed = 2;
		Awaitility.await("the successor").atMost(Duration.ofSeconds(60)).until(() -> {
			this.now.addAndGet(SessionSource.RETRY_NANOS);
			return first.isClosed();
		});
	}

	/** The states of a read-only server, a missing permission and a missing table. */
	@ParameterizedTest
	@ValueSource(strings = { "25006", "42501", "42P01" })
	void failureThatANewConnectionMayCureIsRetriedOnceOnANewOne(String state) throws Exception {
		occupy(3).countDown();
		List<Integer> numbers = new CopyOnWriteArrayList<>();
		int before = this.opened.size();
		CompletionStage<Boolean> failed = this.workers.call(Urgency.ATTEMPT, (connection) -> {
			numbers.add(this.opened.indexOf(System.identityHashCode(connection)));
			throw new SQLException("planned by test", state);
		});
		assertThatExceptionOfType(CompletionException.class).isThrownBy(failed.toCompletableFuture()::join)
			.withMessageContaining("planned by test");
		assertThat(numbers).hasSize(2);
		assertThat(numbers.get(1)).as("the connection of the retry").isGreaterThanOrEqualTo(before);
	}

	@Test
	void errorCostsOneCallAndItsConnection() {
		CompletionStage<Boolean> failed = this.workers.call(Urgency.RENEWAL, (connection) -> {
			throw new OutOfMemoryError("planned by test");
		});
		assertThatExceptionOfType(CompletionException.class).isThrownBy(failed.toCompletableFuture()::join)
			.withCauseInstanceOf(LockStoreException.class);
		call(Urgency.RENEWAL).join();
		Awaitility.await("the other one is closed").until(() -> this.open.get() == 1);
	}

	@Test
	void callsFailOnceTheStoreIsClosed() throws Exception {
		CountDownLatch done = occupy(MOST);
		CompletableFuture<Boolean> waiting = call(Urgency.RELEASE);
		this.workers.close();
		for (CompletableFuture<Boolean> call : List.of(waiting, call(Urgency.RELEASE))) {
			assertThatExceptionOfType(CompletionException.class).isThrownBy(call::join).withMessageContaining("closed");
		}
		done.countDown();
	}

	@Test
	void closedStoreDoesNotWaitForAConnection() {
		this.asleepAfter = 0;
		CompletableFuture<Boolean> waiting = call(Urgency.RELEASE);
		this.parts.close();
		assertThat(waiting).isCompletedExceptionally();
		LibraryThreads.assertNone("distributed-lock-jdbc");
	}

	@FunctionalInterface
	private interface Before {

		void call(String method) throws Exception;

	}

}
