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
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for releases that do not wait for the store.
 */
class AsynchronousReleaseTests {

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final LockRequest ORDER = LockRequest.of("orders", 1)
		.waitTime(Duration.ofSeconds(60))
		.leaseTime(Duration.ofSeconds(30));

	private static final LockRequest NOW = ORDER.waitTime(Duration.ZERO);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockStore store = this.registries.store;

	private final FaultyStore line = this.registries.line;

	private final List<LockLostEvent> losses = new ArrayList<>();

	private final List<LockListener.Outcome> outcomes = new ArrayList<>();

	private final DefaultLockRegistry asynchronous = node((builder) -> builder.asynchronousRelease(true));

	@Test
	void releaseDoesNotWaitForTheStore() {
		LockLease lease = Registries.granted(acquire(this.asynchronous));
		this.line.next(Operation.RELEASE, Fault.REPLY_HELD_BACK);
		lease.close();
		assertThat(this.asynchronous.held()).isEmpty();
		assertThat(this.outcomes).containsExactly(LockListener.Outcome.RELEASED);
		CompletableFuture<LockLease> next = acquire(this.asynchronous);
		assertThat(this.line.count(Operation.ACQUIRE)).as("the next of this JVM waits for the answer").isOne();
		this.line.deliver();
		Registries.granted(next).close();
	}

	@Test
	void attemptThatDoesNotWaitSucceedsDespiteAPendingRelease() {
		LockLease lease = Registries.granted(acquire(this.asynchronous));
		this.line.next(Operation.RELEASE, Fault.REPLY_HELD_BACK);
		lease.close();
		CompletableFuture<LockLease> next = this.asynchronous.acquireAsync(NOW).toCompletableFuture();
		assertThat(next).isNotDone();
		this.line.deliver();
		Registries.granted(next).close();
	}

	@Test
	void attemptThatDoesNotWaitDoesNotWaitForAnotherHolder() {
		LockLease lease = Registries.granted(acquire(this.asynchronous));
		this.line.next(Operation.RELEASE, Fault.REPLY_HELD_BACK);
		lease.close();
		CompletableFuture<LockLease> ahead = acquire(this.asynchronous);
		CompletableFuture<LockLease> now = this.asynchronous.acquireAsync(NOW).toCompletableFuture();
		this.line.deliver();
		LockLease next = Registries.granted(ahead);
		assertThat(now).failsWithin(PATIENCE)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(LockBusyException.class);
		next.close();
	}

	@Test
	void releaseWithoutAResponseIsRetried() {
		LockLease lease = Registries.granted(acquire(this.asynchronous));
		this.line.next(Operation.RELEASE, Fault.REQUEST_HELD_BACK);
		lease.close();
		CompletableFuture<LockLease> next = acquire(this.asynchronous);
		assertThat(this.store.size()).isOne();
		this.time.advance(Duration.ofSeconds(4));
		Registries.granted(next).close();
	}

	@Test
	void lossDetectedByTheReleaseIsPublishedToListeners() {
		LockLease lease = Registries.granted(acquire(this.asynchronous));
		this.store.clear();
		this.line.next(Operation.RELEASE, Fault.REPLY_HELD_BACK);
		lease.close();
		assertThat(this.losses).isEmpty();
		this.line.deliver();
		this.time.advance(Duration.ZERO);
		assertThat(this.losses).extracting(LockLostEvent::reason).containsExactly(LockLostEvent.Reason.NOT_HELD);
	}

	@Test
	void releaseCarriesTheNextCallersAttempt() {
		DefaultLockRegistry node = node(
				(builder) -> builder.handOver(0, Duration.ofMillis(10)).asynchronousRelease(true));
		LockLease first = Registries.granted(acquire(node));
		CompletableFuture<LockLease> next = acquire(node);
		first.close();
		Registries.granted(next).close();
		assertThat(this.line.log()).containsExactly("ACQUIRE", "EXCHANGE", "RELEASE");
	}

	private DefaultLockRegistry node(UnaryOperator<LockRegistryBuilder> options) {
		return this.registries.create((builder) -> options.apply(builder).listener(new LockListener() {

			@Override
			public void lost(LockLostEvent event) {
				AsynchronousReleaseTests.this.losses.add(event);
			}

			@Override
			public void ended(LockLease lease, Duration held, Outcome outcome) {
				AsynchronousReleaseTests.this.outcomes.add(outcome);
			}

		}));
	}

	private static CompletableFuture<LockLease> acquire(DefaultLockRegistry node) {
		return node.acquireAsync(ORDER).toCompletableFuture();
	}

}
