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

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.StoreListener.Grant;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for acquisitions that a store grants from its queue.
 */
class QueuedAcquisitionTests extends QueueOfRegistries {

	QueuedAcquisitionTests() {
		super(Duration.ofMillis(10));
	}

	@Test
	void grantFromTheQueueIsConfirmedWithOneRenewalBeforeTheCallerGetsIt() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> waiter = acquire(this.there);
		int commands = this.line.log().size();
		this.line.next(Operation.RENEW, Fault.REPLY_HELD_BACK);
		first.close();
		assertThat(this.there.waiting()).hasSize(1);
		this.time.advance(Duration.ofSeconds(1));
		this.line.deliver();
		LockLease second = Registries.granted(waiter);
		assertThat(second.token()).isGreaterThan(first.token());
		assertThat(second.remaining()).as("counted from the sending")
			.isBetween(Duration.ofSeconds(28), Duration.ofSeconds(29));
		this.time.advance(Duration.ofSeconds(25));
		assertThat(this.line.log().stream().skip(commands)).containsExactly("RELEASE", "RENEW");
		second.close();
	}

	@Test
	void confirmationIsRetriedUntilTheStoreResponds() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> waiter = acquire(this.there);
		this.line.next(Operation.RENEW, Fault.REQUEST_LOST, Fault.REPLY_LOST);
		first.close();
		assertThat(this.there.waiting()).hasSize(1);
		this.time.advance(Duration.ofMillis(400));
		assertThat(Registries.granted(waiter).remaining()).isGreaterThan(Duration.ofSeconds(29));
		Registries.granted(waiter).close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void callerWaitsAgainIfItsGrantEndsBeforeTheConfirmation(boolean fair) {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> waiter = this.there.acquireAsync(ORDER.fair(fair)).toCompletableFuture();
		this.line.next(Operation.RENEW, Fault.REQUEST_HELD_BACK);
		first.close();
		this.time.advance(Duration.ofSeconds(4));
		LockLease other = Registries.granted(acquire(this.here));
		this.line.deliver();
		Awaitility.await("a holder and a waiter").until(() -> this.store.size() == 2);
		other.close();
		assertThat(Registries.granted(waiter).token()).isGreaterThan(other.token());
		Registries.granted(waiter).close();
	}

	@ParameterizedTest
	@EnumSource
	void callerWhoseWaitEndsDuringTheConfirmationLeavesNothingLocked(Fault fault) {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> waiter = this.there.acquireAsync(ORDER.waitTime(Duration.ofMillis(100)))
			.toCompletableFuture();
		this.line.always(Operation.RENEW, fault);
		first.close();
		this.time.advance(Duration.ofMillis(101));
		assertThat(waiter).failsWithin(PATIENCE)
			.withThrowableThat()
			.withCauseInstanceOf(DistributedLockException.class);
		this.line.deliver();
		assertThat(this.store.size()).isZero();
	}

	@Test
	void nextCallerInheritsAConfirmation() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> waiter = acquire(this.there);
		CompletableFuture<LockLease> next = acquire(this.there);
		this.line.next(Operation.RENEW, Fault.REPLY_HELD_BACK);
		first.close();
		waiter.cancel(false);
		this.line.deliver();
		assertThat(Registries.granted(next).remaining()).isGreaterThan(Duration.ofSeconds(29));
		Registries.granted(next).close();
	}

	@Test
	void lateAttemptThatReacquiresAfterDataLossNotifiesTheStaleHolder() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> waiter = acquire(this.there);
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_HELD_BACK);
		this.time.advance(Duration.ofMillis(1001));
		first.close();
		LockLease stale = Registries.granted(waiter);
		this.store.clear();
		Registries.granted(acquire(this.here)).close();
		this.line.deliver();
		assertThat(stale.isValid()).isFalse();
		assertThat(this.store.size()).as("locked for nobody").isZero();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(stale::close);
	}

	@Test
	void confirmationCountsForTheReceiverOfAHandOver() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> ahead = acquire(this.there);
		CompletableFuture<LockLease> behind = acquire(this.there);
		// A grant with tokens for other callers, as there was a waiter when it was
		// requested.
		first.close();
		Registries.granted(ahead).close();
		CompletableFuture<LockLease> last = acquire(this.there);
		this.time.advance(Duration.ofMillis(200));
		assertThat(Registries.granted(behind).remaining()).isGreaterThan(Duration.ofSeconds(29));
		Registries.granted(behind).close();
		Registries.granted(last).close();
	}

	@Test
	void lostMessageOfAGrantCostsAPollAtMost() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> waiter = acquire(this.there);
		this.line.dropSignals();
		first.close();
		assertThat(waiter).isNotDone();
		this.time.advance(Duration.ofSeconds(1));
		assertThat(Registries.granted(waiter).remaining()).as("an attempt confirms it")
			.isGreaterThan(Duration.ofSeconds(28));
		Registries.granted(waiter).close();
	}

	@Test
	void messageOfAGrantThatHasEndedIsNotTrusted() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> waiter = acquire(this.there);
		this.line.holdSignalsBack();
		this.line.always(Operation.ACQUIRE, Fault.REQUEST_LOST);
		first.close();
		this.time.advance(Duration.ofSeconds(4));
		// The grant has ended unnoticed, and another caller holds the lock.
		AcquireCommand stranger = new AcquireCommand(ORDER.key(), "stranger", "elsewhere", Duration.ofSeconds(20),
				false);
		assertThat(this.store.acquire(stranger).toCompletableFuture().join()).isInstanceOf(Acquired.class);
		this.line.heal();
		this.time.advance(Duration.ofSeconds(2));
		this.line.deliver();
		assertThat(waiter).isNotDone();
		this.store.release(ORDER.key(), "stranger");
		this.line.deliver();
		this.time.advance(Duration.ofSeconds(1));
		Registries.granted(waiter).close();
	}

	@Test
	void lateMessageCostsNothingOfTheLease() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> waiter = acquire(this.there);
		this.line.holdSignalsBack();
		this.line.always(Operation.ACQUIRE, Fault.REQUEST_LOST);
		first.close();
		this.time.stall(Duration.ofMillis(2500));
		this.line.heal();
		this.line.deliver();
		assertThat(Registries.granted(waiter).remaining()).isGreaterThan(Duration.ofSeconds(29));
		Registries.granted(waiter).close();
	}

	@Test
	void responsesAndMessagesAfterTheGrantChangeNothing() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> waiter = acquire(this.there);
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		this.time.advance(Duration.ofSeconds(1));
		first.close();
		LockLease second = Registries.granted(waiter);
		this.line.deliver();
		this.time.advance(Duration.ofSeconds(1));
		assertThat(second.isValid()).isTrue();
		assertThat(this.store.holder(ORDER.key()).toCompletableFuture().join()).isPresent();
		second.close();
	}

	@Test
	void attemptThatArrivesLongAfterTheReleaseIsUndone() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> waiter = acquire(this.there);
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_HELD_BACK);
		this.time.advance(Duration.ofSeconds(1));
		first.close();
		Registries.granted(waiter).close();
		this.time.advance(Duration.ofSeconds(10));
		assertThat(this.store.size()).isZero();
		this.line.deliver();
		assertThat(this.store.size()).isZero();
	}

	@Test
	void attemptThatCompletesWhileTheReleaseIsInFlightIsUndone() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> waiter = acquire(this.there);
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_HELD_BACK);
		this.time.advance(Duration.ofSeconds(1));
		first.close();
		LockLease second = Registries.granted(waiter);
		this.line.next(Operation.RELEASE, Fault.REPLY_HELD_BACK);
		CompletableFuture<Void> closed = second.closeAsync().toCompletableFuture();
		assertThat(this.store.size()).isZero();
		// The attempt acquires the lock again, and its response arrives before that of
		// the release.
		this.line.deliver();
		assertThat(this.store.size()).as("locked for nobody").isZero();
		assertThat(closed).succeedsWithin(PATIENCE);
	}

	@Test
	void waiterThatTimesOutLeavesTheQueue() {
		LockLease first = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> impatient = this.there.acquireAsync(ORDER.waitTime(Duration.ofMillis(100)))
			.toCompletableFuture();
		assertThat(this.store.size()).as("a holder and a waiter").isEqualTo(2);
		this.time.advance(Duration.ofMillis(101));
		assertThat(impatient).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(LockBusyException.class);
		assertThat(this.store.size()).isOne();
		first.close();
		assertThat(this.store.size()).isZero();
	}

	@Test
	void unwantedGrantIsReleased() {
		LockLease first = Registries.granted(acquire(this.here));
		this.line.next(Operation.RELEASE, Fault.REQUEST_HELD_BACK);
		CompletableFuture<LockLease> cancelled = acquire(this.there);
		CompletableFuture<LockLease> waiter = acquire(this.strict);
		cancelled.cancel(false);
		first.close();
		Registries.granted(waiter).close();
	}

	@Test
	void grantForAnotherRegistryOfTheStoreIsLeftAlone() {
		LockLease first = Registries.granted(acquire(this.here));
		acquire(this.there).cancel(false);
		long releases = this.line.count(Operation.RELEASE);
		this.line.tell(new Grant(ORDER.key(), "somebody-else", new Acquired(1, 1), Duration.ofSeconds(3)));
		assertThat(this.line.count(Operation.RELEASE)).isEqualTo(releases);
		first.close();
	}

	@Test
	void strictOrderCostsOneCommandForEachReleaseAndOneForEachGrantFromTheQueue() {
		LockLease before = Registries.granted(acquire(this.here));
		CompletableFuture<LockLease> subscribes = acquire(this.strict);
		before.close();
		Registries.granted(subscribes).close();
		LockLease first = Registries.granted(acquire(this.strict));
		List<CompletableFuture<LockLease>> waiters = List.of(acquire(this.strict), acquire(this.here),
				acquire(this.strict));
		long commands = this.line.log().size();
		first.close();
		Registries.granted(waiters.get(1)).close();
		Registries.granted(waiters.get(0)).close();
		Registries.granted(waiters.get(2)).close();
		assertThat(this.line.log()).hasSize((int) commands + 4 + 2);
	}

	@Test
	void exchangeWhoseResponseIsLostIsRepairedForBoth() {
		LockLease first = Registries.granted(acquire(this.strict));
		CompletableFuture<LockLease> waiter = acquire(this.strict);
		this.line.next(Operation.EXCHANGE, Fault.REPLY_LOST);
		first.close();
		this.time.advance(Duration.ofSeconds(1));
		LockLease second = Registries.granted(waiter);
		assertThat(second.isValid()).isTrue();
		this.time.advance(Duration.ofSeconds(5));
		assertThat(second.isValid()).isTrue();
		second.close();
	}

	@Test
	void exchangeThatDoesNotReachTheStoreIsRepairedForBoth() {
		LockLease first = Registries.granted(acquire(this.strict));
		CompletableFuture<LockLease> waiter = acquire(this.strict);
		this.line.next(Operation.EXCHANGE, Fault.REQUEST_LOST);
		first.close();
		this.time.advance(Duration.ofSeconds(1));
		Registries.granted(waiter).close();
	}

}
