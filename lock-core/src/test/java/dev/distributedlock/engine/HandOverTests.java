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
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for the hand-over of a lock within a JVM. The comments name the correctness
 * conditions of lock cohorting that each test covers.
 */
class HandOverTests {

	private static final Duration LEASE = Duration.ofSeconds(30);

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final LockRequest ORDER = LockRequest.of("orders", 1)
		.waitTime(Duration.ofSeconds(60))
		.leaseTime(LEASE);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockStore store = this.registries.store;

	private final FaultyStore line = this.registries.line;

	private DefaultLockRegistry registry = registry(32, Duration.ofMillis(10));

	private final DefaultLockRegistry other = registry(32, Duration.ofMillis(10));

	@Test
	void waitersGetTheLockInTheirOrderWithoutTheStore() {
		LockLease first = acquire(ORDER);
		List<CompletableFuture<LockLease>> waiters = waiters(5);
		first.close();
		long commands = this.line.log().size();
		long token = 0;
		for (CompletableFuture<LockLease> waiter : waiters) {
			LockLease lease = Registries.granted(waiter);
			assertThat(lease.isValid()).isTrue();
			assertThat(lease.token()).as("a token of its own").isGreaterThan(token);
			token = lease.token();
			if (waiters.indexOf(waiter) < 4) {
				assertThat(waiters.subList(waiters.indexOf(waiter) + 1, 5)).noneMatch(CompletableFuture::isDone);
				lease.close();
			}
		}
		assertThat(this.line.log().size()).as("commands for four hand-overs").isEqualTo(commands);
		Registries.granted(waiters.get(4)).close();
		assertThat(this.store.size()).isZero();
	}

	@Test
	void tokensOfTheNextGrantAreLargerThanAllThatWereHandedOut() {
		LockLease first = acquire(ORDER);
		List<CompletableFuture<LockLease>> waiters = waiters(3);
		first.close();
		waiters.forEach((waiter) -> Registries.granted(waiter).close());
		LockLease elsewhere = this.other.acquire(ORDER);
		assertThat(elsewhere.token()).isGreaterThan(Registries.granted(waiters.get(2)).token());
		elsewhere.close();
	}

	@Test
	void otherInstancesGetTheirTurnAfterTheMaximumNumberOfHandOvers() {
		this.registry.close();
		this.registry = registry(3, Duration.ofMillis(10));
		LockLease first = acquire(ORDER);
		List<CompletableFuture<LockLease>> waiters = waiters(8);
		CompletableFuture<LockLease> elsewhere = this.other.acquireAsync(ORDER).toCompletableFuture();
		first.close();
		for (CompletableFuture<LockLease> waiter : waiters.subList(0, 3)) {
			assertThat(this.other.held()).isEmpty();
			Registries.granted(waiter).close();
		}
		Registries.granted(elsewhere).close();
		waiters.subList(3, 8).forEach((waiter) -> Registries.granted(waiter).close());
	}

	@Test
	void timeEndsThePasses() {
		LockLease first = acquire(ORDER);
		List<CompletableFuture<LockLease>> waiters = waiters(2);
		this.time.advance(Duration.ofMillis(10));
		first.close();
		assertThat(this.line.count(Operation.EXCHANGE)).isOne();
		waiters.forEach((waiter) -> Registries.granted(waiter).close());
	}

	@Test
	void timeThatOverflowsALongInNanosecondsIsUnlimited() {
		this.registry.close();
		this.registry = registry(32, ChronoUnit.FOREVER.getDuration());
		LockLease first = acquire(ORDER);
		CompletableFuture<LockLease> waiter = queue(ORDER);
		this.time.advance(Duration.ofSeconds(1));
		first.close();
		Registries.granted(waiter).close();
		assertThat(this.line.count(Operation.EXCHANGE)).isZero();
	}

	@Test
	void withoutHandOversEachGrantComesFromTheStore() {
		this.registry.close();
		this.registry = registry(0, Duration.ofMillis(10));
		LockLease first = acquire(ORDER);
		List<CompletableFuture<LockLease>> waiters = waiters(3);
		first.close();
		waiters.forEach((waiter) -> Registries.granted(waiter).close());
		assertThat(this.line.count(Operation.EXCHANGE)).isEqualTo(3);
	}

	@Test
	void leaseThatIsMostlyUsedUpIsNotHandedOver() {
		this.registry.close();
		this.registry = registry(32, Duration.ofHours(1));
		LockLease first = acquire(ORDER.renew(false));
		CompletableFuture<LockLease> waiter = this.registry.acquireAsync(ORDER.renew(false)).toCompletableFuture();
		this.time.advance(Duration.ofSeconds(4));
		first.close();
		assertThat(Registries.granted(waiter).remaining()).isGreaterThan(Duration.ofSeconds(29));
		Registries.granted(waiter).close();
	}

	/** Otherwise, others would wait for the longer lease if the next holder dies. */
	@Test
	void leaseThatIsLongerThanThatOfTheNextHolderIsNotHandedOver() {
		Duration brief = Duration.ofSeconds(5);
		LockLease first = acquire(ORDER);
		CompletableFuture<LockLease> waiter = queue(ORDER.leaseTime(brief));
		first.close();
		LockLease second = Registries.granted(waiter);
		assertThat(second.remaining()).isLessThanOrEqualTo(brief);
		second.close();
	}

	@Test
	void holdWhoseRenewalFailsIsNotHandedOver() {
		this.registry.close();
		this.registry = registry(32, Duration.ofHours(1));
		LockLease first = acquire(ORDER);
		CompletableFuture<LockLease> waiter = waiters(1).get(0);
		this.line.always(Operation.RENEW, Fault.REQUEST_LOST);
		this.time.advance(Duration.ofSeconds(11));
		this.line.heal();
		first.close();
		assertThat(this.line.count(Operation.EXCHANGE)).isOne();
		Registries.granted(waiter).close();
	}

	@Test
	void expiredHoldIsNotHandedOver() {
		LockLease first = acquire(ORDER.renew(false));
		CompletableFuture<LockLease> waiter = waiters(1).get(0);
		this.time.stall(LEASE);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(first::close);
		this.time.advance(Duration.ofSeconds(3));
		assertThat(Registries.granted(waiter).token()).as("a grant of its own").isGreaterThan(first.token() + 32);
		Registries.granted(waiter).close();
	}

	@Test
	void waiterThatGaveUpIsSkipped() {
		LockLease first = acquire(ORDER);
		List<CompletableFuture<LockLease>> waiters = waiters(3);
		waiters.get(0).cancel(false);
		CompletableFuture<LockLease> impatient = this.registry.acquireAsync(ORDER.waitTime(Duration.ofMillis(1)))
			.toCompletableFuture();
		this.time.advance(Duration.ofMillis(2));
		assertThat(impatient).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(LockBusyException.class);
		first.close();
		Registries.granted(waiters.get(1)).close();
		Registries.granted(waiters.get(2)).close();
	}

	@Test
	void onlyTheNewHolderIsNotifiedOfALoss() {
		LockLease first = acquire(ORDER);
		CompletableFuture<LockLease> waiter = waiters(1).get(0);
		List<Reason> toldFirst = new CopyOnWriteArrayList<>();
		List<Reason> toldSecond = new CopyOnWriteArrayList<>();
		first.onLost((loss) -> toldFirst.add(loss.reason()));
		first.close();
		LockLease second = Registries.granted(waiter);
		second.onLost((loss) -> toldSecond.add(loss.reason()));
		this.store.clear();
		this.time.advance(Duration.ofSeconds(11));
		Awaitility.await("listeners run on a thread of their own")
			.atMost(PATIENCE)
			.untilAsserted(() -> assertThat(toldSecond).containsExactly(Reason.NOT_HELD));
		assertThat(toldFirst).isEmpty();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(second::close);
	}

	@Test
	void handedOverLeaseIsRenewedForItsNewHolder() {
		LockLease first = acquire(ORDER.renew(false));
		CompletableFuture<LockLease> waiter = waiters(1).get(0);
		first.close();
		LockLease second = Registries.granted(waiter);
		this.time.advance(Duration.ofSeconds(90));
		assertThat(second.isValid()).isTrue();
		second.close();
	}

	@Test
	void closingTheOldLeaseAgainDoesNothingToTheNewHolder() {
		LockLease first = acquire(ORDER);
		CompletableFuture<LockLease> waiter = waiters(1).get(0);
		first.close();
		first.close();
		assertThat(first.isValid()).isFalse();
		assertThat(Registries.granted(waiter).isValid()).isTrue();
		Registries.granted(waiter).close();
	}

	@Test
	void nestedLeaseIsHandedOverByTheLastCloseOnly() {
		LockLease outer = acquire(ORDER);
		CompletableFuture<LockLease> waiter = queue(ORDER);
		LockLease inner;
		try (LockContext.Scope scope = LockContext.attach(outer)) {
			inner = this.registry.acquire(ORDER);
		}
		outer.close();
		assertThat(waiter).isNotDone();
		inner.close();
		Registries.granted(waiter).close();
	}

	@Test
	void closingRegistryHandsNothingOver() {
		LockLease first = acquire(ORDER);
		List<CompletableFuture<LockLease>> waiters = waiters(2);
		this.registry.engine().locks().close();
		first.close();
		assertThat(this.store.size()).isZero();
		assertThat(waiters).noneMatch(CompletableFuture::isDone);
		this.registry.close();
		assertThat(waiters).allSatisfy((waiter) -> assertThat(waiter).failsWithin(PATIENCE));
	}

	@Test
	void attemptThatArrivesAfterTheReleaseIsUndone() {
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_LATE);
		CompletableFuture<LockLease> lease = queue(ORDER);
		this.time.advance(Duration.ofSeconds(1));
		Registries.granted(lease).close();
		this.line.deliver();
		assertThat(this.store.size()).as("locked for nobody").isOne();
		this.time.advance(Duration.ofSeconds(5));
		assertThat(this.store.size()).isZero();
	}

	@Test
	void attemptThatArrivesAfterAnotherWasUndoneIsUndone() {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_LOST, Fault.REQUEST_LATE);
		this.line.always(Operation.ACQUIRE, Fault.REQUEST_LOST);
		CompletableFuture<LockLease> lease = queue(ORDER.waitTime(Duration.ofMillis(100)));
		this.time.advance(Duration.ofMillis(200));
		assertThat(lease).failsWithin(PATIENCE);
		assertThat(this.store.size()).as("the first attempt was undone").isZero();
		this.line.deliver();
		assertThat(this.store.size()).as("locked for nobody").isOne();
		this.time.advance(Duration.ofSeconds(5));
		assertThat(this.store.size()).isZero();
	}

	@Test
	void lossDetectedByThePreviousHoldersRenewalIsReportedToTheCurrentHolder() {
		this.registry.close();
		this.registry = registry(32, Duration.ofMinutes(1));
		LockLease first = acquire(ORDER);
		CompletableFuture<LockLease> waiter = waiters(1).get(0);
		this.line.next(Operation.RENEW, Fault.REQUEST_HELD_BACK);
		// The retry succeeds, so that enough of the lease is left for a hand-over.
		this.time.advance(Duration.ofSeconds(15));
		first.close();
		LockLease second = Registries.granted(waiter);
		this.store.clear();
		this.line.deliver();
		assertThat(second.isValid()).isFalse();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(second::close);
	}

	@Test
	void receiverWithALongerLeaseStartsWithAllOfIt() {
		LockLease first = acquire(ORDER.leaseTime(Duration.ofSeconds(20)));
		CompletableFuture<LockLease> waiter = waiters(1).get(0);
		first.close();
		try (LockLease second = Registries.granted(waiter)) {
			assertThat(second.remaining()).isGreaterThan(LEASE.minusSeconds(1));
		}
	}

	@Test
	void handOverDoesNotPostponeTheRenewal() {
		this.registry.close();
		this.registry = registry(32, Duration.ofMinutes(1));
		LockLease first = acquire(ORDER);
		CompletableFuture<LockLease> waiter = waiters(1).get(0);
		this.time.advance(Duration.ofSeconds(2));
		first.close();
		try (LockLease second = Registries.granted(waiter)) {
			this.time.advance(Duration.ofSeconds(9));
			assertThat(second.remaining()).isGreaterThan(LEASE.minusSeconds(2));
		}
	}

	@Test
	void invalidBoundsAreRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> registry(-1, Duration.ofMillis(1)))
			.withMessageContaining("'maxPasses' must be between 0 and 1000 but was -1");
		assertThatIllegalArgumentException().isThrownBy(() -> registry(1, Duration.ZERO))
			.withMessageContaining("'maxTime' must be positive");
	}

	private DefaultLockRegistry registry(int maxPasses, Duration maxTime) {
		return this.registries.create((builder) -> builder.handOver(maxPasses, maxTime));
	}

	private LockLease acquire(LockRequest request) {
		return Registries.granted(this.registry.acquireAsync(request).toCompletableFuture());
	}

	private List<CompletableFuture<LockLease>> waiters(int count) {
		return IntStream.range(0, count).mapToObj((i) -> queue(ORDER)).toList();
	}

	private CompletableFuture<LockLease> queue(LockRequest request) {
		return this.registry.acquireAsync(request).toCompletableFuture();
	}

}
