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
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockListener.Origin;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the bid that the callers of an instance share.
 */
class BidTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42)
		.waitTime(Duration.ofMinutes(5))
		.leaseTime(Duration.ofSeconds(30));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final FaultyStore line = this.registries.line;

	private final DefaultLockRegistry here = this.registries.create();

	private final DefaultLockRegistry there = this.registries.create();

	private final DefaultLockRegistry holding = this.registries.create(this.registries.store, (builder) -> builder);

	@Test
	void callerThatGivesUpLeavesItsPlaceInTheQueueToTheNextOne() {
		LockLease holder = Registries.granted(acquire(this.holding, ORDER));
		CompletableFuture<LockLease> hasty = acquire(this.here, ORDER.waitTime(Duration.ofMillis(100)));
		CompletableFuture<LockLease> next = acquire(this.here, ORDER);
		CompletableFuture<LockLease> elsewhere = acquire(this.there, ORDER);
		this.time.advance(Duration.ofMillis(200));
		assertThat(hasty).failsWithin(Duration.ofSeconds(10));
		holder.close();
		assertThat(this.there.waiting()).hasSize(1);
		Registries.granted(next).close();
		Registries.granted(elsewhere).close();
	}

	@Test
	void listenersAreNotifiedOfTheOriginOfEachGrant() {
		List<Origin> origins = new CopyOnWriteArrayList<>();
		DefaultLockRegistry node = this.registries.create((builder) -> builder.listener(new LockListener() {

			@Override
			public void acquired(LockLease lease, Duration waited, Origin origin) {
				origins.add(origin);
			}

		}));
		LockLease first = Registries.granted(acquire(node, ORDER));
		CompletableFuture<LockLease> second = acquire(node, ORDER);
		first.close();
		Registries.granted(second).close();
		LockLease elsewhere = Registries.granted(acquire(this.there, ORDER));
		CompletableFuture<LockLease> last = acquire(node, ORDER);
		elsewhere.close();
		Registries.granted(last).close();
		assertThat(origins).containsExactly(Origin.STORE, Origin.HANDED_OVER, Origin.QUEUE);
	}

	@Test
	void callerWithADifferentLeaseMakesItsOwnBid() {
		LockLease holder = Registries.granted(acquire(this.holding, ORDER));
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_HELD_BACK);
		CompletableFuture<LockLease> gone = acquire(this.here, ORDER.leaseTime(Duration.ofHours(1)));
		CompletableFuture<LockLease> next = acquire(this.here, ORDER);
		gone.cancel(true);
		holder.close();
		this.line.deliver();
		try (LockLease lease = Registries.granted(next)) {
			assertThat(this.here.findHolder(ORDER.key()).orElseThrow().remaining()).isEqualTo(Duration.ofSeconds(30));
		}
	}

	@Test
	void callerThatTriesOnceIsNotRejectedByADenialFromBeforeItsCall() {
		LockLease holder = Registries.granted(acquire(this.holding, ORDER));
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		acquire(this.here, ORDER.waitTime(Duration.ZERO)).cancel(true);
		holder.close();
		CompletableFuture<LockLease> next = acquire(this.here, ORDER.waitTime(Duration.ZERO));
		this.line.deliver();
		Registries.granted(next).close();
	}

	@Test
	void attemptWithoutAResponseDoesNotBlockTheCallersThatFollow() {
		this.line.next(Operation.ACQUIRE, Fault.REQUEST_HELD_BACK);
		acquire(this.here, ORDER).cancel(true);
		CompletableFuture<LockLease> next = acquire(this.here, ORDER);
		this.time.advance(Duration.ofSeconds(2));
		Registries.granted(next).close();
	}

	@Test
	void responseToAnEarlierAttemptIsNotMistakenForTheLatest() {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK, Fault.REQUEST_HELD_BACK);
		CompletableFuture<LockLease> waiter = acquire(this.here, ORDER);
		this.time.advance(Duration.ofSeconds(61));
		assertThat(this.line.count(Operation.ACQUIRE)).isEqualTo(2);
		LockLease holder = Registries.granted(acquire(this.holding, ORDER));
		this.line.deliver();
		assertThat(this.here.held()).as("its first grant has expired").isEmpty();
		holder.close();
		Registries.granted(waiter).close();
	}

	@Test
	void callerThatTimesOutWhileJoiningDoesNotWaitForACommandTimeout() {
		DefaultLockRegistry slow = this.registries.create((builder) -> builder.listener(new LockListener() {

			@Override
			public void waitStarted(LockRequest request) {
				BidTests.this.time.advance(Duration.ofMillis(20));
			}

		}));
		try (LockLease holder = Registries.granted(acquire(slow, ORDER))) {
			acquire(slow, ORDER.waitTime(Duration.ofMillis(10)));
			this.time.advance(Duration.ZERO);
			assertThat(slow.waiting()).isEmpty();
		}
	}

	@Test
	void instancesRestoredFromOneJvmImageAreDifferentOwners() {
		AtomicInteger ids = new AtomicInteger();
		OwnerIds image = new OwnerIds(() -> "o" + ids.incrementAndGet());
		assertThat(ids).as("created after the start only").hasValue(0);
		assertThat(List.of(image.next(), image.next())).doesNotHaveDuplicates()
			.allMatch((owner) -> owner.startsWith("o1-"));
	}

	private static CompletableFuture<LockLease> acquire(DefaultLockRegistry registry, LockRequest request) {
		return registry.acquireAsync(request).toCompletableFuture();
	}

}
