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
import java.util.Set;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Sweeper} and {@link ClockSkewDetector}: a dead holder costs one lease,
 * and a wrong clock ends no lock that its instance did not ask for.
 */
class SweeperTests {

	private static final LockKey KEY = LockKey.of("orders", 1);

	private static final Duration LEASE = Duration.ofSeconds(10);

	private final SimulatedRecords world = new SimulatedRecords(1);

	private final LockStore holder = this.world.instance(Duration.ZERO);

	private int owners;

	private boolean acquires(LockStore instance) {
		return acquires(instance, KEY, "owner-" + this.owners++, LEASE);
	}

	private boolean acquires(LockStore instance, LockKey key, String owner, Duration lease) {
		return this.world
			.await(instance.acquire(new AcquireCommand(key, owner, owner, lease, false))) instanceof Acquired;
	}

	private void renewFor(int seconds, Duration lease) {
		for (int i = 0; i < seconds; i += 3) {
			this.world.advance(Duration.ofSeconds(3));
			assertThat(this.world.await(this.holder.renew(KEY, "holder", LockStore.ANY_GRANT, lease))).isTrue();
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 4, 19, 31, 59 })
	void firstCallerGetsTheLockOfADeadHolderSoonAfterItsLease(int phase) {
		LockStore survivor = this.world.instance(Duration.ZERO);
		acquires(this.holder, KEY, "holder", LEASE);
		renewFor(phase, LEASE);
		this.holder.close();
		this.world.advance(LEASE.plusSeconds(6));
		assertThat(acquires(survivor)).isTrue();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void liveReaderIsNotRemovedWithADeadOne(boolean deadFirst) {
		LockStore dead = this.world.instance(Duration.ZERO);
		this.world.instance(Duration.ZERO);
		for (LockStore reader : deadFirst ? List.of(dead, this.holder) : List.of(this.holder, dead)) {
			String owner = (reader == dead) ? "dead" : "holder";
			Duration lease = (reader == dead) ? LEASE : Duration.ofHours(1);
			this.world
				.await(reader.acquire(new AcquireCommand(KEY, owner, owner, lease, false, 1, LockRequest.SHARED)));
		}
		dead.close();
		this.world.advance(Duration.ofMinutes(10));
		assertThat(acquires(this.world.instance(Duration.ZERO))).isFalse();
		renewFor(3, LEASE);
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 5, 14 })
	void withoutAListingOnlyTheFirstCallOfARarelyUsedKeyIsDenied(int minutes) {
		this.world.expires = true;
		LockStore survivor = this.world.instance(Duration.ZERO);
		acquires(this.holder, KEY, "holder", LEASE);
		this.holder.close();
		assertThat(acquires(survivor)).isFalse();
		this.world.advance(Duration.ofMinutes(minutes));
		assertThat(acquires(survivor)).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "1,false", "1,true", "3,true", "5,false", "5,true", "60,true", "360,true" })
	void jobThatIsKilledDuringARunLosesNoFurtherRun(int minutes, boolean expires) {
		this.world.expires = expires;
		LockStore survivor = this.world.instance(Duration.ZERO);
		Duration period = Duration.ofMinutes(minutes);
		Duration lease = period.minusSeconds(Math.min(120, period.toSeconds() / 10));
		acquires(this.holder, KEY, "holder", lease);
		assertThat(acquires(survivor)).isFalse();
		for (int run = 0; run < 10; run++) {
			renewFor(3, lease.minusNanos(this.world.nanos()).minusSeconds(3));
		}
		this.holder.close();
		this.world.advance(period.minusNanos(this.world.nanos()));
		assertThat(acquires(survivor)).isTrue();
	}

	@Test
	void denialCostsOneMoreReadIfTheHolderHasLeft() {
		this.world.expires = true;
		acquires(this.holder, KEY, "holder", LEASE);
		acquires(this.world.instance(Duration.ZERO));
		this.world.await(this.holder.release(KEY, "holder"));
		this.world.requests = 0;
		this.world.advance(Duration.ofHours(1));
		assertThat(this.world.requests).isOne();
	}

	/** In the second case, each listing times out. */
	@ParameterizedTest
	@CsvSource({ "260,2", "2500,6" })
	void expensiveListingsOfTenInstancesTakeLittleOfTheServersTime(int millis, int percent) {
		this.world.timePerListing = Duration.ofMillis(millis);
		for (int i = 1; i < 10; i++) {
			this.world.advance(Duration.ofMillis(500));
			this.world.instance(Duration.ZERO);
		}
		this.world.advance(Duration.ofMinutes(30));
		this.world.listings = 0;
		this.world.advance(Duration.ofMinutes(100));
		assertThat(this.world.timePerListing.multipliedBy(this.world.listings)).isLessThan(Duration.ofMinutes(percent));
		this.world.timePerListing = Duration.ZERO;
		assertThat(listingsPerMinuteAfter(Duration.ofMinutes(10))).isEqualTo(120);
	}

	@Test
	void distantServerIsListedAsOftenAsANearOne() {
		this.world.delay = () -> Duration.ofMillis(100);
		assertThat(listingsPerMinuteAfter(Duration.ofMinutes(1))).isEqualTo(12);
	}

	@Test
	void outageCausesNoLongPause() {
		this.world.losses = 1;
		this.world.advance(Duration.ofMinutes(3));
		this.world.losses = 0;
		assertThat(listingsPerMinuteAfter(Duration.ofSeconds(6))).isEqualTo(12);
	}

	@Test
	void oneSlowListingCausesNoLongPause() {
		this.world.stall(Duration.ofMillis(5_400));
		assertThat(listingsPerMinuteAfter(Duration.ofSeconds(6))).isEqualTo(12);
	}

	@Test
	void listingsResumeSoonAfterATemporarySlowdownEvenIfTheTimedReadIsForbidden() {
		this.world.forbidden = Set.of(LockKey.of("round-trip"));
		this.world.timePerListing = Duration.ofMillis(700);
		this.world.advance(Duration.ofSeconds(30));
		this.world.timePerListing = Duration.ZERO;
		assertThat(listingsPerMinuteAfter(Duration.ofMinutes(1))).isEqualTo(12);
	}

	private int listingsPerMinuteAfter(Duration time) {
		this.world.advance(time);
		this.world.listings = 0;
		this.world.advance(Duration.ofMinutes(1));
		return this.world.listings;
	}

	@Test
	void recordsThatAreNotRemovedHideNoLockFromAListing() {
		this.world.expires = true;
		for (int i = 0; i < 100; i++) {
			acquires(this.holder, LockKey.of("mails", i), "dead-" + i, LEASE);
		}
		acquires(this.holder, KEY, "holder", Duration.ofHours(1));
		this.world.advance(Duration.ofMinutes(1));
		assertThat(this.world.await(this.holder.list(null, 5))).extracting(StoredLock::key).containsExactly(KEY);
	}

	@Test
	void tokensRiseAfterASweepAlthoughTheDeadHolderHadMoreThanItsVersionHas() {
		LockStore survivor = this.world.instance(Duration.ZERO);
		Acquired dead = (Acquired) this.world
			.await(this.holder.acquire(new AcquireCommand(KEY, "holder", "holder", LEASE, false, 50_000, 1)));
		this.holder.close();
		this.world.advance(Duration.ofMinutes(1));
		Acquired next = (Acquired) this.world
			.await(survivor.acquire(new AcquireCommand(KEY, "next", "next", LEASE, false)));
		assertThat(next.token()).isGreaterThan(dead.lastToken());
	}

	@Test
	void recordsBehindThousandsOfLiveOnesAreRemoved() {
		LockStore survivor = this.world.instance(Duration.ZERO);
		for (int i = 0; i < 3_100; i++) {
			acquires(survivor, LockKey.of("mails", i), "living-" + i, Duration.ofDays(1));
		}
		for (int i = 0; i < 100; i++) {
			acquires(this.holder, KEY.with(i), "dead-" + i, LEASE);
		}
		this.holder.close();
		this.world.advance(Duration.ofMinutes(10));
		assertThat(this.world.values).hasSize(3_100);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 14, 48, 9_000, -1, -9_000 })
	void wrongClockEndsNoLockThatItsInstanceDidNotAskFor(int hoursAhead) {
		LockStore wrong = this.world.instance(Duration.ofHours(hoursAhead));
		acquires(this.holder, LockKey.of("fixed"), "fixed", Duration.ofMinutes(30));
		acquires(this.holder, LockKey.of("kept"), "kept", Duration.ofHours(1));
		this.world.await(this.holder.shorten(LockKey.of("kept"), "kept", Duration.ofMinutes(30)));
		acquires(wrong, LockKey.of("own"), "own", Duration.ofMinutes(30));
		this.world.advance(Duration.ofMinutes(29));
		assertThat(this.world.values).containsOnlyKeys("fixed", "kept", "own");
		acquires(this.holder, KEY, "holder", LEASE);
		renewFor(300, LEASE);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void wrongClockIsReportedAndNoLongerEndsLeases(CapturedOutput output) {
		LockStore wrong = this.world.instance(Duration.ofHours(1));
		acquires(this.holder, KEY, "holder", LEASE);
		renewFor(12, LEASE);
		assertThat(acquires(wrong)).isFalse();
		assertThat(this.world.await(wrong.probe())).containsEntry("clockSkew",
				"about 60 min ahead of that of instance 'holder'");
		acquires(wrong, LockKey.of("own"), "wrong", LEASE);
		renewFor(6, LEASE);
		assertThat(this.world.await(this.holder.probe())).containsEntry("clockSkew",
				"about 60 min behind that of instance 'wrong'");
		Awaitility.await()
			.untilAsserted(
					() -> assertThat(output).contains("60 min ahead", "60 min behind", "synchronize the clocks"));
	}

	@Test
	void wrongClockIsDetectedFromALockThatIsNeverRenewed() {
		LockStore wrong = this.world.instance(Duration.ofHours(1));
		this.world.advance(Duration.ofSeconds(6));
		acquires(this.holder, KEY, "holder", LEASE);
		this.world.advance(Duration.ofSeconds(5));
		assertThat(acquires(wrong)).isFalse();
	}

	@Test
	void oldRecordsAndOutagesAreNotReportedAsClockSkew() {
		acquires(this.holder, KEY, "holder", Duration.ofDays(1));
		this.world.advance(Duration.ofHours(2));
		LockStore late = this.world.instance(Duration.ofSeconds(30));
		renewFor(30, Duration.ofDays(1));
		this.world.losses = 1;
		this.world.advance(Duration.ofMinutes(20));
		this.world.losses = 0;
		this.world.advance(Duration.ofMinutes(2));
		assertThat(this.world.await(late.probe())).isEmpty();
	}

	/** As with a deployment every few hours. */
	@Test
	void leaseThatNoInstanceObservesToItsEndIsRemovedDaysLater() {
		acquires(this.holder, KEY, "holder", Duration.ofDays(1));
		this.holder.close();
		this.world.advance(Duration.ofDays(3));
		this.world.instance(Duration.ZERO);
		acquires(this.world.instance(Duration.ZERO), LockKey.of("other"), "other", LEASE);
		this.world.advance(Duration.ofMinutes(11));
		assertThat(this.world.values).isEmpty();
	}

}
