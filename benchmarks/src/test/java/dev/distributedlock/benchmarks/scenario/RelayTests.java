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
package dev.distributedlock.benchmarks.scenario;

import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.LongStream;

import dev.distributedlock.benchmarks.harness.Rival.Lock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Relay}.
 */
@Tag("merge")
class RelayTests {

	private final ReentrantLock lock = new ReentrantLock();

	private final ConcurrentLinkedQueue<String> holders = new ConcurrentLinkedQueue<>();

	@Test
	void instancesTakeTurnsAndTheReleaseCounts() throws InterruptedException {
		try (Relay relay = new Relay()) {
			long[] nanos = relay.run(List.of(instance("one"), instance("two")), "key", 3, 1);
			assertThat(LongStream.of(nanos)).hasSize(3).allMatch((time) -> time >= TimeUnit.MILLISECONDS.toNanos(2));
		}
		assertThat(this.holders).containsExactly("one", "two", "one", "two");
		assertThat(this.lock.isLocked()).isFalse();
	}

	/** Releases after two milliseconds. */
	private Lock instance(String name) {
		return (key) -> {
			this.lock.lock();
			this.holders.add(name);
			return () -> {
				long start = System.nanoTime();
				while (System.nanoTime() - start < TimeUnit.MILLISECONDS.toNanos(2)) {
					Thread.onSpinWait();
				}
				this.lock.unlock();
			};
		};
	}

}
