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
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that wait times that overflow a long in nanoseconds are unlimited.
 */
class EndlessWaitTests {

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final DefaultLockRegistry here = DefaultLockRegistry.builder(this.store).build();

	private final DefaultLockRegistry there = DefaultLockRegistry.builder(this.store).build();

	@AfterEach
	void close() {
		this.here.close();
		this.there.close();
	}

	static Stream<Duration> endless() {
		return Stream.of(ChronoUnit.FOREVER.getDuration(), Duration.ofSeconds(Long.MAX_VALUE),
				Duration.ofNanos(Long.MAX_VALUE), Duration.ofDays(365L * 300));
	}

	@ParameterizedTest
	@MethodSource("endless")
	void freeLockIsGranted(Duration wait) {
		try (LockLease lease = this.here.acquire(request(wait))) {
			assertThat(lease.isValid()).isTrue();
		}
	}

	@ParameterizedTest
	@MethodSource("endless")
	void waiterIsServed(Duration wait) {
		LockLease held = this.there.acquireAsync(request(Duration.ZERO)).toCompletableFuture().join();
		CompletableFuture<LockLease> waiting = this.here.acquireAsync(request(wait)).toCompletableFuture();
		assertThat(waiting).isNotDone();
		held.close();
		assertThat(waiting).succeedsWithin(Duration.ofSeconds(10)).matches(LockLease::isValid);
		waiting.join().close();
	}

	private static LockRequest request(Duration wait) {
		return LockRequest.of("orders", 42).waitTime(wait);
	}

}
