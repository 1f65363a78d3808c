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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.UndeclaredFailure;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests of the engine on a manual clock. Two registries represent two nodes.
 */
class DefaultLockRegistryTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42)
		.leaseTime(Duration.ofSeconds(30))
		.waitTime(Duration.ofSeconds(5));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockStore store = this.registries.store;

	private final FaultyStore line = this.registries.line;

	private final List<String> events = new ArrayList<>();

	private final DefaultLockRegistry here = registry("here");

	private final DefaultLockRegistry there = registry("there");

	private DefaultLockRegistry registry(String name) {
		return this.registries.create(name.equals("here") ? this.line : this.store,
				(builder) -> builder.instance(name).commandTimeout(Duration.ofSeconds(2)).listener(new LockListener() {

					@Override
					public void lost(LockLostEvent event) {
						DefaultLockRegistryTests.this.events.add(name + " lost " + event.reason());
					}

					@Override
					public void ended(LockLease lease, Duration held, Outcome outcome) {
						DefaultLockRegistryTests.this.events.add(name + " ended " + outcome);
					}

				}));
	}

	private CompletableFuture<LockLease> async(DefaultLockRegistry registry, LockRequest request) {
		// On another thread, as it would be re-entrant on this one.
		return CompletableFuture.supplyAsync(() -> registry.acquireAsync(request).toCompletableFuture())
			.orTimeout(10, TimeUnit.SECONDS)
			.join();
	}

	@Test
	void anotherNodeIsDeniedUntilRelease() {
		LockLease lease = this.here.acquire(ORDER);
		assertThat(this.there.tryAcquire(ORDER.waitTime(Duration.ZERO))).isEmpty();
		lease.close();
		Optional<LockLease> next = this.there.tryAcquire(ORDER.waitTime(Duration.ZERO));
		assertThat(next).isPresent();
		assertThat(next.get().token()).isGreaterThan(lease.token());
		next.get().close();
		assertThat(this.events).containsExactly("here ended RELEASED", "there ended RELEASED");
	}

	@Test
	void otherKeysAreFree() {
		try (LockLease lease = this.here.acquire(ORDER);
				LockLease other = this.there.acquire(LockRequest.of("orders", 43))) {
			assertThat(lease.isValid()).isTrue();
			assertThat(other.isValid()).isTrue();
		}
	}

	@Test
	void releaseWakesTheWaiterOfAnotherNode() {
		LockLease lease = this.here.acquire(ORDER);
		CompletableFuture<LockLease> waiter = async(this.there, ORDER);
		assertThat(waiter).isNotDone();
		assertThat(this.there.waiting()).singleElement()
			.satisfies((waiting) -> assertThat(waiting.key()).isEqualTo(ORDER.key()));
		lease.close();
		Registries.granted(waiter).close();
	}

	@Test
	void pollingRecoversFromALostSignalWithinASecond() {
		this.line.dropSignals();
		LockLease lease = this.there.acquire(ORDER);
		CompletableFuture<LockLease> waiter = async(this.here, ORDER);
		lease.close();
		assertThat(waiter).isNotDone();
		this.time.advance(Duration.ofSeconds(1));
		Registries.granted(waiter).close();
	}

	@Test
	void waitersOfOneNodeAreServedInOrderAndOnlyTheFirstAsksTheStore() {
		LockLease lease = this.here.acquire(ORDER);
		List<CompletableFuture<LockLease>> waiters = new ArrayList<>();
		for (int i = 0; i < 5; i++) {
			waiters.add(async(this.here, ORDER));
		}
		assertThat(this.line.count(Operation.ACQUIRE)).isOne();
		lease.close();
		for (int i = 0; i < waiters.size(); i++) {
			LockLease next = Registries.granted(waiters.get(i));
			assertThat(waiters.subList(i + 1, waiters.size())).noneMatch(CompletableFuture::isDone);
			assertThat(this.here.held()).hasSize(1);
			next.close();
		}
		assertThat(this.line.count(Operation.ACQUIRE)).as("the others were handed the grant").isOne();
	}

	@Test
	void waiterThatGivesUpLeavesTheLine() {
		LockLease lease = this.here.acquire(ORDER);
		CompletableFuture<LockLease> impatient = async(this.here, ORDER.waitTime(Duration.ofSeconds(1)));
		CompletableFuture<LockLease> cancelled = async(this.here, ORDER);
		CompletableFuture<LockLease> patient = async(this.here, ORDER);
		cancelled.cancel(false);
		this.time.advance(Duration.ofSeconds(2));
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> Registries.granted(impatient))
			.withCauseInstanceOf(LockBusyException.class);
		lease.close();
		Registries.granted(patient).close();
	}

	@Test
	void timeoutNamesTheHolderInItsStackTraceButNotInItsMessage() {
		try (LockLease lease = this.there.acquire(ORDER)) {
			this.time.advance(Duration.ofSeconds(12));
			assertThatExceptionOfType(LockBusyException.class)
				.isThrownBy(() -> this.here.acquire(ORDER.waitTime(Duration.ZERO)))
				.withMessage(
						"Lock 'orders' (key sha256/8a5f217d) not acquired immediately (faulty, held by another caller for 12s)")
				.withStackTraceContaining("The holder is there");
			assertThat(this.here.findHolder(ORDER.key())).hasValueSatisfying((holder) -> {
				assertThat(holder.instance()).isEqualTo("there");
				assertThat(holder.token()).isEqualTo(lease.token());
			});
		}
	}

	@Test
	void reentryNeedsNoRoundTripAndKeepsTheToken() {
		try (LockLease outer = this.here.acquire(ORDER)) {
			try (LockLease inner = this.here.acquire(ORDER)) {
				assertThat(inner.token()).isEqualTo(outer.token());
				assertThat(LockContext.current()).isSameAs(inner);
			}
			assertThat(outer.isValid()).isTrue();
			assertThat(LockContext.current()).isSameAs(outer);
			assertThat(this.there.tryAcquire(ORDER.waitTime(Duration.ZERO))).isEmpty();
		}
		assertThat(this.line.log()).containsExactly("ACQUIRE", "RELEASE");
	}

	@Test
	void nestedAsyncLeaseOutlivesTheOuterOne() {
		LockLease outer = this.here.acquire(ORDER);
		LockLease inner;
		try (LockContext.Scope passed = LockContext.attach(outer)) {
			inner = Registries.granted(this.here.acquireAsync(ORDER).toCompletableFuture());
		}
		outer.close();
		assertThat(inner.isValid()).isTrue();
		assertThat(this.there.tryAcquire(ORDER.waitTime(Duration.ZERO))).isEmpty();
		inner.close();
	}

	@Test
	void shorterNestedLeaseDoesNotShortenTheOuterOne() {
		try (LockLease outer = this.here.acquire(ORDER)) {
			this.here.acquire(ORDER.leaseTime(Duration.ofSeconds(1)).renew(false)).close();
			this.time.advance(Duration.ofSeconds(100));
			assertThat(outer.isValid()).isTrue();
		}
	}

	@Test
	void frequentReentryDoesNotPostponeTheRenewal() {
		try (LockLease outer = this.here.acquire(ORDER)) {
			for (int second = 0; second < 60; second++) {
				this.time.advance(Duration.ofSeconds(1));
				this.here.acquire(ORDER).close();
			}
			assertThat(outer.isValid()).isTrue();
		}
	}

	@Test
	void nestedAcquisitionThatIsRenewedKeepsALeaseAliveThatWasAboutToEnd() {
		try (LockLease outer = this.here.acquire(ORDER.leaseTime(Duration.ofSeconds(3)).renew(false))) {
			this.time.advance(Duration.ofSeconds(2));
			try (LockLease inner = this.here.acquire(ORDER)) {
				this.time.advance(Duration.ofSeconds(60));
				assertThat(inner.isValid()).isTrue();
			}
			assertThat(outer.isValid()).isTrue();
		}
	}

	@Test
	void pastStoreFailureIsNotReportedToWaitersBehindTheHolder() {
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_LOST);
		CompletableFuture<LockLease> holder = async(this.here, ORDER);
		this.time.advance(Duration.ofMillis(100));
		LockLease lease = Registries.granted(holder);
		CompletableFuture<LockLease> waiter = async(this.here, ORDER);
		this.time.advance(Duration.ofSeconds(5));
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> Registries.granted(waiter))
			.withCauseInstanceOf(LockBusyException.class);
		lease.close();
	}

	@Test
	void leaseIsRenewedForAsLongAsItIsHeld() {
		try (LockLease lease = this.here.acquire(ORDER)) {
			this.time.advance(Duration.ofMinutes(10));
			assertThat(lease.isValid()).isTrue();
			assertThat(this.there.tryAcquire(ORDER.waitTime(Duration.ZERO))).isEmpty();
			assertThat(this.line.count(Operation.RENEW)).isEqualTo(60);
		}
	}

	@Test
	void leaseWithoutRenewalExpiresOnTimeAndItsHolderIsNotified() {
		LockLease lease = this.here.acquire(ORDER.renew(false));
		CompletableFuture<LockLostEvent> told = new CompletableFuture<>();
		lease.onLost(told::complete);
		this.time.advance(Duration.ofMillis(29_690));
		assertThat(lease.isValid()).isTrue();
		this.time.advance(Duration.ofMillis(9));
		assertThat(lease.isValid()).as("given up before the store does: 1 % and 2 ms").isFalse();
		assertThat(told.orTimeout(10, TimeUnit.SECONDS).join().token()).isEqualTo(lease.token());
		assertThat(lease.remaining()).isZero();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::ensureValid);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close)
			.withMessageContaining("sha256/8a5f217d")
			.withMessageContaining(String.valueOf(lease.token()));
		assertThat(this.events).containsExactly("here lost EXPIRED", "here ended LOST");
	}

	@Test
	void listenersMayThrowCheckedExceptions() {
		LockListener failing = new LockListener() {

			@Override
			public void acquired(LockLease lease, Duration waited) {
				UndeclaredFailure.occurs();
			}

			@Override
			public void renewed(LockLease lease) {
				UndeclaredFailure.occurs();
			}

		};
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store)
			.ticker(this.time)
			.listener(failing)
			.build(); LockLease lease = registry.acquire(ORDER)) {
			this.time.advance(Duration.ofMinutes(1));
			assertThat(lease.isValid()).isTrue();
		}
	}

	@Test
	void interruptThrownByAListenerIsPreserved() {
		LockListener interrupted = new LockListener() {

			@Override
			public void acquired(LockLease lease, Duration waited) {
				UndeclaredFailure.occurs(new InterruptedException("planned by test"));
			}

		};
		DefaultLockRegistry registry = this.registries.create((builder) -> builder.listener(interrupted));
		try (LockLease lease = registry.acquire(ORDER)) {
			assertThat(Thread.interrupted()).isTrue();
		}
	}

	@Test
	void renewalThatFailsIsRetriedWhileTheLeaseLasts() {
		try (LockLease lease = this.here.acquire(ORDER)) {
			this.line.next(Operation.RENEW, Fault.REQUEST_LOST, Fault.REPLY_LOST, Fault.REQUEST_LOST);
			this.time.advance(Duration.ofSeconds(16));
			assertThat(this.here.held()).singleElement()
				.satisfies((held) -> assertThat(held.state()).isEqualTo(LockMonitor.State.SUSPECT));
			this.time.advance(Duration.ofSeconds(120));
			assertThat(lease.isValid()).isTrue();
			assertThat(this.here.held()).singleElement()
				.satisfies((held) -> assertThat(held.state()).isEqualTo(LockMonitor.State.HELD));
		}
	}

	@Test
	void hangingRenewalDoesNotDelayTheNextOne() {
		try (LockLease lease = this.here.acquire(ORDER)) {
			this.line.next(Operation.RENEW, Fault.REQUEST_HELD_BACK);
			this.time.advance(Duration.ofSeconds(60));
			assertThat(lease.isValid()).isTrue();
		}
	}

	@Test
	void leaseExpiresByTheLocalClockIfTheStoreIsUnreachable() {
		LockLease lease = this.here.acquire(ORDER);
		this.line.always(Operation.RENEW, Fault.REQUEST_LOST);
		this.time.advance(Duration.ofSeconds(29));
		assertThat(lease.isValid()).isTrue();
		this.time.advance(Duration.ofSeconds(1));
		assertThat(lease.isValid()).isFalse();
		assertThat(this.events).containsExactly("here lost EXPIRED");
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	@Test
	void storeThatForgotTheLockMeansLostAtTheNextRenewal() {
		LockLease lease = this.here.acquire(ORDER);
		this.store.clear();
		LockLease other = this.there.acquire(ORDER);
		assertThat(other.token()).as("rises although the store forgot its counter").isGreaterThan(lease.token());
		this.time.advance(Duration.ofSeconds(10));
		assertThat(lease.isValid()).isFalse();
		assertThat(this.events).containsExactly("here lost NOT_HELD");
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
		assertThat(other.isValid()).isTrue();
		other.close();
	}

	@Test
	void holderIsNotifiedWhenAnOperatorRevokesItsLock() {
		LockLease lease = this.here.acquire(ORDER.renew(false));
		this.time.advance(Duration.ofSeconds(2));
		assertThat(this.there.revokeGrant(ORDER.key(), lease.token())).isTrue();
		assertThat(lease.isValid()).isFalse();
		this.time.advance(Duration.ZERO);
		assertThat(this.events).containsExactly("here lost REVOKED");
		this.there.acquire(ORDER).close();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close).withMessageContaining("operator");
	}

	@Test
	void lockThatTheStoreForgotIsDetectedOnReleaseAtTheLatest() {
		LockLease lease = this.here.acquire(ORDER);
		this.store.clear();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close)
			.withMessageContaining("no longer held");
		assertThat(this.events).containsExactly("here lost NOT_HELD", "here ended LOST");
	}

	@Test
	void pausedProcessFindsItsLeaseLostAndDoesNotCatchUp() {
		LockLease lease = this.here.acquire(ORDER);
		this.time.stall(Duration.ofSeconds(60));
		assertThat(lease.isValid()).isFalse();
		assertThat(this.line.count(Operation.RENEW)).isZero();
		LockLease other = this.there.acquire(ORDER);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
		this.time.advance(Duration.ofSeconds(10));
		assertThat(other.isValid()).isTrue();
		other.close();
	}

	@Test
	void lateRenewalResponseDoesNotReviveALostLease() {
		LockLease lease = this.here.acquire(ORDER);
		this.line.always(Operation.RENEW, Fault.REPLY_HELD_BACK);
		this.time.advance(Duration.ofSeconds(30));
		this.line.deliver();
		assertThat(lease.isValid()).isFalse();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	@Test
	void attemptWithALostResponseIsRetriedUnderTheSameOwner() {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_LOST);
		CompletableFuture<LockLease> waiter = async(this.here, ORDER);
		assertThat(this.store.size()).isOne();
		this.time.advance(Duration.ofMillis(100));
		Registries.granted(waiter).close();
	}

	@Test
	void attemptWhoseOutcomeIsUnknownAtTheDeadlineIsReleased() {
		this.line.always(Operation.ACQUIRE, Fault.REPLY_LOST);
		CompletableFuture<LockLease> waiter = async(this.here, ORDER);
		this.time.advance(Duration.ofSeconds(5));
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> Registries.granted(waiter))
			.withCauseInstanceOf(LockStoreException.class);
		assertThat(this.store.size()).isZero();
	}

	@Test
	void grantThatComesAfterTheDeadlineIsReleased() {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLease> waiter = async(this.here, ORDER);
		this.time.advance(Duration.ofSeconds(6));
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> Registries.granted(waiter))
			.withCauseInstanceOf(LockStoreException.class);
		this.line.deliver();
		assertThat(this.store.size()).isZero();
	}

	@Test
	void commandThatArrivesAfterItsReleaseIsUndoneByASecondRelease() {
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_HELD_BACK);
		CompletableFuture<LockLease> waiter = async(this.here, ORDER);
		waiter.cancel(false);
		this.line.deliver();
		assertThat(this.store.size()).isZero();
	}

	@Test
	void responseThatTakesLongerThanTheLeaseIsNotAGrant() {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLease> waiter = async(this.here, ORDER.waitTime(Duration.ofMinutes(2)));
		this.time.advance(Duration.ofSeconds(31));
		this.line.deliver();
		LockLease lease = Registries.granted(waiter);
		assertThat(lease.remaining()).isGreaterThan(Duration.ofSeconds(29));
		lease.close();
	}

	@Test
	void rejectionByTheStoreIsReportedImmediatelyAndNotAsBusy() {
		this.line.next(Operation.ACQUIRE, Fault.REFUSED);
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> this.here.tryAcquire(ORDER))
			.withMessageContaining("refused by test");
	}

	@Test
	void storeFailureOfTheFirstInLineIsReportedToThoseBehindIt() {
		this.line.always(Operation.ACQUIRE, Fault.REQUEST_LOST);
		CompletableFuture<LockLease> first = async(this.here, ORDER.waitTime(Duration.ofSeconds(8)));
		CompletableFuture<LockLease> second = async(this.here, ORDER);
		this.time.advance(Duration.ofSeconds(5));
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> Registries.granted(second))
			.withCauseInstanceOf(LockStoreException.class);
		first.cancel(false);
	}

	@Test
	void unconfirmedReleaseContinuesInTheBackground() {
		LockLease lease = this.here.acquire(ORDER);
		this.line.next(Operation.RELEASE, Fault.REQUEST_LOST, Fault.REQUEST_LOST);
		lease.close();
		assertThat(this.events).containsExactly("here ended UNCONFIRMED");
		assertThat(this.store.size()).isOne();
		this.time.advance(Duration.ofSeconds(1));
		assertThat(this.store.size()).isZero();
	}

	@Test
	void extendPostponesTheExpiryAndNeverShortensTheLease() {
		try (LockLease lease = this.here.acquire(ORDER.renew(false))) {
			lease.extend(Duration.ofMinutes(2));
			lease.extend(Duration.ofSeconds(1));
			this.time.advance(Duration.ofSeconds(100));
			assertThat(lease.isValid()).isTrue();
		}
	}

	@Test
	void interruptedThreadKeepsItsFlagAndLeavesNothing() throws InterruptedException {
		try (LockLease lease = this.there.acquire(ORDER)) {
			CountDownLatch done = new CountDownLatch(1);
			List<Object> outcome = new ArrayList<>();
			Thread waiter = new Thread(() -> {
				try {
					this.here.acquire(ORDER.waitTime(Duration.ofMinutes(1)));
				}
				catch (LockInterruptedException ex) {
					outcome.add(ex);
				}
				outcome.add(Thread.currentThread().isInterrupted());
				done.countDown();
			});
			waiter.start();
			Awaitility.await("the thread waits").until(() -> !this.here.waiting().isEmpty());
			waiter.interrupt();
			assertThat(done.await(10, TimeUnit.SECONDS)).isTrue();
			assertThat(outcome).hasSize(2).element(1).isEqualTo(true);
			waiter.join();
		}
	}

	@Test
	void alreadyInterruptedThreadDoesNotAskTheStore() {
		Thread.currentThread().interrupt();
		assertThatExceptionOfType(LockInterruptedException.class).isThrownBy(() -> this.here.acquire(ORDER));
		assertThat(Thread.interrupted()).isTrue();
		assertThat(this.line.log()).isEmpty();
	}

	@Test
	void interruptDoesNotStopARelease() {
		LockLease lease = this.here.acquire(ORDER);
		Thread.currentThread().interrupt();
		lease.close();
		assertThat(Thread.interrupted()).isTrue();
		assertThat(this.store.size()).isZero();
	}

	@Test
	void holderWhoseThreadDiedIsNotRenewedForEver() throws InterruptedException {
		List<LockLease> leases = new ArrayList<>();
		Thread careless = new Thread(() -> leases.add(this.here.acquire(ORDER)));
		careless.start();
		careless.join();
		this.time.advance(Duration.ofSeconds(31));
		assertThat(leases.get(0).isValid()).isFalse();
		assertThat(this.here.held()).as("nobody is going to close it").isEmpty();
		assertThat(this.there.tryAcquire(ORDER.waitTime(Duration.ZERO))).hasValueSatisfying(LockLease::close);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(leases.get(0)::close);
	}

	@Test
	void leaseIsClosedOnceAndThenRejectsUse() {
		LockLease lease = this.here.acquire(ORDER);
		lease.close();
		lease.close();
		assertThat(lease.isValid()).isFalse();
		assertThatIllegalStateException().isThrownBy(lease::ensureValid);
		assertThatIllegalStateException().isThrownBy(() -> lease.extend(Duration.ofSeconds(1)));
		assertThat(this.line.count(Operation.RELEASE)).isOne();
	}

	@Test
	void leaseMayBeClosedByAnotherThread() {
		LockLease lease = this.here.acquire(ORDER);
		CompletableFuture.runAsync(lease::close).orTimeout(10, TimeUnit.SECONDS).join();
		assertThat(LockContext.find()).isEmpty();
		assertThat(this.store.size()).isZero();
	}

	@Test
	void shutdownSendsWaitersAwayAndReleasesWhatIsHeld() {
		LockLease lease = this.here.acquire(ORDER).detach();
		CompletableFuture<LockLease> waiter = async(this.here, ORDER);
		CompletableFuture<LockLostEvent> told = new CompletableFuture<>();
		lease.onLost(told::complete);
		this.here.close();
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> Registries.granted(waiter))
			.withCauseInstanceOf(LockShutdownException.class);
		assertThat(told.orTimeout(10, TimeUnit.SECONDS).join().reason()).isEqualTo(LockLostEvent.Reason.SHUTDOWN);
		assertThat(this.store.size()).isZero();
		assertThatExceptionOfType(LockShutdownException.class)
			.isThrownBy(() -> this.here.acquire(LockRequest.of("orders", 43)));
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

}
