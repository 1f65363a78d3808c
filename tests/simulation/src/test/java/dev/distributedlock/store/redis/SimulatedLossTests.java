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

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.redis.RecoveryLimits.Limit;
import dev.distributedlock.store.redis.RedisModel.Origin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * What a holder finds out if a server has granted its lock again, in the window before a
 * recovery.
 */
class SimulatedLossTests extends RecoveryScenario {

	/** The instance has never waited for a lock, so it has no subscription. */
	@ParameterizedTest
	@EnumSource
	void knownLossEndsTheLeaseAtOnce(Topology topology) {
		LockRequest plain = LockRequest.of("order", 1);
		for (LockRequest request : List.of(plain, plain.shared(), plain.permits(2), plain.renew(false),
				plain.holdAtLeast(Duration.ofSeconds(2)))) {
			deploy(topology);
			LockLease lease = await(this.first.node.acquire(request));
			restart();
			useOnANewInstance();
			follow(all());
			CompletionStage<?> ignored = this.first.store.release(KEY, "other");
			run(50);
			assertThat(lease.isValid()).isFalse();
			run(15_000);
			assertThat(holders()).as("while the method is running").hasSize(1);
			assertThatRuntimeException().isThrownBy(() -> await(lease.closeAsync()))
				.withCauseInstanceOf(LockLostException.class);
			run(50);
			assertThat(holders()).isEmpty();
		}
	}

	@Test
	void lostLockIsNotHandedOverAndEndsWithItsLeaseIfNobodyClosesIt() {
		LockRequest request = LockRequest.of("order", 1).waitTime(Duration.ofMinutes(1));
		LockLease lost = await(this.first.node.acquire(request));
		CompletableFuture<LockLease> next = this.first.node.acquire(request);
		restart();
		useOnANewInstance();
		follow(all());
		run(29_000);
		assertThat(next).isNotDone();
		assertThat(await(next).token()).isGreaterThan(lost.token() + 33);
	}

	@Test
	void lostGrantIsRestoredToKeepOthersOut() {
		Acquired held = acquire(this.first, attempt("a"));
		restart();
		useOnANewInstance();
		follow(all());
		run(1_500);
		assertThat(holders()).containsExactly("a");
		assertThat(outcomes(this.first)).containsExactly(RecoveryOutcome.MISSED);
		assertThat(renew(this.first, "a", held)).isFalse();
		run(50);
		assertThat(holders()).containsExactly("a");
	}

	@Test
	void lostGrantDoesNotReplaceTheSecondHolder() {
		acquire(this.first, attempt("a"));
		restart();
		SimulatedClient newcomer = this.fleet.start();
		acquire(newcomer, attempt("n"));
		newcomer.node.pause(3_000 * VirtualTime.MS);
		follow(all());
		run(1_500);
		assertThat(holders()).containsExactly("n");
	}

	@Test
	void lateResponseToARenewalDoesNotHideASecondHolder() {
		Acquired held = acquire(this.first, attempt("a"));
		Runnable response = delayResponse(this.first, LockScript.RENEW);
		CompletionStage<?> ignored = this.first.store.renew(KEY, "a", held.token(), LEASE);
		run(10);
		restart();
		useOnANewInstance();
		run(100);
		response.run();
		failOver(master().successor(Origin.REPLICA), all());
		assertThat(renew(this.first, "a", held)).isFalse();
	}

	@Test
	void secondRecoveryDoesNotHideAnEarlierHolder() {
		Acquired held = acquireOnBothMasters();
		RedisModel snapshot = master().successor(Origin.SNAPSHOT);
		run(500);
		failOver(snapshot, this.second);
		run(500);
		follow(all());
		assertThat(renew(this.first, "a", held)).isFalse();
	}

	@Test
	void reclaimThatOutlastsTheRecoveryDoesNotHideAnEarlierHolder() {
		Acquired held = acquireOnBothMasters();
		reject(this.first, LockScript.RECLAIM, LockStoreException.retryable("timeout"));
		follow(all());
		run(11_000);
		this.first.interceptor = (call) -> call;
		assertThat(renew(this.first, "a", held)).isFalse();
	}

	@Test
	void offerFromTheQueueOfASnapshotDoesNotHideALoss() {
		offers(this.first);
		Acquired earlier = acquire(this.second, attempt("b"));
		await(this.first.store.acquire(waiting("a", 1)));
		RedisModel snapshot = master().successor(Origin.RESYNCHRONIZED_REPLICA);
		await(this.second.store.release(KEY, "b", earlier.token()));
		Acquired held = acquire(this.first, waiting("a", 1));
		failOver(snapshot, all());
		await(this.second.store.release(KEY, "b", earlier.token()));
		run(1_500);
		assertThat(outcomes(this.first)).containsExactly(RecoveryOutcome.MISSED);
		await(this.first.store.release(KEY, "a", held.token()));
		run(3_000);
		assertThat(holders()).isEmpty();
	}

	/**
	 * A replica gets the gate only with a full resynchronization, and keeps it until a
	 * heartbeat is replicated.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void replicaHasAWindowOnlyWhileItHasTheGateOfASnapshot(boolean hasAHeartbeat) {
		failOver(master().successor(Origin.SNAPSHOT), all());
		run(hasAHeartbeat ? 1_500 : 0);
		failOver(master().successor(Origin.REPLICA), all());
		acquire(this.first, attempt("a"));
		assertThat(outcomes(this.first)).as("recoveries before the grant").hasSize(hasAHeartbeat ? 1 : 0);
		assertThat(this.fleet.redis.reached).isEqualTo(hasAHeartbeat ? Set.of() : Set.of(Limit.WINDOW));
	}

	private void useOnANewInstance() {
		SimulatedClient newcomer = this.fleet.start();
		await(newcomer.store.release(KEY, "n", acquire(newcomer, attempt("n")).token()));
	}

	/**
	 * The first instance gets the later token, and is still with the old master when a
	 * recovery begins.
	 */
	private Acquired acquireOnBothMasters() {
		this.fleet.redis.promote(0, master().successor(Origin.EMPTY));
		SimulatedClient newcomer = this.fleet.start();
		Acquired other = acquire(newcomer, attempt("n"));
		Acquired held = acquire(this.first, attempt("a"));
		await(newcomer.store.release(KEY, "n", other.token()));
		follow(this.second);
		run(1_000);
		assertThat(isRecovering()).isTrue();
		return held;
	}

}
