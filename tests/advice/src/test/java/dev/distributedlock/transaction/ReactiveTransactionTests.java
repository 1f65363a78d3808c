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
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;

import dev.distributedlock.annotation.DistributedLock;
import io.r2dbc.spi.ConnectionFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.TransactionalOperator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for locks that are acquired while a reactive transaction is active, and held
 * until it ends, on a real database.
 */
@ExtendWith(OutputCaptureExtension.class)
class ReactiveTransactionTests {

	private static final Duration SOON = Duration.ofSeconds(20);

	private final ApplicationContextRunner runner = ReactiveDatabase.context().withBean(Payments.class);

	@Test
	void transactionIsInsideTheLock(CapturedOutput output) {
		with((transaction, payments) -> {
			payments.transactional("a").block(SOON);
			assertThat(payments.database().payers()).containsExactly("a");
			assertThat(payments.database().held()).isZero();
			assertThat(output).doesNotContain("inside transaction");
		});
	}

	@Test
	void lockIsHeldUntilAfterTheCommit(CapturedOutput output) {
		with((transaction, payments) -> {
			ReactiveDatabase database = payments.database();
			payments.pay("a")
				.then(Mono.fromRunnable(() -> assertThat(database.locked("payments", "a")).isTrue()))
				.as(transaction::transactional)
				.block(SOON);
			assertThat(database.locked("payments", "a")).isFalse();
			assertThat(database.payers()).containsExactly("a");
			assertThat(output).containsOnlyOnce("Payments.pay(String) takes lock [payments] inside transaction");
		});
	}

	@Test
	void lockIsHeldUntilAfterTheRollback() {
		with((transaction, payments) -> {
			ReactiveDatabase database = payments.database();
			assertThatIllegalStateException().isThrownBy(() -> payments.pay("a").then(Mono.fromRunnable(() -> {
				assertThat(database.locked("payments", "a")).isTrue();
				throw new IllegalStateException("outer");
			})).as(transaction::transactional).block(SOON));
			assertThat(database.locked("payments", "a")).isFalse();
			assertThat(database.payers()).isEmpty();
		});
	}

	@Test
	void transactionInsideTheLockIsCommittedAfterItsCallerHasLeft() {
		with((transaction, payments) -> {
			ReactiveDatabase database = payments.database();
			Sinks.Empty<Void> pause = Sinks.empty();
			Disposable call = payments.twice("a", pause.asMono()).subscribe();
			Awaitility.await("the first payment").until(() -> pause.currentSubscriberCount() == 1);
			call.dispose();
			assertThat(database.locked("payments", "a")).isTrue();
			pause.tryEmitEmpty();
			Awaitility.await("the release").untilAsserted(() -> assertThat(database.held()).isZero());
			assertThat(database.payers()).containsExactly("a", "a");
		});
	}

	/** Its next statement would be committed alone, after the rollback of the first. */
	@Test
	void workOfACanceledTransactionStops() {
		with((transaction, payments) -> {
			ReactiveDatabase database = payments.database();
			Sinks.Empty<Void> pause = Sinks.empty();
			Disposable call = payments.pay("a")
				.then(payments.working("a", pause.asMono().then(database.insert("a")).thenReturn(true)))
				.as(transaction::transactional)
				.subscribe();
			Awaitility.await("the first payment").until(() -> pause.currentSubscriberCount() == 1);
			call.dispose();
			assertThat(pause.currentSubscriberCount()).isZero();
			Awaitility.await("the release").untilAsserted(() -> assertThat(database.held()).isZero());
			assertThat(database.payers()).isEmpty();
		});
	}

	@Test
	void canceledTransactionReleases() {
		with((transaction, payments) -> {
			ReactiveDatabase database = payments.database();
			String first = Flux.concat(payments.pay("a").thenReturn("paid"), Mono.never())
				.as(transaction::transactional)
				.blockFirst(SOON);
			assertThat(first).isEqualTo("paid");
			// The rollback of a canceled subscription cannot be awaited.
			Awaitility.await().untilAsserted(() -> assertThat(database.held()).isZero());
		});
	}

	/** The rollback does not wait for such work. */
	@Test
	void blockingWorkThatIgnoresItsCancellationKeepsItsLock() {
		keepsItsLock(Mono::fromCallable);
		// Reactor cancels this work only after it has begun.
		keepsItsLock((blocking) -> Mono.defer(() -> Mono.just(call(blocking))));
	}

	private static Boolean call(Callable<Boolean> blocking) {
		try {
			return blocking.call();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void keepsItsLock(Function<Callable<Boolean>, Mono<Boolean>> work) {
		with((transaction, payments) -> {
			ReactiveDatabase database = payments.database();
			CountDownLatch begun = new CountDownLatch(1);
			CountDownLatch end = new CountDownLatch(1);
			Disposable call = payments.working("a", work.apply(() -> {
				begun.countDown();
				return end.await(1, TimeUnit.MINUTES);
			})).as(transaction::transactional).subscribeOn(Schedulers.boundedElastic()).subscribe();
			Awaitility.await().until(() -> begun.getCount() == 0);
			call.dispose();
			Awaitility.await()
				.during(Duration.ofMillis(300))
				.atMost(Duration.ofSeconds(2))
				.until(() -> database.locked("payments", "a"));
			end.countDown();
			Awaitility.await().untilAsserted(() -> assertThat(database.held()).isZero());
		});
	}

	@Test
	void noLockLeaksWhenCancellationRacesWithGrant() {
		with((transaction, payments) -> {
			// Continues until a cancellation has come after a grant, however slow that
			// is.
			for (int i = 0; i < 300 || (payments.runs() == 0 && i < 3000); i++) {
				Disposable subscription = payments.unending("a").as(transaction::transactional).subscribe();
				for (int spin = 0; spin < i * 100; spin++) {
					Thread.onSpinWait();
				}
				subscription.dispose();
			}
			Awaitility.await("the last release").untilAsserted(() -> assertThat(payments.database().held()).isZero());
			// Some cancellations came before the grant, and some after it.
			assertThat(payments.runs()).isPositive();
		});
	}

	@Test
	void callsOfOneTransactionAreReentrant() {
		with((transaction, payments) -> {
			ReactiveDatabase database = payments.database();
			// The thread of the first call would still have its lease.
			payments.pay("a")
				.publishOn(Schedulers.boundedElastic())
				.then(payments.pay("a"))
				.thenMany(payments.several("a"))
				.then(Mono.fromRunnable(() -> {
					assertThat(database.locked("payments", "a")).isTrue();
					assertThat(database.held()).isEqualTo(1);
				}))
				.as(transaction::transactional)
				.block(SOON);
			assertThat(database.payers()).containsExactly("a", "a");
			assertThat(database.held()).isZero();
		});
	}

	@Test
	void allKeysAreHeldUntilTheCommit() {
		with((transaction, payments) -> {
			ReactiveDatabase database = payments.database();
			payments.transfer("b", "a")
				.then(Mono.fromRunnable(() -> assertThat(database.held()).isEqualTo(2)))
				.as(transaction::transactional)
				.block(SOON);
			assertThat(database.held()).isZero();
		});
	}

	@Test
	void methodWithItsOwnTransactionReleasesAfterItsCommit(CapturedOutput output) {
		with((transaction, payments) -> {
			ReactiveDatabase database = payments.database();
			Mono<Void> own = payments.onItsOwn("own");
			own.then(own).then(payments.pay("kept")).then(payments.onItsOwn("kept")).then(Mono.fromRunnable(() -> {
				assertThat(database.locked("payments", "own")).isFalse();
				assertThat(database.locked("payments", "kept")).isTrue();
			})).as(transaction::transactional).block(SOON);
			assertThat(database.payers()).containsExactly("kept", "kept", "own", "own");
			assertThat(database.held()).isZero();
			assertThat(output).doesNotContain("onItsOwn(String) takes lock");
		});
	}

	@Test
	void methodWithANewTransactionOfAnotherManagerKeepsItsLock(CapturedOutput output) {
		this.runner.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			R2dbcTransactionManager other = new R2dbcTransactionManager(
					ConnectionFactories.get("r2dbc:h2:mem:///other"));
			payments.onItsOwn("a")
				.then(Mono.fromRunnable(() -> assertThat(payments.database().locked("payments", "a")).isTrue()))
				.as(TransactionalOperator.create(other)::transactional)
				.block(SOON);
			assertThat(payments.database().held()).isZero();
			assertThat(output).containsOnlyOnce("onItsOwn(String) takes lock");
		});
	}

	private void with(BiConsumer<TransactionalOperator, Payments> test) {
		this.runner.run((context) -> test.accept(context.getBean(TransactionalOperator.class),
				context.getBean(Payments.class)));
	}

	static class Payments {

		private final AtomicInteger runs = new AtomicInteger();

		private final ReactiveDatabase database;

		Payments(ReactiveDatabase database) {
			this.database = database;
		}

		public int runs() {
			return this.runs.get();
		}

		public ReactiveDatabase database() {
			return this.database;
		}

		@DistributedLock(name = "payments", key = "#payer")
		public Mono<Void> pay(String payer) {
			return this.database.insert(payer);
		}

		@DistributedLock(name = "payments", key = "#payer")
		public Mono<Boolean> working(String payer, Mono<Boolean> work) {
			return work;
		}

		@DistributedLock(name = "payments", key = "#payer")
		public Flux<String> several(String payer) {
			return Flux.just("one", "two");
		}

		@DistributedLock(name = "payments", key = "#payer")
		public Mono<Void> unending(String payer) {
			this.runs.incrementAndGet();
			return Mono.never();
		}

		@DistributedLock(name = "accounts", key = "{#from, #to}")
		public Mono<Void> transfer(String from, String to) {
			return Mono.empty();
		}

		@Transactional
		@DistributedLock(name = "payments", key = "#payer")
		public Mono<Void> transactional(String payer) {
			return this.database.insert(payer);
		}

		@Transactional
		@DistributedLock(name = "payments", key = "#payer")
		public Mono<Void> twice(String payer, Mono<Void> pause) {
			return this.database.insert(payer).then(pause).then(this.database.insert(payer));
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@DistributedLock(name = "payments", key = "#payer")
		public Mono<Void> onItsOwn(String payer) {
			return this.database.insert(payer);
		}

	}

}
