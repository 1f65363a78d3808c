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
package dev.distributedlock.transaction;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.internal.call.CallTransaction;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.HeldBackReleases;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the locks that a transaction keeps, on the real engine with leases that end.
 */
@ExtendWith(OutputCaptureExtension.class)
class KeptLocksTests {

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store).build();

	private final LossCheck losses = new LossCheck();

	private final KeptLocks locks = new KeptLocks(this.losses, "checkout", CallTransaction.NONE);

	@AfterEach
	void close() {
		this.registry.close();
	}

	@Test
	void keptLeaseIsReleasedAtTheEndOfTheTransactionAndNotOfTheCall() {
		LockLease lease = acquire("a");
		this.locks.keep(lease);
		this.locks.release(lease);
		assertThat(lease.isValid()).isTrue();
		this.locks.release(false);
		assertThat(this.store.size()).isZero();
	}

	@Test
	void furtherLeaseOfTheSameGrantIsClosedAtTheEndOfItsCall() {
		LockLease outer = acquire("a");
		LockLease nested = acquire("a");
		this.locks.keep(outer);
		this.locks.keep(nested);
		this.locks.release(nested);
		assertThat(nested.isValid()).isFalse();
		assertThat(this.locks.leases()).containsExactly(outer);
		this.locks.release(false);
	}

	@Test
	void allAreReleasedTogether() {
		HeldBackReleases slow = new HeldBackReleases();
		try (DefaultLockRegistry slowRegistry = DefaultLockRegistry.builder(slow)
			.commandTimeout(Duration.ofSeconds(20))
			.build()) {
			keepAfterItsCall(slowRegistry.acquire(LockRequest.of("a")));
			keepAfterItsCall(slowRegistry.acquire(LockRequest.of("b")));
			CompletableFuture<Void> end = CompletableFuture.runAsync(() -> this.locks.release(false));
			Awaitility.await().untilAsserted(() -> assertThat(slow.size()).isEqualTo(2));
			assertThat(end).isNotDone();
			slow.deliver();
			assertThat(end).succeedsWithin(Duration.ofSeconds(10));
			assertThat(slow.locks()).isZero();
		}
	}

	@Test
	void allAreReleasedEvenIfThereIsNoMemoryForOneRelease() {
		keepAfterItsCall(acquire("a"));
		keepAfterItsCall(closedWithoutMemory(acquire("b")));
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(() -> this.locks.release(false));
		Awaitility.await().untilAsserted(() -> assertThat(this.store.size()).isZero());
	}

	private static LockLease closedWithoutMemory(LockLease lease) {
		return (LockLease) Proxy.newProxyInstance(LockLease.class.getClassLoader(), new Class<?>[] { LockLease.class },
				(proxy, method, arguments) -> {
					Object result = method.invoke(lease, arguments);
					if (method.getName().equals("closeAsync")) {
						throw new OutOfMemoryError("planned by test");
					}
					return result;
				});
	}

	@Test
	void leaseThatComesAfterTheEndOfTheTransactionIsReleasedByItsCall() {
		this.locks.release(true);
		LockLease late = acquire("a");
		this.locks.keep(late);
		assertThat(this.locks.leases()).isEmpty();
		this.locks.release(late);
		assertThat(this.store.size()).isZero();
	}

	@Test
	void lossIsReportedAtTheEndOfTheCallAndBeforeTheCommit() {
		LockLease lease = lost("a");
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> this.locks.release(lease));
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> this.locks.check(List.of()))
			.withMessageStartingWith("Transaction 'checkout' is rolled back instead of being committed")
			.withCauseInstanceOf(LockLostException.class);
		this.locks.release(true);
	}

	@Test
	void closedLeaseIsNotALostOne() {
		LockLease lease = acquire("a");
		this.locks.keep(lease);
		lease.close();
		assertThatCode(() -> {
			this.locks.release(lease);
			this.locks.check(List.of());
			this.locks.release(false);
		}).doesNotThrowAnyException();
	}

	@Test
	void lossAfterTheCheckLogsAWarningAndTheOthersAreReleased(CapturedOutput output) {
		keepAfterItsCall(acquire("a"));
		endCall(lost("b"));
		this.locks.release(false);
		assertThat(output)
			.containsOnlyOnce("Transaction 'checkout' may have been committed after one of its locks was lost");
		assertThat(this.store.size()).isZero();
		assertThat(this.registry.held()).isEmpty();
	}

	@ParameterizedTest
	@NullAndEmptySource
	void transactionWithoutANameIsCalledUnnamed(@Nullable String name) {
		KeptLocks unnamed = new KeptLocks(this.losses, name, CallTransaction.NONE);
		unnamed.keep(lost("a"));
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> unnamed.check(List.of()))
			.withMessageStartingWith("Transaction (unnamed) is rolled back");
		unnamed.release(true);
	}

	@Test
	void lossInARolledBackTransactionLogsNoWarning(CapturedOutput output) {
		endCall(lost("a"));
		this.locks.release(true);
		assertThat(output).doesNotContain("may have been committed");
		assertThat(this.registry.held()).isEmpty();
	}

	@Test
	void leaseOfUnfinishedWorkIsReleasedByItsCall() {
		LockLease lease = acquire("a");
		this.locks.keep(lease);
		this.locks.release(false);
		assertThat(lease.isValid()).isTrue();
		this.locks.release(lease);
		assertThat(this.store.size()).isZero();
	}

	@Test
	void leaseOnWhichAnotherCallReliesIsNotWithdrawn() {
		LockLease first = acquire("a");
		LockLease second = acquire("a");
		this.locks.keep(first);
		keepAfterItsCall(second);
		this.locks.withdraw(List.of(first));
		this.locks.release(first);
		assertThat(this.store.size()).isOne();
		this.locks.release(false);
		assertThat(this.store.size()).isZero();
	}

	private void keepAfterItsCall(LockLease lease) {
		this.locks.keep(lease);
		this.locks.release(lease);
	}

	private void endCall(LockLease lost) {
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> this.locks.release(lost));
	}

	private LockLease acquire(String key) {
		return this.registry.acquire(LockRequest.of("orders", key));
	}

	private LockLease lost(String key) {
		LockLease lease = this.registry
			.acquire(LockRequest.of("orders", key).leaseTime(LockOptions.MIN_LEASE).renew(false));
		this.locks.keep(lease);
		// Only the clock shows that the lease has ended.
		Awaitility.await().pollInterval(Duration.ofMillis(1)).until(() -> !lease.isValid());
		return lease;
	}

}
