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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what operators and listeners see of grants that come and go.
 */
class WhatIsShownOfHoldsTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42).waitTime(Duration.ofSeconds(5));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final FaultyStore line = this.registries.line;

	private final List<String> told = new CopyOnWriteArrayList<>();

	private final CountDownLatch acquiredTwice = new CountDownLatch(2);

	private final DefaultLockRegistry registry = registry(32);

	private DefaultLockRegistry registry(int maxPasses) {
		return this.registries
			.create((builder) -> builder.handOver(maxPasses, Duration.ofMillis(10)).listener(new LockListener() {

				@Override
				public void acquired(LockLease lease, Duration waited) {
					WhatIsShownOfHoldsTests.this.told.add("acquired");
					WhatIsShownOfHoldsTests.this.acquiredTwice.countDown();
				}

				@Override
				public void ended(LockLease lease, Duration held, Outcome outcome) {
					await(WhatIsShownOfHoldsTests.this.acquiredTwice);
					WhatIsShownOfHoldsTests.this.told.add("ended");
				}

			}));
	}

	@Test
	void holdThatIsBeingReleasedIsNotHeld() throws Exception {
		this.line.next(Operation.RELEASE, Fault.REPLY_HELD_BACK);
		this.acquiredTwice.countDown();
		this.acquiredTwice.countDown();
		CompletableFuture<Void> closing = CompletableFuture.runAsync(() -> this.registry.acquire(ORDER).close());
		Awaitility.await().until(this.line::isHoldingBack);
		assertThat(this.registry.held()).isEmpty();
		this.line.deliver();
		closing.get(10, TimeUnit.SECONDS);
	}

	@Test
	void slowListenerOfAnEndDoesNotDelayTheNextGrant() throws Exception {
		nextGrantDoesNotWaitForListeners(this.registry);
		assertThat(this.line.count(Operation.EXCHANGE)).isZero();
	}

	@Test
	void slowListenerOfAnEndDoesNotDelayAGrantThatIsExchangedForIt() throws Exception {
		nextGrantDoesNotWaitForListeners(registry(0));
		assertThat(this.line.count(Operation.EXCHANGE)).isEqualTo(1);
	}

	private void nextGrantDoesNotWaitForListeners(DefaultLockRegistry registry) throws Exception {
		LockLease first = registry.acquire(ORDER);
		CompletableFuture<LockLease> second = CompletableFuture.supplyAsync(() -> registry.acquire(ORDER));
		Awaitility.await().until(() -> !registry.waiting().isEmpty());
		first.close();
		LockLease next = second.get(10, TimeUnit.SECONDS);
		assertThat(this.told).containsExactly("acquired", "acquired", "ended");
		next.close();
	}

	@Test
	void modeOfAHoldIsTold() {
		List<LockLease> leases = Stream.of(ORDER, LockRequest.of("pool").permits(3), LockRequest.of("book").shared())
			.map((request) -> Registries.granted(this.registry.acquireAsync(request)))
			.toList();
		assertThat(this.registry.held()).extracting(LockMonitor.Held::mode)
			.containsExactlyInAnyOrder("exclusive", "permits=3", "shared");
		assertThat(this.registry.findHolder(ORDER.key())).hasValueSatisfying((holder) -> {
			assertThat(holder.mode()).isEqualTo("exclusive");
			assertThat(holder.others()).isZero();
		});
		leases.forEach(LockLease::close);
	}

	private static void await(CountDownLatch latch) {
		try {
			latch.await(10, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
