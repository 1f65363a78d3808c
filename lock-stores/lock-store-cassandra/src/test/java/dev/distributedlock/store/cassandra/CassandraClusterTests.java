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
package dev.distributedlock.store.cassandra;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import com.datastax.oss.driver.api.core.CqlSession;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.testsupport.CassandraCluster;
import dev.distributedlock.testsupport.ContendedRun;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Three servers with a replica each, of which one or two are unavailable.
 */
@Tag("proof")
class CassandraClusterTests {

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private static final Duration LEASE = Duration.ofMinutes(10);

	private static CassandraCluster cluster;

	private static CqlSession one;

	private static CqlSession two;

	private static CassandraLockStore first;

	private static CassandraLockStore second;

	@BeforeAll
	static void start() {
		cluster = new CassandraCluster(3);
		one = Sessions.open(cluster.urls());
		first = new CassandraLockStore(one);
		first.createTable();
		two = Sessions.connect(cluster.urls(), Sessions.KEYSPACE);
		second = new CassandraLockStore(two);
	}

	@AfterAll
	static void stop() {
		if (two != null) {
			first.close();
			second.close();
			one.close();
			two.close();
		}
		if (cluster != null) {
			cluster.close();
		}
	}

	@Test
	void mutualExclusionHoldsWhileServersAreKilledInTurn() throws Exception {
		runWhile("killed", (member) -> {
			cluster.kill(member);
			pause();
			cluster.start(member);
		});
	}

	@Test
	void mutualExclusionHoldsWhileServersArePausedInTurn() throws Exception {
		runWhile("stopped", (member) -> {
			cluster.signal(member, "-STOP");
			pause();
			cluster.signal(member, "-CONT");
		});
	}

	private static void runWhile(String what, Fault fault) throws Exception {
		ContendedRun seen = ContendedRun.of(first, second, () -> {
			for (int member = 0; member < 3; member++) {
				pause();
				fault.happenTo(member);
				cluster.awaitAll();
			}
			pause();
			return null;
		});
		System.out.println("cassandra, one of three servers " + what + ": " + seen);
		assertThat(seen.overlaps()).as("overlaps in %s", seen).isZero();
		assertThat(seen.falls()).as("tokens that fell in %s", seen).isZero();
		assertThat(seen.sections()).as("sections in %s", seen).isGreaterThan(50);
	}

	private static void pause() {
		LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(4));
	}

	@Test
	void minorityGrantsNothingAndForgetsNothing() {
		LockKey kept = LockKey.of("minority");
		long token = Awaitility.await("the first answer of new servers")
			.atMost(PATIENCE)
			.ignoreException(LockStoreException.class)
			.until(() -> (Acquired) await(first.acquire(command(kept, "holder"))), (acquired) -> true)
			.token();
		cluster.kill(0);
		Awaitility.await("two of three go on")
			.atMost(PATIENCE)
			.ignoreException(LockStoreException.class)
			.until(() -> await(first.renew(kept, "holder", token, LEASE)));
		cluster.kill(1);
		for (int i = 0; i < 5; i++) {
			LockKey free = LockKey.of("free", i);
			assertThatThrownBy(() -> await(first.acquire(command(free, "late"))))
				.isInstanceOfSatisfying(LockStoreException.class, (ex) -> assertThat(ex.isRetryable()).isTrue());
		}
		cluster.start(0);
		cluster.start(1);
		cluster.awaitAll();
		AcquireResult other = Awaitility.await("the servers are back")
			.atMost(PATIENCE)
			.ignoreException(LockStoreException.class)
			.until(() -> await(first.acquire(command(kept, "other"))), (result) -> true);
		assertThat(other).isInstanceOf(Denied.class);
		// A server that has just started may not know yet that the others are there.
		Awaitility.await("the release by the holder")
			.atMost(PATIENCE)
			.ignoreException(LockStoreException.class)
			.until(() -> await(first.release(kept, "holder", token)));
	}

	/**
	 * Such a write is invisible to a read with QUORUM, but the next lightweight
	 * transaction completes it.
	 */
	@Test
	void releaseEndsAGrantThatItsCoordinatorHasNotCommitted() throws Exception {
		List<LockKey> unconfirmed = new ArrayList<>();
		for (int member = 0; member < 3; member++) {
			// The connections must have recovered from the previous fault.
			for (CqlSession session : List.of(one, two)) {
				Awaitility.await()
					.atMost(PATIENCE)
					.until(() -> session.getMetadata()
						.getNodes()
						.values()
						.stream()
						.allMatch((node) -> node.getOpenConnections() > 0));
			}
			Map<LockKey, CompletableFuture<AcquireResult>> attempts = new HashMap<>();
			for (int i = 0; i < 600; i++) {
				LockKey key = LockKey.of("uncommitted", member, i);
				attempts.put(key, first.acquire(command(key, "gone")).toCompletableFuture());
			}
			Awaitility.await()
				.pollInterval(Duration.ofMillis(5))
				.atMost(PATIENCE)
				.until(() -> attempts.values().stream().filter(CompletableFuture::isDone).count() > 100);
			// Its connections stay open until the client has given up.
			cluster.signal(member, "-STOP");
			CompletableFuture.allOf(attempts.values().toArray(CompletableFuture<?>[]::new))
				.handle((done, failure) -> done)
				.get();
			cluster.kill(member);
			List<LockKey> failed = attempts.keySet()
				.stream()
				.filter((key) -> attempts.get(key).isCompletedExceptionally())
				.toList();
			failed.forEach((key) -> eventually(() -> first.release(key, "gone")));
			assertThat(failed)
				.filteredOn((key) -> eventually(() -> second.acquire(command(key, "next"))) instanceof Denied)
				.as("blocked, of %d attempts that failed", failed.size())
				.isEmpty();
			unconfirmed.addAll(failed);

			cluster.start(member);
			cluster.awaitAll();
		}
		assertThat(unconfirmed).isNotEmpty();
	}

	private static <T> T eventually(Supplier<CompletionStage<T>> command) {
		return Awaitility.await()
			.pollDelay(Duration.ZERO)
			.atMost(PATIENCE)
			.ignoreException(LockStoreException.class)
			.until(() -> await(command.get()), (result) -> true);
	}

	private static AcquireCommand command(LockKey key, String owner) {
		return new AcquireCommand(key, owner, "instance", LEASE, false);
	}

	private static <T> T await(CompletionStage<T> stage) {
		try {
			return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
		}
		catch (ExecutionException ex) {
			throw (RuntimeException) ex.getCause();
		}
		catch (InterruptedException | TimeoutException ex) {
			throw new AssertionError(ex);
		}
	}

	/** A fault that is injected into a server. */
	private interface Fault {

		void happenTo(int member);

	}

}
