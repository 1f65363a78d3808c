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
package dev.distributedlock.store.redis;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.redis.RedisModel.Origin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Fleets whose roster is too large to be listed.
 */
class SimulatedLargeFleetTests extends RecoveryScenario {

	private static final int MAX_LISTED = 64;

	private final Map<SimulatedClient, LockLease> leases = new LinkedHashMap<>();

	@Test
	void deploymentAndRestartCostLittleAndLoseNoLock() {
		deployAndRestart(Topology.STANDALONE, 120);
	}

	@Tag("proof")
	@ParameterizedTest
	@CsvSource({ "STANDALONE, 2000", "CLUSTER, 200" })
	void deploymentAndRestartCostLittleAndLoseNoLockInALargerFleet(Topology topology, int size) {
		deployAndRestart(topology, size);
	}

	private void deployAndRestart(Topology topology, int size) {
		deploy(topology);
		long ofOneInstance = workOfARound() / 3;
		growTo(size);
		long idle = workOfARound();
		assertThat(idle / size).isCloseTo(ofOneInstance, within(1L));
		this.fleet.start();
		assertThat(workOfARound()).as("after a join").isLessThan(2 * idle);
		this.fleet.instances().forEach(this::hold);
		for (SimulatedClient old : this.fleet.instances().subList(3, size / 4)) {
			hold(this.fleet.start());
			await(Objects.requireNonNull(this.leases.remove(old)).closeAsync());
			this.fleet.stop(old);
		}
		run(100);
		restart(Arrays.copyOfRange(all(), 1, all().length));
		assertThat(workOfARound()).as("after a restart").isLessThan(5 * idle);
		assertThat(isRecovering()).as("while one instance is missing").isTrue();
		follow(this.first);
		assertThat(this.fleet.runUntil(this.fleet::hasRecovered, 12_000)).isTrue();
		this.leases.forEach((instance, lease) -> {
			assertThat(lease.isValid()).isTrue();
			assertThat(this.fleet.redis.holders(lease.key())).singleElement().asString().startsWith(instance.name);
			assertThat(outcomes(instance)).containsExactly(RecoveryOutcome.COMPLETE);
		});
	}

	@ParameterizedTest
	@CsvSource({ "64, EMPTY, false", "65, EMPTY, true", "65, REPLICA, false" })
	void onlyALargeRosterThatIsLostCostsTheGracePeriod(int size, Origin origin, boolean waits) {
		growTo(size);
		RedisModel next = master().successor(origin);
		run(1_000);
		failOver(next, all());
		run(1_300);
		assertThat(isRecovering()).isEqualTo(waits);
		run(11_000);
		assertThat(all())
			.allSatisfy((instance) -> assertThat(outcomes(instance)).containsExactly(RecoveryOutcome.COMPLETE));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void instanceThatTheServerKnowsIsReportedOnlyIfItDoesNotReturn(boolean returns) {
		growTo(MAX_LISTED + 5);
		RedisModel outdated = master().successor(Origin.REPLICA);
		growTo(MAX_LISTED + 6);
		failOver(outdated, Arrays.copyOfRange(all(), 1, all().length));
		run(2_000);
		this.third.node.pause(10_000 * VirtualTime.MS);
		if (returns) {
			follow(this.first);
		}
		run(11_000);
		assertThat(outcomes(this.second)).containsExactly(returns ? RecoveryOutcome.COMPLETE : RecoveryOutcome.TIMEOUT);
		assertThat(outcomes(this.third)).as("with an outdated list").containsExactly(RecoveryOutcome.COMPLETE);
	}

	@Test
	void instanceThatHasMadeTheRosterLargeIsAwaitedByAReplicaThatLacksIt() {
		growTo(MAX_LISTED);
		RedisModel outdated = master().successor(Origin.REPLICA);
		SimulatedClient[] known = all();
		SimulatedClient newest = this.fleet.start();
		Acquired held = acquire(newest, attempt("a"));
		run(500);
		failOver(outdated, known);
		run(8_000);
		assertThat(isRecovering()).isTrue();
		follow(newest);
		assertThat(renew(newest, "a", held)).isTrue();
	}

	@Test
	void fleetThatHasShrunkRecoversQuicklyAgain() {
		growTo(MAX_LISTED + 1);
		restart(all());
		run(2_000);
		this.fleet.stop(this.third);
		run(10_000);
		restart(all());
		run(2_000);
		assertThat(isRecovering()).isFalse();
		assertThat(outcomes(this.first)).containsOnly(RecoveryOutcome.COMPLETE);
	}

	private void growTo(int size) {
		for (int i = all().length; i < size; i++) {
			this.fleet.start();
			run(Math.max(1, 1_000 / size));
		}
		run(this.fleet.redis.topology.period() / VirtualTime.MS + 100);
	}

	private void hold(SimulatedClient instance) {
		this.leases.put(instance, await(instance.node.acquire(LockRequest.of("own", instance.name))));
	}

	private long workOfARound() {
		long before = master().work();
		run(this.fleet.redis.topology.period() / VirtualTime.MS);
		return master().work() - before;
	}

}
