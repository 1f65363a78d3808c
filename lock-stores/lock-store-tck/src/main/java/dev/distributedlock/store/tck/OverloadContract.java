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
package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that overload ends when the load ends. The engine limits the commands in flight,
 * so a lock store passes unless it hides its backlog, for example by failing commands
 * early and executing them anyway, or serves renewals last.
 */
public interface OverloadContract extends StoreSubject {

	/**
	 * Returns the number of calls that arrive at the same time. It should be more than
	 * the lock store can serve in two seconds.
	 * @return the number
	 */
	default int burst() {
		return 3_000;
	}

	/**
	 * Returns how soon after a burst the lock store must serve calls again.
	 * @return the time
	 */
	default Duration recovery() {
		return Duration.ofSeconds(10);
	}

	@Test
	default void burstCostsNoHeldLockAndEndsWithTheLoad() {
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(store())
			.commandTimeout(Duration.ofSeconds(2))
			.build()) {
			LockLease held = await(registry.acquireAsync(
					LockRequest.of("held", newOwner()).leaseTime(Duration.ofSeconds(10)).waitTime(awaitTimeout())));

			CompletableFuture<?>[] calls = IntStream.range(0, burst())
				.mapToObj((i) -> registry.acquireAsync(tryOnce()).thenCompose(LockLease::closeAsync))
				.map((call) -> call.toCompletableFuture().exceptionally((rejected) -> null))
				.toArray(CompletableFuture<?>[]::new);
			await(CompletableFuture.allOf(calls));

			eventually("ten calls in a row, and a renewal").atMost(recovery())
				.ignoreExceptionsInstanceOf(LockStoreException.class)
				.untilAsserted(() -> {
					IntStream.range(0, 10).forEach((i) -> registry.acquire(tryOnce()).close());
					held.extend(Duration.ofSeconds(20));
				});
			assertThat(held.isValid()).as("the lock that was held during the burst").isTrue();
			held.close();
			eventually("nothing is left").until(() -> storeView().entries().isEmpty());
		}
	}

	private LockRequest tryOnce() {
		return LockRequest.of("burst", newOwner()).waitTime(Duration.ZERO);
	}

}
