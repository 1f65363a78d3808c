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
import java.util.stream.IntStream;

import dev.distributedlock.LockLease;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for waiters whose instance cannot subscribe to the store's messages.
 */
class FastPollingTests extends QueueOfRegistries {

	FastPollingTests() {
		super(Duration.ofMillis(10));
	}

	@Test
	void lockThatChangesHandsIsNotLeftIdle() {
		this.line.refuseSubscriptions();
		LockLease held = Registries.granted(acquire(this.here));
		for (int turn = 0; turn < 10; turn++) {
			CompletableFuture<LockLease> waiter = acquire((turn % 2 != 0) ? this.here : this.there);
			this.time.advance(Duration.ofMillis(20));
			held.close();
			this.time.advance(Duration.ofMillis(15));
			assertThat(this.here.waiting()).isEmpty();
			assertThat(this.there.waiting()).isEmpty();
			held = Registries.granted(waiter);
		}
		held.close();
	}

	@Test
	void pollsBecomeRareBehindALongHolder() {
		this.line.refuseSubscriptions();
		assertThat(commandsOfWaiters(1, Duration.ofSeconds(20))).isBetween(30, 70);
	}

	@Test
	void manyWaitersShareOneRate() {
		this.line.refuseSubscriptions();
		assertThat(commandsOfWaiters(100, Duration.ofSeconds(1))).isBetween(400, 700);
	}

	@Test
	void subscribedWaiterPollsOnlyForLostMessages() {
		assertThat(commandsOfWaiters(1, Duration.ofMillis(400))).isLessThanOrEqualTo(4);
	}

	private int commandsOfWaiters(int waiters, Duration wait) {
		LockLease held = Registries.granted(acquire(this.here));
		int before = this.line.log().size();
		IntStream.range(0, waiters).forEach((i) -> this.there.acquireAsync(ORDER.fair(true).waitTime(wait)));
		this.time.advance(wait.minusMillis(100));
		int commands = this.line.log().size() - before;
		this.time.advance(Duration.ofSeconds(1));
		held.close();
		return commands;
	}

}
