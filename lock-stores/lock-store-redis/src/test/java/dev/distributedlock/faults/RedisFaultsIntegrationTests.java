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
package dev.distributedlock.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.tck.Pauses;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag("proof")
class RedisFaultsIntegrationTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42)
		.waitTime(Duration.ofSeconds(20))
		.leaseTime(Duration.ofSeconds(30));

	private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(1);

	private static final Pauses PAUSES = new Pauses();

	@RegisterExtension
	private final RedisKeys keys = new RedisKeys();

	private Node node(RedisServer redis, String name) {
		return new Node(redis.url(), this.keys.prefix(), name, COMMAND_TIMEOUT);
	}

	@Test
	void interruptsAtRandomMomentsLeaveNothingLockedAndKeepTheFlag() throws Exception {
		RedisServer redis = RedisServer.shared();
		long seed = System.nanoTime();
		Random random = new Random(seed);
		int interrupted = 0;
		int granted = 0;
		long latest = TimeUnit.MILLISECONDS.toNanos(1);
		try (Node node = node(redis, "here")) {
			ExecutorService callers = Executors.newSingleThreadExecutor();
			try {
				for (int i = 0; i < 1500; i++) {
					LockRequest request = LockRequest.of("interrupts", i % 7);
					AtomicReference<Thread> caller = new AtomicReference<>();
					Future<Boolean> outcome = callers.submit(() -> {
						caller.set(Thread.currentThread());
						try (LockLease lease = node.locks().acquire(request)) {
							return true;
						}
						catch (LockInterruptedException ex) {
							assertThat(Thread.currentThread().isInterrupted()).as("flag, seed " + seed).isTrue();
							return false;
						}
						finally {
							caller.set(null);
							Thread.interrupted();
						}
					});
					while (caller.get() == null && !outcome.isDone()) {
						Thread.onSpinWait();
					}
					spin(random.nextLong(latest));
					Thread running = caller.get();
					if (running != null) {
						running.interrupt();
					}
					// Callers get faster, and half of them are to be interrupted.
					if (outcome.get(10, TimeUnit.SECONDS)) {
						granted++;
						latest = latest * 9 / 10 + 1;
					}
					else {
						interrupted++;
						latest = latest * 11 / 10 + 1;
					}
				}
			}
			finally {
				callers.shutdownNow();
				assertThat(callers.awaitTermination(10, TimeUnit.SECONDS)).isTrue();
			}
			this.keys.assertNoneLeft(redis);
			assertThat(node.locks().held()).isEmpty();
		}
		// Otherwise the moments were not random.
		assertThat(interrupted).as("interrupted, seed " + seed).isGreaterThan(50);
		assertThat(granted).as("granted, seed " + seed).isGreaterThan(50);
	}

	private static void spin(long nanos) {
		long start = System.nanoTime();
		while (System.nanoTime() - start < nanos) {
			Thread.onSpinWait();
		}
	}

	@Test
	void waiterWakesAlthoughThePubSubConnectionWasKilledBeforeTheRelease() {
		RedisServer redis = RedisServer.shared();
		try (Node here = node(redis, "here"); Node there = node(redis, "there")) {
			LockLease lease = here.locks().acquire(ORDER);
			CompletableFuture<LockLease> waiter = there.locks()
				.acquireAsync(ORDER.waitTime(Duration.ofSeconds(20)))
				.toCompletableFuture();
			Awaitility.await("the waiter has subscribed")
				.until(() -> !((List<?>) redis.send("PUBSUB", "CHANNELS", this.keys.prefix() + "*")).isEmpty());
			assertThat(waiter).isNotDone();
			redis.send("CLIENT", "KILL", "TYPE", "pubsub");
			long releasedAt = System.nanoTime();
			lease.close();
			waiter.orTimeout(20, TimeUnit.SECONDS).join().close();
			assertThat(PAUSES.timeWithout(releasedAt, System.nanoTime())).isLessThan(Duration.ofSeconds(5));
		}
	}

	@Test
	void flushallIsToldToTheHolderAndTheNextTokenIsLarger() {
		try (RedisServer redis = RedisServer.start();
				Node here = node(redis, "here");
				Node there = node(redis, "there")) {
			LockLease lease = here.locks().acquire(ORDER.leaseTime(Duration.ofSeconds(9)));
			CompletableFuture<LockLostEvent> told = new CompletableFuture<>();
			lease.onLost(told::complete);
			redis.send("FLUSHALL");
			LockLease next = there.locks().acquire(ORDER);
			assertThat(next.token()).isGreaterThan(lease.token());
			// At the next renewal, after a third of the lease.
			LockLostEvent event = told.orTimeout(20, TimeUnit.SECONDS).join();
			assertThat(event.reason()).isEqualTo(LockLostEvent.Reason.NOT_HELD);
			assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::ensureValid);
			assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
			assertThat(next.isValid()).isTrue();
			next.close();
		}
	}

	@Test
	void fullMemoryRefusesNewLocksButNotRenewalAndRelease() {
		try (RedisServer redis = RedisServer.start("--maxmemory-policy", "noeviction");
				Node here = node(redis, "here");
				Node there = node(redis, "there")) {
			LockLease lease = here.locks().acquire(ORDER.leaseTime(Duration.ofSeconds(6)));
			redis.send("CONFIG", "SET", "maxmemory", "1");
			assertThatExceptionOfType(LockStoreException.class)
				.isThrownBy(() -> there.locks().acquire(LockRequest.of("orders", 43)))
				.withMessageContaining("memory");
			assertThatExceptionOfType(LockBusyException.class)
				.isThrownBy(() -> there.locks().acquire(ORDER.waitTime(Duration.ofSeconds(7))))
				.withStackTraceContaining("The holder is here");
			assertThat(lease.isValid()).as("renewed beyond its first lease").isTrue();
			lease.close();
			assertThat(this.keys.on(redis)).allMatch(RedisKeys::isPermanent);
		}
	}

	@Test
	void locksSurviveARedisRestartUnderLoad() throws Exception {
		Duration budget = Duration.ofSeconds(2);
		AtomicBoolean stop = new AtomicBoolean();
		AtomicInteger sections = new AtomicInteger();
		AtomicInteger troubles = new AtomicInteger();
		AtomicReference<Duration> slowest = new AtomicReference<>(Duration.ZERO);
		try (RedisServer redis = RedisServer.start()) {
			ExecutorService threads = Executors.newFixedThreadPool(8);
			try (Node node = node(redis, "here")) {
				List<Future<?>> workers = new ArrayList<>();
				for (int i = 0; i < 8; i++) {
					LockRequest request = LockRequest.of("load", i % 3).waitTime(budget);
					workers.add(threads.submit(() -> {
						while (!stop.get()) {
							long start = System.nanoTime();
							try (LockLease lease = node.locks().acquire(request)) {
								sections.incrementAndGet();
							}
							catch (LockStoreException ex) {
								troubles.incrementAndGet();
								Duration took = PAUSES.timeWithout(start, System.nanoTime());
								slowest.accumulateAndGet(took, (a, b) -> (a.compareTo(b) > 0) ? a : b);
							}
							catch (LockLostException ex) {
								// Held while Redis lost all its data, as documented.
							}
							catch (LockBusyException ex) {
								// Behind a holder that waits for the response to its
								// release.
							}
						}
					}));
				}
				Awaitility.await("load").until(() -> sections.get() > 200);
				redis.kill();
				Awaitility.await("all callers are told")
					.atMost(Duration.ofSeconds(20))
					.until(() -> troubles.get() >= 8);
				redis.launch();
				int before = sections.get();
				Awaitility.await("locks are granted again")
					.atMost(Duration.ofSeconds(20))
					.until(() -> sections.get() > before + 200);
				stop.set(true);
				for (Future<?> worker : workers) {
					worker.get(20, TimeUnit.SECONDS);
				}
				assertThat(slowest.get()).isLessThan(budget.plusMillis(750));
				this.keys.assertNoneLeft(redis);
				assertThat(node.locks().held()).isEmpty();
				assertThat(node.locks().waiting()).isEmpty();
			}
			finally {
				stop.set(true);
				threads.shutdownNow();
				assertThat(threads.awaitTermination(20, TimeUnit.SECONDS)).isTrue();
			}
			this.keys.assertNoSubscription(redis);
		}
	}

	@Test
	void hungRedisDoesNotHoldUpCallersBeyondTheirBudget() {
		try (RedisServer redis = RedisServer.start(); Node node = node(redis, "here")) {
			node.locks().acquire(ORDER).close();
			redis.pause();
			long start = System.nanoTime();
			assertThatExceptionOfType(LockStoreException.class)
				.isThrownBy(() -> node.locks().acquire(ORDER.waitTime(Duration.ofMillis(1500))));
			assertThatExceptionOfType(LockStoreException.class)
				.isThrownBy(() -> node.locks().tryAcquire(ORDER.waitTime(Duration.ZERO)));
			assertThat(PAUSES.timeWithout(start, System.nanoTime())).isLessThan(Duration.ofMillis(3500));
			redis.resume();
			// The commands that were in flight have now been executed, and their grants
			// released.
			this.keys.assertNoneLeft(redis);
			node.locks().acquire(ORDER).close();
		}
	}

	@Test
	void attemptWhoseReplyIsLostIsGivenBackLongBeforeItsLeaseEnds() {
		RedisServer redis = RedisServer.shared();
		try (TcpProxy proxy = new TcpProxy(redis.host(), redis.port());
				Node here = new Node(proxy.url("redis"), this.keys.prefix(), "here", COMMAND_TIMEOUT)) {
			here.locks().acquire(ORDER).close();
			// The lock itself may be released before the test can see it.
			List<?> before = counters(redis);
			proxy.holdReplies();
			CompletableFuture<LockLease> caller = here.locks()
				.acquireAsync(ORDER.waitTime(Duration.ofMillis(500)))
				.toCompletableFuture();
			Awaitility.await("Redis has granted it").until(() -> !counters(redis).equals(before));
			assertThatExceptionOfType(CompletionException.class)
				.isThrownBy(() -> caller.orTimeout(10, TimeUnit.SECONDS).join())
				.withCauseInstanceOf(LockStoreException.class);
			proxy.reset();
			proxy.pass();
			this.keys.assertNoneLeft(redis);
		}
	}

	private List<?> counters(RedisServer redis) {
		return this.keys.on(redis)
			.stream()
			.filter((key) -> key.endsWith(":token"))
			.map((key) -> redis.send("GET", key))
			.toList();
	}

	@Test
	void releaseWhoseReplyIsLostIsConfirmedLater() {
		RedisServer redis = RedisServer.shared();
		try (TcpProxy proxy = new TcpProxy(redis.host(), redis.port());
				Node here = new Node(proxy.url("redis"), this.keys.prefix(), "here", COMMAND_TIMEOUT)) {
			LockLease lease = here.locks().acquire(ORDER);
			proxy.holdRequests();
			lease.close();
			assertThat(this.keys.on(redis)).anyMatch((key) -> key.endsWith(":orders:42"));
			proxy.reset();
			proxy.pass();
			this.keys.assertNoneLeft(redis);
		}
	}

	@Test
	void holderThatIsCutOffIsToldBeforeTheStoreLetsGo() {
		RedisServer redis = RedisServer.shared();
		try (TcpProxy proxy = new TcpProxy(redis.host(), redis.port());
				Node here = new Node(proxy.url("redis"), this.keys.prefix(), "here", COMMAND_TIMEOUT);
				Node there = node(redis, "there")) {
			LockLease lease = here.locks().acquire(ORDER.leaseTime(Duration.ofSeconds(2)));
			AtomicReference<Long> toldAt = new AtomicReference<>();
			lease.onLost((event) -> toldAt.set(System.nanoTime()));
			proxy.holdRequests();
			LockLease next = there.locks().acquire(ORDER);
			long takenAt = System.nanoTime();
			assertThat(lease.isValid()).as("the old lease once the lock was granted to another").isFalse();
			Awaitility.await("the holder is told").until(() -> toldAt.get() != null);
			assertThat(PAUSES.timeWithout(takenAt, toldAt.get())).as("between take-over and notice")
				.isLessThan(Duration.ofMillis(500));
			assertThat(next.token()).isGreaterThan(lease.token());
			assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
			next.close();
			proxy.reset();
			proxy.pass();
		}
	}

}
