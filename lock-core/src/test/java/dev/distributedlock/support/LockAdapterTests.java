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
package dev.distributedlock.support;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class LockAdapterTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42);

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final DefaultLockRegistry here = DefaultLockRegistry.builder(this.store).build();

	private final DefaultLockRegistry there = DefaultLockRegistry.builder(this.store).build();

	private final LockAdapter lock = new LockAdapter(this.here, ORDER);

	@AfterEach
	void close() {
		this.here.close();
		this.there.close();
		assertThat(this.store.size()).isZero();
	}

	@Test
	void isHeldUntilItWasUnlockedAsOftenAsLocked() throws InterruptedException {
		this.lock.lock();
		assertThat(this.lock.tryLock()).isTrue();
		this.lock.lockInterruptibly();
		for (int left = 3; left > 0; left--) {
			assertThat(this.lock.getHoldCount()).isEqualTo(left);
			assertThat(this.there.tryAcquire(ORDER.waitTime(Duration.ZERO))).isEmpty();
			this.lock.unlock();
		}
		assertThat(this.lock.getHoldCount()).isZero();
		this.there.acquire(ORDER).close();
		assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(this.lock::unlock);
	}

	@Test
	void threadMayUnlockAnotherInstanceForTheSameLock() {
		this.lock.lock();
		assertThat(new LockAdapter(this.here, ORDER).getHoldCount()).isOne();
		assertThatExceptionOfType(IllegalMonitorStateException.class)
			.isThrownBy(new LockAdapter(this.there, ORDER)::unlock);
		new LockAdapter(this.here, ORDER).unlock();
		assertThat(this.lock.getHoldCount()).isZero();
		this.there.acquire(ORDER).close();
	}

	@Test
	void otherLocksForTheKeyWaitForIt() throws Exception {
		Lock other = new LockAdapter(this.there, ORDER);
		this.lock.lock();
		assertThat(other.tryLock()).isFalse();
		assertThat(other.tryLock(20, TimeUnit.MILLISECONDS)).isFalse();
		CompletableFuture<Void> waiter = CompletableFuture.runAsync(() -> {
			other.lock();
			other.unlock();
		});
		Awaitility.await().until(() -> !this.there.waiting().isEmpty());
		assertThat(waiter).isNotDone();
		this.lock.unlock();
		assertThat(waiter).succeedsWithin(Duration.ofSeconds(10));
	}

	@Test
	void interruptEndsOnlyInterruptibleWaits() throws Exception {
		LockLease held = this.there.acquire(ORDER);
		CompletableFuture<Void> interrupted = new CompletableFuture<>();
		CompletableFuture<Boolean> patient = new CompletableFuture<>();
		Thread thread = new Thread(() -> {
			try {
				this.lock.lockInterruptibly();
			}
			catch (InterruptedException ex) {
				interrupted.complete(null);
				Thread.currentThread().interrupt();
				this.lock.lock();
				patient.complete(Thread.currentThread().isInterrupted());
				this.lock.unlock();
			}
		});
		thread.start();
		Awaitility.await().until(() -> !this.here.waiting().isEmpty());
		thread.interrupt();
		// Otherwise the lock may be granted before the thread notices the interrupt.
		assertThat(interrupted).succeedsWithin(Duration.ofSeconds(10));
		assertThat(patient).isNotDone();
		held.close();
		assertThat(patient).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(true);
		thread.join();
	}

	@Test
	void anyWaitTimeIsAccepted() throws InterruptedException {
		for (TimeUnit unit : TimeUnit.values()) {
			for (long time : new long[] { Long.MIN_VALUE, Long.MAX_VALUE }) {
				assertThat(this.lock.tryLock(time, unit)).isTrue();
				this.lock.unlock();
			}
		}
	}

	@Test
	void threadThatIsInterruptedDoesNotLockAgain() {
		this.lock.lock();
		Thread.currentThread().interrupt();
		assertThatExceptionOfType(InterruptedException.class).isThrownBy(this.lock::lockInterruptibly);
		assertThat(Thread.currentThread().isInterrupted()).isFalse();
		assertThat(this.lock.getHoldCount()).isOne();
		Thread.currentThread().interrupt();
		this.lock.lock();
		assertThat(Thread.interrupted()).isTrue();
		this.lock.unlock();
		this.lock.unlock();
	}

	@Test
	void lockThatCannotBeRecordedIsReleased() {
		LockRegistry full = (LockRegistry) Proxy.newProxyInstance(LockRegistry.class.getClassLoader(),
				new Class<?>[] { LockRegistry.class }, (proxy, method, arguments) -> {
					// The hash code is needed to find the leases of the thread.
					if (method.getName().equals("hashCode") && !this.here.held().isEmpty()) {
						throw new OutOfMemoryError("planned by test");
					}
					return method.invoke(this.here, arguments);
				});
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(new LockAdapter(full, ORDER)::lock);
		assertThat(this.here.held()).isEmpty();
	}

	@Test
	void configuredWaitTimeDoesNotMakeAnAttemptWait() {
		DefaultLockRegistry configured = configured(this.store, Duration.ofMinutes(1));
		LockLease held = this.there.acquire(ORDER);
		assertThat(CompletableFuture.supplyAsync(new LockAdapter(configured, ORDER)::tryLock))
			.succeedsWithin(Duration.ofSeconds(10))
			.isEqualTo(false);
		held.close();
		configured.close();
	}

	@Test
	void waitsForAnUnavailableStore() {
		isPatient(DefaultLockRegistry.builder(awayAtFirst()).build());
	}

	@Test
	void configuredWaitTimeDoesNotEndAWaitWithoutALimit() {
		isPatient(configured(awayAtFirst(), Duration.ofMillis(1)));
	}

	private static void isPatient(DefaultLockRegistry registry) {
		Lock patient = new LockAdapter(registry, ORDER);
		patient.lock();
		patient.unlock();
		registry.close();
	}

	private LockStore awayAtFirst() {
		AtomicInteger failures = new AtomicInteger(3);
		return new DelegatingLockStore(this.store) {

			@Override
			public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
				return (failures.getAndDecrement() > 0)
						? CompletableFuture.failedStage(LockStoreException.retryable("away")) : super.acquire(command);
			}

		};
	}

	private static DefaultLockRegistry configured(LockStore store, Duration waitTime) {
		return DefaultLockRegistry.builder(store)
			.settings(new LockSettings(LockOptions.NONE,
					Map.of("orders", LockOptions.builder().waitTime(waitTime).build())))
			.build();
	}

	@Test
	void lossIsReportedOnUnlock() {
		Lock brief = new LockAdapter(this.here, ORDER.leaseTime(Duration.ofMillis(50)).renew(false));
		brief.lock();
		Awaitility.await().until(() -> this.there.tryAcquire(ORDER.waitTime(Duration.ZERO)).map((lease) -> {
			lease.close();
			return true;
		}).orElse(false));
		assertThatExceptionOfType(LockLostException.class).as("nested").isThrownBy(brief::tryLock);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(brief::unlock);
		assertThat(this.lock.tryLock()).isTrue();
		this.lock.unlock();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void lossDuringANestedAttemptIsReported(boolean takenOver) {
		Lock other = new LockAdapter(this.there, ORDER);
		LockRegistry losing = (LockRegistry) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { LockRegistry.class }, (proxy, method, arguments) -> {
					if (method.getName().equals("acquire") && !this.here.held().isEmpty()) {
						LockLease outer = LockContext.current();
						this.there.revokeGrant(outer.key(), outer.token());
						assertThatExceptionOfType(LockLostException.class)
							.isThrownBy(() -> outer.extend(Duration.ofMinutes(1)));
						if (takenOver) {
							other.lock();
						}
					}
					return method.getName().equals("acquire") ? this.here.acquire(ORDER, Duration.ZERO)
							: method.invoke(this.here, arguments);
				});
		LockAdapter adapter = new LockAdapter(losing, ORDER);
		adapter.lock();
		assertThatExceptionOfType(LockLostException.class).as("nested").isThrownBy(adapter::tryLock);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(adapter::unlock);
		assertThat(adapter.getHoldCount()).isZero();
		if (takenOver) {
			other.unlock();
		}
		assertThat(this.store.size()).isZero();
	}

	@Test
	void doesNotSupportConditions() {
		assertThatExceptionOfType(UnsupportedOperationException.class).isThrownBy(this.lock::newCondition);
	}

}
