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
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for grants that arrive while a registry is being closed.
 */
class ShutdownRaceTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42).waitTime(Duration.ofSeconds(5));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final InMemoryLockStore store = this.registries.store;

	private final FaultyStore line = this.registries.line;

	private final DefaultLockRegistry registry = this.registries.create();

	private final DefaultLockRegistry other = this.registries.create(this.store, (builder) -> builder);

	private CompletableFuture<LockLease> waiter() {
		return this.registry.acquireAsync(ORDER).toCompletableFuture();
	}

	private static void assertShutDown(CompletableFuture<LockLease> waiter) {
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> waiter.orTimeout(20, TimeUnit.SECONDS).join())
			.withCauseInstanceOf(LockShutdownException.class);
	}

	@Test
	void nextInLineIsNotGrantedWhenTheFirstIsRejected() {
		this.line.dropSignals();
		LockLease elsewhere = this.other.acquireAsync(ORDER).toCompletableFuture().join();
		CompletableFuture<LockLease> first = waiter();
		CompletableFuture<LockLease> second = waiter();
		elsewhere.close();
		long attempts = this.line.count(Operation.ACQUIRE);
		this.registry.close();
		assertShutDown(first);
		assertShutDown(second);
		assertThat(this.line.count(Operation.ACQUIRE)).isEqualTo(attempts);
		assertThat(this.store.size()).isZero();
	}

	@Test
	void holderThatHasJustFinishedIsNotNotifiedOfALoss() {
		LockLease lease = this.registry.acquireAsync(ORDER).toCompletableFuture().join();
		this.line.next(Operation.RELEASE, Fault.REQUEST_HELD_BACK);
		CompletableFuture<Void> end = lease.closeAsync().toCompletableFuture();
		CompletableFuture<Void> shutdown = CompletableFuture.runAsync(this.registry::close);
		// The shutdown releases the lock as well, and is faster.
		Awaitility.await("the release").until(() -> this.store.size() == 0);
		this.line.deliver();
		assertThat(shutdown).succeedsWithin(Duration.ofSeconds(10));
		assertThat(end).succeedsWithin(Duration.ofSeconds(10));
	}

	@Test
	void grantThatArrivesAfterTheCloseBeganIsReleased() {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLease> first = waiter();
		CompletableFuture<LockLease> second = waiter();
		this.registry.engine().locks().close();
		this.line.deliver();
		this.registry.close();
		assertShutDown(first);
		assertShutDown(second);
		assertThat(this.store.size()).isZero();
	}

	/** The store is unavailable for longer than a lease, so releases pile up. */
	@Test
	void responseAfterTheShutdownSendsNoReleaseThatWasDropped() {
		this.line.always(Operation.ACQUIRE, Fault.REQUEST_LOST);
		this.line.always(Operation.RELEASE, Fault.REPLY_HELD_BACK);
		for (int i = 0; i < 20; i++) {
			assertThat(this.registry
				.acquireAsync(LockRequest.of("orders", i).waitTime(Duration.ZERO).leaseTime(Duration.ofSeconds(1))))
				.failsWithin(Duration.ofSeconds(10));
		}
		this.line.always(Operation.RELEASE, Fault.REQUEST_LOST);
		long before = this.line.count(Operation.RELEASE);
		CompletableFuture<Void> shutdown = CompletableFuture.runAsync(this.registry::close);
		Awaitility.await("the last retries").until(() -> this.line.count(Operation.RELEASE) >= before + 20);
		this.registries.time.advance(Duration.ofMillis(1_100));
		assertThat(shutdown).succeedsWithin(Duration.ofSeconds(10));
		this.registries.time.advance(Duration.ofSeconds(3));
		long releases = this.line.count(Operation.RELEASE);

		assertThat(CompletableFuture.runAsync(this.line::deliver)).succeedsWithin(Duration.ofSeconds(10));

		assertThat(this.line.count(Operation.RELEASE)).isEqualTo(releases);
	}

}
