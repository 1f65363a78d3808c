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
package dev.distributedlock.test;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

class TestLocksTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42).waitTime(Duration.ofMinutes(5));

	private final TestLocks locks = new TestLocks();

	@AfterEach
	void close() {
		this.locks.close();
	}

	@Test
	void lockThatIsHeldElsewhereIsWaitedForUntilItIsReleased() {
		RemoteHolder other = this.locks.holdElsewhere("orders", 42);
		CompletableFuture<Long> waiting = acquireInBackground();
		Awaitility.await("the caller to wait").untilAsserted(() -> assertThat(this.locks).isWaitedFor("orders", 42));
		assertThat(waiting).isNotDone();
		other.release();
		assertThat(waiting.join()).isGreaterThan(other.token());
	}

	@Test
	void lockThatIsHeldElsewhereIsRenewedThereWhileTimePasses() {
		this.locks.holdElsewhere("orders", 42);
		this.locks.advance(Duration.ofDays(1));
		this.locks.stall(Duration.ofDays(1));
		assertThatExceptionOfType(LockBusyException.class)
			.isThrownBy(() -> this.locks.registry().acquire(ORDER.waitTime(Duration.ZERO)))
			.withStackTraceContaining("The holder is elsewhere");
	}

	@Test
	void lockOfCrashedInstanceIsFreeWhenItsLeaseExpires() {
		RemoteHolder other = this.locks.holdElsewhere("orders", 42);
		this.locks.advance(RemoteHolder.LEASE.multipliedBy(10));
		other.crash();
		this.locks.advance(RemoteHolder.LEASE.dividedBy(2));
		assertThat(this.locks.holder(LockKey.of("orders", 42))).isPresent();
		this.locks.advance(RemoteHolder.LEASE);
		assertThat(this.locks).isFree("orders", 42);
		this.locks.operations().execute(ORDER.waitTime(Duration.ZERO), LockLease::token);
	}

	@Test
	void lockOfTheApplicationCannotBeHeldElsewhere() {
		try (LockLease lease = this.locks.registry().acquire(ORDER)) {
			assertThatIllegalStateException().isThrownBy(() -> this.locks.holdElsewhere("orders", 42))
				.withMessageContaining("'orders:42'")
				.withMessageContaining("held by 'test'");
			assertThat(lease.isValid()).isTrue();
		}
	}

	@Test
	void lockIsSharedWithAReaderElsewhere() {
		this.locks.holdElsewhere(LockRequest.of("orders", 42).shared());
		this.locks.operations().execute(ORDER.shared(), (reader) -> {
			this.locks.expire("orders", 42);
			assertThat(reader.isValid()).isFalse();
			return catchThrowable(reader::close);
		});
		assertThat(this.locks).acquired("orders", 42).once().lost();
		assertThatExceptionOfType(LockBusyException.class)
			.isThrownBy(() -> this.locks.registry().acquire(ORDER.waitTime(Duration.ZERO)));
	}

	@Test
	void waitEndsImmediatelyWhenWaitsAreSkipped() {
		this.locks.holdElsewhere("orders", 42);
		this.locks.skipWaits();
		assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> this.locks.registry().acquire(ORDER))
			.withMessageContaining("within 5m");
		assertThat(this.locks).wasRejected("orders", 42).neverAcquired("orders", 42);
		assertThat(this.locks.rejections()).singleElement()
			.satisfies((rejection) -> assertThat(rejection.waited()).isGreaterThanOrEqualTo(Duration.ofMinutes(5)));
	}

	@Test
	void waitEndsWhenTheClockIsAdvanced() {
		this.locks.holdElsewhere("orders", 42);
		CompletableFuture<Long> waiting = acquireInBackground();
		Awaitility.await("the caller to wait").untilAsserted(() -> assertThat(this.locks).isWaitedFor("orders", 42));
		// The caller may have started its wait without being blocked yet.
		Awaitility.await("the caller to give up").untilAsserted(() -> {
			this.locks.advance(Duration.ofMinutes(5));
			assertThat(waiting).isCompletedExceptionally();
		});
		assertThat(catchThrowable(waiting::join)).hasCauseInstanceOf(LockBusyException.class);
	}

	@Test
	void holderIsRenewedWhileTimePassesAndLosesTheLockWhenPaused() {
		LockLease lease = this.locks.registry().acquire(ORDER.leaseTime(Duration.ofSeconds(10)));
		this.locks.advance(Duration.ofHours(1));
		assertThat(lease.isValid()).isTrue();
		this.locks.stall(Duration.ofSeconds(11));
		assertThat(lease.isValid()).isFalse();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
		assertThat(this.locks).acquired("orders", 42).once().lost();
	}

	@Test
	void expiredHoldIsLostNow() {
		AtomicBoolean told = new AtomicBoolean();
		LockLease lease = this.locks.registry().acquire(ORDER);
		lease.onLost((event) -> told.set(true));
		this.locks.expire("orders", 42);
		assertThat(lease.isValid()).isFalse();
		Awaitility.await("the listener, on a thread of the registry").untilTrue(told);
		this.locks.holdElsewhere("orders", 42);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	@Test
	void operatorCanRevokeALockOfAnyInstance() {
		LockMonitor operator = (LockMonitor) this.locks.registry();
		RemoteHolder other = this.locks.holdElsewhere("orders", 42);
		assertThat(operator.revokeGrant(other.key(), other.token())).isTrue();
		LockLease lease = this.locks.registry().acquire(ORDER.leaseTime(Duration.ofSeconds(10)));
		this.locks.advance(Duration.ofMinutes(1));
		assertThat(operator.revokeGrant(lease.key(), lease.token())).isTrue();
		assertThat(lease.isValid()).as("the holder learns of it immediately").isFalse();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	@Test
	void onlyWhatIsHeldCanExpire() {
		try (LockLease other = this.locks.registry().acquire(LockRequest.of("orders", 43))) {
			assertThatIllegalStateException().isThrownBy(() -> this.locks.expire("orders", 42))
				.withMessageContaining("'orders:42'")
				.withMessageContaining("'orders:43'");
			assertThat(other.isValid()).isTrue();
		}
	}

	@Test
	void rejectedAcquisitionFailsAndTheNextSucceeds() {
		this.locks.failNext(StoreOperation.ACQUIRE);
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> this.locks.registry().acquire(ORDER))
			.havingRootCause()
			.withMessageContaining("rejected ACQUIRE");
		this.locks.operations().execute(ORDER, LockLease::token);
		assertThat(this.locks).acquired("orders", 42).once().released();
	}

	@Test
	void lostReplyToAnAcquisitionGoesUnnoticed() {
		this.locks.loseReply(StoreOperation.ACQUIRE);
		this.locks.operations().execute(ORDER, LockLease::token);
		assertThat(this.locks).acquired("orders", 42).once().released();
		assertThat(this.locks).isFree("orders", 42);
	}

	@Test
	void failedRenewalIsRetried() {
		try (LockLease lease = this.locks.registry().acquire(ORDER)) {
			this.locks.failNext(StoreOperation.RENEW, 2);
			this.locks.advance(Duration.ofMinutes(1));
			assertThat(lease.isValid()).isTrue();
		}
	}

	@Test
	void duringAnOutageNothingIsGrantedAndWhatIsHeldIsLostWithItsLease() {
		LockLease lease = this.locks.registry().acquire(ORDER);
		try (Outage outage = this.locks.partition()) {
			this.locks.advance(Duration.ofSeconds(20));
			assertThat(lease.isValid()).isTrue();
			this.locks.advance(Duration.ofSeconds(11));
			assertThat(lease.isValid()).isFalse();
			this.locks.skipWaits();
			assertThatExceptionOfType(LockStoreException.class)
				.isThrownBy(() -> this.locks.registry().acquire(LockRequest.of("orders", 43)));
			outage.heal();
		}
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
		this.locks.operations().execute(LockRequest.of("orders", 43), LockLease::token);
	}

	@Test
	void callerThatWaitsDuringAnOutageGetsTheLockAfterIt() {
		RemoteHolder other = this.locks.holdElsewhere("orders", 42);
		CompletableFuture<Long> waiting = acquireInBackground();
		Awaitility.await("the caller to wait").untilAsserted(() -> assertThat(this.locks).isWaitedFor("orders", 42));
		Outage outage = this.locks.partition();
		other.release();
		assertThat(waiting).isNotDone();
		outage.heal();
		assertThat(waiting.join()).isGreaterThan(other.token());
	}

	@Test
	void resetUndoesEverythingThatTheTestHasSetUp() throws InterruptedException {
		this.locks.holdElsewhere("orders", 42);
		this.locks.failNext(StoreOperation.ACQUIRE, 100);
		this.locks.partition();
		this.locks.skipWaits();
		this.locks.reset();
		CountDownLatch inside = new CountDownLatch(1);
		CountDownLatch end = new CountDownLatch(1);
		CompletableFuture<Void> other = CompletableFuture
			.runAsync(() -> this.locks.operations().execute(LockRequest.of("jobs"), (lease) -> holdUntil(inside, end)));
		inside.await();
		LockLease forgotten = this.locks.registry().acquire(ORDER);
		this.locks.reset();
		assertThat(forgotten.isValid()).isFalse();
		assertThat(LockContext.leases()).isEmpty();
		assertThat(this.locks).isFree("orders", 42).isHeld("jobs");
		end.countDown();
		other.join();
		assertThat(this.locks.uses()).extracting(LockUse::name).containsExactly("jobs");
	}

	private static boolean holdUntil(CountDownLatch inside, CountDownLatch end) {
		inside.countDown();
		try {
			return end.await(1, TimeUnit.MINUTES);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private CompletableFuture<Long> acquireInBackground() {
		return CompletableFuture.supplyAsync(() -> this.locks.operations().execute(ORDER, LockLease::token));
	}

}
