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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests with thousands of waiters for one lock that poll repeatedly.
 */
class LongQueueTests {

	private static final LockKey KEY = LockKey.of("orders", 42);

	private static final Duration LEASE = Duration.ofMinutes(10);

	private final AtomicLong now = new AtomicLong();

	private final InMemoryLockStore store = new InMemoryLockStore(this.now::get);

	@Test
	@Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
	void retryCostDoesNotDependOnTheNumberOfWaiters() {
		assertThat(ask("holder", false)).isInstanceOf(Acquired.class);
		List<String> waiters = new ArrayList<>();
		for (int i = 0; i < 20_000; i++) {
			waiters.add("waiter-" + i);
		}
		for (int round = 0; round < 10; round++) {
			waiters.forEach((waiter) -> assertThat(ask(waiter, true)).isInstanceOf(Denied.class));
			this.now.addAndGet(Duration.ofSeconds(1).toNanos());
		}
		assertThat(this.store.size()).isEqualTo(20_001);
	}

	@Test
	void silentWaiterIsRemovedRegardlessOfItsPosition() {
		ask("holder", false);
		ask("first", true);
		ask("silent", true);
		ask("last", true);
		this.now.addAndGet(Duration.ofSeconds(6).toNanos());
		ask("first", true);
		ask("last", true);
		this.now.addAndGet(Duration.ofSeconds(6).toNanos());
		join(this.store.release(KEY, "holder"));
		assertThat(ask("first", true)).isInstanceOf(Acquired.class);
		join(this.store.release(KEY, "first"));
		assertThat(ask("last", true)).isInstanceOf(Acquired.class);
		join(this.store.release(KEY, "last"));
		assertThat(this.store.size()).isZero();
	}

	private Object ask(String owner, boolean waiting) {
		return join(this.store.acquire(new AcquireCommand(KEY, owner, "test", LEASE, waiting)));
	}

	private static <T> T join(CompletionStage<T> stage) {
		return stage.toCompletableFuture().join();
	}

}
