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

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.BlockingCalls;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for what {@link RecordLockStore} does about time, tokens and requests. The
 * contract of stores tests the rest, on real servers.
 */
class RecordLockStoreTests {

	private static final LockKey KEY = LockKey.of("orders", 1);

	private static final Duration LEASE = Duration.ofSeconds(10);

	private final SimulatedRecords world = new SimulatedRecords(1);

	private final LockStore one = this.world.instance(Duration.ZERO);

	private final LockStore other = this.world.instance(Duration.ZERO);

	private AcquireResult attempt(LockStore instance, String owner, Duration lease) {
		return this.world.await(instance.acquire(new AcquireCommand(KEY, owner, "shop 1", lease, false)));
	}

	private AcquireResult enlist(LockStore instance, String owner) {
		return this.world.await(instance.acquire(new AcquireCommand(KEY, owner, "shop 2", LEASE, true)));
	}

	private AcquireResult enlistAt(Duration time, LockStore instance, String owner) {
		this.world.advance(time.minusNanos(this.world.nanos()));
		return enlist(instance, owner);
	}

	private List<String> grantsTo(LockStore instance) {
		List<String> owners = new ArrayList<>();
		instance.subscribe(new StoreListener() {
			@Override
			public void granted(Grant grant) {
				owners.add(grant.owner());
			}
		});
		return owners;
	}

	@Test
	void instanceThatKeepsReacquiringALockLeavesGapsAlthoughItsRecordIsDeleted() {
		this.world.delay = () -> Duration.ofMillis(50);
		this.world.expires = true;
		for (int i = 0; i < 20; i++) {
			attempt(this.one, "holder-" + i, LEASE);
			this.world.await(this.one.release(KEY, "holder-" + i));
		}
		Duration ofRequests = Duration.ofMillis(100).multipliedBy(this.world.requests);
		assertThat(Duration.ofNanos(this.world.nanos()).minus(ofRequests)).isGreaterThan(Duration.ofSeconds(1));
	}

	@Test
	void fixedLeaseCanBeExtendedAndThenExpectsFurtherRenewals() {
		this.world.await(this.one.acquire(new AcquireCommand(KEY, "fixed", "shop 1", LEASE, false, 1, 1, 0, "",
				/* renewed= */ false)));
		assertThat(this.world.values.values().toString()).contains("/fixed ");
		this.world.advance(Duration.ofSeconds(7));
		assertThat(attempt(this.other, "rival", LEASE)).isInstanceOf(Denied.class);
		assertThat(this.world.await(this.one.renew(KEY, "fixed", LockStore.ANY_GRANT, LEASE))).isTrue();
		assertThat(this.world.values.values().toString()).doesNotContain("/fixed ");
		this.world.advance(Duration.ofSeconds(7));
		assertThat(attempt(this.other, "rival", LEASE)).isInstanceOf(Denied.class);
	}

	@Test
	void tokenAfterARestoreFollowsTheVersionOfItsOwnWrite() {
		attempt(this.one, "first", LEASE);
		Map<String, RecordStore.Stored> backup = Map.copyOf(this.world.values);
		this.world.await(this.one.release(KEY, "first"));
		long last = ((Acquired) attempt(this.one, "second", LEASE)).token();
		this.world.values.putAll(backup);
		assertThat(attempt(this.other, "third", LEASE)).isInstanceOf(Denied.class);
		this.world.advance(LEASE.plusSeconds(1));
		assertThat(((Acquired) attempt(this.other, "third", LEASE)).token()).isGreaterThan(last);
	}

	@Test
	void uncontendedLockCostsOneRequestToAcquireAndOneToRelease() {
		attempt(this.one, "holder", LEASE);
		assertThat(this.world.await(this.one.release(KEY, "holder"))).isTrue();
		assertThat(this.world.requests).isEqualTo(2);
		assertThat(this.world.values).isEmpty();
	}

	@Test
	void renewalsAreBatchedAndALostLockDoesNotAffectTheOthers() {
		List<RenewCommand> renewals = new ArrayList<>();
		for (int i = 0; i < 640; i++) {
			AcquireCommand attempt = new AcquireCommand(KEY.with(i), "owner-" + i, "shop", LEASE, false);
			long token = ((Acquired) this.world.await(this.one.acquire(attempt))).token();
			renewals.add(new RenewCommand(attempt.key(), attempt.owner(), token, LEASE));
		}
		this.world.requests = 0;
		assertThat(this.one.renewAll(renewals)).allMatch(this.world::await);
		assertThat(this.world.requests).isEqualTo(10);
		this.world.await(this.other.revoke(KEY.with(7), renewals.get(7).token()));
		List<CompletionStage<Boolean>> answers = this.one.renewAll(renewals);
		assertThat(IntStream.range(0, 640).filter((i) -> !this.world.await(answers.get(i)))).containsExactly(7);
	}

	@ParameterizedTest
	@ValueSource(ints = { -2_880, 14 })
	void shortLeaseLastsAndEndsAlthoughWallClocksDiffer(int minutesAhead) {
		LockStore wrong = this.world.instance(Duration.ofMinutes(minutesAhead));
		attempt(this.one, "holder", LEASE);
		assertThat(attempt(wrong, "next", LEASE)).isInstanceOf(Denied.class);
		this.world.advance(LEASE.minusMillis(100));
		assertThat(attempt(wrong, "next", LEASE)).isInstanceOf(Denied.class);
		this.world.advance(Duration.ofMillis(200));
		assertThat(attempt(wrong, "next", LEASE)).isInstanceOf(Acquired.class);
	}

	/** As after a crash during the run of a nightly job. */
	@Test
	void newInstanceSeesAOneDayLeaseAsExpiredAMinuteAfterItsEnd() {
		attempt(this.one, "job", Duration.ofDays(1));
		this.one.close();
		this.other.close();
		// The holder gives it up now.
		this.world.advance(Duration.ofDays(1).multipliedBy(99).dividedBy(100).minusSeconds(1));
		LockStore ahead = this.world.instance(Duration.ofMinutes(15));
		assertThat(attempt(ahead, "early", LEASE)).isInstanceOf(Denied.class);
		ahead.close();
		this.world.advance(Duration.ofDays(1).dividedBy(100).plusMinutes(1));
		assertThat(attempt(this.world.instance(Duration.ZERO), "next", LEASE)).isInstanceOf(Acquired.class);
	}

	/** As after a deployment between two runs of a job. */
	@ParameterizedTest
	@ValueSource(ints = { 5, 300 })
	void newInstanceSeesAMinimumHoldTimeAsElapsedAtItsEnd(int seconds) {
		Duration rest = Duration.ofSeconds(seconds);
		attempt(this.one, "job", rest.plus(LEASE));
		this.world.await(this.one.shorten(KEY, "job", rest));
		this.one.close();
		this.other.close();
		this.world.advance(rest.minusMillis(100));
		assertThat(attempt(this.world.instance(Duration.ZERO), "early", LEASE)).isInstanceOf(Denied.class);
		this.world.advance(Duration.ofMillis(200));
		assertThat(attempt(this.world.instance(Duration.ZERO), "next", LEASE)).isInstanceOf(Acquired.class);
	}

	@Test
	void writesOfWaitersDoNotExtendTheLeaseOfADeadHolder() {
		this.world.delay = () -> Duration.ofMillis(200);
		attempt(this.one, "dead", LEASE);
		enlist(this.other, "first");
		long seenAt = this.world.nanos();
		for (int i = 0; enlist(this.other, "first") instanceof Denied; i++) {
			enlist(this.world.instance(Duration.ZERO), "waiter-" + i);
			assertThat(Duration.ofNanos(this.world.nanos() - seenAt)).isLessThan(LEASE.plusSeconds(3));
		}
	}

	@Test
	void instanceThatHasSeenALeaseLateKeepsNoDeadWaiterAlive() {
		attempt(this.one, "dead holder", LEASE);
		enlist(this.one, "dead waiter");
		enlist(this.other, "next");
		LockStore late = this.world.instance(Duration.ZERO);
		enlistAt(Duration.ofSeconds(4), late, "third");
		enlistAt(Duration.ofSeconds(7), this.other, "next");
		enlistAt(Duration.ofSeconds(8), late, "fourth");
		enlistAt(Duration.ofSeconds(9), this.other, "next");
		assertThat(enlistAt(LEASE.plusMillis(200), this.other, "next")).isInstanceOf(Acquired.class);
	}

	@Test
	void delayedRenewalDoesNotShortenALongerLease() {
		attempt(this.one, "holder", LEASE);
		enlist(this.other, "next");
		// The first write is rejected, so the renewal is decided again after a delay.
		this.world.delay = () -> Duration.ofMillis(200);
		assertThat(this.world.await(this.one.renew(KEY, "holder", LockStore.ANY_GRANT, Duration.ofSeconds(2))))
			.isTrue();
		enlist(this.other, "next");
		this.world.advance(Duration.ofSeconds(7));
		assertThat(enlist(this.other, "next")).isInstanceOf(Denied.class);
	}

	/** By the holder's own count, the first lease would still cover the renewal. */
	@Test
	void renewalLastsForOthersAlthoughTheHolderSawItsGrantLate() {
		this.world.delay = () -> Duration.ofMillis(900);
		CompletionStage<AcquireResult> answer = this.one.acquire(new AcquireCommand(KEY, "holder", "", LEASE, false));
		this.world.advance(Duration.ofMillis(901));
		this.world.delay = () -> Duration.ofMillis(1);
		attempt(this.other, "next", LEASE);
		this.world.await(answer);
		Duration shorter = LEASE.minusMillis(100);
		assertThat(this.world.await(this.one.renew(KEY, "holder", LockStore.ANY_GRANT, shorter))).isTrue();
		this.world.advance(shorter.minusMillis(10));
		assertThat(attempt(this.other, "next", LEASE)).isInstanceOf(Denied.class);
	}

	@Test
	void recordOfADeadInstanceIsRemovedWithinTwoMinutes() {
		attempt(this.one, "dead", LEASE);
		enlist(this.one, "dead too");
		this.one.close();
		this.world.advance(Duration.ofSeconds(121));
		assertThat(this.world.values).isEmpty();
	}

	@Test
	void sweepLeavesALockThatIsRenewed() {
		attempt(this.one, "holder", LEASE);
		for (int i = 0; i < 100; i++) {
			this.world.advance(Duration.ofSeconds(9));
			assertThat(this.world.await(this.one.renew(KEY, "holder", LockStore.ANY_GRANT, LEASE))).isTrue();
		}
	}

	@Test
	void tokensRiseAlthoughAWriteHasGrantedMoreThanItsVersionHas() {
		List<CompletionStage<AcquireResult>> answers = IntStream.range(0, 5)
			.mapToObj((i) -> this.one
				.acquire(new AcquireCommand(KEY, "reader-" + i, "", LEASE, false, 1000, LockRequest.SHARED)))
			.toList();
		long last = answers.stream().mapToLong((it) -> ((Acquired) this.world.await(it)).lastToken()).max().orElse(0);
		IntStream.range(0, 5).forEach((i) -> this.one.release(KEY, "reader-" + i));
		this.world.advance(Duration.ofSeconds(1));
		assertThat(((Acquired) attempt(this.other, "next", LEASE)).token()).isGreaterThan(last);
	}

	@Test
	void instanceThatWritesWithoutPauseLetsOthersWrite() {
		readAgainAndAgain(0);
		// Between two writes of the other instance.
		this.world.advance(Duration.ofMillis(11));
		long start = this.world.nanos();
		assertThat(enlist(this.other, "writer")).isInstanceOf(Denied.class);
		assertThat(Duration.ofNanos(this.world.nanos() - start)).isLessThan(Duration.ofSeconds(1));
	}

	private void readAgainAndAgain(int number) {
		this.one.acquire(new AcquireCommand(KEY, "reader-" + number, "", LEASE, false, 1, LockRequest.SHARED))
			.thenRun(() -> {
				this.one.release(KEY, "reader-" + (number - 1));
				readAgainAndAgain(number + 1);
			});
	}

	/** A process that a scheduler of the system starts is too brief for a sweep. */
	@Test
	void singleAttemptSeesADeadHoldersShortLeaseAsExpiredAfterFifteenMinutes() {
		attempt(this.one, "dead", LEASE);
		this.one.close();
		this.other.close();
		this.world.advance(Duration.ofMinutes(16));
		assertThat(attempt(this.world.instance(Duration.ZERO), "next", LEASE)).isInstanceOf(Acquired.class);
	}

	@Test
	void watchEndsASecondAfterTheLastWaiterHasItsGrant() {
		List<String> granted = grantsTo(this.other);
		attempt(this.one, "holder", LEASE);
		enlist(this.other, "waiter");
		this.world.await(this.one.release(KEY, "holder"));
		this.world.advance(Duration.ofMillis(500));
		assertThat(granted).containsExactly("waiter");
		assertThat(this.world.watches()).isOne();
		this.world.advance(Duration.ofSeconds(1));
		assertThat(this.world.watches()).isZero();
	}

	@Test
	void watchThatHasMissedAGrantIsReplaced() {
		List<String> granted = grantsTo(this.other);
		attempt(this.one, "holder", LEASE);
		this.world.deaf = true;
		enlist(this.other, "first");
		enlist(this.other, "second");
		this.world.deaf = false;
		this.world.await(this.one.release(KEY, "holder"));
		assertThat(enlist(this.other, "first")).isInstanceOf(Acquired.class);
		this.world.await(this.one.release(KEY, "first"));
		this.world.advance(Duration.ofMillis(10));
		assertThat(granted).containsExactly("second");
	}

	@Test
	void silentStoreFailsTheCommandAndNotTheNextOne() {
		this.world.losses = 1;
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> attempt(this.one, "holder", LEASE))
			.withCauseInstanceOf(LockStoreException.class)
			.withMessageContaining("2000ms");
		this.world.losses = 0;
		assertThat(attempt(this.one, "holder", LEASE)).isInstanceOf(Acquired.class);
	}

	@Test
	void slowStoreIsNotReportedAsContention() {
		attempt(this.one, "holder", LEASE);
		enlist(this.other, "waiter");
		this.world.delay = () -> Duration.ofMillis(700);
		this.world.after(Duration.ofMillis(1_000).toNanos(), () -> this.world.values.clear());
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> enlist(this.world.instance(Duration.ZERO), "next"))
			.withMessageContaining("too slow")
			.withMessageContaining("1400ms");
	}

	@Test
	void blockingDriverDoesNotExecuteARequestThatHasTimedOut() throws Exception {
		CountDownLatch busy = new CountDownLatch(1);
		AtomicBoolean executed = new AtomicBoolean();
		try (BlockingCalls driver = new BlockingCalls("driver", 1, 10, (ex) -> CommandDeadline.exceeded())) {
			driver.call(() -> busy.await(1, TimeUnit.MINUTES));
			RecordStore unused = (RecordStore) Proxy.newProxyInstance(getClass().getClassLoader(),
					new Class<?>[] { RecordStore.class }, (proxy, method, arguments) -> null);
			List<CompletionStage<Boolean>> queued = new ArrayList<>();
			new RecordCalls(unused, Duration.ofSeconds(2), this.world, InstantSource.system(), this.world.random)
				.send((store) -> {
					queued.add(driver.call(() -> executed.getAndSet(true)));
					return new CompletableFuture<>();
				});
			this.world.advance(Duration.ofSeconds(3));
			busy.countDown();
			assertThat(queued.get(0)).failsWithin(Duration.ofMinutes(1));
			assertThat(executed).isFalse();
		}
	}

	@Test
	void closedStoreRejectsCommandsAndEndsItsWatches() {
		attempt(this.one, "holder", LEASE);
		enlist(this.other, "waiter");
		this.other.close();
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> enlist(this.other, "waiter"))
			.withCauseInstanceOf(LockStoreException.class);
		assertThat(this.world.watches()).isZero();
	}

}
