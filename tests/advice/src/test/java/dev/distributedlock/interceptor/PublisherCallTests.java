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
package dev.distributedlock.interceptor;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Single;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.reactivestreams.Subscription;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.Disposable;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for methods that return reactive types, on the real engine.
 */
@ExtendWith(OutputCaptureExtension.class)
class PublisherCallTests {

	private static final Duration LONG = Duration.ofSeconds(10);

	@Test
	void lockIsTakenOnSubscriptionAndHeldUntilCompletion() {
		with((payments, context) -> {
			Sinks.One<String> body = Sinks.one();
			Mono<String> pay = payments.pay("1", body.asMono());
			assertThat(held(context)).isZero();
			CompletableFuture<String> result = pay.toFuture();
			Awaitility.await("the grant").untilAsserted(() -> assertThat(held(context)).isEqualTo(1));
			assertThat(result).isNotDone();
			body.tryEmitValue("paid");
			assertThat(result).succeedsWithin(10, TimeUnit.SECONDS).isEqualTo("paid");
			Awaitility.await("the release").untilAsserted(() -> assertThat(held(context)).isZero());
		});
	}

	@Test
	void releaseDoesNotDependOnThreadsThatWaitersCanExhaust() {
		CountDownLatch end = new CountDownLatch(1);
		for (int i = 0; i < Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE; i++) {
			Schedulers.boundedElastic().schedule(() -> await(end));
		}
		try {
			with((payments, context) -> {
				assertThat(payments.pay("1", Mono.just("paid")).block(LONG)).isEqualTo("paid");
				assertThat(held(context)).isZero();
			});
		}
		finally {
			end.countDown();
		}
	}

	private static void await(CountDownLatch end) {
		try {
			end.await(30, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Test
	void eachSubscriptionReacquiresTheLock() {
		with((payments, context) -> {
			Mono<Long> token = payments.token("1");
			long first = token.block(LONG);
			assertThat(token.block(LONG)).isGreaterThan(first);
		});
	}

	@Test
	void lockIsHeldForAllElements() {
		with((payments, context) -> {
			List<Integer> held = payments.lines(Flux.range(0, 3).map((i) -> held(context))).collectList().block(LONG);
			assertThat(held).containsExactly(1, 1, 1);
			assertThat(held(context)).isZero();
		});
	}

	@Test
	void errorReleasesAndPropagatesUnchanged() {
		with((payments, context) -> {
			assertThatExceptionOfType(RuntimeException.class)
				.isThrownBy(() -> payments.pay("1", Mono.error(new IOException("body"))).block(LONG))
				.havingCause()
				.isInstanceOf(IOException.class)
				.withMessage("body");
			assertThat(held(context)).isZero();
		});
	}

	/** Reactor throws such an error instead of passing it to the subscriber. */
	@Test
	void jvmErrorReleasesAndPropagatesUnchanged() {
		with((payments, context) -> {
			Mono<String> body = Mono.fromCallable(() -> {
				throw new NoClassDefFoundError("planned by test");
			});
			assertThatExceptionOfType(NoClassDefFoundError.class).isThrownBy(() -> payments.pay("1", body).block(LONG))
				.withMessage("planned by test");
			assertThat(held(context)).isZero();
		});
	}

	@Test
	void cancellationEndsAFluxAndReleases() {
		with((payments, context) -> {
			CountDownLatch cancelled = new CountDownLatch(1);
			Disposable subscription = payments.lines(Flux.<Integer>never().doOnCancel(cancelled::countDown))
				.subscribe();
			Awaitility.await("the grant").untilAsserted(() -> assertThat(held(context)).isEqualTo(1));
			subscription.dispose();
			Awaitility.await("the release").untilAsserted(() -> assertThat(held(context)).isZero());
			assertThat(cancelled.getCount()).isZero();
		});
	}

	@Test
	void blockingWorkThatIgnoresItsCancellationKeepsItsLock() {
		with((payments, context) -> {
			CountDownLatch begun = new CountDownLatch(1);
			CountDownLatch end = new CountDownLatch(1);
			Disposable subscription = payments.lines(Flux.defer(() -> {
				begun.countDown();
				await(end);
				return Flux.just(1);
			})).subscribe();
			await(begun);
			subscription.dispose();
			assertThatExceptionOfType(LockBusyException.class)
				.isThrownBy(() -> payments.atOnce("lines", Mono.just("x")).block(LONG));
			end.countDown();
			Awaitility.await("the release").untilAsserted(() -> assertThat(held(context)).isZero());
		});
	}

	/** Such a caller may be a browser that is closed, or a timeout. */
	@Test
	void monoEndsUnderItsLockOnAnyThreadAfterItsCallerHasLeft() {
		with((payments, context) -> {
			CountDownLatch end = new CountDownLatch(1);
			CompletableFuture<Integer> heldAtTheEnd = new CompletableFuture<>();
			Mono<String> work = Mono.fromCallable(() -> end.await(30, TimeUnit.SECONDS))
				.subscribeOn(Schedulers.boundedElastic())
				.delayElement(Duration.ofMillis(10))
				.map((done) -> {
					heldAtTheEnd.complete(held(context));
					return "paid";
				});
			Disposable subscription = payments.pay("1", work).subscribe();
			Awaitility.await("the work").until(() -> payments.runs() == 1);
			subscription.dispose();
			assertThatExceptionOfType(LockBusyException.class)
				.isThrownBy(() -> payments.atOnce("1", Mono.just("x")).block(LONG));
			end.countDown();
			assertThat(heldAtTheEnd).succeedsWithin(LONG).isEqualTo(1);
			Awaitility.await("the release").untilAsserted(() -> assertThat(held(context)).isZero());
		});
	}

	@Test
	void failureIsLoggedAfterTheCallerHasLeft(CapturedOutput output) {
		with((payments, context) -> {
			Sinks.One<String> body = Sinks.one();
			Disposable subscription = payments.pay("1", body.asMono()).subscribe();
			Awaitility.await("the work").until(() -> body.currentSubscriberCount() == 1);
			subscription.dispose();
			body.tryEmitError(new IOException("not paid"));
			Awaitility.await("the log").untilAsserted(() -> assertThat(output).contains("IOException: not paid"));
			assertThat(held(context)).isZero();
		});
	}

	@Test
	void nestedMonoEndsUnderTheLockThatItShares() {
		with((payments, context) -> {
			Sinks.One<String> nested = Sinks.one();
			Mono<String> impatient = payments.pay("1", nested.asMono())
				.timeout(Duration.ofMillis(50), Mono.just("late"));
			assertThat(payments.pay("1", impatient).block(LONG)).isEqualTo("late");
			assertThat(held(context)).isEqualTo(1);
			nested.tryEmitValue("paid");
			Awaitility.await("the release").untilAsserted(() -> assertThat(held(context)).isZero());
		});
	}

	/**
	 * Reactor cancels the work only when the method has returned, and starts it before.
	 */
	@Test
	void workThatBeginsAfterItsCancellationHasItsLock() {
		with((payments, context) -> {
			CountDownLatch begun = new CountDownLatch(1);
			CountDownLatch cancelled = new CountDownLatch(1);
			CompletableFuture<Integer> fewest = new CompletableFuture<>();
			Disposable subscription = payments.prepared("1", () -> {
				begun.countDown();
				await(cancelled);
				return Flux.create((sink) -> fewest.complete(IntStream.range(0, 100).map((look) -> {
					LockSupport.parkNanos(1_000_000);
					return held(context);
				}).min().orElseThrow()));
			}).subscribe();
			await(begun);
			subscription.dispose();
			cancelled.countDown();
			assertThat(fewest).succeedsWithin(LONG).isEqualTo(1);
			Awaitility.await("the release").untilAsserted(() -> assertThat(held(context)).isZero());
		});
	}

	@Test
	void failureDoesNotWaitForConcurrentBlockingWork() {
		with((payments, context) -> {
			CountDownLatch end = new CountDownLatch(1);
			Mono<String> work = Mono.fromCallable(() -> {
				await(end);
				return "paid";
			});
			Mono<String> body = work
				.takeUntilOther(Mono.delay(Duration.ofMillis(10)).then(Mono.error(new IOException("late"))));
			try {
				assertThatExceptionOfType(RuntimeException.class).isThrownBy(() -> payments.pay("1", body).block(LONG))
					.havingCause()
					.isInstanceOf(IOException.class)
					.withMessage("late");
			}
			finally {
				end.countDown();
			}
		});
	}

	@Test
	void cancellationEndsTheWait() {
		with((payments, context) -> {
			holdElsewhere(context, "1");
			Disposable subscription = payments.pay("1", Mono.just("x")).subscribe();
			Awaitility.await("the wait")
				.untilAsserted(() -> assertThat(context.getBean(LockMonitor.class).waiting()).hasSize(1));
			subscription.dispose();
			Awaitility.await("the end of the wait")
				.untilAsserted(() -> assertThat(context.getBean(LockMonitor.class).waiting()).isEmpty());
			assertThat(payments.runs()).isZero();
		});
	}

	@Test
	void noLockLeaksWhenCancellationRacesWithGrant(CapturedOutput output) {
		with((payments, context) -> {
			for (int i = 0; i < 1000; i++) {
				Disposable subscription = (i % 2 == 0) ? payments.lines(Flux.never()).subscribe()
						: payments.pay("1", Mono.just("paid")).subscribe();
				for (int spin = 0; spin < i * 10; spin++) {
					Thread.onSpinWait();
				}
				subscription.dispose();
			}
			Awaitility.await("the last release").untilAsserted(() -> assertThat(held(context)).isZero());
			assertThat(context.getBean(LockMonitor.class).waiting()).isEmpty();
			assertThat(output).doesNotContain("onErrorDropped");
		});
	}

	@Test
	void noLockLeaksIfTheSubscriberCancelsWithoutRequesting() {
		with((payments, context) -> {
			payments.lines(Flux.never()).subscribe(new BaseSubscriber<>() {

				@Override
				protected void hookOnSubscribe(Subscription subscription) {
					Awaitility.await("the grant").untilAsserted(() -> assertThat(held(context)).isEqualTo(1));
					subscription.cancel();
				}

			});
			Awaitility.await("the release").untilAsserted(() -> assertThat(held(context)).isZero());
			assertThat(payments.runs()).isZero();
		});
	}

	@Test
	void subscribingThreadDoesNotRunTheMethodHoweverEarlyTheLockIsGranted() {
		with((payments, context) -> {
			CompletableFuture<Thread> worker = new CompletableFuture<>();
			payments.lines(Flux.defer(() -> {
				worker.complete(Thread.currentThread());
				return Flux.just(1);
			})).subscribe(new BaseSubscriber<>() {

				@Override
				protected void hookOnSubscribe(Subscription subscription) {
					Awaitility.await("the grant").untilAsserted(() -> assertThat(held(context)).isEqualTo(1));
					subscription.request(1);
				}

			});
			assertThat(worker).succeedsWithin(LONG).isNotSameAs(Thread.currentThread());
			Awaitility.await("the release").untilAsserted(() -> assertThat(held(context)).isZero());
		});
	}

	@Test
	void lockOfOneElementIsNotTakenBeforeTheSubscriberRequestsIt() {
		with((payments, context) -> {
			BaseSubscriber<String> subscriber = new BaseSubscriber<>() {

				@Override
				protected void hookOnSubscribe(Subscription subscription) {
					// Requests nothing yet.
				}

			};
			payments.pay("1", Mono.just("paid")).subscribe(subscriber);
			holdElsewhere(context, "1").close();
			assertThat(payments.runs()).isZero();
			subscriber.request(1);
			Awaitility.await("the end").until(subscriber::isDisposed);
			assertThat(payments.runs()).isEqualTo(1);
			assertThat(held(context)).isZero();
		});
	}

	@Test
	void busyLockFailsOrIsEmpty() {
		with((payments, context) -> {
			holdElsewhere(context, "1");
			assertThatExceptionOfType(LockBusyException.class)
				.isThrownBy(() -> payments.atOnce("1", Mono.just("x")).block(LONG));
			assertThat(payments.skipped("1").block(LONG)).isNull();
			assertThat(payments.skippedLines("1").collectList().block(LONG)).isEmpty();
			assertThat(payments.runs()).isZero();
		});
	}

	@Test
	void timeoutInsideTheMethodIsNotSkipped() {
		with((payments, context) -> assertThatExceptionOfType(LockBusyException.class)
			.isThrownBy(() -> payments.failing().block(LONG))
			.withMessage("of the method"));
	}

	@Test
	void callsWithinTheSubscriptionAreReentrant() {
		with((payments, context) -> {
			Mono<String> nested = Mono.delay(Duration.ofMillis(1)).then(payments.atOnce("1", Mono.just("inner")));
			assertThat(payments.pay("1", nested).block(LONG)).isEqualTo("inner");
			assertThat(held(context)).isZero();
		});
	}

	@Test
	void workThatRunsOnSubscriptionRunsUnderTheLock() {
		with((payments, context) -> {
			Mono<Long> token = Mono.fromCallable(() -> LockContext.current().token());
			assertThat(payments.pay("1", token.map(String::valueOf)).block(LONG)).matches("\\d+");
			assertThat(LockContext.find()).isEmpty();
		});
	}

	@Test
	void otherReactiveTypesAreLockedToo() throws Exception {
		with((payments, context) -> {
			assertThat(payments.single().blockingGet()).isEqualTo(1);
			payments.completable().blockingAwait();
			assertThat(JdkFlowAdapter.flowPublisherToFlux(payments.flow()).blockLast(LONG)).isEqualTo(1);
			assertThat(held(context)).isZero();
		});
	}

	@Test
	void invalidKeyIsAnErrorOfTheSubscription() {
		with((payments, context) -> {
			Mono<String> pay = payments.keyed(null);
			assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> pay.block(LONG));
		});
	}

	@Test
	void lossFailsTheSubscription() {
		with((payments, context) -> assertThatExceptionOfType(LockLostException.class)
			.isThrownBy(() -> payments.lostAndThrown().block(LONG)));
	}

	@Test
	void callCanBeRetriedAfterALoss() {
		with((payments, context) -> {
			// On a busy machine, the short lease also ends during some of the later
			// calls.
			assertThat(payments.lostAtFirst().retry(50).block(LONG)).isEqualTo("paid");
			assertThat(payments.runs()).isGreaterThan(1);
		});
	}

	private static void with(Scenario test) {
		LockedBeans.engine()
			.withPropertyValues("distributed-lock.locks.lost.lease-time=50ms",
					"distributed-lock.locks.lost.renew=false")
			.withBean(Payments.class)
			.run((context) -> {
				if (context.getStartupFailure() != null) {
					throw new AssertionError("Context did not start", context.getStartupFailure());
				}
				test.run(context.getBean(Payments.class), context);
			});
	}

	private static LockLease holdElsewhere(ApplicationContext context, String id) {
		return context.getBean(LockRegistry.class)
			.acquireAsync(LockRequest.of("orders", id))
			.toCompletableFuture()
			.join();
	}

	private static int held(ApplicationContext context) {
		return context.getBean(LockMonitor.class).held().size();
	}

	@FunctionalInterface
	interface Scenario {

		void run(Payments payments, ApplicationContext context);

	}

	static class Payments {

		private final AtomicInteger runs = new AtomicInteger();

		private <T> T run(T body) {
			this.runs.incrementAndGet();
			return body;
		}

		public int runs() {
			return this.runs.get();
		}

		@DistributedLock(name = "orders", key = "#id")
		public Mono<String> pay(String id, Mono<String> body) {
			return run(body);
		}

		@DistributedLock(name = "orders", key = "#id")
		public Flux<String> prepared(String id, Supplier<Flux<String>> body) {
			return run(body.get());
		}

		@DistributedLock(name = "orders", key = "#id")
		public Mono<Long> token(String id) {
			return Mono.just(LockContext.current().token());
		}

		@DistributedLock(name = "orders", key = "'lines'")
		public Flux<Integer> lines(Flux<Integer> body) {
			return run(body);
		}

		@DistributedLock(name = "orders", key = "#id", waitTime = "0")
		public Mono<String> atOnce(String id, Mono<String> body) {
			return run(body);
		}

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "orders", key = "#id")
		public Mono<String> skipped(String id) {
			return run(Mono.just(id));
		}

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "orders", key = "#id")
		public Flux<String> skippedLines(String id) {
			return run(Flux.just(id));
		}

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "orders")
		public Mono<String> failing() {
			return Mono.error(new LockBusyException("of the method"));
		}

		@DistributedLock(name = "orders", key = "#id")
		public Mono<String> keyed(@Nullable String id) {
			return run(Mono.just("x"));
		}

		@DistributedLock
		public Single<Integer> single() {
			return Single.fromCallable(() -> 1);
		}

		@DistributedLock
		public Completable completable() {
			return Completable.complete();
		}

		@DistributedLock
		public Flow.Publisher<Integer> flow() {
			return JdkFlowAdapter.publisherToFlowPublisher(Flux.just(1));
		}

		@DistributedLock(name = "lost")
		public Mono<String> lostAndThrown() {
			return untilLost();
		}

		@DistributedLock(name = "lost")
		public Mono<String> lostAtFirst() {
			return Mono.fromCallable(() -> {
				if (this.runs.incrementAndGet() == 1) {
					LockLease lease = LockContext.current();
					Awaitility.await("the loss").until(() -> !lease.isValid());
				}
				return "paid";
			});
		}

		private static Mono<String> untilLost() {
			LockLease lease = LockContext.current();
			return Mono.create((sink) -> lease.onLost((event) -> sink.success("late")));
		}

	}

}
