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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.Ticker;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a wait time limits the wait for a holder, and not the time that the store
 * has for its first response.
 */
class FirstResponseTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final Duration SLOW = Duration.ofMillis(300);

	private static final Duration WAIT = Duration.ofMillis(5);

	private static final LockRequest ORDER = LockRequest.of("orders", 42).waitTime(WAIT);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockStore store = this.registries.store;

	private final FaultyStore line = this.registries.line;

	private final DefaultLockRegistry registry = this.registries.create((builder) -> builder.commandTimeout(TIMEOUT));

	private final DefaultLockRegistry elsewhere = this.registries.create(this.store,
			(builder) -> builder.instance("elsewhere"));

	private CompletableFuture<LockLease> call(LockRequest request) {
		return this.registry.acquireAsync(request).toCompletableFuture();
	}

	@ParameterizedTest
	@EnumSource(Mode.class)
	void uncontendedLockIsGrantedHoweverShortTheWaitTimeIs(Mode mode) {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLease> call = call(mode.of(ORDER));
		this.time.advance(SLOW);
		assertThat(call).isNotDone();
		this.line.deliver();
		assertThat(call).succeedsWithin(PATIENCE).matches(LockLease::isValid);
		call.join().close();
	}

	@Test
	void blockingCallerAlsoWaitsForTheFirstResponse() throws Exception {
		CountDownLatch leaving = new CountDownLatch(1);
		// A thread waits in real time, so the end of its wait time is planned here.
		DefaultLockRegistry blocking = this.registries
			.create((builder) -> builder.commandTimeout(TIMEOUT).ticker(new Timeline() {

				@Override
				public long nanos() {
					return FirstResponseTests.this.time.nanos();
				}

				@Override
				public Runnable after(long delayNanos, Runnable task) {
					return FirstResponseTests.this.time.after(delayNanos, task);
				}

				@Override
				public boolean await(CompletableFuture<?> result, long nanos) throws InterruptedException {
					if (nanos <= ORDER.options().waitTime().toNanos()) {
						FirstResponseTests.this.time.advance(Duration.ofNanos(nanos));
						return result.isDone();
					}
					leaving.countDown();
					return Timeline.super.await(result, PATIENCE.toNanos());
				}

			}));
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<Boolean> valid = CompletableFuture.supplyAsync(() -> {
			try (LockLease lease = blocking.acquire(ORDER)) {
				return lease.isValid();
			}
		});
		assertThat(leaving.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).as("it stays after its wait time").isTrue();
		this.line.deliver();
		assertThat(valid).succeedsWithin(PATIENCE).isEqualTo(true);
	}

	@ParameterizedTest
	@EnumSource(Mode.class)
	void uncontendedLockIsGrantedToACallerThatIsPausedBeforeItJoinsTheLine(Mode mode) {
		AtomicInteger readings = new AtomicInteger();
		DefaultLockRegistry pausing = this.registries
			.create((builder) -> builder.commandTimeout(TIMEOUT).ticker(this.time.with(() -> {
				long now = this.time.nanos();
				if (readings.getAndIncrement() == 0) {
					// The wait time has begun, and ends before its caller continues.
					this.time.advance(WAIT);
				}
				return now;
			})));
		CompletableFuture<LockLease> call = pausing.acquireAsync(mode.of(ORDER)).toCompletableFuture();
		assertThat(call).succeedsWithin(PATIENCE).matches(LockLease::isValid);
		call.join().close();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4 })
	void pauseAtTheEndOfTheWaitTimeCostsAtMostAnotherCommandTimeout(int reading) {
		AtomicInteger readings = new AtomicInteger(Integer.MIN_VALUE);
		Ticker clock = () -> this.time.nanos() + ((readings.incrementAndGet() >= reading) ? TIMEOUT.toNanos() : 0);
		DefaultLockRegistry pausing = this.registries
			.create((builder) -> builder.commandTimeout(TIMEOUT).ticker(this.time.with(clock)));
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLease> call = pausing.acquireAsync(ORDER).toCompletableFuture();
		readings.set(0);
		this.time.advance(TIMEOUT.multipliedBy(2));
		assertThat(call).failsWithin(PATIENCE)
			.withThrowableOfType(ExecutionException.class)
			.havingCause()
			.isInstanceOf(LockStoreException.class);
	}

	@ParameterizedTest
	@EnumSource(Mode.class)
	void lateDenialEndsTheCall(Mode mode) {
		LockLease held = Registries.granted(this.elsewhere.acquireAsync(ORDER));
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLease> call = call(mode.of(ORDER));
		this.time.advance(SLOW);
		assertThat(call).isNotDone();
		this.line.deliver();
		assertThat(busy(call).holder()).map(LockHolder::instance).contains("elsewhere");
		assertThat(this.line.count(Operation.ACQUIRE)).isOne();
		held.close();
	}

	@Test
	void callerLeavesAtTheEndOfItsWaitTimeOnceItKnowsThatTheLockIsHeld() {
		LockLease held = Registries.granted(this.elsewhere.acquireAsync(ORDER));
		CompletableFuture<LockLease> call = call(ORDER);
		// The responses to its next attempts do not matter anymore.
		this.line.always(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		this.time.advance(Duration.ofMillis(4));
		assertThat(call).isNotDone();
		this.time.advance(Duration.ofMillis(1));
		assertThat(busy(call).holder()).map(LockHolder::instance).contains("elsewhere");
		held.close();
	}

	@Test
	void callerBehindAnotherOneOfItsInstanceLeavesAtTheEndOfItsWaitTime() {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLease> first = call(ORDER);
		CompletableFuture<LockLease> second = call(ORDER);
		this.time.advance(Duration.ofMillis(5));
		busy(second);
		assertThat(first).isNotDone();
		this.line.deliver();
		assertThat(first).succeedsWithin(PATIENCE);
		first.join().close();
	}

	@Test
	void lockThatIsBeingReleasedCountsAsAvailable() {
		LockLease before = Registries.granted(call(ORDER));
		this.line.next(Operation.RELEASE, Fault.REPLY_HELD_BACK);
		CompletableFuture<Void> released = before.closeAsync().toCompletableFuture();
		CompletableFuture<LockLease> next = call(ORDER);
		this.time.advance(SLOW);
		assertThat(next).isNotDone();
		this.line.deliver();
		assertThat(next).succeedsWithin(PATIENCE);
		assertThat(released).succeedsWithin(PATIENCE);
		next.join().close();
	}

	@ParameterizedTest
	@EnumSource(Mode.class)
	void unresponsiveStoreIsReportedAfterTheCommandTimeout(Mode mode) {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLease> call = call(mode.of(ORDER));
		this.time.advance(TIMEOUT.minusMillis(1));
		assertThat(call).isNotDone();
		this.time.advance(Duration.ofMillis(1));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> call.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join())
			.havingCause()
			.isInstanceOf(LockStoreException.class)
			.withMessageContaining("did not answer (waited 2s)");
	}

	@Test
	void failureAfterTheWaitTimeIsReportedWithItsCause() {
		this.line.next(Operation.ACQUIRE, Fault.REFUSED);
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> call(ORDER).orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join())
			.havingCause()
			.isInstanceOf(LockStoreException.class)
			.withMessageContaining("refused by test");
	}

	@Test
	void callerThatCancelsBeforeTheFirstResponseLeavesNothingLocked() {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLease> call = call(ORDER);
		this.time.advance(SLOW);
		call.cancel(false);
		this.line.deliver();
		assertThat(this.store.size()).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "5, 1", "0, 2" })
	void eachOfSeveralLocksGetsItsFirstResponse(int waitTime, int roundTrips) {
		List<LockRequest> requests = List.of(ORDER, LockRequest.of("stock", 1).waitTime(Duration.ofMillis(waitTime)));
		this.line.always(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLeases> call = this.registry.acquireAllAsync(requests).toCompletableFuture();
		for (int answers = 0; answers < roundTrips; answers++) {
			Awaitility.await("the next attempt").until(this.line::isHoldingBack);
			this.time.advance(SLOW);
			assertThat(call).isNotDone();
			this.line.deliver();
		}
		assertThat(call).succeedsWithin(PATIENCE);
		call.join().close();
	}

	private static LockBusyException busy(CompletableFuture<LockLease> call) {
		return (LockBusyException) call.handle((lease, failure) -> failure)
			.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
			.join();
	}

	/** The kinds of requests, which wait in different ways. */
	enum Mode {

		PLAIN, TRIED_ONCE, FAIR, SHARED, PERMITS;

		private LockRequest of(LockRequest request) {
			return switch (this) {
				case PLAIN -> request;
				case TRIED_ONCE -> request.waitTime(Duration.ZERO);
				case FAIR -> request.fair(true);
				case SHARED -> request.shared();
				case PERMITS -> request.permits(1);
			};
		}

	}

}
