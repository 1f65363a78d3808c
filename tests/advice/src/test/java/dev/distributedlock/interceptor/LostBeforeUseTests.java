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
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for locks that are lost between the grant and the start of the method: while the
 * call waits for another lock, for a thread, or for the demand of a subscriber.
 */
class LostBeforeUseTests {

	private static final Duration LONG = Duration.ofSeconds(20);

	private final ApplicationContextRunner contexts = LockedBeans.engine()
		.withPropertyValues("distributed-lock.locks.brief.lease-time=1s", "distributed-lock.locks.brief.renew=false",
				"distributed-lock.defaults.wait-time=20s")
		.withBean(Bean.class);

	@Test
	void blockingCallRetriesIfItsFirstLockExpiresBeforeTheLastIsAcquired() {
		this.contexts.run((context) -> {
			LockLease last = holdLast(context);
			CompletableFuture<Boolean> call = CompletableFuture.supplyAsync(() -> bean(context).blocking());
			// It waits for the last one, and so has the first.
			Awaitility.await("the first").until(() -> !context.getBean(LockMonitor.class).waiting().isEmpty());
			freeWhenTheFirstIsOver(context, last);
			assertThat(call).succeedsWithin(LONG).isEqualTo(true);
			assertThat(context.getBean(LockMonitor.class).held()).isEmpty();
		});
	}

	@Test
	void stageRetriesIfItsFirstLockExpiresBeforeTheLastIsAcquired() {
		this.contexts.run((context) -> {
			LockLease last = holdLast(context);
			CompletableFuture<Boolean> call = CompletableFuture
				.supplyAsync(() -> bean(context).stage().toCompletableFuture().join());
			freeWhenTheFirstIsOver(context, last);
			assertThat(call).succeedsWithin(LONG).isEqualTo(true);
		});
	}

	@Test
	void publisherRetriesIfItsFirstLockExpiresBeforeTheLastIsAcquired() {
		this.contexts.run((context) -> {
			LockLease last = holdLast(context);
			CompletableFuture<Boolean> call = bean(context).publisher().toFuture();
			freeWhenTheFirstIsOver(context, last);
			assertThat(call).succeedsWithin(LONG).isEqualTo(true);
		});
	}

	@Test
	void publisherRetriesIfItsLockExpiresBeforeTheSubscriberRequests() {
		this.contexts.run((context) -> {
			CompletableFuture<Boolean> valid = new CompletableFuture<>();
			bean(context).briefPublisher().subscribe(new BaseSubscriber<>() {

				@Override
				protected void hookOnSubscribe(Subscription subscription) {
					Awaitility.await("the grant")
						.pollInterval(Duration.ofMillis(5))
						.until(() -> !context.getBean(LockMonitor.class).held().isEmpty());
					awaitTheEndOfTheFirst(context);
					subscription.request(1);
				}

				@Override
				protected void hookOnNext(Boolean value) {
					valid.complete(value);
				}

			});
			assertThat(valid).succeedsWithin(LONG).isEqualTo(true);
			Awaitility.await("the release").until(() -> context.getBean(LockMonitor.class).held().isEmpty());
		});
	}

	private static LockLease holdLast(ApplicationContext context) {
		return context.getBean(LockRegistry.class).acquireAsync(LockRequest.of("other")).toCompletableFuture().join();
	}

	private static void freeWhenTheFirstIsOver(ApplicationContext context, LockLease last) {
		awaitTheEndOfTheFirst(context);
		last.close();
	}

	private static void awaitTheEndOfTheFirst(ApplicationContext context) {
		// Another caller acquires it after its lease has expired.
		context.getBean(LockRegistry.class).acquireAsync(LockRequest.of("brief")).toCompletableFuture().join().close();
	}

	private static Bean bean(ApplicationContext context) {
		return context.getBean(Bean.class);
	}

	private static boolean allValid() {
		List<LockLease> leases = LockContext.leases();
		return !leases.isEmpty() && leases.stream().allMatch(LockLease::isValid);
	}

	static class Bean {

		@DistributedLock(name = "brief")
		@DistributedLock(name = "other")
		public boolean blocking() {
			return allValid();
		}

		@DistributedLock(name = "brief")
		@DistributedLock(name = "other")
		public CompletionStage<Boolean> stage() {
			return CompletableFuture.completedFuture(allValid());
		}

		@DistributedLock(name = "brief")
		@DistributedLock(name = "other")
		public Mono<Boolean> publisher() {
			return Mono.fromSupplier(LostBeforeUseTests::allValid);
		}

		@DistributedLock(name = "brief")
		public CompletionStage<Boolean> brief() {
			return CompletableFuture.completedFuture(allValid());
		}

		@DistributedLock(name = "brief")
		public Flux<Boolean> briefPublisher() {
			return Mono.fromSupplier(LostBeforeUseTests::allValid).flux();
		}

	}

}
