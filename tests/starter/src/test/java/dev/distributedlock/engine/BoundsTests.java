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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Consumer;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests the bounds on the in-memory store, and that a leak is detected.
 */
class BoundsTests extends BoundsContract {

	private static final int KEYS = 100_000;

	private final InMemoryLockStore store = new InMemoryLockStore();

	@Override
	LockStore store() {
		return this.store;
	}

	@Override
	void assertStoreIsEmpty() {
		assertThat(this.store.size()).isZero();
	}

	@Test
	void hundredThousandKeysLeaveNothing() throws Exception {
		manyKeysLeaveNothing(KEYS);
	}

	@Test
	void waitersThatTimeOutTogetherAreNotified() {
		waitInVain();
	}

	@Test
	void leakOfOneNumberPerKeyIsDetected() {
		Set<Long> kept = ConcurrentHashMap.newKeySet();
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> lockAll((lease) -> kept.add(lease.token())))
			.withMessageContaining("bytes kept of 100000 keys");
	}

	@Test
	void occasionalLeaseLeakIsDetected() {
		List<LockLease> kept = new ArrayList<>();
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> lockAll((lease) -> {
			if (lease.token() % 200 == 0) {
				kept.add(lease);
			}
		})).withMessageContaining("instances kept of 100000 keys");
	}

	@Test
	void growingThreadPoolIsDetected() {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		ScheduledThreadPoolExecutor pool = new ScheduledThreadPoolExecutor(5, new DaemonThreads("planted-"));
		try {
			pool.prestartAllCoreThreads();
			assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> assertNoPoolHasGrown(before))
				.withMessageContaining("planted-5");
		}
		finally {
			pool.shutdownNow();
		}
	}

	private void lockAll(Consumer<LockLease> leak) throws Exception {
		DefaultLockRegistry leaking = registry(new LockListener() {

			@Override
			public void acquired(LockLease lease, Duration waited) {
				leak.accept(lease);
			}

		});
		assertNothingIsKept(KEYS, () -> {
			for (int key = 0; key < KEYS; key++) {
				leaking.acquire(LockRequest.of("leak", key)).close();
			}
		});
	}

}
