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

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.fencing.FencingToken;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.aopalliance.intercept.MethodInterceptor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for calls that follow each other in a transaction, which only postpones their
 * releases.
 */
class LaterCallsTests {

	private static final Duration SOON = Duration.ofSeconds(20);

	private final CountingStore store = new CountingStore();

	@Test
	void laterCallWaitsForTheEarlierFutureWithoutACommand() {
		inTransaction((test) -> {
			CompletableFuture<Long> first = new CompletableFuture<>();
			CompletableFuture<Long> result = test.orders.future(() -> first);
			test.whenWaiting(() -> first.complete(1L));
			assertThat(test.orders.blocking(first::isDone)).isTrue();
			assertThat(result).succeedsWithin(SOON);
			assertThat(this.store.attempts).hasValue(1);
		});
	}

	/** The transaction keeps only the lease of the first call. */
	@Test
	void thirdCallHasItsTurnWhenTheSecondOneEnds() {
		inTransaction((test) -> {
			test.orders.blocking(() -> 1);
			CompletableFuture<Long> second = new CompletableFuture<>();
			var ignored = test.orders.future(() -> second);
			test.whenWaiting(() -> second.complete(1L));
			assertThat(test.orders.blocking(second::isDone)).isTrue();
		});
	}

	@Test
	void laterCallHasItsTurnWhenTheMinimumHoldTimeEnds() {
		inTransaction((test) -> {
			long token = test.orders.forHalfASecond();
			assertThat(test.orders.blocking(LockContext::current).token()).isEqualTo(token);
		});
	}

	@Test
	void laterCallOfAFairLockHasItsTurnBeforeOtherWaiters() {
		inTransaction((test) -> {
			CompletableFuture<Long> first = new CompletableFuture<>();
			var ignored = test.orders.fair(() -> first);
			test.whenWaiting(() -> first.complete(1L));
			assertThat(test.orders.fair(() -> CompletableFuture.completedFuture(first.getNow(0L)))).succeedsWithin(SOON)
				.isEqualTo(1L);
		});
	}

	@Test
	void interruptEndsTheWaitForATurn() {
		inTransaction((test) -> {
			CompletableFuture<Long> first = new CompletableFuture<>();
			var ignored = test.orders.future(() -> first);
			test.whenWaiting(Thread.currentThread()::interrupt);
			assertThatExceptionOfType(LockInterruptedException.class).isThrownBy(() -> test.orders.blocking(() -> 1));
			assertThat(Thread.interrupted()).isTrue();
			first.complete(1L);
		});
	}

	@Test
	void throttledMethodRunsOnce() {
		AtomicInteger runs = new AtomicInteger();
		inTransaction((test) -> {
			for (int i = 0; i < 50; i++) {
				test.orders.throttled(runs::incrementAndGet);
			}
		});
		assertThat(runs).hasValue(1);
	}

	@Test
	void minimumHoldTimeOfALaterCallOutlastsTheLease() {
		inTransaction((test) -> {
			CompletableFuture<Long> first = new CompletableFuture<>();
			var ignored = test.orders.future(() -> first);
			test.whenWaiting(() -> first.complete(1L));
			assertThat(test.orders.forAnHour()).isGreaterThan(Duration.ofMinutes(55));
		});
	}

	@Test
	void currentLeaseIsThatOfTheInnermostRunningCall() {
		inTransaction((test) -> {
			test.orders.blocking(() -> {
				test.orders.throttled(() -> assertThat(FencingToken.current().lockName()).isEqualTo("reports"));
				assertThat(FencingToken.current().lockName()).isEqualTo("orders");
				assertThat(MDC.get("lock.name")).isEqualTo("orders");
				return assertThat(LockContext.leases()).extracting(LockLease::name)
					.containsExactly("orders", "reports");
			});
			assertThat(FencingToken.current("orders").value()).as("a kept lock is still found").isPositive();
		});
		assertThat(MDC.get("lock.name")).isNull();
	}

	@Test
	void futureKeepsItsLeaseAndReportsItsLossAfterTheCommit() {
		with((test) -> {
			CompletableFuture<Long> work = new CompletableFuture<>();
			CompletableFuture<LockLease> lease = new CompletableFuture<>();
			CompletableFuture<Long> result = test.transaction.execute((status) -> test.orders.future(() -> {
				lease.complete(LockContext.current());
				return work;
			}));
			lease.join().ensureValid();
			test.locks.revokeGrant(LockKey.of("orders"), lease.join().token());
			work.complete(1L);
			assertThat(result).failsWithin(SOON).withThrowableThat().withCauseInstanceOf(LockLostException.class);
		});
	}

	@Test
	void failedFutureCompletesAfterTheReleaseAndReportsALoss() {
		with((test) -> {
			CompletableFuture<Long> work = new CompletableFuture<>();
			CompletableFuture<Long> result = test.orders.future(() -> work);
			test.locks.revokeGrant(LockKey.of("orders"), test.locks.held().get(0).token());
			CompletableFuture<Void> response = new CompletableFuture<>();
			this.store.responds = response;
			work.completeExceptionally(new IllegalStateException());
			assertThat(result).isNotDone();
			response.complete(null);
			assertThat(result).failsWithin(SOON)
				.withThrowableThat()
				.havingCause()
				.satisfies(
						(ex) -> assertThat(ex.getSuppressed()).singleElement().isInstanceOf(LockLostException.class));
		});
	}

	@Test
	void transactionUnderAnAttachedLeaseThatIsLostIsRolledBack() {
		with((test) -> {
			LockLease lease = test.registry
				.acquire(LockRequest.of("orders").leaseTime(Duration.ofMillis(200)).renew(false))
				.detach();
			Awaitility.await().until(() -> !lease.isValid());
			try (LockContext.Scope scope = LockContext.attach(lease)) {
				assertThatExceptionOfType(LockLostException.class)
					.isThrownBy(() -> test.transaction.execute((status) -> 1));
			}
			assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
		});
	}

	/** Its work may rely on the commit. */
	@Test
	void detachedAcquisitionWaitsForTheEndOfTheTransaction() {
		inTransaction((test) -> {
			test.orders.blocking(() -> 1);
			assertThat(test.registry.acquireAsync(LockRequest.of("orders").waitTime(Duration.ZERO))).failsWithin(SOON)
				.withThrowableThat()
				.withCauseInstanceOf(LockBusyException.class);
		});
	}

	@Test
	void workerOfAnEarlierCallDoesNotShareTheLockOfALaterOne() {
		inTransaction((test) -> {
			test.orders.blocking(() -> 1);
			LockLease earlier = test.orders.blocking(LockContext::current);
			CompletableFuture<Boolean> entered = test.orders.blocking(() -> test.tryUnder(earlier));
			assertThat(entered).isCompletedWithValue(false);
			// A nested call that has ended was part of the call that is still running.
			assertThat(test.orders.blocking(() -> test.tryUnder(test.orders.blocking(LockContext::current))))
				.isCompletedWithValue(true);
		});
	}

	@Test
	void readerDoesNotBecomeAWriterBesideOtherReadersOfItsTransaction() {
		inTransaction((test) -> {
			test.orders.blocking(() -> 1);
			assertThatExceptionOfType(LockDeadlockException.class)
				.isThrownBy(() -> test.orders.reading(() -> test.orders.blocking(() -> 1)));
			assertThat(test.orders.blocking(() -> 1)).isOne();
		});
	}

	@Test
	void writerAfterAReaderWouldWaitForItsOwnTransaction() {
		inTransaction((test) -> {
			test.orders.reading(() -> 1);
			assertThatExceptionOfType(LockDeadlockException.class).isThrownBy(() -> test.orders.blocking(() -> 1));
		});
	}

	@Test
	void keptPermitDoesNotAdmitAnExclusiveCall() {
		inTransaction((test) -> {
			test.orders.withPermit();
			assertThatExceptionOfType(LockDeadlockException.class).isThrownBy(() -> test.orders.blocking(() -> 1));
		});
	}

	@Test
	void operatorAfterAMonoHasATurnToo() {
		inTransaction((test) -> {
			test.orders.blocking(() -> 1);
			assertThat(test.orders.mono().map((one) -> test.orders.blocking(() -> one)).block(SOON)).isOne();
		});
	}

	@Test
	void operatorOfAStreamWithATurnDoesNotShareItsLock() {
		inTransaction((test) -> {
			test.orders.blocking(() -> 1);
			assertThatExceptionOfType(LockDeadlockException.class)
				.isThrownBy(() -> test.orders.flux().map((one) -> test.orders.blocking(() -> one)).blockLast(SOON));
		});
	}

	@Test
	void keptLockCountsForDeadlockDetection() {
		inTransaction((test) -> {
			LockLease kept = test.orders.blocking(LockContext::current);
			assertThat(Call.blocking().held()).containsExactly(kept);
		});
	}

	@Test
	void severalLocksAreKeptForAdviceThatWaitsForTheCommit() {
		inTransaction((test) -> {
			test.orders.evicting();
			assertThat(test.locks.held()).hasSize(2);
		});
	}

	private void inTransaction(Consumer<Fixture> test) {
		with((fixture) -> fixture.transaction.executeWithoutResult((status) -> test.accept(fixture)));
	}

	private void with(Consumer<Fixture> test) {
		Database.context()
			.withPropertyValues("distributed-lock.logging.mdc=true")
			.withBean(LockStore.class, () -> this.store)
			.withBean(Orders.class)
			.withBean(NameMatchMethodPointcutAdvisor.class, LaterCallsTests::deferring,
					(bean) -> bean.setRole(BeanDefinition.ROLE_INFRASTRUCTURE))
			.run((context) -> {
				Fixture fixture = new Fixture(context);
				test.accept(fixture);
				assertThat(fixture.locks.held()).isEmpty();
				assertThat(LockContext.leases()).isEmpty();
			});
	}

	/** Defers work to the caller's commit, as a transaction-aware cache does. */
	private static NameMatchMethodPointcutAdvisor deferring() {
		NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor((MethodInterceptor) (call) -> {
			Object result = call.proceed();
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
			});
			return result;
		});
		advisor.setMappedName("evicting");
		advisor.setOrder(Ordered.LOWEST_PRECEDENCE - 1);
		return advisor;
	}

	private static final class Fixture {

		private final Orders orders;

		private final LockRegistry registry;

		private final LockMonitor locks;

		private final TransactionTemplate transaction;

		Fixture(ApplicationContext context) {
			this.orders = context.getBean(Orders.class);
			this.registry = context.getBean(LockRegistry.class);
			this.locks = context.getBean(LockMonitor.class);
			this.transaction = context.getBean(TransactionTemplate.class);
		}

		void whenWaiting(Runnable action) {
			new Thread(() -> {
				Awaitility.await().pollInterval(Duration.ofMillis(5)).until(() -> !this.locks.waiting().isEmpty());
				action.run();
			}).start();
		}

		/** Returns whether another thread gets the lock under an attached lease. */
		CompletableFuture<Boolean> tryUnder(LockLease lease) {
			CompletableFuture<Boolean> entered = CompletableFuture.supplyAsync(() -> {
				try (LockContext.Scope scope = LockContext.attach(lease)) {
					return this.registry.tryAcquire(LockRequest.of("orders").waitTime(Duration.ZERO)).map((nested) -> {
						nested.close();
						return true;
					}).orElse(false);
				}
			}, (task) -> new Thread(task).start());
			entered.join();
			return entered;
		}

	}

	private static final class CountingStore extends DelegatingLockStore {

		private final AtomicInteger attempts = new AtomicInteger();

		private volatile CompletableFuture<Void> responds = CompletableFuture.completedFuture(null);

		CountingStore() {
			super(new InMemoryLockStore());
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			this.attempts.incrementAndGet();
			return super.acquire(command);
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return this.responds.thenCompose((ready) -> super.release(key, owner, token));
		}

	}

	static class Orders {

		@DistributedLock(name = "orders")
		public <T> T blocking(Supplier<T> body) {
			return body.get();
		}

		@DistributedLock(name = "orders", mode = LockMode.SHARED)
		public <T> T reading(Supplier<T> body) {
			return body.get();
		}

		@DistributedLock(name = "orders", permits = 2)
		public void withPermit() {
		}

		@DistributedLock(name = "orders", holdAtLeast = "500ms")
		public long forHalfASecond() {
			return LockContext.current().token();
		}

		@DistributedLock(name = "orders", holdAtLeast = "1h")
		public Duration forAnHour() {
			return LockContext.current().remaining();
		}

		@DistributedLock(name = "orders")
		public CompletableFuture<Long> future(Supplier<CompletableFuture<Long>> body) {
			return body.get();
		}

		@DistributedLock(name = "orders", fair = true)
		public CompletableFuture<Long> fair(Supplier<CompletableFuture<Long>> body) {
			return body.get();
		}

		@DistributedLock(name = "orders")
		public Mono<Integer> mono() {
			return Mono.just(1);
		}

		@DistributedLock(name = "orders")
		public Flux<Integer> flux() {
			return Flux.just(1, 2);
		}

		@DistributedLock(name = "reports", waitTime = "0", whenBusy = WhenBusy.SKIP, holdAtLeast = "1m")
		public void throttled(Runnable body) {
			body.run();
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@DistributedLock(name = "stock", key = "{1, 2}")
		public void evicting() {
		}

	}

}
