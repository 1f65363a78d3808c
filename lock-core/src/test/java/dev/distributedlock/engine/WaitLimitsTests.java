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
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.TooManyWaitersException;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.internal.hook.RequestThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how many callers may wait at a time.
 */
class WaitLimitsTests {

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final int MOST = 3;

	@RegisterExtension
	private final Registries registries = new Registries();

	private final DefaultLockRegistry registry = this.registries.create((builder) -> builder.settings(settings(MOST)));

	private final DefaultLockRegistry elsewhere = this.registries.create(this.registries.store,
			(builder) -> builder.instance("elsewhere"));

	private static LockSettings settings(int maxWaiting) {
		return new LockSettings(LockOptions.builder().maxWaiting(maxWaiting).build(), Map.of());
	}

	private CompletableFuture<LockLease> call(LockRequest request) {
		return this.registry.acquireAsync(request).toCompletableFuture();
	}

	private static void assertRefused(CompletableFuture<LockLease> call) {
		assertThat(call).failsWithin(PATIENCE)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(TooManyWaitersException.class);
	}

	@ParameterizedTest
	@EnumSource
	void callersBeyondTheLimitAreRejectedImmediately(Mode mode) {
		LockRequest request = mode.of(LockRequest.of("orders", 42));
		LockLease held = this.elsewhere.acquire(LockRequest.of("orders", 42));
		List<CompletableFuture<LockLease>> waiting = IntStream.range(0, MOST).mapToObj((i) -> call(request)).toList();
		assertRefused(call(request));
		waiting.get(1).cancel(true);
		CompletableFuture<LockLease> next = call(request);
		assertThat(next).isNotDone();
		assertRefused(call(request));
		assertThat(this.registry.waiting()).hasSize(MOST);
		held.close();
		waiting.get(0).thenAccept(LockLease::close).toCompletableFuture().join();
		waiting.get(2).thenAccept(LockLease::close).toCompletableFuture().join();
		next.join().close();
	}

	/** Otherwise, a few busy keys occupy all threads of a web server. */
	@Test
	void callersAreCountedPerNameRegardlessOfTheirKey() {
		List<LockLease> held = IntStream.rangeClosed(0, MOST)
			.mapToObj((key) -> this.elsewhere.acquire(LockRequest.of("orders", key)))
			.toList();
		List<CompletableFuture<LockLease>> waiting = IntStream.range(0, MOST)
			.mapToObj((key) -> call(LockRequest.of("orders", key).waitTime(PATIENCE)))
			.toList();
		Awaitility.await().until(() -> this.registry.waiting().size() == MOST);
		assertRefused(call(LockRequest.of("orders", MOST).waitTime(PATIENCE)));
		call(LockRequest.of("orders", MOST + 1)).join().close();
		CompletableFuture<LockLease> other = call(LockRequest.of("stock", MOST));
		held.forEach(LockLease::close);
		waiting.forEach((call) -> call.join().close());
		other.join().close();
	}

	@Test
	void callersThatAreGrantedTheirLockDoNotCount() {
		List<CompletableFuture<LockLease>> readers = IntStream.rangeClosed(0, 2 * MOST)
			.mapToObj((i) -> call(LockRequest.of("orders", 42).shared()))
			.toList();
		readers.forEach((reader) -> reader.join().close());
	}

	@Test
	void rejectionDuringAnOutageReportsTheStoreFailure() {
		this.registries.line.always(Operation.ACQUIRE, Fault.REQUEST_LOST);
		List<CompletableFuture<LockLease>> waiting = IntStream.range(0, MOST)
			.mapToObj((i) -> call(LockRequest.of("orders", 42)))
			.toList();
		assertThat(call(LockRequest.of("orders", 42))).failsWithin(PATIENCE)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(LockStoreException.class);
		waiting.forEach((call) -> call.cancel(true));
	}

	@Test
	void callersOfUncontendedLocksAreNotRejectedAfterAShortOutage() {
		this.registries.line.always(Operation.ACQUIRE, Fault.REQUEST_LOST);
		List<CompletableFuture<LockLease>> waiting = IntStream.range(0, 2 * MOST)
			.mapToObj((key) -> call(LockRequest.of("orders", key).waitTime(PATIENCE)))
			.toList();
		this.registries.line.heal();
		this.registries.time.advance(Duration.ofSeconds(1));
		waiting.forEach((call) -> call.join().close());
	}

	@Test
	void byDefaultOnlyMemoryLimitsCallersOutsideOfAWebServer() {
		LockSettings defaults = new LockSettings(LockOptions.NONE, Map.of());
		WaitLimits limits = new WaitLimits(RequestThreads.Lookup.NONE);
		ResolvedRequest call = ResolvedRequest.of(LockRequest.of("orders", 42),
				defaults.resolve("orders", LockOptions.NONE), null);
		assertThat(IntStream.range(0, 100_001)
			.filter((i) -> limits.enter(new Waiter(call, 0, 0), null, false) == null)
			.count()).isEqualTo(100_000);
	}

	/** How the lock is requested. */
	enum Mode {

		EXCLUSIVE((request) -> request), FAIR((request) -> request.fair(true)), SHARED(LockRequest::shared),
		PERMITS((request) -> request.permits(2));

		private final UnaryOperator<LockRequest> of;

		Mode(UnaryOperator<LockRequest> of) {
			this.of = of;
		}

		LockRequest of(LockRequest request) {
			return this.of.apply(request.waitTime(PATIENCE));
		}

	}

}
