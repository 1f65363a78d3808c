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
package dev.distributedlock.migration;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.baomidou.lock.annotation.Lock4j;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.migration.Deployment.Call;
import dev.distributedlock.migration.Lock4jTests.Lock4jOrder;
import dev.distributedlock.migration.OwnAspect.InnerLockAspect;
import dev.distributedlock.migration.OwnAspect.LockAspect;
import dev.distributedlock.migration.OwnAspect.NoTransaction;
import dev.distributedlock.migration.OwnAspect.OrderedLockAspect;
import dev.distributedlock.migration.OwnAspect.RedisLock;
import org.aspectj.lang.annotation.AfterThrowing;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two transactions that call a locked method several times, on different instances. The
 * tests recognize a deadlock by its two waiters, so that none depends on a wait time.
 */
@TestInstance(Lifecycle.PER_CLASS)
class CallersTransactionTests {

	private final AtomicLong ids = new AtomicLong();

	private Deployment deployment;

	/** The old advice runs first. */
	private Batches oldFirst;

	/** The old advice has the order that the guide recommends. */
	private Batches newFirst;

	/** The old aspect has no order, and lock4j has the recommended one. */
	private Batches unordered;

	@BeforeAll
	void start() {
		this.deployment = new Deployment();
		this.oldFirst = start(OrderedLockAspect.class, ClearInterrupt.class);
		this.newFirst = start(InnerLockAspect.class, Lock4jOrder.class);
		this.unordered = start(LockAspect.class, Lock4jOrder.class);
	}

	@AfterAll
	void stop() {
		if (this.deployment != null) {
			this.deployment.close();
		}
	}

	@Test
	void keysInOppositeOrderPassWithTheOldLock() {
		assertThat(crossed(Batches::before)).isEqualTo(Outcome.COMMITTED);
	}

	@Test
	void keysInOppositeOrderDeadlockInBothReleases() {
		assertThat(crossed(Batches::both)).isEqualTo(Outcome.DEADLOCK);
		assertThat(crossed(Batches::after)).isEqualTo(Outcome.DEADLOCK);
	}

	@Test
	void sortedKeysDoNotDeadlock() {
		assertThat(crossed((batches, users) -> batches.both(users.stream().sorted().toList())))
			.isEqualTo(Outcome.COMMITTED);
		assertThat(crossed((batches, users) -> batches.after(users.stream().sorted().toList())))
			.isEqualTo(Outcome.COMMITTED);
	}

	@Test
	void callerThatLocksAllKeysDoesNotDeadlock() {
		assertThat(crossed(Batches::bothWithAllKeys)).isEqualTo(Outcome.COMMITTED);
		assertThat(crossed(Batches::afterWithAllKeys)).isEqualTo(Outcome.COMMITTED);
	}

	@Test
	void callerThatLocksAllKeysDeadlocksWithACallThatAcquiresTheOldLockFirst() {
		List<Long> users = List.of(this.ids.incrementAndGet(), this.ids.incrementAndGet());
		List<Long> last = users.subList(1, 2);
		assertThat(race(() -> this.newFirst.bothWithAllKeys(users), () -> this.oldFirst.both(last)))
			.isEqualTo(Outcome.DEADLOCK);
	}

	@Test
	void sameKeyTwiceDeadlocksIfTheOldLockIsAcquiredFirst() {
		assertThat(twice(Batches::both, this.newFirst, this.oldFirst)).isEqualTo(Outcome.DEADLOCK);
		assertThat(twice(Batches::bothWithLock4j, this.newFirst, this.oldFirst)).isEqualTo(Outcome.DEADLOCK);
	}

	@Test
	void sameKeyTwicePassesIfTheNewLockIsAcquiredFirst() {
		assertThat(twice(Batches::both, this.newFirst, this.unordered)).isEqualTo(Outcome.COMMITTED);
		assertThat(twice(Batches::both, this.unordered, this.newFirst)).isEqualTo(Outcome.COMMITTED);
		assertThat(twice(Batches::bothWithLock4j, this.newFirst, this.unordered)).isEqualTo(Outcome.COMMITTED);
	}

	private Outcome crossed(Batch batch) {
		long one = this.ids.incrementAndGet();
		long other = this.ids.incrementAndGet();
		return race(() -> batch.run(this.newFirst, List.of(one, other)),
				() -> batch.run(this.unordered, List.of(other, one)));
	}

	private Outcome twice(Batch batch, Batches first, Batches second) {
		long user = this.ids.incrementAndGet();
		return race(() -> batch.run(first, List.of(user, user)), () -> batch.run(second, List.of(user, user)));
	}

	/**
	 * Pauses each transaction after its first call, until the other one has made its own
	 * or waits for a lock.
	 */
	private Outcome race(Runnable first, Runnable second) {
		Deployment.until("earlier waiters have left", () -> waiters() == 0);
		CompletableFuture<Void> resume = new CompletableFuture<>();
		Call one = startPaused(first, resume);
		Call other = startPaused(second, resume);
		resume.complete(null);
		Deployment.until("both transactions have ended or wait",
				() -> (one.result().isDone() && other.result().isDone()) || waiters() == 2);
		if (one.result().isDone() && other.result().isDone()) {
			assertThat(other.result()).succeedsWithin(Deployment.PATIENCE);
			assertThat(one.result()).succeedsWithin(Deployment.PATIENCE);
			return Outcome.COMMITTED;
		}
		other.thread().interrupt();
		assertThat(other.result()).failsWithin(Deployment.PATIENCE);
		assertThat(one.result()).succeedsWithin(Deployment.PATIENCE);
		return Outcome.DEADLOCK;
	}

	private Call startPaused(Runnable transaction, CompletableFuture<Void> resume) {
		CompletableFuture<Void> paused = new CompletableFuture<>();
		Call call = Call.start(() -> {
			Batches.AFTER_CALL.set(() -> {
				paused.complete(null);
				resume.join();
			});
			transaction.run();
		});
		Deployment.until("the transaction has made a call or waits", () -> paused.isDone() || waiters() > 0);
		return call;
	}

	/** Returns the number of old and new locks that have a waiter. */
	private int waiters() {
		return ((List<?>) this.deployment.redis().send("PUBSUB", "CHANNELS", "redisson_lock__channel*")).size()
				+ ((List<?>) this.deployment.redis().send("KEYS", "lock:*:queue:*")).size();
	}

	private Batches start(Class<?>... advice) {
		return this.deployment
			.start(Stream.concat(Stream.of(advice), Stream.of(NoTransaction.class, Refunds.class, Batches.class))
				.toArray(Class<?>[]::new))
			.getBean(Batches.class);
	}

	private enum Outcome {

		COMMITTED, DEADLOCK

	}

	private interface Batch {

		void run(Batches batches, List<Long> users);

	}

	/**
	 * Redisson cannot release the old lock on the thread that the test has interrupted.
	 */
	@Aspect
	@Order(1)
	static class ClearInterrupt {

		@AfterThrowing("@annotation(dev.distributedlock.annotation.DistributedLock)")
		public void clear() {
			Thread.interrupted();
		}

	}

	static class Refunds {

		@RedisLock("user")
		public void before(long user) {
		}

		@RedisLock("user")
		@DistributedLock(name = "user", key = "#user", waitTime = "30s")
		public void both(long user) {
		}

		@Lock4j(name = "user", keys = "#user", acquireTimeout = 30_000)
		@DistributedLock(name = "user", key = "#user", waitTime = "30s")
		public void bothWithLock4j(long user) {
		}

		@DistributedLock(name = "user", key = "#user", waitTime = "30s")
		public void after(long user) {
		}

	}

	@Transactional
	static class Batches {

		/** What the current thread does after each locked call. */
		static final ThreadLocal<Runnable> AFTER_CALL = new ThreadLocal<>();

		@Autowired
		private Refunds refunds;

		public void before(List<Long> users) {
			each(users, this.refunds::before);
		}

		public void both(List<Long> users) {
			each(users, this.refunds::both);
		}

		public void bothWithLock4j(List<Long> users) {
			each(users, this.refunds::bothWithLock4j);
		}

		public void after(List<Long> users) {
			each(users, this.refunds::after);
		}

		@DistributedLock(name = "user", key = "#users", waitTime = "30s")
		public void bothWithAllKeys(List<Long> users) {
			each(users, this.refunds::both);
		}

		@DistributedLock(name = "user", key = "#users", waitTime = "30s")
		public void afterWithAllKeys(List<Long> users) {
			each(users, this.refunds::after);
		}

		private static void each(List<Long> users, Consumer<Long> refund) {
			users.forEach(refund.andThen((user) -> AFTER_CALL.get().run()));
		}

	}

}
