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

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.benchmarks.store.StoreUnderTest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;

/**
 * Measures how long a new instance of a log-based store takes until it responds, because
 * it has to read the log first.
 */
final class Replay {

	private static final Duration LEASE = Duration.ofMinutes(1);

	/** How many locks are acquired and released at the same time. */
	private static final int TOGETHER = 250;

	private final StoreUnderTest store;

	Replay(StoreUnderTest store) {
		this.store = store;
	}

	/**
	 * Writes records: two for each lock that is acquired and released.
	 * @param records how many
	 */
	void write(int records) throws Exception {
		try (LockStore writer = this.store.open()) {
			for (int written = 0; written < records; written += 2 * TOGETHER) {
				int from = written;
				CompletableFuture
					.allOf(IntStream.range(0, Math.min(TOGETHER, (records - written) / 2))
						.mapToObj((i) -> pair(writer, "record-" + (from + i)).toCompletableFuture())
						.toArray(CompletableFuture<?>[]::new))
					.join();
			}
		}
	}

	private static CompletionStage<Boolean> pair(LockStore store, String owner) {
		LockKey key = LockKey.of(owner);
		return store
			.acquire(new AcquireCommand(key, owner, "replay", LEASE, /* waiting= */ false))
			.thenCompose((result) -> store.release(key, owner, ((Acquired) result).token()));
	}

	/** Returns how long new instances take until they respond, in milliseconds. */
	double[] starts(int count) throws Exception {
		double[] millis = new double[count];
		for (int i = 0; i < count; i++) {
			long start = System.nanoTime();
			try (LockStore started = this.store.open()) {
				started.probe().toCompletableFuture().join();
				millis[i] = (System.nanoTime() - start) / 1e6;
			}
		}
		return millis;
	}

}
