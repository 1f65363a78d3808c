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
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.DeclaringMethod;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.leader.LeaderElection;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link OverdueHolds}.
 */
@ExtendWith(OutputCaptureExtension.class)
class OverdueHoldsTests {

	private static final LockRequest JOB = LockRequest.of("report")
		.withOptions(LockOptions.builder().declaredBy(new DeclaringMethod("Jobs.report()", true)).build());

	private static final LockRequest ORDER = LockRequest.of("orders", "alice");

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final DefaultLockRegistry locks = this.registries.create();

	@Test
	void stuckHolderIsReportedOnceWithItsCurrentStack(CapturedOutput output) {
		CompletableFuture<Void> stuck = new CompletableFuture<>();
		CompletableFuture<Void> response = new CompletableFuture<>();
		CompletableFuture<Void> call = CompletableFuture.runAsync(() -> {
			try (LockLease ignored = this.locks.acquire(ORDER)) {
				callTheBank(stuck, response);
			}
		});
		stuck.join();
		this.time.advance(Duration.ofSeconds(299));
		assertThat(warnings(output)).isEmpty();
		this.time.advance(Duration.ofHours(1));
		assertThat(warnings(output)).singleElement()
			.asString()
			.contains("'orders' (key sha256/8314733e)", "held for 5m", "distributed-lock.locks.orders.warn-after");
		assertThat(output).contains("callTheBank(OverdueHoldsTests.java:").doesNotContain("alice");
		assertThat(this.locks.overdue()).isEqualTo(Map.of("orders", 1L));
		response.complete(null);
		call.join();
		assertThat(this.locks.overdue()).isEmpty();
	}

	private static void callTheBank(CompletableFuture<Void> stuck, CompletableFuture<Void> response) {
		stuck.complete(null);
		response.join();
	}

	static Stream<Arguments> thresholds() {
		Duration day = Duration.ofDays(1);
		LockOptions job = LockOptions.builder().declaredBy(new DeclaringMethod("Jobs.report()", true)).build();
		return Stream.of(Arguments.of(ORDER.shared(), 5), Arguments.of(ORDER.holdAtLeast(Duration.ofMinutes(9)), 5),
				Arguments.of(ORDER.withOptions(job), 120), Arguments.of(ORDER.leaseTime(Duration.ofMinutes(10)), 120),
				Arguments.of(ORDER.withOptions(job).leaseTime(Duration.ofHours(6)), 360),
				Arguments.of(ORDER.leaseTime(day).renew(false).warnAfter(Duration.ofMinutes(1)), 1));
	}

	@ParameterizedTest
	@MethodSource("thresholds")
	void holdIsOverdueOnTimeEvenIfNoRenewalIsDue(LockRequest request, int minutes) {
		try (LockLease ignored = this.locks.acquire(request)) {
			this.time.advance(Duration.ofMinutes(minutes).minusSeconds(1));
			assertThat(this.locks.overdue()).isEmpty();
			this.time.advance(Duration.ofSeconds(2));
			assertThat(this.locks.overdue()).containsOnlyKeys("orders");
		}
	}

	@Test
	void holdIsNotOverdueWithinItsMaximumHoldTime() {
		try (LockLease ignored = this.locks.acquire(ORDER.maxHold(Duration.ofHours(6)))) {
			this.time.advance(Duration.ofMinutes(359));
			assertThat(this.locks.overdue()).isEmpty();
		}
	}

	static Stream<Arguments> nestedThresholds() {
		LockRequest outer = LockRequest.of("outer");
		return Stream.of(Arguments.of(JOB, ORDER, 120), Arguments.of(JOB.leaseTime(Duration.ofHours(3)), ORDER, 180),
				Arguments.of(JOB, ORDER.warnAfter(Duration.ofMinutes(1)), 1),
				Arguments.of(JOB.warnAfter(Duration.ofMinutes(1)), ORDER, 5),
				Arguments.of(outer.warnAfter(Duration.ofHours(1)), ORDER, 60), Arguments.of(outer, ORDER, 5),
				Arguments.of(outer.leaseTime(Duration.ofMinutes(10)), ORDER, 5),
				// The work of a leader may hang like any other.
				Arguments.of(outer.warnAfter(Duration.ZERO), ORDER, 5));
	}

	@ParameterizedTest
	@MethodSource("nestedThresholds")
	void lockWithinLongWorkHasAsMuchTimeAsThatWork(LockRequest outer, LockRequest inner, int minutes) {
		try (LockLease first = this.locks.acquire(outer);
				LockLease between = this.locks.acquire(LockRequest.of("ledger"));
				LockLease last = this.locks.acquire(inner)) {
			this.time.advance(Duration.ofMinutes(minutes).minusSeconds(1));
			assertThat(this.locks.overdue()).doesNotContainKey("orders");
			this.time.advance(Duration.ofSeconds(2));
			assertThat(this.locks.overdue()).containsKey("orders");
		}
	}

	@Test
	void jobThatIsNeverOverdueCoversItsOwnLocksButNotThoseOfARequest() {
		try (LockLease job = this.locks.acquire(JOB.warnAfter(Duration.ZERO));
				LockLease inner = this.locks.acquireAsync(LockRequest.of("ledger")).toCompletableFuture().join();
				LockLease request = CompletableFuture.supplyAsync(() -> this.locks.acquire(ORDER).detach()).join()) {
			this.time.advance(Duration.ofHours(3));
			assertThat(this.locks.overdue()).containsOnlyKeys("orders");
		}
	}

	@Test
	void locksThatAreMeantToBeHeldAreNotReported(CapturedOutput output) {
		this.locks.acquire(ORDER.holdAtLeast(Duration.ofHours(3))).close();
		try (LeaderElection election = new LeaderElection(this.locks, "feed");
				LockLease ignored = this.locks.acquire(LockRequest.of("import").warnAfter(Duration.ZERO))) {
			election.start();
			Awaitility.await().until(election::isLeader);
			this.time.advance(Duration.ofHours(3));
			assertThat(election.isLeader()).isTrue();
			assertThat(warnings(output)).isEmpty();
		}
	}

	@Test
	void threadThatHasMovedOnIsNotBlamed(CapturedOutput output) {
		LockOptions declared = LockOptions.builder().declaredBy(new DeclaringMethod("Orders.pay(long)", false)).build();
		try (LockLease ignored = this.locks.acquire(ORDER.withOptions(declared)).detach()) {
			this.time.advance(Duration.ofMinutes(6));
			assertThat(warnings(output)).singleElement().asString().contains("Orders.pay(long)");
			assertThat(output).doesNotContain("HolderStackTrace");
		}
	}

	@Test
	void revokedLockIsNoLongerOverdue() {
		LockLease lease = this.locks.acquire(ORDER);
		this.time.advance(Duration.ofMinutes(6));
		this.locks.revokeGrant(ORDER.key(), lease.token());
		this.time.advance(Duration.ofSeconds(11));
		assertThat(this.locks.overdue()).isEmpty();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	@Test
	void holderThatReachesItsMaximumHoldTimeIsLoggedWithItsStack(CapturedOutput output) {
		LockLease lease = this.locks.acquire(ORDER.maxHold(Duration.ofMinutes(1)));
		this.time.advance(Duration.ofMinutes(2));
		assertThat(output).contains("max-hold", "HolderStackTrace");
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	@Test
	void warningsArePostponedButDoNotHideOtherNames(CapturedOutput output) {
		List<LockLease> leases = IntStream.range(0, 120)
			.mapToObj((i) -> this.locks.acquire(LockRequest.of("name-" + i % 4, i)).detach())
			.toList();
		this.time.advance(Duration.ofSeconds(30));
		try (LockLease ignored = this.locks.acquire(ORDER).detach()) {
			this.time.advance(Duration.ofSeconds(325));
			assertThat(warnings(output)).hasSize(10);
			assertThat(this.locks.overdue()).containsEntry("name-0", 30L).containsEntry("orders", 1L);
			this.time.advance(Duration.ofMinutes(1));
			assertThat(warnings(output)).hasSize(20).anyMatch((line) -> line.contains("'orders'"));
			this.time.advance(Duration.ofMinutes(20));
			assertThat(warnings(output)).hasSize(121);
		}
		leases.forEach(LockLease::close);
	}

	@Test
	void postponedWarningIsDroppedWhenItsHoldEnds(CapturedOutput output) {
		List<LockLease> leases = IntStream.range(0, 20)
			.mapToObj((i) -> this.locks.acquire(LockRequest.of("orders", i)).detach())
			.toList();
		try (LockLease ignored = this.locks.acquire(ORDER.warnAfter(Duration.ZERO))) {
			this.time.advance(Duration.ofSeconds(330));
			leases.forEach(LockLease::close);
			this.time.advance(Duration.ofMinutes(5));
			assertThat(warnings(output)).hasSize(3);
		}
	}

	@Test
	void callWithManyKeysGetsOneWarning(CapturedOutput output) {
		try (LockLeases ignored = this.locks
			.acquireAll(IntStream.range(0, 50).mapToObj((i) -> LockRequest.of("order:pay", i)).toList())) {
			this.time.advance(Duration.ofMinutes(10));
			assertThat(warnings(output)).singleElement()
				.asString()
				.contains("with this name: 49", "the lock's warnAfter");
		}
	}

	private static List<String> warnings(CapturedOutput output) {
		return output.getAll().lines().filter((line) -> line.contains("may be stuck")).toList();
	}

}
