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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.redis.RedisModel.Origin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The fixture for tests that stage one situation in a {@link SimulatedFleet}.
 */
@Tag("merge")
abstract class RecoveryScenario {

	static final LockKey KEY = LockKey.of("order", 1);

	static final Duration LEASE = Duration.ofSeconds(30);

	SimulatedFleet fleet;

	SimulatedClient first;

	SimulatedClient second;

	SimulatedClient third;

	RecoveryScenario() {
		deploy(Topology.STANDALONE);
	}

	@BeforeAll
	static void saysNothingOfFaults() {
		LoggingSystem.get(LockStore.class.getClassLoader()).setLogLevel("dev.distributedlock", LogLevel.OFF);
	}

	@AfterAll
	static void usualLevel() {
		LoggingSystem.get(LockStore.class.getClassLoader()).setLogLevel("dev.distributedlock", null);
	}

	/** Starts over with three instances that know each other. */
	final void deploy(Topology topology) {
		this.fleet = new SimulatedFleet(1, topology);
		this.first = this.fleet.start();
		this.second = this.fleet.start();
		this.third = this.fleet.start();
		run(topology.period() / VirtualTime.MS + 1_500);
	}

	final void run(long millis) {
		this.fleet.run(millis);
		assertThat(this.fleet.checks.violations()).isEmpty();
	}

	final <T> T await(CompletionStage<T> stage) {
		CompletableFuture<T> result = stage.toCompletableFuture();
		for (int i = 0; i < 20_000 && !result.isDone(); i++) {
			run(1);
		}
		assertThat(result).isDone();
		return result.join();
	}

	final RedisModel master() {
		return this.fleet.redis.master(RedisKeys.bucket(KEY));
	}

	/** Replaces the master, and moves some instances to the new one. */
	final void failOver(RedisModel next, SimulatedClient... followers) {
		master().stop();
		this.fleet.redis.promote(shard(), next);
		follow(followers);
	}

	final void restart(SimulatedClient... followers) {
		failOver(master().successor(Origin.EMPTY), followers);
	}

	final void follow(SimulatedClient... followers) {
		Stream.of(followers).forEach((instance) -> instance.follow(shard(), master()));
	}

	final SimulatedClient[] all() {
		return this.fleet.instances().toArray(SimulatedClient[]::new);
	}

	private int shard() {
		return RedisKeys.bucket(KEY) % this.fleet.redis.topology.shards();
	}

	final String gate() {
		String name = SimulatedRedis.KEYS.roster(RedisKeys.bucket(KEY) % this.fleet.redis.topology.rosters()).get(0);
		return String.valueOf(master().expected(name).value(name));
	}

	final boolean isRecovering() {
		return gate().contains(" ");
	}

	final List<String> holders() {
		return this.fleet.redis.holders(KEY);
	}

	static AcquireCommand attempt(String owner) {
		return new AcquireCommand(KEY, owner, "shop", LEASE, /* waiting= */ false, 33, 1);
	}

	static AcquireCommand waiting(String owner, int maxHolders) {
		return new AcquireCommand(KEY, owner, "shop", LEASE, /* waiting= */ true, 1, maxHolders);
	}

	final Acquired acquire(SimulatedClient instance, AcquireCommand command) {
		return (Acquired) await(instance.store.acquire(command));
	}

	final boolean renew(SimulatedClient instance, String owner, Acquired grant) {
		return await(instance.store.renew(KEY, owner, grant.token(), LEASE));
	}

	/** Subscribes an instance, and returns the owners that it is offered a lock for. */
	static List<String> offers(SimulatedClient instance) {
		List<String> owners = new ArrayList<>();
		LockStore.Subscription ignored = instance.store.subscribe(new StoreListener() {

			@Override
			public void granted(Grant grant) {
				owners.add(grant.owner());
			}

		});
		return owners;
	}

	/** Holds back the response to the next call of a script, until the result is run. */
	static Runnable delayResponse(SimulatedClient instance, LockScript script) {
		List<Runnable> responses = new ArrayList<>();
		instance.interceptor = (call) -> (call.script() != script || !responses.isEmpty()) ? call
				: call.withResponse((reply, failure) -> responses.add(() -> call.response().accept(reply, failure)));
		return () -> responses.get(0).run();
	}

	/** Lets all calls of a script fail without reaching the server. */
	static void reject(SimulatedClient instance, LockScript script, LockStoreException failure) {
		instance.interceptor = (call) -> {
			if (call.script() != script) {
				return call;
			}
			call.response().fail(failure);
			return null;
		};
	}

	static List<RecoveryOutcome> outcomes(SimulatedClient instance) {
		return Stream.of(RecoveryOutcome.values())
			.flatMap((outcome) -> Stream.generate(() -> outcome).limit(instance.store.recoveries(outcome)))
			.toList();
	}

}
