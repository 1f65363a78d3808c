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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.internal.call.LeaseEnding;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for the minimum hold time: the lock stays held for that time, whatever its holder
 * does.
 */
class LeastHoldTests {

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final LockRequest ORDER = LockRequest.of("orders", 1)
		.waitTime(Duration.ofMinutes(10))
		.leaseTime(Duration.ofSeconds(30));

	private static final LockRequest MINUTE = ORDER.holdAtLeast(Duration.ofMinutes(1));

	private static final LockRequest NOW = ORDER.waitTime(Duration.ZERO);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockStore memory = this.registries.store;

	private final FaultyStore store = this.registries.line;

	private final DefaultLockRegistry here = this.registries.create();

	private final DefaultLockRegistry there = this.registries.create();

	@Test
	void lockStaysHeldForOthersAndForItsOwnInstanceUntilTheHoldTimeElapses() {
		Registries.granted(acquire(this.here, MINUTE)).close();
		assertThat(this.here.held()).as("held by nobody").isEmpty();
		this.time.advance(Duration.ofSeconds(59));
		assertThat(this.here.tryAcquire(NOW)).isEmpty();
		assertThat(this.there.tryAcquire(NOW)).isEmpty();
		this.time.advance(Duration.ofSeconds(1));
		assertThat(this.memory.size()).isZero();
		Registries.granted(acquire(this.there, ORDER)).close();
	}

	@Test
	void holderDoesNotWaitAndReleasesOnlyWhenTheHoldTimeElapses() {
		LockLease lease = Registries.granted(acquire(this.here, MINUTE));
		this.time.advance(Duration.ofSeconds(5));
		lease.close();
		assertThat(this.store.log()).containsExactly("ACQUIRE", "SHORTEN");
		this.time.advance(Duration.ofSeconds(54));
		assertThat(this.store.log()).as("neither renewed nor released").containsExactly("ACQUIRE", "SHORTEN");
		this.time.advance(Duration.ofSeconds(1));
		assertThat(this.store.count(Operation.RELEASE)).isOne();
	}

	@Test
	void lockThatWasHeldForLongerIsFreeImmediately() {
		LockLease lease = Registries.granted(acquire(this.here, MINUTE));
		this.time.advance(Duration.ofSeconds(70));
		lease.close();
		assertThat(this.memory.size()).isZero();
	}

	@Test
	void waiterOfTheSameInstanceGetsItWhenTheHoldTimeElapses() {
		LockLease lease = Registries.granted(acquire(this.here, MINUTE));
		CompletableFuture<LockLease> waiter = acquire(this.here, ORDER);
		lease.close();
		this.time.advance(Duration.ofSeconds(59));
		assertThat(waiter).as("not handed on before").isNotDone();
		this.time.advance(Duration.ofSeconds(1));
		LockLease next = Registries.granted(waiter);
		assertThat(next.token()).isGreaterThan(lease.token());
		next.close();
	}

	@Test
	void waiterOfAnotherInstanceGetsItWhenTheHoldTimeElapses() {
		Registries.granted(acquire(this.here, MINUTE)).close();
		CompletableFuture<LockLease> waiter = acquire(this.there, ORDER);
		this.time.advance(Duration.ofSeconds(59));
		assertThat(waiter).isNotDone();
		this.time.advance(Duration.ofSeconds(2));
		Registries.granted(waiter).close();
	}

	@Test
	void grantThatExpiresTooSoonIsNotHandedOverToACallerWithAMinimumHoldTime() {
		LockLease lease = Registries.granted(acquire(this.here, ORDER));
		CompletableFuture<LockLease> waiter = acquire(this.here, MINUTE);
		lease.close();
		Registries.granted(waiter).close();
		assertThat(this.store.log()).as("a grant of its own").containsExactly("ACQUIRE", "EXCHANGE", "SHORTEN");
		this.time.advance(Duration.ofSeconds(59));
		assertThat(this.there.tryAcquire(NOW)).isEmpty();
	}

	@Test
	void minimumHoldTimeAlsoAppliesToADeadHolder() {
		LockLease dead = Registries.granted(acquire(this.here, MINUTE));
		// A dead process renews nothing, so its commands are lost.
		this.store.always(Operation.RENEW, FaultyStore.Fault.REQUEST_LOST);
		this.time.advance(Duration.ofSeconds(59));
		assertThat(this.there.tryAcquire(NOW)).isEmpty();
		this.time.advance(Duration.ofSeconds(2));
		Registries.granted(acquire(this.there, ORDER)).close();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(dead::close);
	}

	@Test
	void shutdownLeavesTheLockInTheStore() {
		Registries.granted(acquire(this.here, MINUTE)).close();
		CompletableFuture<LockLease> waiter = acquire(this.here, ORDER);
		this.here.close();
		assertThat(waiter).failsWithin(PATIENCE);
		assertThat(this.memory.size()).as("the lock, without the waiter").isOne();
		this.time.advance(Duration.ofSeconds(59));
		assertThat(this.there.tryAcquire(NOW)).isEmpty();
		this.time.advance(Duration.ofSeconds(2));
		Registries.granted(acquire(this.there, ORDER)).close();
	}

	@Test
	void shutdownKeepsTheLockForTheRemainingHoldTimeRatherThanTheLease() {
		Registries.granted(acquire(this.here, ORDER.holdAtLeast(Duration.ofSeconds(2)))).close();
		this.time.advance(Duration.ofMillis(500));
		this.here.close();
		this.time.advance(Duration.ofMillis(1400));
		assertThat(this.there.tryAcquire(NOW)).isEmpty();
		this.time.advance(Duration.ofMillis(100));
		this.there.tryAcquire(NOW).orElseThrow().close();
	}

	@Test
	void shutdownWithoutAResponseKeepsTheLockForTheRemainingLease() {
		this.store.always(Operation.SHORTEN, FaultyStore.Fault.REQUEST_LOST);
		Registries.granted(acquire(this.here, ORDER.holdAtLeast(Duration.ofSeconds(2)))).close();
		this.here.close();
		this.time.advance(Duration.ofSeconds(15));
		assertThat(this.there.tryAcquire(NOW)).isEmpty();
	}

	@Test
	void instanceThatDiesAfterItsWorkKeepsItForExactlyTheRest() {
		Registries.granted(acquire(this.here, ORDER.holdAtLeast(Duration.ofSeconds(5)))).close();
		// A dead process releases nothing.
		this.store.always(Operation.RELEASE, FaultyStore.Fault.REQUEST_LOST);
		this.time.advance(Duration.ofMillis(4999));
		assertThat(this.there.tryAcquire(NOW)).isEmpty();
		this.time.advance(Duration.ofMillis(1));
		this.there.tryAcquire(NOW).orElseThrow().close();
	}

	@Test
	void shorteningTheLeaseIsRetried() {
		this.store.next(Operation.SHORTEN, FaultyStore.Fault.REQUEST_LOST);
		Registries.granted(acquire(this.here, ORDER.holdAtLeast(Duration.ofSeconds(5)))).close();
		this.store.always(Operation.RELEASE, FaultyStore.Fault.REQUEST_LOST);
		this.time.advance(Duration.ofSeconds(5));
		this.there.tryAcquire(NOW).orElseThrow().close();
	}

	/** A log store does not count an outage toward a lease that was not shortened. */
	@Test
	void lockIsReleasedAfterAnOutageThatPreventedShorteningAndOutlastedTheLease() {
		LockLease lease = Registries.granted(acquire(this.here, MINUTE));
		this.store.always(Operation.SHORTEN, FaultyStore.Fault.REQUEST_LOST);
		this.store.always(Operation.RELEASE, FaultyStore.Fault.REQUEST_LOST);
		lease.close();
		this.time.advance(Duration.ofMinutes(5));
		long failed = this.store.count(Operation.RELEASE);
		this.store.heal();
		this.time.advance(Duration.ofMinutes(1));
		assertThat(this.store.count(Operation.RELEASE)).isEqualTo(failed + 1);
	}

	@Test
	void waiterInTheStoreQueueDoesNotGetTheLockDuringTheRemainingTime() {
		LockLease lease = Registries.granted(acquire(this.here, ORDER.holdAtLeast(Duration.ofSeconds(5))));
		CompletableFuture<LockLease> waiter = acquire(this.there, ORDER);
		lease.close();
		this.here.close();
		this.time.advance(Duration.ofMillis(4999));
		assertThat(this.there.waiting()).hasSize(1);
		assertThat(this.there.findHolder(ORDER.key()).orElseThrow().token()).isEqualTo(lease.token());
		this.time.advance(Duration.ofMillis(20));
		Registries.granted(waiter).close();
	}

	@Test
	void duplicateGrantMessageDoesNotEndTheHoldTime() {
		AdjustableStore telling = new AdjustableStore(this.memory);
		telling.traits(StoreTraits.of(StoreFeature.QUEUE, StoreFeature.LOSSES));
		LockLease lease = Registries.granted(acquire(this.registries.create(telling, (builder) -> builder), MINUTE));
		lease.close();
		StoreListener.Grant message = new StoreListener.Grant(ORDER.key(), telling.lastOwner(),
				new Acquired(lease.token(), lease.token()), Duration.ofSeconds(3));
		telling.listeners().forEach((listener) -> listener.granted(message));
		this.time.advance(Duration.ofSeconds(59));
		assertThat(this.there.tryAcquire(NOW)).isEmpty();
	}

	@Test
	void holderSetsTheTimeWhenItsWorkIsDone() {
		LockLease lease = Registries.granted(acquire(this.here, ORDER));
		this.time.advance(Duration.ofSeconds(5));
		lease.holdAtLeast(Duration.ofMinutes(1));
		lease.close();
		this.time.advance(Duration.ofSeconds(59));
		assertThat(this.there.tryAcquire(NOW)).isEmpty();
		this.time.advance(Duration.ofSeconds(1));
		this.there.tryAcquire(NOW).orElseThrow().close();
	}

	@Test
	void holdTimeShorterThanTheLeaseNeedsNoRenewal() {
		LockLease lease = Registries.granted(acquire(this.here, ORDER));
		lease.holdAtLeast(Duration.ofSeconds(2));
		lease.close();
		assertThat(this.store.log()).containsExactly("ACQUIRE", "SHORTEN");
		this.time.advance(Duration.ofSeconds(2));
		this.there.tryAcquire(NOW).orElseThrow().close();
	}

	@Test
	void nestedAcquisitionExtendsTheHoldTime() {
		LockLease outer = Registries.granted(acquire(this.here, ORDER));
		try (LockContext.Scope scope = LockContext.attach(outer)) {
			Registries.granted(acquire(this.here, MINUTE)).close();
		}
		assertThat(outer.isValid()).isTrue();
		outer.close();
		this.time.advance(Duration.ofSeconds(59));
		assertThat(this.there.tryAcquire(NOW)).isEmpty();
		assertThat(this.store.log()).containsOnlyOnce("RENEW");
	}

	@Test
	void deadHolderKeepsItForTheTimeOfANestedAcquisitionToo() {
		LockLease outer = Registries.granted(acquire(this.here, ORDER));
		LockLease nested;
		try (LockContext.Scope scope = LockContext.attach(outer)) {
			nested = Registries.granted(acquire(this.here, MINUTE));
		}
		this.store.always(Operation.RENEW, FaultyStore.Fault.REQUEST_LOST);
		this.time.advance(Duration.ofSeconds(59));
		assertThat(this.there.tryAcquire(NOW)).isEmpty();
		this.time.advance(Duration.ofSeconds(2));
		Registries.granted(acquire(this.there, ORDER)).close();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(nested::close);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(outer::close);
	}

	@Test
	void nestedAcquisitionFailsIfTheStoreDoesNotConfirmItsTime() {
		LockLease outer = Registries.granted(acquire(this.here, ORDER));
		this.store.next(Operation.RENEW, FaultyStore.Fault.REQUEST_LOST);
		try (LockContext.Scope scope = LockContext.attach(outer)) {
			assertThat(acquire(this.here, MINUTE)).failsWithin(PATIENCE)
				.withThrowableOfType(ExecutionException.class)
				.withCauseInstanceOf(LockStoreException.class);
		}
		outer.close();
		assertThat(this.memory.size()).as("the call did not run").isZero();
	}

	@Test
	void unusedNestedAcquisitionDoesNotExtendTheHoldTime() {
		LockLease outer = Registries.granted(acquire(this.here, ORDER));
		try (LockContext.Scope scope = LockContext.attach(outer)) {
			LeaseEnding.of(Registries.granted(acquire(this.here, MINUTE))).releaseUnused();
		}
		outer.close();
		assertThat(this.memory.size()).isZero();
	}

	@Test
	void shutdownKeepsWhatANestedAcquisitionRequested() {
		LockLease outer = Registries.granted(acquire(this.here, ORDER));
		try (LockContext.Scope scope = LockContext.attach(outer)) {
			Registries.granted(acquire(this.here, MINUTE)).close();
		}
		this.here.engine().locks().close();
		outer.close();
		this.here.close();
		this.time.advance(Duration.ofSeconds(59));
		assertThat(this.there.tryAcquire(NOW)).isEmpty();
	}

	@Test
	void unusedGrantIsReleasedImmediately() {
		LeaseEnding.of(Registries.granted(acquire(this.here, MINUTE))).releaseUnused();
		assertThat(this.memory.size()).isZero();
	}

	@Test
	void lossIsToldAsEver() {
		LockLease lease = Registries.granted(acquire(this.here, MINUTE));
		this.store.always(Operation.RENEW, FaultyStore.Fault.REQUEST_LOST);
		this.time.advance(Duration.ofMinutes(2));
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	@Test
	void lockThatTheStoreHasLostMeanwhileIsNotHandedOver() {
		AdjustableStore telling = new AdjustableStore(this.memory);
		telling.traits(StoreTraits.of(StoreFeature.QUEUE, StoreFeature.LOSSES));
		DefaultLockRegistry node = this.registries.create(telling,
				(builder) -> builder.handOver(32, Duration.ofMinutes(5)));
		LockLease lease = Registries.granted(acquire(node, ORDER.holdAtLeast(Duration.ofSeconds(10))));
		String owner = telling.lastOwner();
		lease.close();
		CompletableFuture<LockLease> waiter = acquire(node, ORDER);
		this.memory.clear();
		telling.listeners().forEach((listener) -> listener.lost(lease.key(), owner));
		LockLease other = Registries.granted(acquire(this.there, ORDER));
		this.time.advance(Duration.ofSeconds(12));
		assertThat(node.held()).as("another instance holds it").isEmpty();
		other.close();
		Registries.granted(waiter).close();
	}

	@Test
	void operatorEndsTheTimeAndTheFinishedHolderHasLostNothing() {
		List<LockLostEvent> lost = new ArrayList<>();
		DefaultLockRegistry node = this.registries.create((builder) -> builder.listener(new LockListener() {

			@Override
			public void lost(LockLostEvent event) {
				lost.add(event);
			}

		}));
		LockLease lease = Registries.granted(acquire(node, ORDER.holdAtLeast(Duration.ofSeconds(20))));
		lease.close();
		this.time.advance(Duration.ofSeconds(2));
		CompletableFuture<LockLease> waiter = acquire(node, ORDER);
		assertThat(waiter).isNotDone();
		assertThat(this.memory.revoke(lease.key(), lease.token()).toCompletableFuture()).isCompletedWithValue(true);
		Registries.granted(waiter).close();
		this.time.advance(Duration.ofSeconds(10));
		assertThat(lost).isEmpty();
	}

	@Test
	void conflictingTimesAreRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.here.acquire(MINUTE.maxHold(Duration.ofSeconds(59))))
			.withMessage("'holdAtLeast' must not be longer than 'maxHold' but was 1m with a 'maxHold' of 59s");
		assertThat(acquire(this.here, MINUTE.maxHold(Duration.ofSeconds(59)))).failsWithin(PATIENCE)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(IllegalArgumentException.class);
		assertThatIllegalArgumentException().isThrownBy(() -> this.here.acquire(MINUTE.renew(false)))
			.withMessageContaining("a 'leaseTime' that is not renewed");
		assertThatIllegalArgumentException().isThrownBy(() -> ORDER.holdAtLeast(Duration.ofHours(25)))
			.withMessageContaining("between 0s and 24h but was 25h");
		LeaseEnding.of(Registries.granted(acquire(this.here, MINUTE.maxHold(Duration.ofMinutes(1))))).releaseUnused();
	}

	private static CompletableFuture<LockLease> acquire(DefaultLockRegistry registry, LockRequest request) {
		return registry.acquireAsync(request).toCompletableFuture();
	}

}
