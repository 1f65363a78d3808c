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
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.record.SimulatedCallers.Caller;
import dev.distributedlock.store.record.SimulatedCallers.Instance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the cost and the order of many waiters of one record, with a round trip of 10
 * ms.
 */
@Tag("merge")
class ManyWaitersTests {

	private static final Duration WORK = Duration.ofMillis(5);

	private SimulatedRecords world = new SimulatedRecords(1);

	private SimulatedCallers callers = new SimulatedCallers(this.world);

	private List<Instance> start(long seed, boolean rooms, int instances) {
		SimulatedRecords started = new SimulatedRecords(seed);
		started.rooms = rooms;
		started.delay = () -> Duration.ofMillis(5).plusNanos(started.random.nextInt(500_000));
		this.world = started;
		this.callers = new SimulatedCallers(started);
		return this.callers.start(instances);
	}

	/** Lets each instance call in turn, after the previous one has been denied. */
	private List<Caller> queue(List<Instance> instances, Duration work) {
		List<Caller> queued = new ArrayList<>();
		for (Instance instance : instances) {
			queued.add(instance.call(1, work));
			this.world.advance(Duration.ofMillis(60));
		}
		return queued;
	}

	private void assertNothingLeft() {
		assertThat(this.callers.violations).isEmpty();
		assertThat(this.world.values).isEmpty();
		assertThat(this.world.tickets).isEmpty();
	}

	/** A section takes at least its work and two round trips, 26 ms. */
	@ParameterizedTest
	@ValueSource(ints = { 8, 32, 64 })
	void costOfASectionDoesNotGrowWithTheNumberOfInstances(int count) {
		List<Instance> instances = start(count, true, count);
		instances.forEach((instance) -> instance.loop(1, WORK));
		this.world.advance(Duration.ofSeconds(2));
		this.callers.served.clear();
		this.world.requests = 0;
		this.world.bytes = 0;
		instances.forEach((instance) -> instance.turns = 0);

		this.world.advance(Duration.ofSeconds(5));

		int sections = this.callers.served.size();
		assertThat(sections).isGreaterThan(185);
		// In addition, each instance that waits for long polls about once a second.
		assertThat((this.world.requests - 5.0 * count) / sections).isLessThan(4.75);
		assertThat(this.world.bytes / sections).isLessThan(5_600);
		assertThat(instances).allSatisfy((instance) -> assertThat(instance.turns).isGreaterThan(sections / count - 2));
		assertThat(this.callers.failures).isZero();
		assertThat(this.callers.violations).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "1, 40, 5", "2, 20, 5", "2, 1, 5", "3, 1, 5", "4, 1, 5", "5, 1, 0", "3, 4, 0", "3, 1, 50" })
	void roomDoesNotSlowDownAFewInstances(int count, int waiters, int workMillis) {
		int[] sections = new int[2];
		for (int i = 0; i < 2; i++) {
			for (Instance instance : start(1, i == 1, count)) {
				LongStream.range(0, waiters).forEach((waiter) -> instance.loop(1, Duration.ofMillis(workMillis)));
			}
			this.world.advance(Duration.ofSeconds(4));
			sections[i] = this.callers.served.size();
		}

		assertThat(sections[1]).isGreaterThan(sections[0] * 8 / 10);
	}

	/** A waiter that is in neither the record nor the room waits for its next retry. */
	@Test
	void waiterThatFindsTheRoomClosedGetsATicketWhenItOpensAgain() {
		List<Instance> instances = start(1, true, 8);
		for (int burst = 1; burst <= 10; burst++) {
			instances.forEach((instance) -> instance.call(1, WORK));
			this.world.advance(Duration.ofMillis(400));
			assertThat(this.callers.served).hasSize(burst * instances.size());
		}
	}

	@Test
	void waitersAreServedInTheOrderOfTheirArrival() {
		assertThat(LongStream.range(0, 30)).allMatch((seed) -> isServedInOrder(seed, false));
	}

	@Test
	void serverThatClosesARoomWithTicketsIsFound() {
		assertThat(LongStream.range(0, 30)).anyMatch((seed) -> !isServedInOrder(seed, true));
	}

	/** Callers arrive about as fast as they are served, so the room opens and closes. */
	private boolean isServedInOrder(long seed, boolean losesTickets) {
		List<Instance> instances = start(seed, true, 2 + (int) seed % 7);
		this.world.losesTickets = losesTickets;
		List<Caller> arrived = new ArrayList<>();
		for (int i = 0; i < 30; i++) {
			Instance instance = instances.get(this.world.random.nextInt(instances.size()));
			arrived.add(instance.call(1, Duration.ofMillis(this.world.random.nextInt(600))));
			this.world.advance(Duration.ofMillis(150 + this.world.random.nextInt(300)));
		}
		this.world.advance(Duration.ofSeconds(15));
		assertNothingLeft();
		return this.callers.served.equals(arrived);
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4 })
	void waitersThatGiveUpDelayNobody(long seed) {
		List<Instance> instances = start(seed, true, 24);
		instances.subList(0, 4).forEach((instance) -> instance.loop(1, WORK));
		instances.subList(4, 24).forEach(this::giveUpAgainAndAgain);

		this.world.advance(Duration.ofSeconds(5));

		List<Caller> served = this.callers.served;
		for (int i = 1; i < served.size(); i++) {
			assertThat(Duration.ofNanos(served.get(i).servedAt - served.get(i - 1).servedAt))
				.isLessThan(Duration.ofMillis(500));
		}
		assertThat(served).hasSizeGreaterThan(100);
		assertThat(this.callers.failures).isZero();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1_500, 3_000 })
	@Tag("merge")
	void steadyArrivalsAndDeparturesFailNoCommandOfTheirInstance(int waitMillis) {
		List<Instance> instances = start(1, true, 3);
		instances.get(0).call(1, SimulatedCallers.FOREVER);
		this.world.advance(Duration.ofMillis(20));
		queue(instances.subList(1, 3), WORK);
		// Another caller arrives during each request, also while the holder renews.
		for (int i = 0; i < 2_000; i++) {
			instances.get(0).call(1, WORK, Duration.ofMillis(waitMillis), () -> {
			});
			this.world.advance(Duration.ofMillis(4));
		}
		assertThat(this.callers.failures).isZero();
	}

	private void giveUpAgainAndAgain(Instance instance) {
		instance.call(1, WORK, Duration.ofMillis(this.world.random.nextInt(600)), () -> giveUpAgainAndAgain(instance));
	}

	@ParameterizedTest
	@CsvSource({ "true, 0, 1", "true, 0, 2", "true, 0, 3", "true, 0, 4", "true, 60, 1", "true, 60, 2", "false, 0, 1",
			"false, 60, 1" })
	void twentyDeadInstancesDelayTheOthersByOneClaim(boolean rooms, int heldSeconds, long seed) {
		List<Instance> instances = start(seed, rooms, 24);
		Caller holder = instances.get(0).call(1, SimulatedCallers.FOREVER);
		this.world.advance(Duration.ofMillis(20));
		List<Caller> waiters = queue(instances.subList(1, 24), WORK);
		instances.subList(1, 21).forEach(Instance::kill);
		this.world.advance(Duration.ofSeconds(heldSeconds));

		holder.end();
		this.world.advance(Duration.ofMillis(4_200));

		assertThat(this.callers.served.subList(1, this.callers.served.size())).isEqualTo(waiters.subList(20, 23));
		this.world.advance(Duration.ofSeconds(1));
		assertNothingLeft();
	}

	@ParameterizedTest
	@CsvSource({ "true, 500", "true, 1000", "true, 1900", "true, 3000", "false, 1000" })
	void deadInstancesWithShortLeasesDoNotBlockTheLockOneAfterTheOther(boolean rooms, int leaseMillis) {
		List<Instance> instances = start(1, rooms, 24);
		this.callers.lease = Duration.ofMillis(leaseMillis);
		Caller holder = instances.get(0).call(1, SimulatedCallers.FOREVER);
		this.world.advance(Duration.ofMillis(20));
		List<Caller> waiters = queue(instances.subList(1, 24), WORK);
		this.world.advance(Duration.ofSeconds(5));
		instances.subList(1, 21).forEach(Instance::kill);
		holder.end();
		this.world.advance(Duration.ofSeconds(7));
		assertThat(this.callers.served).containsAll(waiters.subList(20, 23));
	}

	/** Nothing notifies the caller, so it needs up to a second for its next attempt. */
	@ParameterizedTest
	@CsvSource({ "true, 1, 1", "true, 1, 40", "true, 2, 1", "true, 20, 1", "false, 1, 40", "false, 20, 1" })
	void deadWritersDoNotKeepOutCallersThatCanJoinTheHolder(boolean rooms, int dead, int writersOfEach) {
		for (int seed = 0; seed < 6; seed++) {
			int maxHolders = (seed % 2 == 0) ? LockRequest.SHARED : 3;
			Caller next = holdBeforeDeadWriters(start(seed, rooms, 2 + dead), maxHolders, writersOfEach)
				.call(maxHolders, WORK);
			this.world.advance(Duration.ofMillis(4_200));
			assertThat(this.callers.served).as("seed " + seed).hasSize(2).endsWith(next);
		}
	}

	@ParameterizedTest
	@CsvSource({ "true, 1, 1, 3500", "true, 1, 40, 3500", "true, 20, 1, 7000", "false, 20, 1, 3500" })
	void deadWritersDoNotKeepOutReadersThatDoNotWait(boolean rooms, int dead, int writersOfEach, int millis) {
		Instance reading = holdBeforeDeadWriters(start(1, rooms, 2 + dead), LockRequest.SHARED, writersOfEach);
		long killedAt = this.world.nanos();
		for (int i = 0; this.world.await(reading.store.acquire(readOnce(i))) instanceof Denied; i++) {
			assertThat(Duration.ofNanos(this.world.nanos() - killedAt)).isLessThan(Duration.ofMillis(millis));
			this.world.advance(Duration.ofMillis(200));
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 2, 4 })
	void liveWritersKeepTheirPlacesBehindALongReaderAndDeadWriters(int dead) {
		List<Instance> instances = start(1, true, 10);
		Caller export = instances.get(0).call(LockRequest.SHARED, SimulatedCallers.FOREVER);
		this.world.advance(Duration.ofMillis(50));
		List<Caller> writers = queue(instances.subList(2, 10), WORK);
		instances.subList(2, 2 + dead).forEach(Instance::kill);
		for (int i = 0; i < 150; i++) {
			assertThat(this.world.await(instances.get(1).store.acquire(readOnce(i)))).isInstanceOf(Denied.class);
			this.world.advance(Duration.ofMillis(200));
		}
		export.end();
		this.world.advance(Duration.ofSeconds(1));
		assertThat(this.callers.served.stream().skip(1)).containsExactlyElementsOf(writers.subList(dead, 8));
	}

	private static AcquireCommand readOnce(int number) {
		return new AcquireCommand(SimulatedCallers.KEY, "reader-" + number, "shop", SimulatedCallers.LEASE, false, 1,
				LockRequest.SHARED);
	}

	/** The first instance holds the lock, the second is returned, and the others die. */
	private Instance holdBeforeDeadWriters(List<Instance> instances, int maxHolders, int writersOfEach) {
		instances.get(0).call(maxHolders, SimulatedCallers.FOREVER);
		this.world.advance(Duration.ofMillis(50));
		List<Instance> dead = instances.subList(2, instances.size());
		LongStream.range(0, writersOfEach).forEach((writer) -> queue(dead, WORK));
		this.world.advance(Duration.ofSeconds(5));
		dead.forEach(Instance::kill);
		return instances.get(1);
	}

	@Test
	void waitersWriteNothingWhileAllPermitsAreTaken() {
		start(1, true, 6).forEach((instance) -> instance.call(2, SimulatedCallers.FOREVER));
		this.world.advance(Duration.ofSeconds(5));
		this.world.writes = 0;
		this.world.advance(Duration.ofSeconds(30));
		assertThat(this.world.writes).as("the renewals of both holders").isLessThan(40);
	}

	@Test
	void callersWithPermitsAreStillNotifiedAfterOneOfThemFoundItsGrantByAsking() {
		List<Instance> instances = start(1, true, 2);
		Caller first = instances.get(0).call(2, SimulatedCallers.FOREVER);
		Caller second = instances.get(0).call(2, SimulatedCallers.FOREVER);
		this.world.advance(Duration.ofMillis(50));
		this.world.deaf = true;
		Caller asking = instances.get(1).call(2, SimulatedCallers.FOREVER);
		Caller notified = instances.get(1).call(2, SimulatedCallers.FOREVER);
		this.world.advance(Duration.ofMillis(50));
		first.end();
		this.world.advance(Duration.ofMillis(50));
		this.world.deaf = false;
		this.world.await(instances.get(1).store.acquire(asking.attempt));
		this.world.advance(Duration.ofMillis(50));
		second.end();
		this.world.advance(Duration.ofMillis(50));
		assertThat(this.callers.served).contains(notified);
	}

	@ParameterizedTest
	@CsvSource({ "true, 0", "true, 25", "false, 0", "false, 25" })
	void standbysWriteNothingAndTheFirstLiveOneLeadsSoonAfterTheLeaderDied(boolean rooms, int dead) {
		List<Instance> instances = start(1, rooms, 51);
		List<Caller> candidates = queue(instances, SimulatedCallers.FOREVER);
		this.world.advance(Duration.ofSeconds(5));
		instances.subList(1, 1 + dead).forEach(Instance::kill);
		this.world.writes = 0;

		this.world.advance(Duration.ofSeconds(30));
		assertThat(this.world.writes).as("the renewals of the leader").isBetween(8, 9);

		instances.get(0).kill();
		this.world.advance(SimulatedCallers.LEASE.plusSeconds(2));
		assertThat(this.callers.served).containsExactly(candidates.get(0), candidates.get(1 + dead));

		this.world.advance(Duration.ofSeconds(10));
		this.world.writes = 0;
		this.world.advance(Duration.ofSeconds(10));
		assertThat(this.world.writes).as("the renewals of the next one").isBetween(2, 3);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void waitersKeepTheirOrderBehindLongSections(boolean rooms) {
		List<Caller> waiters = queue(start(1, rooms, 8), Duration.ofSeconds(25));

		this.world.advance(Duration.ofSeconds(8 * 25 + 1));

		assertThat(this.callers.served).isEqualTo(waiters);
		assertNothingLeft();
	}

	/** The store client of the instance still reacts to notifications. */
	@ParameterizedTest
	@ValueSource(ints = { 0, 500, 1_500 })
	void waitersThatStopRetryingHaveOneTurnAlthoughTheirInstanceIsAlive(int heldMillis) {
		List<Instance> instances = start(1, true, 2);
		Caller holder = instances.get(0).call(1, SimulatedCallers.FOREVER);
		this.world.advance(Duration.ofMillis(20));
		for (int i = 0; i < 6; i++) {
			this.world.await(instances.get(1).store.acquire(
					new AcquireCommand(SimulatedCallers.KEY, "silent-" + i, "shop", SimulatedCallers.LEASE, true)));
		}
		Caller living = instances.get(0).call(1, WORK);
		this.world.advance(Duration.ofMillis(50 + heldMillis));

		holder.end();
		this.world.advance(Duration.ofMillis(4_200));

		assertThat(this.callers.served).containsExactly(holder, living);
	}

	@Test
	void roomOfInstancesThatAllDiedIsRemoved() {
		List<Instance> instances = start(1, true, 11);
		queue(instances.subList(0, 10), SimulatedCallers.FOREVER);
		assertThat(this.world.tickets.get(SimulatedCallers.KEY.value())).hasSize(7);

		instances.subList(0, 10).forEach(Instance::kill);
		this.world.advance(Duration.ofSeconds(30));

		assertNothingLeft();
	}

	@ParameterizedTest
	@ValueSource(ints = { LockRequest.SHARED, 3 })
	void busyReadersAndPermitsDoNotStarveTheRoom(int maxHolders) {
		List<Instance> instances = start(1, true, 10);
		for (int i = 0; i < 12; i++) {
			instances.get(i % 2).loop(maxHolders, Duration.ofMillis(20));
		}
		instances.subList(2, 10).forEach((instance) -> instance.loop(1, WORK));

		this.world.advance(Duration.ofSeconds(10));

		assertThat(instances).allSatisfy((instance) -> assertThat(instance.turns).isGreaterThan(3));
		assertThat(this.callers.violations).isEmpty();
	}

	@Test
	@Tag("merge")
	void mixedCallersSurviveLostMessagesAndDeadInstances() {
		int seeds = Integer.getInteger("seeds", 20);
		for (long seed = 0; seed < seeds; seed++) {
			runWithFaults(seed, false);
			assertThat(this.callers.violations).as("seed " + seed).isEmpty();
			assertThat(this.callers.served).as("seed " + seed).hasSizeGreaterThan(20);
			assertThat(this.world.values).as("seed " + seed).isEmpty();
			assertThat(this.world.tickets).as("seed " + seed).isEmpty();
		}
	}

	@Test
	@Tag("merge")
	void serverThatForgetsValuesIsFound() {
		assertThat(LongStream.range(0, 20)).anyMatch((seed) -> {
			runWithFaults(seed, true);
			return !this.callers.violations.isEmpty();
		});
	}

	private void runWithFaults(long seed, boolean forgetful) {
		List<Instance> instances = start(seed, seed % 4 > 0, 10);
		SimulatedRecords faulty = this.world;
		faulty.losses = faulty.random.nextDouble() / 30;
		faulty.delay = () -> Duration
			.ofMillis(1 + faulty.random.nextInt((faulty.random.nextInt(50) == 0) ? 4_000 : 20));
		for (int i = 0; i < 150; i++) {
			int kind = faulty.random.nextInt(12);
			int maxHolders = (kind < 9) ? 1 : (kind < 11) ? LockRequest.SHARED : 12;
			Instance instance = instances.get(faulty.random.nextInt(instances.size()));
			for (int burst = (maxHolders > 1) ? faulty.random.nextInt(15) : 0; burst >= 0; burst--) {
				Duration work = Duration
					.ofMillis(faulty.random.nextInt((faulty.random.nextInt(60) == 0) ? 8_000 : 200));
				instance.call(maxHolders, work, Duration.ofMillis(faulty.random.nextInt(20_000)), () -> {
				});
			}
			if (faulty.random.nextInt(50) == 0) {
				instance.kill();
				instances.set(instances.indexOf(instance), this.callers.start(1).get(0));
			}
			if (forgetful && i % 10 == 0) {
				faulty.values.clear();
			}
			faulty.advance(Duration.ofMillis(faulty.random.nextInt(600)));
		}
		faulty.losses = 0;
		faulty.advance(Duration.ofMinutes(2));
	}

}
