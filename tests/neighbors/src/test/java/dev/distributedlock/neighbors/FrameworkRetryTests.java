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
package dev.distributedlock.neighbors;

import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMethodRetryPredicate;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link LockMethodRetryPredicate}.
 */
class FrameworkRetryTests {

	@Test
	void busyLockIsRetriedUnlessWorkHasBegun() {
		try (ConfigurableApplicationContext context = Applications.with(Retries.class, Orders.class).run();
				LockLease rival = context.getBean(LockRegistry.class)
					.acquireAsync(LockRequest.of("orders", 1))
					.toCompletableFuture()
					.join()) {
			Orders orders = context.getBean(Orders.class);
			AtomicInteger outer = new AtomicInteger();
			AtomicInteger inner = new AtomicInteger();
			assertThatExceptionOfType(LockBusyException.class)
				.isThrownBy(() -> orders.pay(2, outer, () -> orders.pay(1, inner, null)));
			assertThat(inner).hasValue(4);
			assertThat(outer).hasValue(1);
		}
	}

	@EnableResilientMethods
	static class Retries {

	}

	static class Orders {

		@Retryable(predicate = LockMethodRetryPredicate.class, delay = 0)
		@DistributedLock(name = "orders", key = "#attempts.incrementAndGet() > 0 ? #id : 0", waitTime = "0")
		public void pay(int id, AtomicInteger attempts, Runnable work) {
			work.run();
		}

	}

}
