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
package dev.distributedlock.job;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener.Origin;
import dev.distributedlock.job.PromiseScenario.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests the promises of {@code docs/reference/faults.md} for each kind of caller, up to
 * leaders and jobs, and for a lock that was free, granted from the queue or handed over.
 * The lease is 30 seconds.
 */
@Tag("merge")
class PromisesOnEachPathTests {

	static Stream<Arguments> cases() {
		return Stream.of(Promise.values())
			.flatMap((promise) -> scenarios().filter(promise::appliesTo)
				.map((scenario) -> Arguments.of(promise, scenario)));
	}

	private static Stream<PromiseScenario> scenarios() {
		return Stream.of(Kind.values())
			.flatMap((kind) -> Stream.of(Origin.values())
				.filter((path) -> path != Origin.HANDED_OVER || kind.canBeHandedOver())
				.map((path) -> new PromiseScenario(kind, path)));
	}

	@ParameterizedTest(name = "{0}: {1}")
	@MethodSource("cases")
	void promiseHolds(Promise promise, PromiseScenario scenario) {
		assertThatNoException().as("%s: %s", promise, scenario).isThrownBy(() -> scenario.run(promise::check));
	}

	/** To the other instances, a killed one looks like one that stays disconnected. */
	enum Promise {

		METHOD_STARTS_WITH_ITS_FULL_LEASE {
			@Override
			void check(PromiseScenario it) {
				it.start();
				// The first of several locks is in the middle of its renewal period.
				assertThat(it.remainingInStore())
					.isGreaterThan(Duration.ofSeconds((it.kind == Kind.SEVERAL_KEYS) ? 20 : 29));
			}
		},

		KILLED_HOLDER_IS_REPLACED_WHEN_ITS_LEASE_EXPIRES {
			@Override
			void check(PromiseScenario it) {
				it.start();
				double lease = it.remainingInStore().toMillis() / 1e3;
				it.instance.disconnected = true;
				assertThat(it.rivalWaits()).isBetween(Math.max(20, lease), lease + 0.1).isLessThan(30.1);
			}
		},

		LONG_PAUSE_ENDS_THE_LEASE {
			@Override
			void check(PromiseScenario it) {
				LockLease lease = it.start();
				it.instance.pause(Duration.ofSeconds(35));
				assertThat(it.rivalWaits()).isBetween(20.0, 30.1);
				it.pass(20);
				assertThat(lease.isValid()).isFalse();
				assertThat(it.lost).isDone();
			}
		},

		PAUSE_AT_THE_START_LOSES_NOTHING {
			@Override
			void check(PromiseScenario it) {
				it.start();
				it.instance.pause(Duration.ofSeconds(19));
				it.assertHeldFor(it.kind.isRenewed() ? 90 : 29);
			}
		},

		PAUSE_JUST_BEFORE_A_RENEWAL_LOSES_NOTHING {
			@Override
			boolean appliesTo(PromiseScenario it) {
				return it.kind.isRenewed();
			}

			@Override
			void check(PromiseScenario it) {
				it.start();
				it.pass(it.remainingInStore().toMillis() / 1e3 - 20.01);
				it.instance.pause(Duration.ofSeconds(19));
				it.assertHeldFor(90);
			}
		},

		PAUSE_DURING_A_COMMAND_FAILS_NO_CALL {
			@Override
			void check(PromiseScenario it) {
				it.start(() -> it.instance.nextPause = Duration.ofSeconds(4));
				it.assertHeldFor(it.kind.isRenewed() ? 90 : 25);
			}
		},

		KILLED_HOLDER_KEEPS_ITS_MINIMUM_HOLD_TIME {
			// Only a renewed lease may be shorter than that time.
			@Override
			boolean appliesTo(PromiseScenario it) {
				return it.kind.isMethod() && it.kind.isRenewed();
			}

			@Override
			void check(PromiseScenario it) {
				it.options.holdAtLeast(Duration.ofSeconds(60));
				it.start(() -> {
				});
				it.instance.disconnected = true;
				assertThat(it.rivalWaitsBehindTheCaller()).isBetween(59.9, 60.1);
			}
		},

		KILL_AFTER_THE_WORK_FREES_THE_LOCK_AFTER_ITS_MINIMUM_HOLD_TIME {
			@Override
			boolean appliesTo(PromiseScenario it) {
				return it.kind.isMethod();
			}

			@Override
			void check(PromiseScenario it) {
				it.options.holdAtLeast(Duration.ofSeconds(15));
				it.start();
				it.finish();
				it.instance.disconnected = true;
				assertThat(it.rivalWaitsBehindTheCaller()).isBetween(14.8, 15.1);
			}
		},

		KILLED_WAITER_DELAYS_OTHERS_BY_THREE_SECONDS {
			@Override
			boolean appliesTo(PromiseScenario it) {
				return it.path == Origin.QUEUE;
			}

			@Override
			void check(PromiseScenario it) {
				it.call(() -> it.instance.disconnected = true);
				assertThat(it.rivalWaitsBehindTheCaller()).isLessThan(3.1);
			}
		},

		SHUTDOWN_RELEASES_THE_LOCK {
			@Override
			void check(PromiseScenario it) {
				it.start();
				it.registry.close();
				assertThat(it.rivalWaits()).isLessThan(0.1);
			}
		},

		METHOD_THAT_NEVER_RETURNS_HOLDS_UNTIL_MAX_HOLD {
			@Override
			boolean appliesTo(PromiseScenario it) {
				return it.kind.isRenewed();
			}

			@Override
			void check(PromiseScenario it) {
				it.options.maxHold(Duration.ofSeconds(100));
				it.start();
				assertThat(it.rivalWaitsBehindTheCaller()).isBetween(98.0, 100.1);
			}
		},

		LOCK_OF_AN_ENDED_THREAD_EXPIRES {
			@Override
			boolean appliesTo(PromiseScenario it) {
				return it.kind.isMethod() && it.kind.blocks();
			}

			@Override
			void check(PromiseScenario it) {
				it.start();
				it.abandon();
				assertThat(it.rivalWaits()).isLessThan(30.1);
			}
		},

		DISCONNECTED_HOLDER_IS_NOTIFIED_FIRST {
			@Override
			void check(PromiseScenario it) {
				it.start();
				long expiry = it.time.nanos() + it.remainingInStore().toNanos();
				it.instance.disconnected = true;
				it.rivalWaits();
				assertThat(it.lost.getNow(Long.MAX_VALUE)).isLessThan(expiry);
			}
		},

		SHORT_OUTAGE_LOSES_NOTHING {
			@Override
			void check(PromiseScenario it) {
				it.start();
				it.instance.disconnected = true;
				it.assertHeldFor(18);
				it.instance.disconnected = false;
				it.assertHeldFor(it.kind.isRenewed() ? 90 : 11);
			}
		},

		LOST_REQUEST_IS_RETRIED {
			@Override
			void check(PromiseScenario it) {
				it.start(() -> it.instance.losesNextRequest = true);
				it.assertHeldFor(25);
				it.finish();
				assertThat(it.rivalWaits()).isLessThan(1.2);
			}
		},

		LOST_RESPONSE_IS_RETRIED {
			@Override
			void check(PromiseScenario it) {
				it.start(() -> it.instance.losesNextResponse = true);
				it.assertHeldFor(25);
				it.finish();
				assertThat(it.rivalWaits()).isLessThan(1.2);
			}
		},

		LOST_RESPONSE_TO_A_RELEASE_IS_NO_LOSS {
			@Override
			void check(PromiseScenario it) {
				it.start();
				it.instance.losesNextResponse = true;
				it.finish();
				assertThat(it.rivalWaits()).isLessThan(1.2);
				it.pass(60);
				assertThat(it.lost).isNotDone();
			}
		},

		SLOW_RESPONSES_DO_NOT_PROLONG_THE_LEASE {
			@Override
			void check(PromiseScenario it) {
				// Longer than the margin for clocks, which would hide a mistake.
				LockLease lease = it.start(() -> it.instance.responseTime = Duration.ofMillis(400));
				for (int i = 0; i < 25; i++) {
					assertThat(lease.remaining()).isPositive().isLessThan(it.remainingInStore());
					it.pass(1);
				}
			}
		},

		LOST_MESSAGE_COSTS_A_SECOND {
			@Override
			boolean appliesTo(PromiseScenario it) {
				return it.path == Origin.QUEUE;
			}

			@Override
			void check(PromiseScenario it) {
				AtomicLong freeAt = new AtomicLong();
				it.instance.losesMessages = true;
				it.start(() -> freeAt.set(it.time.nanos()));
				assertThat(Duration.ofNanos(it.time.nanos() - freeAt.get())).isLessThan(Duration.ofMillis(1_100));
				it.assertHeldFor(29);
			}
		};

		boolean appliesTo(PromiseScenario it) {
			return true;
		}

		abstract void check(PromiseScenario it);

	}

}
