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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for sending the attempts of one call together. The store responds only when a
 * test allows it, so round trips are counted rather than timed.
 */
class BatchTests {

	private static final Duration LONG = Duration.ofMinutes(1);

	private static final LockOptions PATIENT = LockOptions.builder().waitTime(LONG).maxKeys(0).build();

	@RegisterExtension
	final Registries registries = new Registries();

	private final FaultyStore line = this.registries.line;

	private final List<String> events = new CopyOnWriteArrayList<>();

	private final DefaultLockRegistry locks = this.registries
		.create((builder) -> builder.commandTimeout(LONG).listener(new Events()));

	private final DefaultLockRegistry others = this.registries.create(this.registries.store, (builder) -> builder);

	@ParameterizedTest
	@EnumSource
	void uncontendedLocksTakeOneRoundTripToAcquireAndOneToRelease(Call call) {
		List<LockRequest> requests = new ArrayList<>(requests(100));
		requests.set(10, requests.get(10).shared());
		requests.set(20, requests.get(20).fair(true));
		requests.set(30, requests.get(30).permits(3));
		this.line.always(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		this.line.always(Operation.RELEASE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLeases> result = call.start(this.locks, requests);
		respondTo(Operation.ACQUIRE, 100);
		LockLeases leases = granted(result);
		assertThat(leases.all()).extracting(LockLease::key).isEqualTo(requests.stream().map(LockRequest::key).toList());
		CompletableFuture<Void> released = leases.closeAsync().toCompletableFuture();
		respondTo(Operation.RELEASE, 100);
		assertThat(released).succeedsWithin(LONG);
		assertThat(this.line.log()).hasSize(200);
	}

	@ParameterizedTest
	@EnumSource
	void callThatDoesNotWaitAcquiresItsFirstLockAlone(Call call) {
		this.line.always(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLeases> result = call.start(this.locks, tryOnce(requests(100)));
		respondTo(Operation.ACQUIRE, 1);
		respondTo(Operation.ACQUIRE, 100);
		granted(result).close();
	}

	@ParameterizedTest
	@EnumSource
	void batchesStayWithinTheAdmissionLimit(Call call) {
		this.line.always(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLeases> result = call.start(this.locks, requests(2000));
		for (int sent = 128; sent < 2000; sent += 128) {
			respondTo(Operation.ACQUIRE, sent);
		}
		respondTo(Operation.ACQUIRE, 2000);
		granted(result).close();
	}

	@ParameterizedTest
	@EnumSource
	void locksAfterABusyOneAreSilentlyReleasedBeforeTheCallWaits(Call call) {
		List<LockRequest> requests = new ArrayList<>(requests(4));
		requests.set(3, requests.get(3).holdAtLeast(Duration.ofMinutes(5)));
		LockLease busy = Registries.granted(this.others.acquireAsync(requests.get(1)));
		this.line.always(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		this.line.always(Operation.RELEASE, Fault.REQUEST_HELD_BACK);
		CompletableFuture<LockLeases> result = call.start(this.locks, requests);
		respondTo(Operation.ACQUIRE, 4);
		awaitSent(Operation.RELEASE, 2);
		assertThat(this.line.count(Operation.ACQUIRE)).isEqualTo(4);
		this.line.heal();
		this.line.deliver();
		await(() -> this.events.size() == 2);
		assertThat(this.events).containsExactly("acquired stock:1000", "waits stock:1001");
		assertThat(this.others.findHolder(requests.get(2).key())).isEmpty();
		assertThat(this.others.findHolder(requests.get(3).key())).isEmpty();
		busy.close();
		LockLeases leases = granted(result);
		assertThat(this.events).containsExactly("acquired stock:1000", "waits stock:1001", "acquired stock:1001",
				"acquired stock:1002", "acquired stock:1003");
		leases.close();
		assertThat(this.others.findHolder(requests.get(3).key())).isPresent();
	}

	@ParameterizedTest
	@EnumSource
	void busyLockIsReportedOnceToACallThatDoesNotWait(Call call) {
		List<LockRequest> requests = tryOnce(requests(4));
		try (LockLease busy = Registries.granted(this.others.acquireAsync(requests.get(2)))) {
			assertFails(call.start(this.locks, requests), LockBusyException.class);
			assertThat(this.events).filteredOn((event) -> !event.startsWith("ended"))
				.containsExactly("acquired stock:1000", "acquired stock:1001", "refused stock:1002");
			assertThat(this.registries.store.size()).isOne();
		}
	}

	@Test
	void callerThatTriesOnceDisplacesAnUnconfirmedGrant() {
		List<LockRequest> requests = requests(2);
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLeases> result = Call.ASYNCHRONOUS.start(this.locks, requests);
		assertThat(this.locks.held()).isEmpty();
		try (LockLease lease = this.locks.acquire(requests.get(1).waitTime(Duration.ZERO))) {
			this.line.deliver();
			await(() -> this.locks.waiting().size() == 1);
			assertThat(lease.isValid()).isTrue();
			assertThat(result).isNotDone();
		}
		granted(result).close();
	}

	@Test
	void callerThatTriesOnceDisplacesAnAttemptInFlight() {
		List<LockRequest> requests = requests(2);
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLeases> result = Call.ASYNCHRONOUS.start(this.locks, requests);
		CompletionStage<LockLease> once = this.locks.acquireAsync(requests.get(1).waitTime(Duration.ZERO));
		this.line.deliver();
		Registries.granted(once).close();
		granted(result).close();
	}

	@Test
	void locksOfTheCallerAreReentered() {
		List<LockRequest> requests = new ArrayList<>(requests(5));
		requests.set(2, requests.get(2).shared());
		try (LockLease outer = this.locks.acquire(requests.get(2))) {
			try (LockLeases leases = this.locks.acquireAll(requests)) {
				assertThat(leases.all().get(2).token()).isEqualTo(outer.token());
				assertThat(LockContext.leases()).hasSize(6).startsWith(leases.all().get(4));
			}
			try (LockLeases leases = granted(
					this.locks.sequence(requests).acquireFor(Registries.asyncMethod(requests)))) {
				assertThat(leases.all().get(2).token()).isEqualTo(outer.token());
			}
		}
		assertThat(this.line.count(Operation.ACQUIRE)).isEqualTo(9);
	}

	@Test
	void lockOfABatchIsHandedOver() {
		List<LockRequest> requests = requests(2);
		LockLeases leases = this.locks.acquireAll(requests);
		CompletionStage<LockLease> next = this.locks.acquireAsync(requests.get(1));
		leases.close();
		Registries.granted(next).close();
		assertThat(this.line.log()).containsExactlyInAnyOrder("ACQUIRE", "ACQUIRE", "RELEASE", "RELEASE");
	}

	@ParameterizedTest
	@EnumSource
	void slowStoreDoesNotKeepTheFirstBatchForLong(Call call) {
		List<LockRequest> requests = requests(1000).stream()
			.map((request) -> request.waitTime(Duration.ofSeconds(1)).leaseTime(Duration.ofMinutes(5)))
			.toList();
		this.line.always(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLeases> result = call.start(this.locks, requests);
		awaitSent(Operation.ACQUIRE, 128);
		this.registries.time.advance(Duration.ofSeconds(7));
		this.line.heal();
		this.line.deliver();
		assertFails(result, LockBusyException.class);
		assertThat(this.line.count(Operation.ACQUIRE)).isEqualTo(128);
		assertThat(this.registries.store.size()).isZero();
	}

	@Test
	void attemptWithoutResponseKeepsLaterLocksForTheCommandTimeoutOnly() {
		List<LockRequest> requests = requests(2).stream().map((one) -> one.waitTime(Duration.ofHours(1))).toList();
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_HELD_BACK, Fault.REPLY_HELD_BACK);
		this.line.always(Operation.ACQUIRE, Fault.REQUEST_HELD_BACK);
		CompletableFuture<LockLeases> result = Call.ASYNCHRONOUS.start(this.locks, requests);
		this.registries.time.advance(LONG.plusSeconds(1));
		await(() -> this.line.count(Operation.ACQUIRE) == 3);
		assertThat(this.others.findHolder(requests.get(1).key())).isEmpty();
		result.cancel(true);
	}

	@Test
	void storeThatDoesNotRespondCostsOneCommandTimeout() {
		this.line.always(Operation.ACQUIRE, Fault.REQUEST_HELD_BACK);
		CompletableFuture<LockLeases> result = Call.ASYNCHRONOUS.start(this.locks, requests(3));
		this.registries.time.advance(LONG);
		assertFails(result, LockStoreException.class);
		assertThat(this.events).containsExactly("refused stock:1000");
	}

	@ParameterizedTest
	@EnumSource
	void failedAttemptIsRetriedIndividually(Call call) {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK, Fault.REQUEST_LOST);
		CompletableFuture<LockLeases> result = call.start(this.locks, requests(3));
		respondTo(Operation.ACQUIRE, 2);
		LockLeases leases = granted(result);
		assertThat(this.events).containsExactly("acquired stock:1000", "acquired stock:1001", "acquired stock:1002");
		leases.close();
	}

	@ParameterizedTest
	@EnumSource
	void permanentFailureIsNotRepeated(Call call) {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK, Fault.REFUSED);
		CompletableFuture<LockLeases> result = call.start(this.locks, requests(3));
		respondTo(Operation.ACQUIRE, 2);
		assertFails(result, LockStoreException.class);
		assertThat(this.events).containsExactly("acquired stock:1000", "refused stock:1001", "ended stock:1000");
	}

	@ParameterizedTest
	@EnumSource
	void grantWhoseResponseIsLostDoesNotBlockTheCall(Call call) {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_LOST);
		granted(call.start(this.locks, requests(3))).close();
	}

	@Test
	void cancellationReleasesWhatTheStoreGrants() {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK, Fault.REPLY_HELD_BACK);
		Call.ASYNCHRONOUS.start(this.locks, requests(4)).cancel(true);
		this.line.deliver();
		await(() -> this.registries.store.size() == 0);
		assertThat(this.events).isEmpty();
	}

	@Test
	void interruptEndsTheCallAndStaysPending() throws Exception {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<Boolean> pending = new CompletableFuture<>();
		Thread caller = new Thread(() -> {
			try {
				this.locks.acquireAll(requests(3)).close();
			}
			catch (LockInterruptedException ex) {
				pending.complete(Thread.currentThread().isInterrupted());
			}
		});
		caller.start();
		awaitSent(Operation.ACQUIRE, 3);
		caller.interrupt();
		assertThat(pending).succeedsWithin(LONG).isEqualTo(true);
		assertThat(this.events).containsExactly("refused stock:1000");
		this.line.deliver();
		assertThat(this.registries.store.size()).isZero();
	}

	@ParameterizedTest
	@EnumSource
	void shutdownEndsTheCall(Call call) {
		this.line.always(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLeases> result = call.start(this.locks, requests(3));
		awaitSent(Operation.ACQUIRE, 3);
		Thread closer = new Thread(this.locks::close);
		closer.start();
		assertFails(result, LockShutdownException.class);
		this.line.deliver();
		await(() -> !closer.isAlive());
		assertThat(this.registries.store.size()).isZero();
	}

	private static List<LockRequest> requests(int number) {
		return IntStream.range(0, number)
			.mapToObj((i) -> LockRequest.of("stock", 1000 + i).withOptions(PATIENT))
			.toList();
	}

	private static List<LockRequest> tryOnce(List<LockRequest> requests) {
		return requests.stream().map((request) -> request.waitTime(Duration.ZERO)).toList();
	}

	/** Ends a round trip once the given total number of commands has been sent. */
	private void respondTo(Operation operation, int total) {
		awaitSent(operation, total);
		this.line.deliver();
	}

	private void awaitSent(Operation operation, int total) {
		// A command is counted before its response is held back.
		await(() -> this.line.count(operation) >= total && this.line.isSettled());
		assertThat(this.line.count(operation)).isEqualTo(total);
	}

	private static void await(Callable<Boolean> condition) {
		Awaitility.await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2)).atMost(LONG).until(condition);
	}

	private static LockLeases granted(CompletableFuture<? extends LockLeases> result) {
		return result.orTimeout(1, TimeUnit.MINUTES).join();
	}

	private static void assertFails(CompletableFuture<LockLeases> result, Class<? extends Throwable> type) {
		assertThat(result).failsWithin(LONG).withThrowableThat().withCauseInstanceOf(type);
	}

	enum Call {

		BLOCKING, ASYNCHRONOUS;

		CompletableFuture<LockLeases> start(DefaultLockRegistry locks, List<LockRequest> requests) {
			if (this == ASYNCHRONOUS) {
				return locks.acquireAllAsync(requests).toCompletableFuture();
			}
			return CompletableFuture.supplyAsync(() -> {
				LockLeases leases = locks.acquireAll(requests);
				leases.all().forEach(LockLease::detach);
				return leases;
			}, (task) -> new Thread(task).start());
		}

	}

	private final class Events implements LockListener {

		@Override
		public void waitStarted(LockRequest request) {
			BatchTests.this.events.add("waits " + request.key().value());
		}

		@Override
		public void acquired(LockLease lease, Duration waited) {
			BatchTests.this.events.add("acquired " + lease.key().value());
		}

		@Override
		public void notAcquired(LockRequest request, DistributedLockException failure, Duration waited) {
			BatchTests.this.events.add("refused " + request.key().value());
		}

		@Override
		public void ended(LockLease lease, Duration held, Outcome outcome) {
			BatchTests.this.events.add("ended " + lease.key().value());
		}

	}

}
