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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.LongStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random histories of owners that compete for a record, with late and lost messages,
 * holders that die, and wall clocks that are minutes apart.
 */
@Tag("merge")
class RecordHistoryTests {

	private static final Consumer<SimulatedRecords> NO_BUG = (world) -> {
	};

	private static final int MANY_KEYS = 100;

	@Test
	void leasesNeverOverlapAndTokensIncrease() {
		List<History> histories = LongStream.range(0, 40).mapToObj((seed) -> new History(seed, 1, NO_BUG)).toList();
		assertThat(histories).allSatisfy((history) -> assertThat(history.violations).isEmpty());
		assertThat(histories.stream().mapToInt((history) -> history.grants).sum()).isGreaterThan(800);
	}

	@Test
	void serverThatDoesNotCompareVersionsIsFound() {
		assertThat(LongStream.range(0, 50))
			.anyMatch((seed) -> !new History(seed, 1, (world) -> world.careless = true).violations.isEmpty());
	}

	@Test
	void leasesNeverOverlapAndTokensIncreaseInBatches() {
		assertThat(LongStream.range(0, 10).mapToObj((seed) -> new History(seed, MANY_KEYS, NO_BUG)))
			.allSatisfy((history) -> {
				assertThat(history.violations).isEmpty();
				assertThat(history.grants).isGreaterThan(300);
			});
	}

	@Test
	void batchThatDoesNotCompareAllVersionsIsFound() {
		assertThat(new History(0, MANY_KEYS, (world) -> world.carelessBatches = true).violations).isNotEmpty();
	}

	private static final class History {

		private final SimulatedRecords world;

		private final List<String> violations = new ArrayList<>();

		/** The last owner that has used a grant of each lock. */
		private final Map<LockKey, Owner> holders = new HashMap<>();

		private final int keys;

		private int owners;

		private int grants;

		History(long seed, int keys, Consumer<SimulatedRecords> bug) {
			this.world = new SimulatedRecords(seed);
			this.keys = keys;
			bug.accept(this.world);
			this.world.rooms = seed % 2 == 0;
			this.world.losses = this.world.random.nextDouble() / 20;
			this.world.delay = () -> millis((this.world.random.nextInt(20) == 0) ? 3_000 : 30);
			for (int i = 0; i < 6; i++) {
				// One instance has no batches.
				this.world.batchSize = (i == 1) ? 1 : 64;
				LockStore instance = this.world.instance(Duration.ofMinutes(this.world.random.nextInt(15)));
				for (int callers = (i % 3) * (1 + keys / 4); callers >= 0; callers--) {
					new Owner(instance).ask();
				}
			}
			this.world.advance(Duration.ofSeconds((keys == 1) ? 120 : 30));
		}

		private Duration millis(int most) {
			return Duration.ofMillis(1 + this.world.random.nextInt(most));
		}

		/** Believes what the engine would believe. Its successor begins when it ends. */
		private final class Owner implements StoreListener {

			private final LockStore instance;

			private final LockKey key = LockKey.of("orders", History.this.world.random.nextInt(History.this.keys));

			private final AcquireCommand attempt = new AcquireCommand(this.key, "owner-" + History.this.owners++,
					"shop", millis(4_000), History.this.world.random.nextInt(4) > 0);

			private final LockStore.Subscription subscription;

			private long token;

			private long validUntil;

			Owner(LockStore instance) {
				this.instance = instance;
				this.subscription = instance.subscribe(this);
			}

			void ask() {
				long sentAt = now();
				then(this.instance.acquire(this.attempt), (result) -> {
					if (result instanceof Acquired grant) {
						use(grant.token(), sentAt + this.attempt.lease().toNanos());
					}
					later(1_000, () -> {
						if (this.token == 0) {
							ask();
						}
					});
				});
			}

			@Override
			public void granted(Grant grant) {
				if (grant.owner().equals(this.attempt.owner())) {
					long until = now() + this.attempt.lease().toNanos();
					then(this.instance.renew(this.key, grant.owner(), grant.acquired().token(), this.attempt.lease()),
							(held) -> {
								if (Boolean.TRUE.equals(held)) {
									use(grant.acquired().token(), until);
								}
							});
				}
			}

			private void use(long granted, long until) {
				if (this.token != 0 || until <= now()) {
					return;
				}
				this.token = granted;
				this.validUntil = until;
				Owner before = History.this.holders.put(this.key, this);
				if (before != null && (before.validUntil > now() || before.token >= granted)) {
					History.this.violations.add(this.attempt.owner() + " after " + before.attempt.owner());
				}
				History.this.grants++;
				later(500, this::work);
			}

			private void work() {
				int choice = History.this.world.random.nextInt(10);
				if (choice < 4) {
					renew();
					return;
				}
				// Otherwise it dies, and its lease runs out.
				if (choice < 9) {
					this.validUntil = Math.min(this.validUntil, now());
					this.instance.release(this.key, this.attempt.owner(), this.token);
				}
				this.subscription.close();
				new Owner(this.instance).ask();
			}

			private void renew() {
				long sentAt = now();
				Duration lease = millis(4_000);
				then(this.instance.renew(this.key, this.attempt.owner(), this.token, lease), (renewed) -> {
					if (Boolean.TRUE.equals(renewed) && this.validUntil > now()) {
						this.validUntil = Math.max(this.validUntil, sentAt + lease.toNanos());
					}
					later(500, this::work);
				});
			}

			private <T> void then(CompletionStage<T> answer, Consumer<@Nullable T> next) {
				CompletionStage<?> ignored = answer.whenComplete((value, failure) -> next.accept(value));
			}

			private void later(int mostMillis, Runnable task) {
				History.this.world.after(millis(mostMillis).toNanos(), task);
			}

			private long now() {
				return History.this.world.nanos();
			}

		}

	}

}
