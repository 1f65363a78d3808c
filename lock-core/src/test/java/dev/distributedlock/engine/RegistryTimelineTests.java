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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests a registry whose clock also schedules and waits.
 */
class RegistryTimelineTests {

	private final ManualTimeline time = new ManualTimeline();

	private final InMemoryLockStore store = new InMemoryLockStore(this.time);

	private final LockRequest request = LockRequest.of("orders", 42).waitTime(Duration.ofHours(1));

	@Test
	void waitsUseTheTimeline() {
		try (LockLease lease = registry().acquire(this.request)) {
			long start = this.time.nanos();
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> registry().acquire(this.request));
			assertThat(this.time.nanos() - start).isEqualTo(TimeUnit.HOURS.toNanos(1));
			assertThat(lease.isValid()).isTrue();
		}
	}

	@Test
	void renewalsUseTheTimeline() {
		DefaultLockRegistry registry = registry();
		LockLease lease = registry.acquire(this.request);
		this.time.manual.advance(Duration.ofHours(1));
		assertThat(lease.isValid()).isTrue();
		lease.close();
	}

	@Test
	void nothingRunsOnceItIsClosed() {
		DefaultLockRegistry registry = registry();
		registry.acquire(this.request).close();
		assertThat(this.time.manual.plannedTasks()).isPositive();
		registry.close();
		long readings = this.time.readings;
		this.time.manual.advance(Duration.ofHours(1));
		assertThat(this.time.readings).isEqualTo(readings);
	}

	private DefaultLockRegistry registry() {
		return DefaultLockRegistry.builder(this.store).ticker(this.time).build();
	}

	/** A timeline on which waiting advances the clock. */
	private static final class ManualTimeline implements Timeline {

		private final ManualTime manual = new ManualTime();

		private long readings;

		@Override
		public long nanos() {
			this.readings++;
			return this.manual.nanos();
		}

		@Override
		public Runnable after(long delayNanos, Runnable task) {
			return this.manual.after(delayNanos, task);
		}

		@Override
		public boolean await(CompletableFuture<?> result, long nanos) {
			this.manual.advance(Duration.ofNanos(nanos));
			return result.isDone();
		}

	}

}
