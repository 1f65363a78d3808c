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
package dev.distributedlock.internal;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.testsupport.HeldBackReleases;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that releasing several locks waits for the store once, not once for each lock.
 */
class ReleasedTogetherTests {

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final List<LockRequest> REQUESTS = List.of(LockRequest.of("a"), LockRequest.of("b"),
			LockRequest.of("c"));

	private final HeldBackReleases store = new HeldBackReleases();

	private final DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store)
		.commandTimeout(Duration.ofSeconds(20))
		.build();

	private final LeaseGroup held = this.registry.sequence(REQUESTS).acquire();

	@AfterEach
	void close() {
		this.registry.close();
	}

	@Test
	void locksOfACall() {
		isReleasedTogether(CompletableFuture.runAsync(this.held::close));
	}

	@Test
	void locksThatAreReleasedUnused() {
		isReleasedTogether(CompletableFuture.runAsync(() -> this.held.releaseUnused(new IllegalStateException())));
	}

	@Test
	void locksOfACallWithoutThread() {
		isReleasedTogether(this.held.closeAsync().toCompletableFuture());
	}

	private void isReleasedTogether(CompletableFuture<Void> end) {
		Awaitility.await().untilAsserted(() -> assertThat(this.store.size()).isEqualTo(3));
		assertThat(end).isNotDone();
		this.store.deliver();
		assertThat(end).succeedsWithin(PATIENCE);
		assertThat(this.store.locks()).isZero();
	}

}
