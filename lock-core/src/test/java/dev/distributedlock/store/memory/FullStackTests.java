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
package dev.distributedlock.store.memory;

import java.time.Duration;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests with callers whose stack is full.
 */
class FullStackTests {

	private static final AcquireCommand COMMAND = new AcquireCommand(LockKey.of("orders", 42), "owner", "test",
			Duration.ofMinutes(10), /* waiting= */ false);

	private final InMemoryLockStore store = new InMemoryLockStore();

	// With -Xint, a store that is guarded by a ReentrantLock blocks the next caller.
	@Test
	void callerWhoseStackOverflowedDoesNotBlockTheNextOne() throws InterruptedException {
		// A class that is initialized with a full stack would be unusable in all later
		// tests.
		this.store.acquire(COMMAND);
		this.store.acquire(COMMAND);
		for (int i = 0; i < 20; i++) {
			Thread thread = new Thread(null, this::acquireAtEachDepth, "small stack", 180_000 + i * 3_777);
			thread.setDaemon(true);
			thread.start();
			thread.join(20_000);
			assertThat(thread.isAlive()).isFalse();
		}
		assertThat(this.store.size()).isOne();
	}

	@SuppressWarnings("InfiniteRecursion")
	private void acquireAtEachDepth() {
		try {
			acquireAtEachDepth();
		}
		catch (StackOverflowError ex) {
			// Next, try the depth of the caller.
		}
		this.store.acquire(COMMAND);
	}

}
