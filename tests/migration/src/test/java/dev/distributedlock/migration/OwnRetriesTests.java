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
package dev.distributedlock.migration;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

import dev.distributedlock.migration.OwnAnnotation.After;
import dev.distributedlock.migration.OwnAnnotation.Before;
import dev.distributedlock.migration.OwnAnnotation.Both;
import dev.distributedlock.migration.OwnAnnotation.ShopException;
import dev.distributedlock.migration.OwnAspect.NewTransaction;
import io.github.resilience4j.retry.annotation.Retry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.core.Ordered;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.annotation.Recover;
import org.springframework.retry.annotation.Retryable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests that retries and fallbacks for the application's exception survive the migration.
 */
class OwnRetriesTests {

	private static final List<String> RESILIENCE4J = List.of("resilience4j.retry.instances.shop.wait-duration=1ms",
			"resilience4j.retry.instances.shop.retry-exceptions=" + ShopException.class.getName());

	@AutoClose
	private final Deployment deployment = new Deployment();

	@Test
	void busyCallIsRetriedAndRecoveredInEachRelease() {
		for (Shop shop : List.of(
				start(DefaultRetries.class, OldShop.class, Before.LockAspect.class, NewTransaction.class),
				start(Retries.class, ShopWithBoth.class, Both.LockAspect.class, NewTransaction.class,
						Both.BusyLockTranslator.class),
				start(Retries.class, NewShop.class, After.BusyLockTranslator.class))) {
			for (BiFunction<Shop, Order, String> call : List.<BiFunction<Shop, Order, String>>of(Shop::withSpringRetry,
					Shop::withResilience4j)) {
				assertThat(whileBusy(shop, /* attempts= */ 2, call)).isEqualTo("served");
				assertThat(whileBusy(shop, /* attempts= */ 3, call)).isEqualTo("recovered");
			}
		}
	}

	@Test
	void springRetryWithItsDefaultOrderDoesNotSeeTheTranslatedException() {
		Shop shop = start(DefaultRetries.class, NewShop.class, After.BusyLockTranslator.class);
		assertThatException().isThrownBy(() -> whileBusy(shop, /* attempts= */ 1, Shop::withSpringRetry))
			.withStackTraceContaining("LockBusyException");
	}

	private Shop start(Class<?>... beans) {
		return this.deployment.start(RESILIENCE4J, beans).getBean(Shop.class);
	}

	private static String whileBusy(Shop shop, int attempts, BiFunction<Shop, Order, String> call) {
		CompletableFuture<Void> held = new CompletableFuture<>();
		CompletableFuture<Void> resume = new CompletableFuture<>();
		CompletableFuture<Void> holder = CompletableFuture.runAsync(() -> shop.hold(() -> {
			held.complete(null);
			resume.join();
		}), (task) -> new Thread(task).start());
		Runnable release = () -> {
			resume.complete(null);
			holder.join();
		};
		try {
			assertThat(held).succeedsWithin(Deployment.PATIENCE);
			AtomicInteger begun = new AtomicInteger();
			return call.apply(shop, new Order(() -> {
				if (begun.incrementAndGet() > attempts) {
					release.run();
				}
			}));
		}
		finally {
			release.run();
		}
	}

	/** Each attempt reads its key. */
	public record Order(Runnable onAttempt) {

		public String key() {
			this.onAttempt.run();
			return "order";
		}

	}

	@EnableRetry
	static class DefaultRetries {

	}

	// tag::retries[]
	@EnableRetry(order = Ordered.LOWEST_PRECEDENCE - 3)
	// end::retries[]
	static class Retries {

	}

	abstract static class Shop {

		public abstract void hold(Runnable work);

		@Retryable(retryFor = ShopException.class, backoff = @Backoff(1))
		public abstract String withSpringRetry(Order order);

		public abstract String withResilience4j(Order order);

		public String fallBack(Order order, ShopException ex) {
			return "recovered";
		}

	}

	static class OldShop extends Shop {

		@Override
		@Before.ShopLock(key = "'order'")
		public void hold(Runnable work) {
			work.run();
		}

		@Override
		@Before.ShopLock(key = "#order.key()", waitTime = 0)
		public String withSpringRetry(Order order) {
			return "served";
		}

		@Recover
		public String recover(ShopException ex) {
			return "recovered";
		}

		@Override
		@Retry(name = "shop", fallbackMethod = "fallBack")
		@Before.ShopLock(key = "#order.key()", waitTime = 0)
		public String withResilience4j(Order order) {
			return "served";
		}

	}

	static class ShopWithBoth extends Shop {

		@Override
		@Both.ShopLock(key = "'order'")
		public void hold(Runnable work) {
			work.run();
		}

		@Override
		@Both.ShopLock(key = "#order.key()", waitTime = "0")
		public String withSpringRetry(Order order) {
			return "served";
		}

		@Recover
		public String recover(ShopException ex) {
			return "recovered";
		}

		@Override
		@Retry(name = "shop", fallbackMethod = "fallBack")
		@Both.ShopLock(key = "#order.key()", waitTime = "0")
		public String withResilience4j(Order order) {
			return "served";
		}

	}

	static class NewShop extends Shop {

		@Override
		@After.ShopLock(key = "'order'")
		public void hold(Runnable work) {
			work.run();
		}

		@Override
		@After.ShopLock(key = "#order.key()", waitTime = "0")
		public String withSpringRetry(Order order) {
			return "served";
		}

		@Recover
		public String recover(ShopException ex) {
			return "recovered";
		}

		@Override
		@Retry(name = "shop", fallbackMethod = "fallBack")
		@After.ShopLock(key = "#order.key()", waitTime = "0")
		public String withResilience4j(Order order) {
			return "served";
		}

	}

}
