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
package dev.distributedlock.internal.hook;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RequestThreads}.
 */
class RequestThreadsTests {

	private final RequestThreads threads = new RequestThreads(200);

	@Test
	void waitersAndTheirHoldersOccupyThreeQuartersUntilTheyLeave() {
		List<Runnable> waiters = fill("orders", (i) -> LockRequest.of("orders", i % 5).key());
		assertThat(waiters).hasSize(145);
		waiters.forEach(Runnable::run);
		assertThat(fill("orders", (i) -> null)).hasSize(150);
	}

	@Test
	void floodOnOneNameLeavesRoomForOtherNamesButNotAllThreads() {
		fill("orders", (i) -> null);
		assertThat(List.of("a", "b", "c")).map((name) -> fill(name, (i) -> null).size()).containsExactly(13, 12, 0);
	}

	@Test
	void unlimitedWaitersAreAdmittedAndCounted() {
		for (int i = 0; i < 190; i++) {
			assertThat(this.threads.enter("sale", null, false)).isNotNull();
		}
		assertThat(fill("orders", (i) -> null)).isEmpty();
	}

	@Test
	void smallPoolKeepsHalfOfItsThreadsInReserve() {
		assertThat(new RequestThreads(10).rejection("orders")).contains("5 of the web server's 10",
				"distributed-lock.locks.orders.max-waiting");
	}

	@Test
	void oneCallerMayAlwaysWait() {
		assertThat(new RequestThreads(1).enter("orders", null, true)).isNotNull();
	}

	private List<Runnable> fill(String name, IntFunction<@Nullable LockKey> heldHere) {
		List<Runnable> waiters = new ArrayList<>();
		while (waiters.size() < 1_000) {
			Runnable waiter = this.threads.enter(name, heldHere.apply(waiters.size()), true);
			if (waiter == null) {
				break;
			}
			waiters.add(waiter);
		}
		return waiters;
	}

}
