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
package dev.distributedlock.store.record;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.record.SimulatedCallers.Instance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OwnGroups}.
 */
class OwnGroupsTests {

	private static final LockKey KEY = SimulatedCallers.KEY;

	private static final Duration LEASE = SimulatedCallers.LEASE;

	private final SimulatedRecords world = new SimulatedRecords(1);

	private final LockStore one = this.world.instance(Duration.ZERO);

	private final LockStore other = this.world.instance(Duration.ZERO);

	private static CompletionStage<AcquireResult> send(LockStore instance, String owner, Duration lease,
			int maxHolders) {
		return instance
			.acquire(new AcquireCommand(KEY, owner, "shop", lease, /* waiting= */ false, 1, maxHolders));
	}

	private AcquireResult attempt(LockStore instance, String owner, int maxHolders) {
		return this.world.await(send(instance, owner, LEASE, maxHolders));
	}

	private List<Long> read(LockStore instance, String name, int count, Duration lease) {
		return acquire(instance, name, count, lease, LockRequest.SHARED);
	}

	private List<Long> acquire(LockStore instance, String name, int count, Duration lease, int maxHolders) {
		return IntStream.range(0, count)
			.mapToObj((i) -> send(instance, name + i, lease, maxHolders))
			.toList()
			.stream()
			.map((answer) -> ((Acquired) this.world.await(answer)).token())
			.toList();
	}

	private List<LockHolder> listedHolders() {
		return this.world.await(this.other.list(null, 10)).get(0).holders();
	}

	private int size() {
		RecordStore.Stored stored = this.world.values.getOrDefault(KEY.value(), RecordStore.Stored.NONE);
		return Objects.requireNonNullElse(stored.value(), "").length();
	}

	@Test
	void eachReaderKeepsItsTokenAndItsGrant() {
		List<Long> tokens = read(this.one, "reader-", 100, LEASE);
		read(this.other, "other-", 100, LEASE);

		assertThat(size()).isLessThan(500);
		assertThat(tokens).isSorted().doesNotHaveDuplicates();
		assertThat(this.world.await(this.other.holder(KEY))).map(LockHolder::others).contains(199);
		assertThat(this.world.await(this.one.renew(KEY, "reader-7", tokens.get(8), LEASE))).isFalse();
		for (int i = 0; i < 100; i++) {
			assertThat(this.world.await(this.one.release(KEY, "reader-" + i, tokens.get(i)))).isTrue();
			assertThat(this.world.await(this.one.release(KEY, "reader-" + i, tokens.get(i)))).isFalse();
		}
	}

	@Test
	void groupLastsAsLongAsTheLastLeaseOfAMember() {
		read(this.one, "short-", 20, LEASE);
		read(this.one, "long-", 1, Duration.ofMinutes(1));
		assertThat(attempt(this.other, "writer", 1)).isInstanceOf(Denied.class);

		this.world.advance(Duration.ofSeconds(59));
		assertThat(attempt(this.other, "writer", 1)).isInstanceOf(Denied.class);

		this.world.advance(Duration.ofSeconds(2));
		assertThat(attempt(this.other, "writer", 1)).isInstanceOf(Acquired.class);
	}

	@Test
	void releaseOfTheLongestLeaseShortensTheGroup() {
		read(this.one, "short-", 20, LEASE);
		read(this.one, "long-", 1, Duration.ofMinutes(1));
		this.world.await(this.one.release(KEY, "long-0"));
		assertThat(attempt(this.other, "writer", 1)).isInstanceOf(Denied.class);

		this.world.advance(LEASE);

		assertThat(attempt(this.other, "writer", 1)).isInstanceOf(Acquired.class);
	}

	@Test
	void membersAreRememberedForLongLeases() {
		this.world.expires = true;
		List<Long> tokens = read(this.one, "reader-", 20, Duration.ofHours(1));

		this.world.advance(Duration.ofMinutes(50));

		assertThat(this.world.await(this.one.release(KEY, "reader-3", tokens.get(3)))).isTrue();
	}

	/** With such versions, nothing but its members keeps the lock in the cache. */
	@Test
	void membersWithoutProvisionalTokensAreRememberedForLongLeases() {
		this.world.expires = true;
		this.world.revision = 1L << 52;
		read(this.other, "first-", 1, Duration.ofHours(1));
		List<Long> tokens = read(this.one, "reader-", 20, Duration.ofHours(1));
		this.world.advance(Duration.ofMinutes(50));
		assertThat(this.world.await(this.one.release(KEY, "reader-3", tokens.get(3)))).isTrue();
	}

	@Test
	void permitCountsEachMember() {
		read(this.one, "reader-", 20, LEASE);

		assertThat(attempt(this.other, "permit", 20)).isInstanceOf(Denied.class);
		assertThat(attempt(this.other, "permit", 21)).isInstanceOf(Acquired.class);
	}

	@Test
	void eachPermitKeepsItsTokenAndCountsTowardTheLimit() {
		List<Long> tokens = acquire(this.one, "permit-", 60, LEASE, 100);
		acquire(this.other, "other-", 40, LEASE, 100);

		assertThat(size()).isLessThan(500);
		assertThat(tokens).isSorted().doesNotHaveDuplicates();
		assertThat(attempt(this.other, "reader", LockRequest.SHARED)).isInstanceOf(Denied.class);
		assertThat(this.world.await(this.one.renew(KEY, "permit-7", tokens.get(8), LEASE))).isFalse();
		for (int i = 0; i < 60; i++) {
			assertThat(attempt(this.other, "next-" + i, 100)).isInstanceOf(Denied.class);
			assertThat(this.world.await(this.one.release(KEY, "permit-" + i, tokens.get(i)))).isTrue();
			assertThat(attempt(this.other, "next-" + i, 100)).isInstanceOf(Acquired.class);
		}
	}

	@Test
	void operatorSeesEachPermitOfASmallSemaphore() {
		List<Long> tokens = acquire(this.one, "permit-", 31, LEASE, 100);
		assertThat(listedHolders()).hasSize(31);

		attempt(this.one, "another", 100);

		assertThat(listedHolders()).singleElement().satisfies((group) -> {
			assertThat(group.token()).isEqualTo(tokens.get(0));
			assertThat(group.others()).isEqualTo(31);
		});
	}

	@Test
	void revocationByAnotherInstanceEndsAGroupOfPermits() {
		List<Long> tokens = acquire(this.one, "permit-", 40, LEASE, 100);

		assertThat(this.world.await(this.other.revoke(KEY, tokens.get(1)))).isFalse();
		assertThat(this.world.await(this.other.revoke(KEY, tokens.get(0)))).isTrue();

		assertThat(this.world.await(this.one.renew(KEY, "permit-5", tokens.get(5), LEASE))).isFalse();
	}

	@Test
	void revocationByTheOwnInstanceEndsOnePermit() {
		List<Long> tokens = acquire(this.one, "permit-", 40, LEASE, 100);

		assertThat(this.world.await(this.one.revoke(KEY, tokens.get(0)))).isTrue();
		assertThat(this.world.await(this.one.revoke(KEY, tokens.get(5)))).isTrue();

		assertThat(this.world.await(this.one.renew(KEY, "permit-5", tokens.get(5), LEASE))).isFalse();
		assertThat(this.world.await(this.one.renew(KEY, "permit-6", tokens.get(6), LEASE))).isTrue();
	}

	@Test
	void strictestLimitOfAMemberAppliesToOtherInstances() {
		acquire(this.one, "wide-", 38, LEASE, 100);
		acquire(this.one, "strict-", 2, LEASE, 40);

		assertThat(attempt(this.other, "next", 100)).isInstanceOf(Denied.class);
	}

	@Test
	void permitsOfADeadInstanceReturnWithinASecondOfTheirOwnLeases() {
		Duration lease = Duration.ofMinutes(5);
		acquire(this.one, "early-", 20, lease, 40);
		acquire(this.one, "late-", 20, lease.plusSeconds(3), 40);
		assertThat(attempt(this.other, "next", 40)).isInstanceOf(Denied.class);

		this.world.advance(lease.minusSeconds(1));
		assertThat(attempt(this.other, "next", 40)).isInstanceOf(Denied.class);
		this.world.advance(Duration.ofSeconds(2));

		acquire(this.other, "next-", 20, LEASE, 40);
		assertThat(attempt(this.other, "next", 40)).isInstanceOf(Denied.class);
	}

	/** Each call of the loop raises the holders to the number that forms groups. */
	@Test
	void permitsReturnOnTimeWhileGroupsFormAndDissolve() {
		acquire(this.one, "fixed-", 31, Duration.ofSeconds(10), 100);
		long end = this.world.nanos() + Duration.ofSeconds(9).toNanos();
		for (int i = 0; this.world.nanos() < end; i++) {
			Acquired passing = (Acquired) attempt(this.one, "passing-" + i, 100);
			this.world.await(this.one.release(KEY, "passing-" + i, passing.token()));
		}
		assertThat(attempt(this.other, "writer", 1)).isInstanceOf(Denied.class);

		this.world.advance(Duration.ofSeconds(2));

		assertThat(attempt(this.other, "writer", 1)).isInstanceOf(Acquired.class);
	}

	/** An instance counts a group's lease from when it first sees it. */
	@Test
	void minimumHoldTimesOfManyPermitsEndOnTimeForANewInstance() {
		acquire(this.one, "permit-", 40, Duration.ofMinutes(10), 40);
		for (int i = 0; i < 40; i++) {
			this.world.await(this.one.shorten(KEY, "permit-" + i, Duration.ofMinutes(5)));
		}
		this.one.close();
		this.other.close();
		this.world.advance(Duration.ofMinutes(5).plusSeconds(1));

		assertThat(acquire(this.world.instance(Duration.ZERO), "next-", 40, LEASE, 40)).hasSize(40);
	}

	@Test
	void writeWhoseResponseIsLostKeepsAllMembers() {
		List<Long> tokens = read(this.one, "reader-", 20, LEASE);
		send(this.one, "late", LEASE, LockRequest.SHARED);
		this.world.advance(Duration.ofNanos(1));
		this.world.losses = 1;
		this.world.advance(Duration.ofSeconds(3));
		this.world.losses = 0;
		// Another version, from which the token of the lost write cannot be derived.
		long next = read(this.other, "other-", 1, LEASE).get(0);

		long late = ((Acquired) attempt(this.one, "late", LockRequest.SHARED)).token();

		assertThat(late).isStrictlyBetween(tokens.get(19), next);
		assertThat(this.world.await(this.one.renew(KEY, "reader-0", tokens.get(0), LEASE))).isTrue();
	}

	@Test
	void writeWhoseResponseIsLostKeepsAllMembersDuringALongOutage() {
		Duration lease = Duration.ofHours(1);
		List<Long> tokens = read(this.one, "reader-", 20, lease);
		this.world.advance(Duration.ofSeconds(1));
		CompletionStage<Boolean> lost = this.one.renew(KEY, "reader-0", tokens.get(0), lease);
		this.world.advance(Duration.ofNanos(1));
		this.world.losses = 1;
		for (int i = 0; i < 30; i++) {
			this.world.advance(Duration.ofSeconds(3));
			assertThat(lost).isCompletedExceptionally();
			lost = this.one.renew(KEY, "reader-0", tokens.get(0), lease);
		}
		this.world.advance(Duration.ofSeconds(3));
		this.world.losses = 0;
		assertThat(this.world.await(this.one.renew(KEY, "reader-1", tokens.get(1), lease))).isTrue();
	}

	@Test
	void revocationByAnotherInstanceEndsOnlyTheGroupWithThatFirstToken() {
		List<Long> first = read(this.one, "first-", 10, LEASE);
		List<Long> second = read(this.other, "second-", 10, LEASE);
		read(this.one, "third-", 10, LEASE);

		assertThat(this.world.await(this.world.instance(Duration.ZERO).revoke(KEY, second.get(0)))).isTrue();

		assertThat(this.world.await(this.other.renew(KEY, "second-5", second.get(5), LEASE))).isFalse();
		assertThat(this.world.await(this.one.renew(KEY, "first-5", first.get(5), LEASE))).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "true, 0", "true, 1", "false, 0", "false, 1" })
	@Tag("merge")
	void thousandReadersOfThreeInstancesKeepTheRecordSmall(boolean rooms, int writers) {
		this.world.rooms = rooms;
		this.world.delay = () -> Duration.ofMillis(5).plusNanos(this.world.random.nextInt(500_000));
		SimulatedCallers callers = new SimulatedCallers(this.world);
		List<Instance> instances = callers.start(3);
		for (int i = 0; i < 1_000; i++) {
			instances.get(i % 3).loop(LockRequest.SHARED, Duration.ofMillis(500 + this.world.random.nextInt(1_000)));
		}
		List<Instance> writing = callers.start(writers);
		this.world.advance(Duration.ofMillis(400));
		assertThat(callers.validHolders()).isEqualTo(1_000);
		writing.forEach((instance) -> instance.loop(1, Duration.ofMillis(5)));

		for (int i = 0; i < 60; i++) {
			this.world.advance(Duration.ofMillis(100));
			assertThat(size()).isLessThan(10_000);
		}

		assertThat(callers.violations).isEmpty();
		assertThat(callers.failures).isZero();
		assertThat(instances).allSatisfy((instance) -> assertThat(instance.turns).isGreaterThan(1_000));
		assertThat(writing).allSatisfy((instance) -> assertThat(instance.turns).isGreaterThan(1));
	}

}
