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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how long a lock stays within one JVM if the store reports other waiters.
 */
class ContestedHandOverTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 1).waitTime(Duration.ofSeconds(60));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final DefaultLockRegistry here = registry();

	private final DefaultLockRegistry there = registry();

	private final DefaultLockRegistry elsewhere = registry();

	private DefaultLockRegistry registry() {
		return this.registries.create((builder) -> builder.handOver(4, Duration.ofHours(1)));
	}

	@Test
	void handOversAreReducedByAQuarterIfOtherInstancesWait() {
		LockLease first = Registries.granted(acquire(this.elsewhere));
		List<CompletableFuture<LockLease>> waiters = IntStream.range(0, 6).mapToObj((i) -> acquire(this.here)).toList();
		CompletableFuture<LockLease> other = acquire(this.there);
		first.close();
		for (CompletableFuture<LockLease> waiter : waiters.subList(0, 4)) {
			assertThat(this.there.held()).isEmpty();
			Registries.granted(waiter).close();
		}
		assertThat(waiters.get(4)).isNotDone();
		Registries.granted(other).close();
		waiters.subList(4, 6).forEach((waiter) -> Registries.granted(waiter).close());
	}

	private static CompletableFuture<LockLease> acquire(DefaultLockRegistry registry) {
		return registry.acquireAsync(ORDER).toCompletableFuture();
	}

}
