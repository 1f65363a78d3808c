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
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that instances which are far from their store share a busy lock.
 */
class RecordFairnessTests {

	private static final LockKey KEY = LockKey.of("orders", 1);

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8 })
	void instancesThatKeepALockBusyDoNotShutOutAThird(long seed) {
		SimulatedRecords world = new SimulatedRecords(seed);
		world.terse = true;
		world.delay = () -> Duration.ofMillis(50).plusNanos(world.random.nextInt(1_000_000));
		List<Contender> all = Stream.of("a", "b", "c").map((name) -> new Contender(world, name)).toList();
		all.get(0).ask();
		all.get(1).ask();
		world.advance(Duration.ofSeconds(5));
		all.get(2).ask();
		all.forEach((contender) -> contender.turns = 0);
		world.advance(Duration.ofSeconds(30));
		assertThat(all).allSatisfy((contender) -> assertThat(contender.turns).as(contender.name).isGreaterThan(5));
	}

	/** An instance that wants the lock again whenever it has released it. */
	private static final class Contender implements StoreListener {

		private final SimulatedRecords world;

		private final LockStore store;

		private final String name;

		private int bids;

		private int turns;

		Contender(SimulatedRecords world, String name) {
			this.world = world;
			this.store = world.instance(Duration.ZERO);
			this.name = name;
			this.store.subscribe(this);
		}

		private AcquireCommand command() {
			return new AcquireCommand(KEY, this.name + this.bids, this.name, Duration.ofSeconds(10), true);
		}

		void ask() {
			await(command().owner(), this.store.acquire(command()));
		}

		private void await(String owner, CompletionStage<AcquireResult> answer) {
			answer.whenComplete((result, failure) -> {
				if (result instanceof Acquired acquired) {
					use(owner, acquired);
				}
				this.world.after(Duration.ofSeconds(1).toNanos(), () -> {
					if (owner.equals(command().owner())) {
						ask();
					}
				});
			});
		}

		@Override
		public void granted(Grant grant) {
			use(grant.owner(), grant.acquired());
		}

		private void use(String owner, Acquired acquired) {
			if (owner.equals(command().owner())) {
				this.turns++;
				this.bids++;
				this.world.after(0, () -> this.store.release(KEY, owner, acquired.token()).thenRun(this::ask));
			}
		}

	}

}
