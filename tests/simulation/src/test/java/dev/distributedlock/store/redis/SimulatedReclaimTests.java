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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.redis.RedisModel.Origin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What happens to grants during a recovery, in orders that random histories rarely reach.
 */
class SimulatedReclaimTests extends RecoveryScenario {

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void laterOfTwoClaimsWins(boolean laterArrivesFirst) {
		Acquired earlier = acquire(this.first, attempt("a"));
		delayResponse(this.first, LockScript.RELEASE);
		CompletionStage<?> ignored = this.first.store.release(KEY, "a", earlier.token());
		run(10);
		Acquired later = acquire(this.second, attempt("b"));
		restart(laterArrivesFirst ? this.second : this.first);
		run(1_000);
		follow(all());
		run(1_000);
		assertThat(renew(this.second, "b", later)).isTrue();
		assertThat(outcomes(this.first)).containsExactly(RecoveryOutcome.COMPLETE);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void delayedClaimDoesNotShortenARenewedLease(int permits) {
		Acquired held = acquire(this.first, waiting("a", permits));
		List<ScriptCall> calls = new ArrayList<>();
		this.first.interceptor = (call) -> {
			calls.add(call);
			return call;
		};
		restart(this.first);
		run(1_000);
		assertThat(await(this.first.store.renew(KEY, "a", held.token(), Duration.ofHours(1)))).isTrue();
		ScriptCall claim = calls.stream()
			.filter((call) -> call.script() == LockScript.RECLAIM)
			.findFirst()
			.orElseThrow();
		this.first.send(new ScriptCall(claim.script(), claim.keys(), claim.arguments(), (reply, failure) -> {
		}));
		run(10);
		assertThat(await(this.first.store.holder(KEY)).orElseThrow().remaining()).isGreaterThan(Duration.ofMinutes(59));
	}

	@Test
	void releaseDuringARecoveryGrantsNothingToTheQueue() {
		List<String> offers = offers(this.second);
		Acquired held = acquire(this.first, attempt("a"));
		await(this.second.store.acquire(waiting("b", 1)));
		failOver(master().successor(Origin.REPLICA), this.first, this.second);
		assertThat(await(this.first.store.release(KEY, "a", held.token()))).isTrue();
		assertThat(holders()).isEmpty();
		assertThat(offers).isEmpty();
	}

	/** A thread may be admitted in one epoch, and send its script in the next. */
	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void serverRejectsAnAttemptDuringARecovery(int permits) {
		List<ScriptCall> calls = new ArrayList<>();
		this.first.interceptor = (call) -> {
			calls.add(call);
			return null;
		};
		CompletionStage<?> ignored = this.first.store.acquire(waiting("a", permits));
		this.first.interceptor = (call) -> call;
		restart(this.first);
		run(1_000);
		String[] arguments = calls.get(0).arguments();
		arguments[arguments.length - 1] = '\u0001' + gate().substring(0, gate().indexOf(' '));
		this.first.send(calls.get(0));
		run(10);
		assertThat(holders()).isEmpty();
	}

	@Test
	void responseOfAnOldMasterDoesNotCount() {
		Runnable response = delayResponse(this.first, LockScript.TAKE);
		CompletionStage<AcquireResult> result = this.first.store.acquire(attempt("a"));
		run(10);
		restart(all());
		acquire(this.second, attempt("b"));
		response.run();
		assertThat(await(result)).isInstanceOf(AcquireResult.Denied.class);
	}

	@Test
	void messageOfAnOldMasterIsNoOffer() {
		List<String> offers = offers(this.second);
		List<String> messages = new ArrayList<>();
		Consumer<String> subscriber = Objects
			.requireNonNull(master().subscribers.put(this.second.channel(), messages::add));
		Acquired held = acquire(this.first, attempt("a"));
		await(this.second.store.acquire(waiting("b", 1)));
		await(this.first.store.release(KEY, "a", held.token()));
		restart(all());
		run(1_000);
		subscriber.accept(messages.get(0));
		run(10);
		assertThat(offers).isEmpty();
	}

	@Test
	void revokedGrantIsNotReclaimed() {
		offers(this.first);
		Acquired held = acquire(this.first, attempt("a"));
		assertThat(await(this.second.store.revoke(KEY, held.token()))).isTrue();
		restart(all());
		run(1_000);
		assertThat(holders()).isEmpty();
	}

	@Test
	void tokensRiseOnAMasterWhoseClockIsBehind() {
		Acquired held = acquire(this.first, attempt("a"));
		restart(all());
		master().skew = -5_000_000;
		await(this.first.store.release(KEY, "a", held.token()));
		assertThat(acquire(this.second, attempt("b")).token()).isGreaterThan(held.lastToken());
	}

	@Test
	void renewalDoesNotShortenALease() {
		Acquired held = acquire(this.first, attempt("a"));
		await(this.first.store.renew(KEY, "a", held.token(), Duration.ofSeconds(1)));
		run(2_000);
		assertThat(holders()).containsExactly("a");
		restart(all());
		run(1_000);
		assertThat(holders()).as("nor its claim").containsExactly("a");
	}

	@Test
	void recoveryWaitsForAReclaimThatHasFailed() {
		Acquired held = acquire(this.first, attempt("a"));
		reject(this.first, LockScript.RECLAIM, LockStoreException.retryable("timeout"));
		restart(all());
		run(3_000);
		assertThat(isRecovering()).isTrue();
		this.first.interceptor = (call) -> call;
		assertThat(renew(this.first, "a", held)).isTrue();
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, Integer.MAX_VALUE })
	void sharedHolderKeepsItsGrantIfTheReplicaStillHasItInTheQueue(int maxHolders) {
		offers(this.second);
		Acquired written = acquire(this.first, attempt("writer"));
		AcquireCommand read = waiting("reader", maxHolders);
		await(this.second.store.acquire(read));
		RedisModel replica = master().successor(Origin.REPLICA);
		await(this.first.store.release(KEY, "writer", written.token()));
		Acquired held = acquire(this.second, read);
		failOver(replica, all());
		for (int i = 0; i < 5; i++) {
			assertThat(await(this.third.store.acquire(attempt("next")))).isInstanceOf(AcquireResult.Denied.class);
			run(1_000);
		}
		assertThat(renew(this.second, "reader", held)).isTrue();
	}

	@Test
	void waitForARecoveryDoesNotShortenAFixedLease() {
		restart(this.first, this.second);
		CompletionStage<LockLease> call = this.first.node
			.acquire(LockRequest.of("order", 1).leaseTime(Duration.ofSeconds(2)).renew(false));
		run(1_000);
		follow(this.third);
		LockLease lease = await(call);
		run(1_800);
		assertThat(lease.isValid()).isTrue();
	}

	@Test
	void claimReplacesALaterTokenThatNobodyHasReclaimed() {
		master().skew = 3_000_000;
		Acquired stale = acquire(this.second, attempt("b"));
		RedisModel replica = master().successor(Origin.REPLICA);
		await(this.second.store.release(KEY, "b", stale.token()));
		restart(all());
		Acquired held = acquire(this.first, attempt("a"));
		assertThat(held.token()).isLessThan(stale.token());
		run(4_000);
		renew(this.first, "a", held);
		failOver(replica, this.first);
		assertThat(renew(this.first, "a", held)).isTrue();
	}

	@Test
	void sharedGrantsKeepTheirLeasesWhenTheyArriveLateOnAMasterWhoseClockIsBehind() {
		acquire(this.first, waiting("a", 2));
		acquire(this.second, waiting("b", 2));
		restart(this.second, this.third);
		master().skew = -3_000_000;
		run(5_000);
		follow(this.first);
		run(24_000);
		assertThat(holders()).containsOnly("a", "b");
		assertThat(outcomes(this.first)).containsExactly(RecoveryOutcome.COMPLETE);
	}

	@Test
	void releaseThatHasSucceededOnTheOldMasterIsNoLoss() {
		Acquired held = acquire(this.first, attempt("a"));
		Runnable response = delayResponse(this.first, LockScript.RELEASE);
		CompletionStage<Boolean> released = this.first.store.release(KEY, "a", held.token());
		run(10);
		acquire(this.second, attempt("b"));
		restart(all());
		run(1_500);
		response.run();
		assertThat(await(released)).isTrue();
	}

	@ParameterizedTest
	@EnumSource
	void idleInstanceRetriesAResentReleaseThatHasFailed(Topology topology) {
		deploy(topology);
		failOverWithoutARelease();
		run(5_000);
		assertThat(holders()).containsExactly("a");
		this.first.interceptor = (call) -> call;
		run(2_100);
		assertThat(holders()).isEmpty();
	}

	@Test
	void stoppedStoreDoesNotRetryAResentRelease() {
		failOverWithoutARelease();
		run(5_000);
		Runnable response = delayResponse(this.first, LockScript.HEARTBEAT);
		run(1_500);
		List<LockScript> sent = new ArrayList<>();
		this.first.interceptor = (call) -> {
			sent.add(call.script());
			return call;
		};
		CompletionStage<?> stopped = this.first.store.recovery().stop();
		response.run();
		await(stopped);
		run(5_000);
		assertThat(sent).as("only to leave the roster").containsExactly(LockScript.HEARTBEAT);
	}

	/** The new master has a grant but not its release, and each resend fails. */
	private void failOverWithoutARelease() {
		Acquired held = acquire(this.first, attempt("a"));
		RedisModel replica = master().successor(Origin.REPLICA);
		await(this.first.store.release(KEY, "a", held.token()));
		reject(this.first, LockScript.RELEASE, LockStoreException.retryable("timeout"));
		failOver(replica, all());
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void grantThatHasExpiredOnItsWayIsNotReclaimed(boolean fromQueue) {
		LockRequest request = LockRequest.of("order", 1).leaseTime(Duration.ofSeconds(2)).waitTime(LEASE);
		acquire(this.second, attempt("b"));
		Runnable response = Timeline.NO_TASK;
		if (!fromQueue) {
			response = delayResponse(this.first, LockScript.TAKE);
			await(this.second.store.release(KEY, "b"));
		}
		CompletionStage<LockLease> call = this.first.node.acquire(request);
		run(100);
		this.first.node.pause(3_000 * VirtualTime.MS);
		await(this.second.store.release(KEY, "b"));
		run(2_500);
		Acquired later = acquire(this.third, attempt("c"));
		await(this.third.store.release(KEY, "c"));
		restart(all());
		this.fleet.time.after(this.first.node, 0, response);
		assertThat(await(call).token()).isGreaterThan(later.token());
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void reclaimWithoutARecoveryRestoresTheLengthOfALease(int maxHolders) {
		Acquired held = acquire(this.first,
				new AcquireCommand(KEY, "a", "shop", Duration.ofSeconds(3), /* waiting= */ false, 1, maxHolders));
		RedisModel snapshot = master().successor(Origin.SNAPSHOT);
		renew(this.first, "a", held);
		failOver(snapshot, all());
		run(29_000);
		assertThat(outcomes(this.first)).isEmpty();
		assertThat(holders()).containsExactly("a");
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 2_000 })
	void releaseDoesNotWaitForARecoveryWithTheAttemptOfTheNextCaller(int millisAfterRestart) {
		LockRequest request = LockRequest.of("order", 1).waitTime(LEASE);
		LockLease lease = await(this.first.node.acquire(request));
		// Another lease time rules out a hand-over.
		CompletableFuture<LockLease> next = this.first.node.acquire(request.leaseTime(Duration.ofSeconds(20)));
		restart(this.first, this.second);
		run(millisAfterRestart);
		CompletionStage<?> closed = lease.closeAsync();
		run(50);
		assertThat(closed).isCompleted();
		assertThat(holders()).isEmpty();
		assertThat(next).isNotDone();
		follow(this.third);
		run(1_200);
		assertThat(next).isCompleted();
	}

}
