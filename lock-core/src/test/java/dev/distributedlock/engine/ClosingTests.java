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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockListener.Outcome;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the result of closing a lease, depending on when the release arrives, and for
 * closing without blocking.
 */
class ClosingTests {

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	/** How long a thread that closes a lease waits for the store, in real time. */
	private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(20);

	private static final LockRequest BRIEF = LockRequest.of("orders", 1)
		.leaseTime(Duration.ofSeconds(1))
		.renew(false)
		.waitTime(Duration.ZERO);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockStore store = this.registries.store;

	private final FaultyStore line = this.registries.line;

	private final List<LockLostEvent> losses = new ArrayList<>();

	private final List<Outcome> outcomes = new ArrayList<>();

	private final DefaultLockRegistry registry = this.registries
		.create((builder) -> builder.commandTimeout(COMMAND_TIMEOUT).listener(new LockListener() {

			@Override
			public void lost(LockLostEvent event) {
				ClosingTests.this.losses.add(event);
			}

			@Override
			public void ended(LockLease lease, Duration held, Outcome outcome) {
				ClosingTests.this.outcomes.add(outcome);
			}

		}));

	@Test
	void lockIsReleasedWithoutBlockingAThread() {
		LockLease lease = this.registry.acquire(BRIEF);
		this.line.next(Operation.RELEASE, Fault.REQUEST_HELD_BACK);
		CompletableFuture<Void> closed = lease.closeAsync().toCompletableFuture();
		assertThat(lease.isValid()).isFalse();
		assertThat(closed).isNotDone();
		this.line.deliver();
		assertThat(closed).succeedsWithin(PATIENCE);
		assertThat(this.store.size()).isZero();
		assertThat(this.outcomes).containsExactly(Outcome.RELEASED);
	}

	@Test
	void continuationRunsOnAThreadThatMayBlock() {
		LockLease lease = this.registry.acquire(BRIEF);
		this.line.next(Operation.RELEASE, Fault.REQUEST_HELD_BACK);
		CompletableFuture<Thread> next = lease.closeAsync()
			.thenApply((closed) -> Thread.currentThread())
			.toCompletableFuture();
		this.line.deliver();
		assertThat(next).succeedsWithin(PATIENCE).isNotSameAs(Thread.currentThread());
	}

	@Test
	void continuationDoesNotRunUnderTheClosedLease() {
		LockLease lease = this.registry.acquire(BRIEF);
		this.time.advance(Duration.ofSeconds(2));
		CompletionStage<Boolean> attached;
		try (LockContext.Scope scope = LockContext.attach(lease)) {
			attached = lease.closeAsync().handle((closed, loss) -> LockContext.find().isPresent());
		}
		assertThat(attached).succeedsWithin(PATIENCE).isEqualTo(false);
	}

	@Test
	void lossIsReportedThroughTheStage() {
		LockLease lease = this.registry.acquire(BRIEF);
		this.time.advance(Duration.ofSeconds(2));
		assertThat(lease.closeAsync()).failsWithin(PATIENCE)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(LockLostException.class);
		assertThat(lease.closeAsync()).as("closing again does nothing").isCompleted();
		assertThat(this.outcomes).containsExactly(Outcome.LOST);
	}

	@Test
	void lockThatTheStoreForgotIsLostEvenIfItsLeaseHasNotExpired() {
		LockLease lease = this.registry.acquire(BRIEF);
		this.store.clear();
		assertThat(lease.closeAsync()).failsWithin(PATIENCE)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(LockLostException.class);
		assertThat(this.losses).hasSize(1);
	}

	@Test
	void unresponsiveStoreIsAwaitedForOneCommandTimeout() {
		LockLease lease = this.registry.acquire(BRIEF.leaseTime(Duration.ofSeconds(30)));
		this.line.next(Operation.RELEASE, Fault.REQUEST_HELD_BACK);
		CompletableFuture<Void> closed = lease.closeAsync().toCompletableFuture();
		this.time.advance(COMMAND_TIMEOUT.minusMillis(1));
		assertThat(closed).isNotDone();
		this.time.advance(Duration.ofMillis(1));
		assertThat(closed).succeedsWithin(PATIENCE);
		assertThat(this.outcomes).containsExactly(Outcome.UNCONFIRMED);
	}

	@Test
	void lockThatWasClosedInTimeIsNotLostHoweverLateTheReleaseArrives() {
		LockLease lease = this.registry.acquire(BRIEF);
		this.time.advance(Duration.ofMillis(500));
		this.line.next(Operation.RELEASE, Fault.REQUEST_HELD_BACK);
		CompletableFuture<Void> closed = CompletableFuture.runAsync(lease::close);
		releaseArrivesAfterTheLease();
		assertThat(closed).succeedsWithin(PATIENCE);
		assertThat(this.losses).isEmpty();
		assertThat(this.outcomes).containsExactly(Outcome.RELEASED);
	}

	@Test
	void lockClosedAsynchronouslyInTimeIsNotLostEither() {
		LockLease lease = this.registry.acquire(BRIEF);
		this.time.advance(Duration.ofMillis(500));
		this.line.next(Operation.RELEASE, Fault.REQUEST_HELD_BACK);
		CompletableFuture<Void> closed = lease.closeAsync().toCompletableFuture();
		releaseArrivesAfterTheLease();
		assertThat(closed).succeedsWithin(PATIENCE);
		assertThat(this.losses).isEmpty();
		assertThat(this.outcomes).containsExactly(Outcome.RELEASED);
	}

	private void releaseArrivesAfterTheLease() {
		Awaitility.await().until(this.line::isHoldingBack);
		this.time.advance(Duration.ofMillis(600));
		this.line.deliver();
	}

}
