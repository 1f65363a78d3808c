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
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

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
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for methods that return a stage, on the real engine.
 */
class StageCallTests {

	@Test
	void lockIsHeldUntilTheStageCompletes() {
		with((api, payments, context) -> {
			CompletableFuture<String> result = api.pay("1");
			LockLease lease = payments.lease();
			assertThat(lease.key().value()).isEqualTo("orders:1");
			assertThat(lease.isValid()).isTrue();
			assertThat(held(context)).isEqualTo(1);
			payments.body.complete("paid");
			assertThat(result).succeedsWithin(10, TimeUnit.SECONDS).isEqualTo("paid");
			assertThat(held(context)).isZero();
		});
	}

	@Test
	void lockIsReleasedWhenTheStageFails() {
		with((api, payments, context) -> {
			CompletableFuture<String> result = api.pay("1");
			payments.lease();
			payments.body.completeExceptionally(new IOException("body"));
			assertThat(failure(result)).isInstanceOf(IOException.class).hasMessage("body");
			assertThat(held(context)).isZero();
		});
	}

	@Test
	void methodExceptionFailsTheStage() {
		with((api, payments, context) -> {
			assertThat(failure(api.throwing())).isInstanceOf(IllegalStateException.class).hasMessage("body");
			assertThat(api.returningNull()).succeedsWithin(10, TimeUnit.SECONDS).isNull();
			assertThat(failure(api.keyed(null))).isInstanceOf(InvalidLockKeyException.class);
			assertThat(held(context)).isZero();
		});
	}

	@Test
	void methodRunsOnAThreadWithTheCallersContext() {
		with((api, payments, context) -> {
			payments.body.complete("x");
			ClassLoader before = Thread.currentThread().getContextClassLoader();
			ClassLoader ofApplication = new ClassLoader(before) {
			};
			Thread.currentThread().setContextClassLoader(ofApplication);
			try {
				assertThat(api.pay("1")).succeedsWithin(10, TimeUnit.SECONDS);
			}
			finally {
				Thread.currentThread().setContextClassLoader(before);
			}
			assertThat(payments.classLoader).isSameAs(ofApplication);
		});
	}

	@Test
	void lockIsHeldUntilTheWorkIsDoneEvenIfTheCallerCancels() {
		with((api, payments, context) -> {
			CompletableFuture<String> result = api.pay("1");
			LockLease lease = payments.lease();
			result.cancel(true);
			assertThat(payments.body).isNotDone();
			assertThat(lease.isValid()).isTrue();
			payments.body.complete("done");
			Awaitility.await("the release").untilAsserted(() -> assertThat(held(context)).isZero());
		});
	}

	@Test
	void lockIsReleasedWhenTheMethodCancelsItsStage() {
		with((api, payments, context) -> {
			CompletableFuture<String> result = api.minimal().toCompletableFuture();
			payments.lease();
			payments.body.cancel(true);
			assertThat(failure(result)).isInstanceOf(CancellationException.class);
			assertThat(held(context)).isZero();
		});
	}

	@Test
	void busyLockFailsOrSkips() {
		with((api, payments, context) -> {
			holdElsewhere(context, "1");
			assertThat(failure(api.atOnce("1"))).isInstanceOf(LockBusyException.class);
			assertThat(api.skipped("1")).succeedsWithin(10, TimeUnit.SECONDS).isEqualTo(Optional.empty());
			assertThat(payments.runs).hasValue(0);
		});
	}

	@Test
	void eventLoopDoesNotWait() {
		with((api, payments, context) -> {
			LockLease other = holdElsewhere(context, "1");
			CompletableFuture<String> result = Mono.fromSupplier(() -> api.pay("1"))
				.subscribeOn(Schedulers.parallel())
				.blockOptional(Duration.ofSeconds(2))
				.orElseThrow();
			assertThat(payments.runs).hasValue(0);
			other.close();
			assertThat(payments.lease().isValid()).isTrue();
			result.cancel(true);
			assertThat(held(context)).isEqualTo(1);
			payments.body.complete("paid");
			Awaitility.await("the release").untilAsserted(() -> assertThat(held(context)).isZero());
		});
	}

	@Test
	void futureThatAnEventLoopCancelsNoLongerWaits() {
		with((api, payments, context) -> {
			LockLease other = holdElsewhere(context, "1");
			LockMonitor monitor = context.getBean(LockMonitor.class);
			CompletableFuture<String> result = Mono.fromSupplier(() -> api.pay("1"))
				.subscribeOn(Schedulers.parallel())
				.blockOptional(Duration.ofSeconds(2))
				.orElseThrow();
			assertThat(monitor.waiting()).hasSize(1);
			result.cancel(true);
			Awaitility.await("the end of the wait").until(() -> monitor.waiting().isEmpty());
			other.close();
			assertThat(payments.runs).hasValue(0);
		});
	}

	@Test
	void methodIsReentrantOnTheThreadThatCallsIt() {
		with((api, payments, context) -> {
			LockRegistry registry = context.getBean(LockRegistry.class);
			try (LockLease outer = registry.acquire(LockRequest.of("orders", "1"))) {
				payments.body.complete("nested");
				assertThat(api.pay("1")).succeedsWithin(10, TimeUnit.SECONDS).isEqualTo("nested");
				assertThat(payments.lease().token()).isEqualTo(outer.token());
			}
			assertThat(held(context)).isZero();
		});
	}

	@Test
	void severalLocksAreAllOrNone() {
		with((api, payments, context) -> {
			CompletableFuture<String> result = api.all(List.of("b", "a"));
			Awaitility.await("the method").untilAsserted(() -> assertThat(payments.runs).hasValue(1));
			assertThat(held(context)).isEqualTo(2);
			payments.body.complete("all");
			assertThat(result).succeedsWithin(10, TimeUnit.SECONDS);
			assertThat(held(context)).isZero();
			holdElsewhere(context, "b");
			assertThat(failure(api.all(List.of("b", "a")))).isInstanceOf(LockBusyException.class);
			assertThat(held(context)).isEqualTo(1);
			assertThat(payments.runs).hasValue(1);
		});
	}

	@Test
	void lossFailsTheStage() {
		with((api, payments, context) -> {
			CompletableFuture<String> thrown = api.lostAndThrown();
			payments.body.complete("late");
			assertThat(failure(thrown)).isInstanceOf(LockLostException.class);
		});
	}

	@Test
	void unobservableStageFailsTheCallAndLeaksNoLock() {
		with((api, payments, context) -> {
			assertThat(failure(api.foreign().toCompletableFuture())).isInstanceOf(UnsupportedOperationException.class)
				.hasMessage("foreign");
			assertThat(held(context)).isZero();
		});
	}

	private static void with(Scenario test) {
		Payments target = new Payments();
		LockedBeans.engine()
			.withPropertyValues("distributed-lock.locks.lost1.lease-time=50ms",
					"distributed-lock.locks.lost1.renew=false")
			.withBean(Api.class, () -> target)
			.withPropertyValues("spring.aop.proxy-target-class=false")
			.run((context) -> {
				if (context.getStartupFailure() != null) {
					throw new AssertionError("Context did not start", context.getStartupFailure());
				}
				test.run(context.getBean(Api.class), target, context);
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

	private static Throwable failure(CompletableFuture<?> future) {
		return Objects
			.requireNonNull(future.handle((value, failure) -> failure).orTimeout(10, TimeUnit.SECONDS).join());
	}

	@FunctionalInterface
	interface Scenario {

		void run(Api api, Payments payments, ApplicationContext context);

	}

	interface Api {

		CompletableFuture<String> pay(String id);

		CompletableFuture<String> atOnce(String id);

		CompletableFuture<Optional<String>> skipped(String id);

		CompletableFuture<String> all(List<String> ids);

		CompletableFuture<String> keyed(@Nullable String id);

		CompletableFuture<String> throwing();

		CompletableFuture<String> returningNull();

		CompletionStage<String> minimal();

		CompletionStage<String> foreign();

		CompletableFuture<String> lostAndThrown();

	}

	static class Payments implements Api {

		private final CompletableFuture<LockLease> lease = new CompletableFuture<>();

		final CompletableFuture<String> body = new CompletableFuture<>();

		final AtomicInteger runs = new AtomicInteger();

		volatile @Nullable ClassLoader classLoader;

		LockLease lease() {
			return this.lease.orTimeout(10, TimeUnit.SECONDS).join();
		}

		private CompletableFuture<String> run() {
			this.runs.incrementAndGet();
			this.classLoader = Thread.currentThread().getContextClassLoader();
			this.lease.complete(LockContext.current());
			return this.body;
		}

		@Override
		@DistributedLock(name = "orders", key = "#id")
		public CompletableFuture<String> pay(String id) {
			return run();
		}

		@Override
		@DistributedLock(name = "orders", key = "#id", waitTime = "0")
		public CompletableFuture<String> atOnce(String id) {
			return run();
		}

		@Override
		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "orders", key = "#id")
		public CompletableFuture<Optional<String>> skipped(String id) {
			return run().thenApply(Optional::of);
		}

		@Override
		@DistributedLock(name = "orders", key = "#ids", waitTime = "0")
		public CompletableFuture<String> all(List<String> ids) {
			return run();
		}

		@Override
		@DistributedLock(name = "orders", key = "#id")
		public CompletableFuture<String> keyed(@Nullable String id) {
			return run();
		}

		@Override
		@DistributedLock
		public CompletableFuture<String> throwing() {
			throw new IllegalStateException("body");
		}

		@Override
		@DistributedLock
		@SuppressWarnings("NullAway")
		public CompletableFuture<String> returningNull() {
			return null;
		}

		@Override
		@DistributedLock
		public CompletionStage<String> minimal() {
			return run().minimalCompletionStage();
		}

		@Override
		@DistributedLock
		@SuppressWarnings("unchecked")
		public CompletionStage<String> foreign() {
			return (CompletionStage<String>) Proxy.newProxyInstance(getClass().getClassLoader(),
					new Class<?>[] { CompletionStage.class }, (proxy, method, arguments) -> {
						throw new UnsupportedOperationException("foreign");
					});
		}

		@Override
		@DistributedLock(name = "lost1")
		public CompletableFuture<String> lostAndThrown() {
			return untilLost(this.body.copy());
		}

		private static CompletableFuture<String> untilLost(CompletableFuture<String> body) {
			CompletableFuture<Void> lost = new CompletableFuture<>();
			LockContext.current().onLost((event) -> lost.complete(null));
			return body.thenCombine(lost, (value, none) -> value);
		}

	}

}
