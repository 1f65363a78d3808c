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
package dev.distributedlock.benchmarks.scenario;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import dev.distributedlock.LockLostException;
import dev.distributedlock.benchmarks.harness.Holders;
import dev.distributedlock.benchmarks.harness.Outage;
import dev.distributedlock.benchmarks.rival.FailoverRival;
import dev.distributedlock.benchmarks.rival.Library.Held;
import dev.distributedlock.benchmarks.rival.Library.Instance;
import org.jspecify.annotations.Nullable;

/**
 * The instances of one rival under load. All of them wait for two hot keys. Each also
 * holds new keys for a long time, tries those of its neighbor, and acquires uncontended
 * locks to detect outages.
 */
final class FailoverLoad {

	/** In a cluster, each rival has one of these keys on the master that fails. */
	private static final List<String> HOT_KEYS = List.of("hot-c", "hot-d");

	private static final Duration LONG_HOLD = Duration.ofSeconds(14);

	private static final Duration WAIT_TIME = Duration.ofSeconds(5);

	/** An instance that has had no service for this long at the end has not recovered. */
	private static final Duration UNRECOVERED = Duration.ofSeconds(3);

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final CountDownLatch stopped = new CountDownLatch(1);

	private final Holders holders = new Holders();

	private final AtomicInteger lost = new AtomicInteger();

	private final AtomicInteger keys = new AtomicInteger();

	private final List<Member> members;

	private volatile boolean startsLongHolds = true;

	private long endNanos;

	FailoverLoad(FailoverRival rival, Deployment redis) {
		this.members = IntStream.range(0, Deployment.INSTANCES)
			.mapToObj((i) -> new Member(rival.open(redis.address(i))))
			.toList();
		for (Member member : this.members) {
			if (!member.hold("first", WAIT_TIME, Duration.ZERO)) {
				throw new IllegalStateException(rival + " cannot acquire a lock before the failover");
			}
		}
	}

	void start() {
		for (int i = 0; i < this.members.size(); i++) {
			this.members.get(i).start(this.members.get((i + 1) % this.members.size()));
		}
	}

	/**
	 * Simulates the death of the last instance, whose Redis server must already be down:
	 * it starts no more calls, and its holds no longer count.
	 */
	void killLastInstance() {
		this.members.get(this.members.size() - 1).dead = true;
	}

	void startNoMoreLongHolds() {
		this.startsLongHolds = false;
	}

	/** Ends all holds. */
	void stop() {
		this.endNanos = System.nanoTime();
		this.stopped.countDown();
	}

	/** Waits for the releases, closes the instances, and returns the table cell. */
	String finish() {
		List<Outage> outages = this.members.stream()
			.filter((member) -> !member.dead)
			.map((member) -> member.outage)
			.toList();
		Duration longest = Collections.max(outages.stream().map(Outage::longest).toList());
		List<Duration> ongoing = outages.stream()
			.map((outage) -> outage.ongoing(this.endNanos))
			.filter((time) -> time.compareTo(UNRECOVERED) > 0)
			.toList();
		this.threads.shutdown();
		try {
			this.threads.awaitTermination(WAIT_TIME.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		String cell = this.holders.withSecondHolder() + " / " + this.lost + " / " + Stage.seconds(longest);
		this.threads.shutdownNow();
		this.members.forEach((member) -> member.instance.close());
		return ongoing.isEmpty() ? cell : cell + " (" + ongoing.size() + " not recovered after "
				+ Stage.seconds(Collections.max(ongoing)) + ")";
	}

	/** Waits for a time, and returns false as soon as the load is stopped. */
	private boolean pause(Duration time) {
		try {
			return !this.stopped.await(time.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	/** One instance and its threads. */
	private final class Member {

		private final Instance instance;

		private final Set<String> longHolds = ConcurrentHashMap.newKeySet();

		/** Replaced when the load starts. */
		private volatile Outage outage = new Outage(System.nanoTime());

		private volatile boolean dead;

		private Member(Instance instance) {
			this.instance = instance;
		}

		private void start(Member neighbor) {
			this.outage = new Outage(System.nanoTime());
			HOT_KEYS.forEach((key) -> repeat(20, () -> hold(key, WAIT_TIME, Duration.ofMillis(60))));
			repeat(100, () -> this.outage.record(hold(newKey(), Duration.ZERO, Duration.ZERO), System.nanoTime()));
			repeat(300, () -> {
				if (FailoverLoad.this.startsLongHolds) {
					FailoverLoad.this.threads.execute(() -> hold(newKey(), Duration.ZERO, LONG_HOLD));
				}
			});
			repeat(300, () -> {
				for (String key : List.copyOf(neighbor.longHolds)) {
					if (pause(Duration.ofMillis(15))) {
						hold(key, Duration.ZERO, Duration.ZERO);
					}
				}
			});
		}

		private String newKey() {
			return "key-" + FailoverLoad.this.keys.incrementAndGet();
		}

		private void repeat(int pauseMillis, Runnable step) {
			FailoverLoad.this.threads.execute(() -> {
				while (pause(Duration.ofMillis(pauseMillis)) && !this.dead) {
					step.run();
				}
			});
		}

		/** Holds a lock for a time, and returns whether it was acquired. */
		private boolean hold(String key, Duration wait, Duration time) {
			Held held = acquire(key, wait);
			if (held == null) {
				return false;
			}
			Runnable leave = FailoverLoad.this.holders.enter(key, () -> !this.dead && !held.isKnownInvalid());
			if (time.equals(LONG_HOLD)) {
				this.longHolds.add(key);
			}
			pause(time);
			this.longHolds.remove(key);
			leave.run();
			release(held);
			return true;
		}

		private @Nullable Held acquire(String key, Duration wait) {
			try {
				return this.instance.lock(key, wait);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				return null;
			}
			catch (RuntimeException ex) {
				// A failure is correct during a failover, and counts as an outage.
				return null;
			}
		}

		private void release(Held held) {
			try {
				held.unlock();
			}
			catch (RuntimeException ex) {
				// Other exceptions only mean that Redis is unavailable.
				if (!this.dead && (ex instanceof LockLostException || ex instanceof IllegalMonitorStateException)) {
					FailoverLoad.this.lost.incrementAndGet();
				}
			}
		}

	}

}
