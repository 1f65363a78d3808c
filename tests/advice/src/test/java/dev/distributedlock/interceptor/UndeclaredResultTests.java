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

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import io.reactivex.rxjava3.core.Single;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

/**
 * Tests for futures and publishers that are returned through a type variable.
 */
class UndeclaredResultTests {

	private static final Duration SOON = Duration.ofSeconds(20);

	private static final LockRequest REQUEST = LockRequest.of("orders").waitTime(Duration.ZERO);

	private final CompletableFuture<Object> work = new CompletableFuture<>();

	@ParameterizedTest
	@EnumSource
	void futureKeepsTheLockUntilItCompletes(Form form) {
		with(form, (calls) -> {
			CompletableFuture<Object> result = calls.locked(() -> this.work);
			assertThat(LockContext.leases()).isEmpty();
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(calls::again);
			CompletableFuture<String> next = result.thenApply((value) -> value + " " + calls.again());
			this.work.complete("paid");
			assertThat(next).succeedsWithin(SOON).isEqualTo("paid again");
		});
	}

	@ParameterizedTest
	@EnumSource
	void futuresOfTheJdkAndOfReactorCompleteAfterTheRelease(Form form) {
		with(form, (calls) -> {
			CompletionStage<Object> minimal = calls.locked(this.work::minimalCompletionStage);
			CompletableFuture<Object> second = new CompletableFuture<>();
			CompletableFuture<String> next = minimal
				.thenCompose((value) -> calls.locked(() -> Mono.fromFuture(second).toFuture()))
				.thenApply((value) -> calls.again())
				.toCompletableFuture();
			assertThat(calls.held()).isOne();
			this.work.complete("paid");
			await().until(() -> second.getNumberOfDependents() > 0);
			assertThat(calls.held()).isOne();
			second.complete("shipped");
			assertThat(next).succeedsWithin(SOON);
		});
	}

	@ParameterizedTest
	@EnumSource
	void futureOfAnotherTypeIsReturnedItself(Form form) {
		with(form, (calls) -> {
			Shipment shipment = new Shipment();
			Shipment result = calls.locked(() -> shipment);
			assertThat(result).isSameAs(shipment);
			assertThat(calls.held()).isOne();
			shipment.complete("shipped");
			await().until(() -> calls.held() == 0);
		});
	}

	@ParameterizedTest
	@EnumSource
	void cancelingTheResultDoesNotReleaseTheLock(Form form) {
		with(form, (calls) -> {
			calls.locked(() -> this.work).cancel(true);
			assertThat(calls.held()).isOne();
			this.work.complete("paid");
			await().until(() -> calls.held() == 0);
		});
	}

	@ParameterizedTest
	@EnumSource
	void failureReachesTheCallerUnchanged(Form form) {
		with(form, (calls) -> {
			CompletableFuture<Throwable> seen = calls.locked(() -> this.work).handle((value, failure) -> failure);
			CompletionException failure = new CompletionException(new IllegalStateException("declined"));
			this.work.completeExceptionally(failure);
			assertThat(seen).succeedsWithin(SOON).isSameAs(failure);
			assertThat(calls.held()).isZero();
		});
	}

	@ParameterizedTest
	@EnumSource
	void lossFailsTheResult(Form form) {
		with(form, (calls) -> {
			CompletableFuture<Object> result = calls.locked(() -> this.work);
			calls.monitor().held().forEach((held) -> calls.monitor().revokeGrant(held.key(), held.token()));
			this.work.complete("paid");
			assertThat(result).failsWithin(SOON).withThrowableThat().withCauseInstanceOf(LockLostException.class);
		});
	}

	@ParameterizedTest
	@EnumSource
	void completedFuturesAndHandlesDoNotKeepTheLock(Form form) {
		with(form, (calls) -> {
			for (Object result : List.of(CompletableFuture.completedFuture(1), CompletableFuture.completedStage(1),
					List.of(this.work), new FutureTask<>(() -> 1))) {
				assertThat(calls.locked(() -> result)).isSameAs(result);
				assertThat(calls.held()).isZero();
			}
		});
	}

	@ParameterizedTest
	@EnumSource
	void publisherIsRefused(Form form) {
		with(form, (calls) -> {
			for (Object result : List.of(Mono.fromCallable(() -> 1), Flux.range(0, 2), Single.fromCallable(() -> 1))) {
				assertThatIllegalStateException().isThrownBy(() -> calls.locked(() -> result))
					.withMessageContainingAll("without the lock", "return type");
				assertThat(calls.held()).isZero();
			}
		});
	}

	@ParameterizedTest
	@EnumSource
	void publisherInAFutureIsRefused(Form form) {
		with(form, (calls) -> {
			CompletableFuture<Object> result = calls.locked(() -> this.work);
			this.work.complete(Mono.fromCallable(() -> 1));
			assertThat(result).failsWithin(SOON).withThrowableThat().withMessageContaining("without the lock");
			assertThat(calls.held()).isZero();
		});
	}

	@Test
	void operationsReturnAPublisherThatHasNoWork() {
		with(Form.EXECUTE, (calls) -> {
			for (Object result : List.of(Mono.just(1), Mono.empty(), Mono.error(new IllegalStateException()),
					Sinks.many().multicast().directBestEffort().asFlux(), Sinks.one().asMono())) {
				assertThat(calls.locked(() -> result)).isSameAs(result);
			}
		});
	}

	private static void with(Form form, Consumer<Calls> test) {
		LockedBeans.engine().withBean(Orders.class).run((context) -> test.accept(new Calls(form, context)));
	}

	enum Form {

		METHOD, EXECUTE, TRY_EXECUTE

	}

	private record Calls(Form form, ApplicationContext context) {

		<T> T locked(Supplier<T> body) {
			LockOperations locks = this.context.getBean(LockOperations.class);
			return switch (this.form) {
				case METHOD -> this.context.getBean(Orders.class).locked(body);
				case EXECUTE -> locks.execute(REQUEST, (lease) -> body.get());
				case TRY_EXECUTE -> locks.tryExecute(REQUEST, (lease) -> body.get()).orElseThrow();
			};
		}

		String again() {
			return this.context.getBean(Orders.class).locked(() -> "again");
		}

		LockMonitor monitor() {
			return this.context.getBean(LockMonitor.class);
		}

		int held() {
			return monitor().held().size();
		}

	}

	static class Shipment extends CompletableFuture<String> {

	}

	static class Orders {

		@DistributedLock(name = "orders", waitTime = "0")
		public <T> T locked(Supplier<T> body) {
			return body.get();
		}

	}

}
