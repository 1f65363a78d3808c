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

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.redis.RedisModel.Origin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * When a recovery begins and ends, and when it is switched off.
 */
class SimulatedHeartbeatTests extends RecoveryScenario {

	@ParameterizedTest
	@EnumSource
	void recoveryEndsSoonAfterAllInstancesHaveArrived(Topology topology) {
		deploy(topology);
		for (Origin origin : Origin.values()) {
			RedisModel next = master().successor(origin);
			run(topology.period() / VirtualTime.MS);
			Acquired held = acquire(this.first, attempt(origin.name()));
			failOver(next, all());
			run(1_300);
			assertThat(isRecovering()).isFalse();
			assertThat(await(this.first.store.release(KEY, origin.name(), held.token()))).isTrue();
		}
		assertThat(outcomes(this.first)).containsOnly(RecoveryOutcome.COMPLETE);
	}

	@ParameterizedTest
	@EnumSource
	void deadInstanceCostsTheGracePeriod(Topology topology) {
		deploy(topology);
		this.fleet.kill(this.third);
		restart(all());
		run(10_000);
		assertThat(isRecovering()).isTrue();
		run(1_500);
		assertThat(isRecovering()).isFalse();
		assertThat(outcomes(this.first)).containsExactly(RecoveryOutcome.TIMEOUT);
		restart(all());
		run(1_500);
		assertThat(outcomes(this.first)).as("only once")
			.containsOnlyOnce(RecoveryOutcome.TIMEOUT, RecoveryOutcome.COMPLETE);
	}

	/** The engine polls more often until it is notified that messages arrive. */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void endOfARecoveryResumesOnlyAnActiveSubscription(boolean active) {
		AtomicInteger resumed = new AtomicInteger();
		this.first.maySubscribe = active;
		LockStore.Subscription ignored = this.first.store.subscribe(new StoreListener() {

			@Override
			public void resumed() {
				resumed.incrementAndGet();
			}

		});
		restart(this.first, this.second);
		run(2_000);
		resumed.set(0);
		follow(this.third);
		run(1_500);
		assertThat(outcomes(this.first)).containsExactly(RecoveryOutcome.COMPLETE);
		assertThat(resumed).hasValue(active ? 1 : 0);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void instanceThatHasLeftIsNotAwaited(boolean replicaKnows) {
		RedisModel outdated = master().successor(Origin.REPLICA);
		this.fleet.stop(this.third);
		run(replicaKnows ? 100 : 1_000);
		failOver(replicaKnows ? master().successor(Origin.REPLICA) : outdated, all());
		run(1_300);
		assertThat(isRecovering()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void pauseOfAllInstancesCausesNoRecovery(boolean allowsInfo) {
		master().allowsInfo = allowsInfo;
		run(1_000);
		this.fleet.nodes().forEach((node) -> node.pause(8_000 * VirtualTime.MS));
		run(21_000);
		assertThat(all()).allSatisfy((instance) -> assertThat(outcomes(instance)).isEmpty());
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void instanceThatIsNewerThanASnapshotDetectsIt(boolean allowsInfo) {
		master().allowsInfo = allowsInfo;
		RedisModel snapshot = master().successor(Origin.SNAPSHOT);
		SimulatedClient newer = this.fleet.start();
		run(1_500);
		failOver(snapshot, newer);
		run(1_000);
		assertThat(isRecovering()).isTrue();
	}

	@Test
	void lateDuplicateOfAHeartbeatDoesNotUndoTheReport() {
		List<ScriptCall> heartbeats = new ArrayList<>();
		this.first.interceptor = (call) -> {
			heartbeats.add(call);
			return call;
		};
		restart(this.first, this.second);
		run(1_000);
		this.first.node.pause(5_000 * VirtualTime.MS);
		run(10);
		this.first.send(heartbeats.get(0));
		run(10);
		follow(this.third);
		run(1_000);
		assertThat(isRecovering()).isFalse();
	}

	@Test
	void heartbeatWithoutAResponseIsResentBeforeTheGateExpires() {
		String epoch = gate();
		Stream.of(all()).forEach((instance) -> delayResponse(instance, LockScript.HEARTBEAT));
		run(7_000);
		assertThat(gate()).isEqualTo(epoch);
	}

	@Test
	void rejectedHeartbeatSwitchesRecoveryOffOnlyIfNoneHasSucceeded() {
		SimulatedClient starting = this.fleet.start();
		Stream.of(all())
			.forEach((instance) -> reject(instance, LockScript.HEARTBEAT, LockStoreException.nonRetryable("MISCONF")));
		run(2_000);
		assertThat(this.first.store.recovery().describe()).isEqualTo("on");
		assertThat(starting.store.recovery().describe()).isEqualTo("off: MISCONF");
		acquire(starting, attempt("a"));
		starting.interceptor = (call) -> call;
		run(6_000);
		assertThat(starting.store.recovery().describe()).isEqualTo("on");
	}

	@Test
	void stoppedStoreJoinsAgainWithItsNextCommand() {
		await(this.first.store.recovery().stop());
		run(2_000);
		Acquired held = acquire(this.first, attempt("a"));
		run(2_000);
		restart(all());
		assertThat(renew(this.first, "a", held)).isTrue();
	}

	@Test
	void secondFailoverStillWaitsForAnInstanceThatHasMissedTheFirst() {
		for (int i = 0; i < 2; i++) {
			failOver(master().successor(Origin.REPLICA), this.first, this.second);
			run(1_500);
			assertThat(isRecovering()).isTrue();
		}
	}

	@Test
	void instanceThatIsPausedForLessThanTheGracePeriodStaysInAllRostersOfACluster() {
		deploy(Topology.CLUSTER);
		this.first.node.pause(4_000 * VirtualTime.MS);
		run(8_000);
		this.third.node.pause(9_000 * VirtualTime.MS);
		run(8_900);
		for (int bucket = 0; bucket < RedisKeys.BUCKETS; bucket++) {
			Object roster = this.fleet.redis.master(bucket).data.value(SimulatedRedis.KEYS.roster(bucket).get(1));
			assertThat(roster).isInstanceOfSatisfying(ScoredSet.class,
					(members) -> assertThat(members.score("0 " + this.third.name)).isNotNull());
		}
	}

	@Test
	void evictedGateIsRestoredWithARecoveryThatTheCallerHasNotSeen() {
		String name = SimulatedRedis.KEYS.roster(0).get(0);
		this.first.node.pause(1_500 * VirtualTime.MS);
		this.third.node.pause(5_000 * VirtualTime.MS);
		master().data.execute(List.of("SET", name, "copy"));
		run(1_000);
		this.second.node.pause(5_000 * VirtualTime.MS);
		run(10);
		master().data.execute(List.of("DEL", name));
		run(1_000);
		assertThat(isRecovering()).isTrue();
	}

	@Test
	void instanceThatHasJoinedASnapshotIsNotMistakenForOneThatHasLeft() {
		RedisModel snapshot = master().successor(Origin.SNAPSHOT);
		run(1_000);
		failOver(snapshot);
		SimulatedClient newcomer = this.fleet.start();
		run(100);
		newcomer.node.pause(3_000 * VirtualTime.MS);
		follow(all());
		run(2_000);
		assertThat(isRecovering()).isTrue();
	}

	@Test
	void shortPausesDuringALongOutageDoNotMakeAnInstanceSkipTheRecovery() {
		restart();
		for (int i = 0; i < 3; i++) {
			this.first.node.pause(2_000 * VirtualTime.MS);
			run(10_000);
		}
		follow(this.first);
		run(1_000);
		assertThat(isRecovering()).isTrue();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void eachTransitionIsLoggedWithItsEpochAndWhatItWaitsFor(CapturedOutput output) {
		LoggingSystem logging = LoggingSystem.get(LockStore.class.getClassLoader());
		acquire(this.first, attempt("a"));
		this.fleet.kill(this.second);
		this.fleet.kill(this.third);
		logging.setLogLevel(Recovery.class.getName(), LogLevel.DEBUG);
		try {
			restart();
			run(2_000);
			follow(this.first);
			run(15_000);
		}
		finally {
			logging.setLogLevel(Recovery.class.getName(), null);
		}
		assertThat(output.getOut().lines().filter((line) -> line.contains("DEBUG"))).satisfiesExactly(
				(line) -> assertThat(line).contains("has failed"),
				(line) -> assertThat(line).contains("OPEN -> RECLAIMING", gate(), "1 locks"),
				(line) -> assertThat(line).contains("RECLAIMING -> WAITING", gate(), this.second.name),
				(line) -> assertThat(line).contains("WAITING -> OPEN", gate()));
	}

	/**
	 * Closing ends the timer, which limits the wait of the thread that has stopped the
	 * store.
	 */
	@Test
	void closeWaitsForAStopThatIsInProgress() {
		delayResponse(this.first, LockScript.HEARTBEAT);
		CompletableFuture<?> stopped = this.first.store.recovery().stop();
		await(this.first.store.recovery().close());
		assertThat(stopped).isDone();
	}

}
