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
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.distributedlock.Deadlock;
import dev.distributedlock.DeadlockDetection;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that callers that wait for each other are detected, without false positives.
 */
@ExtendWith(OutputCaptureExtension.class)
class DeadlockDetectorTests {

	private static final Duration LONG_ENOUGH = Duration.ofSeconds(12);

	private static final LockSettings MANY = new LockSettings(LockOptions.builder().maxWaiting(0).build(), Map.of());

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final List<String> deadlocked = new ArrayList<>();

	private DefaultLockRegistry instance(DeadlockDetection mode) {
		return this.registries
			.create((builder) -> builder.settings(MANY).deadlockDetection(mode).listener(new LockListener() {

				@Override
				public void deadlocked(LockRequest request) {
					DeadlockDetectorTests.this.deadlocked.add(request.name());
				}

			}));
	}

	@Test
	void oneCallerFailsAndTheOthersContinue(CapturedOutput output) {
		Call first = Call.holding(instance(DeadlockDetection.FAIL), "a");
		Call second = Call.holding(first.instance, "b");
		Call third = Call.holding(first.instance, "c");
		List<Call> calls = List.of(first, second, third);
		List<CompletableFuture<LockLease>> waits = List.of(first.wants("b"), second.wants("c"), third.wants("a"));
		this.time.advance(Duration.ofSeconds(1));
		assertThat(waits).as("it may be over soon").noneMatch(CompletableFuture::isDone);
		this.time.advance(LONG_ENOUGH);
		Awaitility.await("the victim").until(() -> waits.stream().anyMatch(CompletableFuture::isDone));
		assertThat(waits).filteredOn(CompletableFuture::isDone).hasSize(1);
		CompletableFuture<LockLease> victim = waits.stream()
			.filter(CompletableFuture::isDone)
			.findFirst()
			.orElseThrow();
		assertThatThrownBy(victim::join).cause()
			.isInstanceOf(LockDeadlockException.class)
			.hasMessageContaining("'a'")
			.hasMessageContaining("'b'")
			.hasMessageContaining("'c'");
		assertThat(output.getOut().split("Deadlock: ", -1)).as("told once").hasSize(2);
		int next = waits.indexOf(victim);
		for (int i = 0; i < 3; i++) {
			calls.get(next).held.close();
			next = (next + 2) % 3;
			if (waits.get(next) != victim) {
				waits.get(next).join().close();
			}
		}
	}

	@Test
	void deadlockIsReportedOnceAndWaitsContinue(CapturedOutput output) {
		Call first = Call.holding(instance(DeadlockDetection.REPORT), "a");
		Call second = Call.holding(first.instance, "b");
		CompletableFuture<LockLease> one = first.wants("b");
		CompletableFuture<LockLease> two = second.wants("a");
		this.time.advance(LONG_ENOUGH.multipliedBy(2));
		assertThat(output.getOut().split("Deadlock: ", -1)).hasSize(2);
		assertThat(this.deadlocked).hasSize(1).containsAnyOf("a", "b");
		assertThat(List.of(one, two)).noneMatch(CompletableFuture::isDone);
		first.held.close();
		two.join().close();
		second.held.close();
		one.join().close();
	}

	@Test
	void deadlockIsReportedBeforeTheDefaultWaitTimeElapses() {
		Call first = Call.holding(instance(DeadlockDetection.REPORT), "a");
		Call second = Call.holding(first.instance, "b");
		CompletableFuture<LockLease> one = first.wants("b");
		this.time.advance(Duration.ofMillis(700));
		CompletableFuture<LockLease> two = second.wants("a");
		this.time.advance(Duration.ofMillis(4200));
		assertThat(this.deadlocked).hasSize(1);
		first.held.close();
		two.join().close();
		second.held.close();
		one.join().close();
	}

	@Test
	void callThatAcquiresSeveralLocksWithoutBlockingHoldsThoseItHas() {
		DefaultLockRegistry instance = instance(DeadlockDetection.FAIL);
		Call other = Call.holding(instance, "b");
		CompletableFuture<LockLeases> both = instance.acquireAllAsync(List.of(Call.request("a"), Call.request("b")))
			.toCompletableFuture();
		Awaitility.await("the wait for the second lock").until(() -> !instance.waiting().isEmpty());
		CompletableFuture<LockLease> back = other.wants("a");
		this.time.advance(LONG_ENOUGH);
		Awaitility.await("the victim").until(() -> {
			// The second lock is requested on another thread, perhaps only now.
			this.time.advance(Duration.ofSeconds(1));
			return both.isDone() || back.isDone();
		});
		CompletableFuture<?> victim = both.isDone() ? both : back;
		assertThatThrownBy(victim::join).cause().isInstanceOf(LockDeadlockException.class);
		if (victim == both) {
			back.join().close();
			other.held.close();
		}
		else {
			other.held.close();
			both.join().close();
		}
	}

	@Test
	void cycleThatEndsSoonIsNotADeadlock(CapturedOutput output) {
		Call first = Call.holding(instance(DeadlockDetection.FAIL), "a");
		Call second = Call.holding(first.instance, "b");
		CompletableFuture<LockLease> one = first.wants("b");
		for (int i = 0; i < 5; i++) {
			CompletableFuture<LockLease> two = second.wants("a");
			this.time.advance(Duration.ofMillis(1900));
			assertThat(two.cancel(true)).isTrue();
		}
		assertThat(output).doesNotContain("Deadlock");
		second.held.close();
		one.join().close();
		first.held.close();
	}

	@Test
	void longWaitsWithoutACycleAreNotADeadlock(CapturedOutput output) {
		Call first = Call.holding(instance(DeadlockDetection.FAIL), "a");
		Call second = Call.holding(first.instance, "b");
		Call third = Call.holding(second.instance, "c");
		CompletableFuture<LockLease> one = first.wants("b");
		CompletableFuture<LockLease> two = second.wants("c");
		this.time.advance(LONG_ENOUGH.multipliedBy(2));
		assertThat(output).doesNotContain("Deadlock");
		third.held.close();
		two.join().close();
		second.held.close();
		one.join().close();
		first.held.close();
	}

	@Test
	void lockThatACallerHasLostIsNotPartOfADeadlock(CapturedOutput output) {
		Call first = Call.holding(instance(DeadlockDetection.FAIL), "a");
		Call second = Call.holding(first.instance, "b");
		assertThat(first.instance.revokeGrant(first.held.key(), first.held.token())).isTrue();
		this.time.advance(Duration.ofSeconds(11));
		assertThat(first.held.isValid()).isFalse();
		Call third = Call.holding(second.instance, "a");
		CompletableFuture<LockLease> one = first.wants("b");
		CompletableFuture<LockLease> two = second.wants("a");
		this.time.advance(LONG_ENOUGH.multipliedBy(2));
		assertThat(output).as("the third caller only works for long").doesNotContain("Deadlock");
		third.held.close();
		two.join().close();
		second.held.close();
		one.join().close();
		assertThatThrownBy(first.held::close).isInstanceOf(LockLostException.class);
	}

	@Test
	void deadlockIsDetectedThoughManyOthersHaveWaitedForLonger() {
		Call first = Call.holding(instance(DeadlockDetection.FAIL), "a");
		Call second = Call.holding(first.instance, "b");
		List<CompletableFuture<LockLease>> others = pileUp(first.instance, "b");
		this.time.advance(Duration.ofSeconds(20));
		CompletableFuture<LockLease> one = first.wants("b");
		CompletableFuture<LockLease> two = second.wants("a");
		this.time.advance(LONG_ENOUGH.multipliedBy(2));
		Awaitility.await("the victim").until(() -> one.isDone() || two.isDone());
		boolean firstFails = one.isDone();
		assertThatThrownBy((firstFails ? one : two)::join).cause().isInstanceOf(LockDeadlockException.class);
		end(others);
		(firstFails ? first : second).held.close();
		(firstFails ? two : one).join().close();
		(firstFails ? second : first).held.close();
	}

	@Test
	void readersThatWaitForAnotherReasonAreNotADeadlock() {
		DefaultLockRegistry instance = instance(DeadlockDetection.FAIL);
		Call first = new Call(instance, Registries.granted(instance.acquireAsync(Call.request("a").shared())));
		Call second = new Call(instance, Registries.granted(instance.acquireAsync(Call.request("b").shared())));
		this.registries.line.always(Operation.ACQUIRE, Fault.REQUEST_LOST);
		CompletableFuture<LockLease> one = first.wants(Call.request("b").shared());
		CompletableFuture<LockLease> two = second.wants(Call.request("a").shared());
		this.time.advance(LONG_ENOUGH);
		assertThat(this.deadlocked).isEmpty();
		end(List.of(one, two));
		first.held.close();
		second.held.close();
	}

	@ParameterizedTest
	@EnumSource(names = { "OFF", "REPORT" })
	void deadlockWithAnInstanceThatDoesNotResolveDeadlocksEndsWithATimeout(DeadlockDetection mode) {
		Call first = Call.holding(instance(DeadlockDetection.FAIL), "a");
		Call second = Call.holding(instance(mode), "b");
		CompletableFuture<LockLease> one = first.wants(Call.request("b").waitTime(Duration.ofSeconds(5)));
		CompletableFuture<LockLease> two = second.wants("a");
		this.time.advance(LONG_ENOUGH);
		assertThatThrownBy(one::join).cause().isInstanceOf(LockBusyException.class);
		first.held.close();
		two.join().close();
		second.held.close();
	}

	/** Lets hundreds of callers wait for a lock, each of which holds another one. */
	private static List<CompletableFuture<LockLease>> pileUp(DefaultLockRegistry instance, String wanted) {
		List<CompletableFuture<LockLease>> waits = new ArrayList<>();
		for (int i = 0; i < 500; i++) {
			Call call = Call.holding(instance, wanted + i);
			CompletableFuture<LockLease> wait = call.wants(wanted);
			waits.add(wait);
			wait.whenComplete((lease, failure) -> call.held.closeAsync());
		}
		return waits;
	}

	private static void end(List<CompletableFuture<LockLease>> waits) {
		waits.forEach((wait) -> wait.cancel(true));
	}

	@Test
	void callThatOnlyStartsAFutureIsNotPartOfADeadlock(CapturedOutput output) {
		DefaultLockRegistry one = instance(DeadlockDetection.FAIL);
		Call second = Call.holding(one, "mailbox");
		CompletableFuture<? extends LockLeases> mail;
		CompletableFuture<LockLease> report;
		try (LockLease job = one.acquire(Call.request("orders"))) {
			mail = one.acquireAllAsync(List.of(Call.request("mailbox"))).toCompletableFuture();
			report = second.wants("orders");
			this.time.advance(LONG_ENOUGH.multipliedBy(2));
		}
		assertThat(output).doesNotContain("Deadlock");
		report.join().close();
		second.held.close();
		mail.join().close();
	}

	@Test
	void longCycleIsFoundOnceAndInOrder() {
		DefaultLockRegistry instance = instance(DeadlockDetection.REPORT);
		List<Call> calls = IntStream.range(0, 200).mapToObj((i) -> Call.holding(instance, "lock-" + i)).toList();
		List<CompletableFuture<LockLease>> waits = IntStream.range(0, calls.size())
			.mapToObj((i) -> calls.get(i).wants("lock-" + Math.floorMod(i - 1, calls.size())))
			.toList();
		this.registries.time.advance(Duration.ofSeconds(3));
		assertThat(instance.deadlocks()).singleElement()
			.satisfies((deadlock) -> assertThat(deadlock.cycle()).extracting(Deadlock.Member::name)
				.hasSize(200)
				.startsWith("lock-198", "lock-197")
				.endsWith("lock-0", "lock-199"));
		waits.forEach((wait) -> wait.cancel(true));
		calls.forEach((call) -> call.held.close());
	}

	/** A call of an instance that holds a lock. */
	record Call(DefaultLockRegistry instance, LockLease held) {

		static Call holding(DefaultLockRegistry instance, String name) {
			return new Call(instance, instance.acquireAsync(request(name)).toCompletableFuture().join());
		}

		CompletableFuture<LockLease> wants(String name) {
			return wants(request(name));
		}

		CompletableFuture<LockLease> wants(LockRequest request) {
			return Registries.acquireHolding(this.instance, request, List.of(this.held));
		}

		static LockRequest request(String name) {
			return LockRequest.of(name).waitTime(Duration.ofSeconds(60));
		}

	}

}
