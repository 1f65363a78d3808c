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
package dev.distributedlock.store.jdbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListener.Grant;
import dev.distributedlock.store.jdbc.GrantPoll.Observed;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link GrantPoll}.
 */
class GrantPollTests {

	private static final Duration INTERVAL = Duration.ofMillis(100);

	private static final LockKey KEY = LockKey.of("orders", 42);

	private final Time time = new Time();

	private final Subscribers subscribers = new Subscribers(this.time);

	private final List<Grant> grants = new ArrayList<>();

	private final LockRecord lock = new LockRecord();

	private CompletableFuture<Map<LockKey, Observed>> answer = CompletableFuture
		.completedFuture(Map.of(KEY, new Observed(this.lock, 0)));

	private final GrantPoll poll = new GrantPoll(this.subscribers, this.time, INTERVAL, () -> !this.messages,
			(keys) -> {
				this.queries++;
				assertThat(keys).containsExactly(KEY);
				return this.answer;
			});

	private boolean messages;

	private int queries;

	@BeforeEach
	void await() {
		this.subscribers.add(new StoreListener() {

			@Override
			public void granted(Grant grant) {
				GrantPollTests.this.grants.add(grant);
			}

		});
		this.subscribers.waits("owner", KEY);
	}

	@Test
	void grantIsReportedOnceAndStopsPolling() {
		this.poll.start();
		this.time.next();
		assertThat(this.grants).isEmpty();
		this.lock.acquire(new AcquireCommand(KEY, "owner", "instance", Duration.ofSeconds(3), true), "",
				new RecordTime(0, 7));
		this.time.next();
		assertThat(this.grants).singleElement().satisfies((grant) -> {
			assertThat(grant.acquired()).isEqualTo(new Acquired(7, 7));
			assertThat(grant.lease()).isEqualTo(Duration.ofSeconds(3));
		});
		assertThat(this.time.tasks).isEmpty();
	}

	@Test
	void pollingBacksOffBehindALongHolderAlthoughTheOwnerRetries() {
		queue("leader", "owner");
		heldFor(Duration.ofSeconds(10));
		this.poll.restart();
		this.time.next();
		this.poll.start();
		assertThat(this.time.tasks).hasSize(1);
		assertThat(lastDelay()).isBetween(Duration.ofMillis(370), Duration.ofMillis(500));
	}

	@Test
	void nextWaiterOfABusyLockPollsSoon() {
		queue("holder", "owner", "later");
		this.poll.restart();
		this.time.next();
		assertThat(lastDelay()).isLessThanOrEqualTo(INTERVAL.dividedBy(6));
		heldFor(Duration.ofSeconds(2));
		this.time.next();
		assertThat(lastDelay()).isBetween(INTERVAL.dividedBy(2), INTERVAL);
	}

	@Test
	void waiterFarBehindPollsLessOften() {
		queue("holder");
		IntStream.range(0, 11).forEach((i) -> queue("earlier-" + i));
		queue("owner");
		this.poll.restart();
		this.time.next();
		assertThat(lastDelay()).isBetween(Duration.ofMillis(149), Duration.ofMillis(200));
	}

	@Test
	void newWaiterEndsALongPause() {
		queue("leader", "owner");
		heldFor(Duration.ofSeconds(10));
		this.poll.restart();
		this.time.next();
		this.poll.restart();
		assertThat(lastDelay()).isLessThanOrEqualTo(INTERVAL.dividedBy(6));
		this.time.next();
		assertThat(this.queries).as("the earlier poll is canceled").isOne();
		this.time.next();
		assertThat(this.queries).isEqualTo(2);
		assertThat(this.time.tasks).hasSize(1);
	}

	@Test
	void waiterThatArrivesDuringAQueryIsPolledForSoon() {
		queue("leader", "owner");
		this.answer = new CompletableFuture<>();
		this.poll.restart();
		this.time.next();
		this.poll.restart();
		this.answer.complete(Map.of(KEY, new Observed(this.lock, 10_000_000)));
		assertThat(this.time.tasks).hasSize(1);
		assertThat(lastDelay()).isLessThanOrEqualTo(INTERVAL.dividedBy(6));
	}

	private void queue(String... owners) {
		for (String owner : owners) {
			this.lock.acquire(new AcquireCommand(KEY, owner, "instance", Duration.ofSeconds(30), true), "",
					new RecordTime(0, 7));
		}
	}

	private void heldFor(Duration time) {
		this.answer = CompletableFuture.completedFuture(Map.of(KEY, new Observed(this.lock, time.toNanos() / 1000)));
	}

	private Duration lastDelay() {
		return this.time.delays.get(this.time.delays.size() - 1);
	}

	@Test
	void failureIsFollowedByAPause() {
		this.answer = CompletableFuture.failedFuture(new IllegalStateException("planned by test"));
		this.poll.start();
		this.time.next();
		assertThat(this.time.delays.get(1)).isBetween(Duration.ofMillis(370), Duration.ofMillis(500));
	}

	@Test
	void pollingRestartsAfterAnOutOfMemoryError() {
		this.time.full = true;
		assertThatThrownBy(this.poll::start).isInstanceOf(OutOfMemoryError.class);
		this.time.full = false;
		this.poll.start();
		this.poll.start();
		assertThat(this.time.tasks).hasSize(1);
	}

	@Test
	void ownerGrantedByAMessageNeedsNoPolling() {
		Grant grant = new Grant(KEY, "owner", new Acquired(1, 1), INTERVAL);
		this.subscribers.publish((listener) -> listener.granted(grant));
		this.poll.start();
		assertThat(this.time.tasks).isEmpty();
	}

	@Test
	void pollsEndWhenTheOwnerStopsRetryingWithoutARelease() {
		this.poll.start();
		for (int retry = 0; retry < 3; retry++) {
			this.time.now += Duration.ofSeconds(9).toNanos();
			this.time.next();
			assertThat(this.subscribers.waits("owner", KEY)).isTrue();
		}
		this.time.now += Duration.ofSeconds(11).toNanos();
		this.time.next();
		assertThat(this.queries).isEqualTo(3);
		assertThat(this.time.tasks).isEmpty();
	}

	@Test
	void silentOwnersAreForgottenAlsoWithoutPolls() {
		this.subscribers.waits("silent", KEY);
		this.time.now += Duration.ofSeconds(11).toNanos();
		assertThat(this.subscribers.waits("owner", KEY)).isTrue();
		assertThat(this.subscribers.isWaiting("silent")).isFalse();
	}

	@Test
	void pollsEndWhenMessagesArrive() {
		this.poll.start();
		this.messages = true;
		this.time.next();
		assertThat(this.time.tasks).isEmpty();
		this.messages = false;
		this.poll.start();
		assertThat(this.time.tasks).hasSize(1);
	}

	private static final class Time implements Timeline {

		private final List<Runnable> tasks = new ArrayList<>();

		private final List<Duration> delays = new ArrayList<>();

		private boolean full;

		private long now;

		@Override
		public long nanos() {
			return this.now;
		}

		private void next() {
			this.tasks.remove(0).run();
		}

		@Override
		public Runnable after(long delayNanos, Runnable task) {
			if (this.full) {
				throw new OutOfMemoryError("planned by test");
			}
			this.tasks.add(task);
			this.delays.add(Duration.ofNanos(delayNanos));
			return NO_TASK;
		}

	}

}
