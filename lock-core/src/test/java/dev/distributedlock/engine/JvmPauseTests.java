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
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a pause of the whole JVM does not count as time in which the store has
 * failed to respond. After a pause, timers fire before the responses are read.
 */
class JvmPauseTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final LockRequest ORDER = LockRequest.of("orders", 42).waitTime(Duration.ZERO);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final FaultyStore line = this.registries.line;

	private final DefaultLockRegistry registry = this.registries.create((builder) -> builder.commandTimeout(TIMEOUT));

	@ParameterizedTest
	@CsvSource({ "0, 2000", "0, 1600", "0, 10000", "1000, 2000", "2000, 2000", "5000, 6000" })
	void uncontendedLockIsGrantedAfterAPause(int waitTime, int pause) {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLease> call = call(ORDER.waitTime(Duration.ofMillis(waitTime)));
		this.time.stall(Duration.ofMillis(pause));
		this.time.advance(TIMEOUT.minusMillis(1));
		this.line.deliver();
		Registries.granted(call).close();
	}

	@Test
	void callersThatWaitForAdmissionAreServedAfterAPause() {
		this.line.always(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		List<CompletableFuture<LockLease>> calls = IntStream.range(0, 300)
			.mapToObj((i) -> call(LockRequest.of("orders", i).waitTime(Duration.ZERO)))
			.toList();
		this.time.stall(TIMEOUT);
		this.line.heal();
		this.line.deliver();
		calls.forEach((call) -> Registries.granted(call).close());
	}

	@Test
	void severalLocksAreGrantedAfterAPause() {
		this.line.always(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLeases> call = this.registry.acquireAllAsync(several()).toCompletableFuture();
		for (int sent : List.of(1, 3)) {
			Awaitility.await().until(() -> this.line.count(Operation.ACQUIRE) == sent && this.time.plannedTasks() > 1);
			this.time.stall(TIMEOUT);
			this.line.deliver();
		}
		assertThat(call).succeedsWithin(PATIENCE);
		call.join().close();
	}

	@Test
	void unresponsiveStoreFailsSeveralLocksAfterAPause() {
		this.line.always(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		List<LockRequest> requests = several().stream().map((each) -> each.waitTime(Duration.ofMillis(1))).toList();
		CompletableFuture<LockLeases> call = this.registry.acquireAllAsync(requests).toCompletableFuture();
		this.time.stall(TIMEOUT);
		this.time.advance(TIMEOUT);
		assertThat(call).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(LockStoreException.class);
	}

	/** An unconfirmed release could arrive after the caller's next attempt. */
	@Test
	void nextCallDoesNotOvertakeAReleaseThatAPauseHasDelayed() {
		this.line.next(Operation.RELEASE, Fault.REQUEST_HELD_BACK);
		CompletionStage<Void> released = Registries.granted(call(ORDER)).closeAsync();
		this.time.stall(TIMEOUT);
		CompletableFuture<LockLease> next = call(ORDER);
		this.line.deliver();
		Registries.granted(next).close();
		assertThat(released).succeedsWithin(PATIENCE);
		assertThat(this.line.count(Operation.RELEASE)).isEqualTo(2);
	}

	@Test
	void onlyTheFirstPauseExtendsACall() {
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		CompletableFuture<LockLease> call = call(ORDER);
		this.time.stall(TIMEOUT);
		this.time.stall(TIMEOUT);
		assertThat(call).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(LockStoreException.class);
	}

	@Test
	void pauseDoesNotExtendTheWaitForABusyLock() {
		LockLease held = Registries
			.granted(this.registries.create(this.registries.store, (builder) -> builder).acquireAsync(ORDER));
		CompletableFuture<LockLease> call = call(ORDER.waitTime(Duration.ofSeconds(1)));
		this.time.stall(TIMEOUT);
		assertThat(call).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(LockBusyException.class);
		held.close();
	}

	private static List<LockRequest> several() {
		return IntStream.range(0, 3).mapToObj((i) -> LockRequest.of("stock", i).waitTime(Duration.ZERO)).toList();
	}

	private CompletableFuture<LockLease> call(LockRequest request) {
		return this.registry.acquireAsync(request).toCompletableFuture();
	}

}
