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
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.redis.RedisModel.Origin;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A server with a volatile policy evicts every key that expires, before each script.
 */
class SimulatedEvictionTests extends RecoveryScenario {

	private static final LockKey NEIGHBOR = IntStream.range(0, 1_000)
		.mapToObj((i) -> LockKey.of("neighbor", i))
		.filter((key) -> RedisKeys.bucket(key) == RedisKeys.bucket(KEY))
		.findFirst()
		.orElseThrow();

	@BeforeEach
	void deployOnAFullServer() {
		this.fleet = new SimulatedFleet(1, Topology.STANDALONE);
		master().policy = "volatile-lru";
		this.first = this.fleet.start();
		this.second = this.fleet.start();
		run(2_500);
		this.fleet.redis.evictions.pressure = 1;
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void holderKeepsItsLockUntilItsRelease(int maxHolders) {
		Acquired grant = acquire(this.first, waiting("holder", maxHolders));
		for (int i = 0; i < 4; i++) {
			run(20_000);
			assertThat(await(this.second.store.acquire(attempt("rival")))).isInstanceOf(Denied.class);
			assertThat(renew(this.first, "holder", grant)).isTrue();
		}
		assertThat(await(this.first.store.release(KEY, "holder", grant.token()))).isTrue();
		assertThat(copies()).isEmpty();
		acquire(this.second, attempt("rival"));
		assertThat(outcomes(this.first)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void leaseThatIsShortenedEndsInTime(int maxHolders) {
		acquire(this.first, waiting("holder", maxHolders));
		assertThat(await(this.first.store.shorten(KEY, "holder", Duration.ofSeconds(2)))).isTrue();
		assertThat(await(this.second.store.acquire(attempt("rival")))).isInstanceOf(Denied.class);
		run(2_100);
		acquire(this.second, attempt("rival"));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void revocationFreesALock(int maxHolders) {
		Acquired grant = acquire(this.first, waiting("holder", maxHolders));
		assertThat(await(this.second.store.revoke(KEY, grant.token()))).isTrue();
		assertThat(renew(this.first, "holder", grant)).isFalse();
		acquire(this.second, attempt("rival"));
	}

	@Test
	void releasedPermitDoesNotReturnWithTheOthers() {
		Acquired grant = acquire(this.first, waiting("one", 2));
		acquire(this.first, waiting("two", 2));
		assertThat(await(this.first.store.release(KEY, "one", grant.token()))).isTrue();
		acquire(this.second, waiting("three", 2));
		assertThat(holders()).containsExactlyInAnyOrder("two", "three");
	}

	@Test
	void grantsOfOtherLocksCastNoDoubtOnACopy() {
		Acquired grant = acquire(this.first, attempt("holder"));
		Acquired neighbor = acquire(this.second, neighbor(2, LEASE));
		assertThat(await(this.second.store.raiseTokens(NEIGHBOR, "neighbor", neighbor.token() + 1_000))).isTrue();
		assertThat(renew(this.first, "holder", grant)).isTrue();
	}

	@Test
	void copyOfAnExpiredLockIsRemovedWithALaterGrantInItsBucket() {
		acquire(this.first, neighbor(2, Duration.ofSeconds(1)));
		run(11_000);
		acquire(this.second, attempt("holder"));
		assertThat(copies()).containsExactly(SimulatedRedis.KEYS.lock(KEY));
	}

	@Test
	void instanceThatStartsDuringARecoveryDoesNotEndIt() {
		RedisModel replica = master().successor(Origin.REPLICA);
		Acquired grant = acquire(this.first, attempt("holder"));
		failOver(replica, this.second);
		run(2_000);
		this.fleet.start();
		run(3_000);
		assertThat(isRecovering()).isTrue();
		follow(this.first);
		run(2_000);
		assertThat(renew(this.first, "holder", grant)).isTrue();
		assertThat(isRecovering()).isFalse();
	}

	@Test
	void evictedSampleIsNotMistakenForAnotherShard() {
		this.third = this.fleet.start();
		List<String> evicted = new ArrayList<>();
		this.third.interceptor = (call) -> {
			if (call.script() == LockScript.COLOCATION && call.keys().size() == 1 && evicted.isEmpty()) {
				evicted.addAll(call.keys());
				evicted.forEach(master()::evict);
			}
			return call;
		};
		run(1_500);
		assertThat(evicted).isNotEmpty();
		assertThat(this.third.store.recovery().describe()).isEqualTo("on");
	}

	@Test
	void policyThatChangesIsNoticedWithTheNextLock() {
		deploy(Topology.STANDALONE);
		Acquired grant = acquire(this.first, attempt("holder"));
		assertThat(master().data.keys()).noneMatch((name) -> name.contains(":cop"));
		master().policy = "volatile-ttl";
		for (int i = 0; i < 2; i++) {
			run(11_000);
			assertThat(renew(this.first, "holder", grant)).isTrue();
		}
		this.fleet.redis.evictions.pressure = 1;
		assertThat(renew(this.first, "holder", grant)).isTrue();
		master().policy = "noeviction";
		await(this.first.store.probe());
		assertThat(await(this.first.store.release(KEY, "holder", grant.token()))).isTrue();
		assertThat(copies()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void holderDetectsThatAnOutdatedInstanceHasHadItsLock(boolean laterGrant) {
		startOutdatedInstance();
		Acquired grant = acquire(this.first, attempt("holder"));
		master().evict(SimulatedRedis.KEYS.lock(KEY));
		Acquired rival = acquire(this.third, attempt("rival"));
		assertThat(await(this.third.store.release(KEY, "rival", rival.token()))).isTrue();
		if (laterGrant) {
			acquire(this.second, neighbor(1, LEASE));
		}
		assertThat(renew(this.first, "holder", grant)).isFalse();
	}

	@Test
	void renewalProtectsALockAgainAfterAGrantOfAnOutdatedInstance() {
		startOutdatedInstance();
		Acquired grant = acquire(this.first, attempt("holder"));
		acquire(this.third, neighbor(1, LEASE));
		assertThat(renew(this.first, "holder", grant)).isTrue();
		master().evict(SimulatedRedis.KEYS.lock(KEY));
		assertThat(renew(this.first, "holder", grant)).isTrue();
	}

	@Test
	void lockThatAnOutdatedInstanceGotFromTheQueueIsFreeAfterItsRelease() {
		startOutdatedInstance();
		List<String> offers = offers(this.third);
		Acquired grant = acquire(this.first, attempt("holder"));
		await(this.third.store.acquire(waiting("waiter", 1)));
		await(this.first.store.release(KEY, "holder", grant.token()));
		run(VirtualTime.MAX_ROUND_TRIP / VirtualTime.MS + 1);
		assertThat(offers).containsExactly("waiter");
		assertThat(await(this.third.store.release(KEY, "waiter"))).isTrue();
		acquire(this.second, attempt("next"));
	}

	private void startOutdatedInstance() {
		this.fleet.redis.evictions.pressure = 0;
		this.third = this.fleet.start();
		this.third.outdated = true;
		run(1_500);
	}

	private static AcquireCommand neighbor(int maxHolders, Duration lease) {
		return new AcquireCommand(NEIGHBOR, "neighbor", "shop", lease, /* waiting= */ false, 1, maxHolders);
	}

	private List<String> copies() {
		return (master().data.value(SimulatedRedis.KEYS.copies(RedisKeys.bucket(KEY))) instanceof Keyspace.Hash hash)
				? hash.fields().keySet().stream().filter((name) -> !name.isEmpty()).toList() : List.of();
	}

}
