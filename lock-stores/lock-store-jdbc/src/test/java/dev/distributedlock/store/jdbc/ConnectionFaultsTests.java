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

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.internal.concurrent.Futures;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.jdbc.FaultyDatabase.Fault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the store in virtual time while threads, logins, statements and closes fail or
 * hang. {@code -Dseeds=1000} runs more histories.
 */
@Timeout(value = 300, threadMode = ThreadMode.SEPARATE_THREAD)
class ConnectionFaultsTests {

	private static final int WORKERS = 6;

	/** The timeout of the first login, and that of the statements before a call. */
	private static final Duration MAX_RESPONSE_TIME = Duration.ofSeconds(60);

	/** A login that has just begun to hang, or the slowest start of a thread. */
	private static final Duration RECOVERY = Duration.ofSeconds(15);

	private static final Duration LEASE = Duration.ofHours(1);

	static LongStream seeds() {
		return LongStream.range(0, Integer.getInteger("seeds", 25));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void everyCallIsAnsweredAndFullServiceReturnsAfterRandomFaults(long seed) {
		try (History history = new History(seed)) {
			for (int phase = 0; phase < 6; phase++) {
				history.chooseFaults();
				history.run(Duration.ofSeconds(1 + history.random.nextInt(20)));
			}
			history.assertRecovery();
		}
	}

	/** The outage includes the replacement of all connections. */
	@ParameterizedTest
	@EnumSource
	void everyCallIsAnsweredAndFullServiceReturnsAfter(Fault fault) {
		try (History history = new History(fault.ordinal())) {
			history.database.faults.put(fault, 1.0);
			history.run(Duration.ofSeconds(25));
			history.database.faults.put(Fault.REPLY_IS_LOST, 0.3);
			history.run(Duration.ofSeconds(25));
			assertThat(history.database.occurred.get(fault)).isPositive();
			history.assertRecovery();
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "START_FAILS", "LOGIN_FAILS", "LOGIN_HANGS", "CLOSE_FAILS", "CLOSE_HANGS" })
	void noCallFailsWhileTheOpenConnectionsWorkAnd(Fault fault) {
		try (History history = new History(1)) {
			history.database.faults.put(fault, 1.0);
			history.run(Duration.ofSeconds(70));
			assertThat(history.failures).isEmpty();
			history.assertRecovery();
		}
	}

	/** The releases of readers share their writes with attempts. */
	@Test
	void singleLostReplyFailsNoAttemptAndLosesNoLock() {
		try (History history = new History(1)) {
			for (int i = 0; i < 200; i++) {
				history.database.repliesUntilLoss = 1 + history.random.nextInt(40);
				for (int wave = 0; wave < 5; wave++) {
					history.call(4);
					history.threads.advance(Duration.ofMillis(3));
				}
				history.threads.advance(Duration.ofSeconds(1));
			}
			assertThat(history.failedAttempts).isZero();
			assertThat(Set.copyOf(history.violations)).isEmpty();
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void loginsThatAreOnlySlowCauseNoWarning(CapturedOutput output) {
		try (History history = new History(1)) {
			history.database.faults.put(Fault.LOGIN_IS_SLOW, 1.0);
			history.threads.advance(Duration.ofMinutes(10));
			assertThat(output).doesNotContain("cannot replace");
			history.database.faults.put(Fault.LOGIN_HANGS, 1.0);
			history.threads.advance(Duration.ofMinutes(2));
			assertThat(output).containsOnlyOnce("cannot replace");
		}
	}

	@Test
	void timeoutDescribesTheConnectionsAndTheWaitingCommands() {
		try (History history = new History(1)) {
			history.threads.advance(Duration.ofSeconds(30));
			history.call(1);
			history.threads.advance(Duration.ofSeconds(1));
			history.database.faults.putAll(Map.of(Fault.STATEMENT_HANGS, 1.0, Fault.LOGIN_HANGS, 1.0));
			history.readers = false;
			history.call(4);
			try (DefaultLockRegistry registry = DefaultLockRegistry.builder(history.store)
				.ticker(history.threads)
				.build()) {
				CompletableFuture<LockLease> call = registry
					.acquireAsync(LockRequest.of("orders").waitTime(Duration.ZERO))
					.toCompletableFuture();
				history.threads.advance(Duration.ofSeconds(4));
				assertThat(call).failsWithin(Duration.ofSeconds(30))
					.withThrowableThat()
					.withMessageContainingAll("did not answer",
							"connections: 2 open, 2 busy, 1 opening; commands waiting: 3");
				history.threads.advance(Duration.ofSeconds(4));
				assertThat(history.failures).anySatisfy((failure) -> assertThat(failure)
					.hasMessageContainingAll("No connection was opened within 6s", "connections: 0 open, 0 busy"));
				history.database.faults.clear();
				history.threads.advance(RECOVERY);
			}
		}
	}

	@Test
	void seedDeterminesTheHistory() {
		List<Object> outcomes = new ArrayList<>();
		for (int i = 0; i < 2; i++) {
			try (History history = new History(7)) {
				EnumSet.allOf(Fault.class).forEach((fault) -> history.database.faults.put(fault, 0.05));
				history.run(Duration.ofSeconds(30));
				outcomes.add(List.of(history.database.occurred.toString(), history.failures.size(), history.sections));
			}
		}
		assertThat(outcomes.get(1)).isEqualTo(outcomes.get(0));
	}

	/** A store with callers, which has served its first calls. */
	private static final class History implements AutoCloseable {

		private final SplittableRandom random;

		private final SimulatedThreads threads;

		private final FaultyDatabase database;

		private final JdbcLockStore store;

		private final List<Throwable> failures = new ArrayList<>();

		private final List<String> violations = new ArrayList<>();

		/** Whether half of the callers share one read lock. */
		private boolean readers = true;

		private int owners;

		private int sections;

		private int failedAttempts;

		History(long seed) {
			this.random = new SplittableRandom(seed);
			this.threads = new SimulatedThreads(this.random.split());
			this.database = new FaultyDatabase(this.threads, this.random.split());
			String table = Database.newTable();
			Database.execute(new DriverManagerDataSource(Database.H2.url()),
					SchemaScript.statement(JdbcDialect.H2, table));
			JdbcLockStoreOptions options = JdbcLockStoreOptions.builder()
				.dialect("h2")
				.table(table)
				.workers(WORKERS)
				.purgeAfter(Duration.ZERO)
				.build();
			this.store = new JdbcLockStore(this.database, options, this.threads, Timeline.NO_TASK, this.threads);
			run(Duration.ofSeconds(2));
		}

		private void chooseFaults() {
			this.database.faults.clear();
			for (Fault fault : Fault.values()) {
				if (this.random.nextInt(3) == 0) {
					this.database.faults.put(fault, List.of(0.02, 0.3, 1.0).get(this.random.nextInt(3)));
				}
			}
		}

		/** Sends calls, mostly single ones and sometimes a burst. */
		private void run(Duration time) {
			long end = this.threads.nanos() + time.toNanos();
			while (this.threads.nanos() < end) {
				call((this.random.nextInt(8) == 0) ? 12 : 1);
				this.threads.advance(Duration.ofMillis(this.random.nextInt(1_500)));
			}
		}

		private void call(int callers) {
			for (int i = 0; i < callers; i++) {
				String owner = "owner-" + this.owners++;
				// A lock that a fault has left held does not affect the next caller.
				boolean reads = this.random.nextBoolean() && this.readers;
				LockKey key = reads ? LockKey.of("catalog") : LockKey.of("orders", owner);
				acquire(new AcquireCommand(key, owner, "shop", LEASE, /* waiting= */ false, 1,
						reads ? LockRequest.SHARED : 1))
					.thenAccept((result) -> {
						if (isTrue(result instanceof Acquired, "An uncontended lock was denied")) {
							use(key, owner, ((Acquired) result).token());
						}
					});
			}
		}

		private CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			try {
				return watch(this.store.acquire(command))
					.whenComplete((result, failure) -> this.failedAttempts += (failure != null) ? 1 : 0);
			}
			// JUnit would end the whole run.
			catch (OutOfMemoryError ex) {
				throw new AssertionError("The failed start of a thread has reached the caller", ex);
			}
		}

		private void use(LockKey key, String owner, long token) {
			watch(this.store.renew(key, owner, token, LEASE))
				.thenAccept((renewed) -> isTrue(renewed, "A renewal has reported a held lock as lost"))
				.whenComplete((renewed, failure) -> watch(this.store.release(key, owner, token)).thenAccept(
						(released) -> this.sections += isTrue(released, "A release has reported a held lock as lost")
								? 1 : 0));
		}

		private boolean isTrue(boolean fact, String violation) {
			if (!fact) {
				this.violations.add(violation);
			}
			return fact;
		}

		private <T> CompletionStage<T> watch(CompletionStage<T> call) {
			CompletableFuture<T> response = call.toCompletableFuture();
			this.threads.after(MAX_RESPONSE_TIME.toNanos(), () -> isTrue(response.isDone(), "A call got no response"));
			return call.whenComplete((result, failure) -> {
				if (failure != null) {
					this.failures.add(failure);
					isTrue(Futures.unwrap(failure) instanceof LockStoreException known && known.isRetryable(),
							"A call has failed for good: " + failure);
				}
			});
		}

		/** Ends the faults. What hangs already does not return. */
		private void assertRecovery() {
			this.database.faults.clear();
			run(RECOVERY);
			this.threads.advance(Duration.ofSeconds(1));
			this.failures.clear();
			this.database.mostInFlight = 0;
			int incomplete = this.owners - this.sections;
			for (int i = 0; i < 3; i++) {
				call(24);
				this.threads.advance(Duration.ofMillis(200));
				assertThat(this.owners - this.sections).as("incomplete sections").isEqualTo(incomplete);
			}
			assertThat(this.failures).isEmpty();
			assertThat(this.database.mostInFlight).as("busy workers").isBetween(WORKERS - 2, WORKERS + 1);
			this.threads.advance(MAX_RESPONSE_TIME);
			assertThat(Set.copyOf(this.violations)).isEmpty();
			assertThat(this.database.open).as("the connections of an idle store").isBetween(1, 2);
		}

		@Override
		public void close() {
			this.database.faults.clear();
			this.store.close();
			this.database.unblock();
			this.threads.advance(RECOVERY);
			assertThat(this.threads.uncaught).as("failures that have ended a thread").isEmpty();
			assertThat(this.threads.alive()).as("threads after the close").isZero();
			assertThat(this.database.open).as("connections after the close").isZero();
		}

	}

}
