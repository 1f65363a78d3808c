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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a line of thousands of waiters that are rejected simultaneously.
 */
class LongLineTests {

	@RegisterExtension
	private final Registries registries = new Registries();

	@Test
	void rejectionReachesEveryWaiterInALongLine() {
		FaultyStore line = this.registries.line;
		DefaultLockRegistry registry = this.registries.create((builder) -> builder.handOver(0, Duration.ofMillis(1)));
		LockRequest request = LockRequest.of("orders", 42).waitTime(Duration.ofSeconds(5));
		LockLease holder = registry.acquireAsync(request).toCompletableFuture().join();
		List<CompletableFuture<LockLease>> waiters = new ArrayList<>();
		for (int i = 0; i < 5000; i++) {
			waiters.add(registry.acquireAsync(request).toCompletableFuture());
		}
		line.always(Operation.EXCHANGE, Fault.REFUSED);
		line.always(Operation.ACQUIRE, Fault.REFUSED);
		holder.close();
		Awaitility.await("all are told")
			.atMost(Duration.ofSeconds(60))
			.untilAsserted(() -> assertThat(waiters.stream().filter((waiter) -> !waiter.isDone())).isEmpty());
	}

}
