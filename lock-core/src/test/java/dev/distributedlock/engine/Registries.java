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
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.CallTransaction;
import dev.distributedlock.internal.call.DecoratedRegistry;
import dev.distributedlock.internal.call.Enclosing;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The registries of a test, which share a store and a clock. Closes them after the test,
 * and asserts that nothing is left of their locks.
 */
final class Registries implements AfterEachCallback {

	/** By then, all leases that nobody renews have expired. */
	private static final Duration REST = Duration.ofMinutes(10);

	final ManualTime time = new ManualTime();

	final InMemoryLockStore store = new InMemoryLockStore(this.time);

	/** The connection to the store. */
	final FaultyStore line = new FaultyStore(this.store);

	private final List<DefaultLockRegistry> all = new ArrayList<>();

	DefaultLockRegistry create() {
		return create((builder) -> builder);
	}

	DefaultLockRegistry create(UnaryOperator<LockRegistryBuilder> options) {
		return create(this.line, options);
	}

	DefaultLockRegistry create(LockStore store, UnaryOperator<LockRegistryBuilder> options) {
		DefaultLockRegistry registry = options
			.apply(DefaultLockRegistry.builder(store).ticker(this.time).shutdownTimeout(Duration.ZERO))
			.build();
		this.all.add(registry);
		return registry;
	}

	/** Returns the lease of an asynchronous caller, on a new thread. */
	static LockLease granted(CompletionStage<LockLease> acquisition) {
		return acquisition.toCompletableFuture().orTimeout(10, TimeUnit.SECONDS).join();
	}

	@Override
	public void afterEach(ExtensionContext context) {
		this.line.heal();
		this.line.deliver();
		try {
			// A thread that has completed a future may still have steps to run.
			Awaitility.await("nothing is left")
				.pollInSameThread()
				.pollDelay(Duration.ZERO)
				.atMost(Duration.ofSeconds(5))
				.untilAsserted(this::assertIdle);
		}
		finally {
			this.all.forEach(DefaultLockRegistry::close);
		}
		assertThat(this.store.list(null, 10)).as("store").isCompletedWithValue(List.of());
	}

	private void assertIdle() {
		this.time.advance(REST);
		SoftAssertions left = new SoftAssertions();
		left.assertThat(LockContext.leases()).as("leases of this thread").isEmpty();
		left.assertThat(this.all).extracting(Diagnostics::of).as("registries").allMatch(Diagnostics.IDLE::equals);
		left.assertThat(this.time.plannedTasks()).as("timers").isZero();
		left.assertAll();
	}

	/**
	 * Requests a lock for a call that holds others while it waits, without sharing them.
	 */
	static CompletableFuture<LockLease> acquireHolding(LockRegistry registry, LockRequest request,
			List<LockLease> held) {
		Call call = Call.detached(List.of(), new Enclosing(held, null));
		return DecoratedRegistry.acquireAsync(registry, request, call).toCompletableFuture();
	}

	/** Returns the call of a reactive method without a parent or a transaction. */
	static Call asyncMethod(List<LockRequest> requests) {
		return Call.ofMethod(requests, Enclosing.NONE, CallTransaction.NONE);
	}

}
