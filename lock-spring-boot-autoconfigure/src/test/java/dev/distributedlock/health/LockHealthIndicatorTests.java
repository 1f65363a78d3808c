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
package dev.distributedlock.health;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreSleep;
import dev.distributedlock.testsupport.FixedLocks;
import org.junit.jupiter.api.Test;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockHealthIndicator}.
 */
class LockHealthIndicatorTests {

	private final FixedLocks locks = new FixedLocks();

	private final LockHealthIndicator health = indicator(this.locks);

	@Test
	void responsiveStoreIsUpWithDetails() {
		Health up = this.health.health();
		assertThat(up.getStatus()).isEqualTo(Status.UP);
		assertThat(up.getDetails()).containsOnly(Map.entry("version", "7.2"), Map.entry("store", "fixed"),
				Map.entry("held", 0), Map.entry("waiting", 0));
	}

	@Test
	void contentionIsNotDown() {
		this.locks.contend("orders", "42");
		assertThat(this.health.health().getStatus()).isEqualTo(Status.UP);
		assertThat(this.health.health().getDetails()).containsEntry("held", 1).containsEntry("waiting", 1);
	}

	@Test
	void failureIsDownAndRecoveryIsUp() {
		this.locks.answer = () -> CompletableFuture.failedFuture(new IOException("Store gone"));
		Health down = this.health.health();
		assertThat(down.getStatus()).isEqualTo(Status.DOWN);
		assertThat(down.getDetails()).containsEntry("error", "java.io.IOException: Store gone")
			.containsEntry("store", "fixed");
		this.locks.answer = () -> CompletableFuture.completedFuture(Map.of());
		assertThat(this.health.health().getStatus()).isEqualTo(Status.UP);
	}

	@Test
	void probeThatThrowsIsDown() {
		this.locks.answer = () -> {
			throw new IllegalStateException("closed");
		};
		assertThat(this.health.health().getDetails()).containsEntry("error", "java.lang.IllegalStateException: closed");
	}

	@Test
	void hangingStoreIsDownWithinTheTimeout() {
		this.locks.answer = CompletableFuture::new;
		assertThat(this.health.health().getDetails()).containsEntry("error", "No response within 100 ms");
	}

	@Test
	void unresponsiveStoreIsUnknownUntilItsWakeUpHasEnded() {
		CompletableFuture<Boolean> awake = new CompletableFuture<>();
		StoreSleep waking = new StoreSleep() {

			@Override
			public boolean isAsleep() {
				return false;
			}

			@Override
			public CompletableFuture<?> wake() {
				return awake;
			}

		};
		LockHealthIndicator indicator = indicator(new DelegatingLockStore(this.locks) {

			@Override
			public StoreSleep sleepState() {
				return waking;
			}

		});
		this.locks.answer = CompletableFuture::new;
		assertThat(indicator.health().getStatus()).isEqualTo(Status.UNKNOWN);
		awake.complete(true);
		assertThat(indicator.health().getStatus()).isEqualTo(Status.DOWN);
	}

	@Test
	void storeThatCannotBeProbedIsUnknown() {
		Health unknown = indicator(new Unprobed(this.locks)).health();
		assertThat(unknown.getStatus()).isEqualTo(Status.UNKNOWN);
		assertThat(unknown.getDetails()).containsEntry("store", "fixed").containsEntry("held", 0);
	}

	private LockHealthIndicator indicator(LockStore store) {
		return new LockHealthIndicator(new LockHealth(store, this.locks, Map::of, Duration.ofMillis(100)));
	}

	/** A store without a probe. */
	private record Unprobed(LockStore delegate) implements LockStore {

		@Override
		public String name() {
			return this.delegate.name();
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			return this.delegate.acquire(command);
		}

		@Override
		public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			return this.delegate.renew(key, owner, token, lease);
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return this.delegate.release(key, owner, token);
		}

	}

}
