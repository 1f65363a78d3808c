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
package dev.distributedlock.leader;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.UndeclaredFailure;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.LeaseAccess;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for elections with three instances on one store.
 */
@Tag("merge")
class LeaderElectionTests {

	private final InMemoryLockStore memory = new InMemoryLockStore();

	private final List<LeadershipEvent> events = new CopyOnWriteArrayList<>();

	private final List<DefaultLockRegistry> registries = IntStream.range(0, 3).mapToObj((i) -> registry()).toList();

	private final List<LeaderElection> elections = this.registries.stream()
		.map((registry) -> new LeaderElection(registry, "feed").onChange(this.events::add))
		.toList();

	private DefaultLockRegistry registry() {
		LockOptions soon = LockOptions.builder().leaseTime(Duration.ofSeconds(15)).build();
		return DefaultLockRegistry.builder(this.memory).settings(new LockSettings(soon, Map.of())).build();
	}

	@AfterEach
	void close() {
		this.elections.forEach(LeaderElection::close);
		// A lock that was granted while its election was closed is released in the
		// background.
		Awaitility.await("no locks").until(() -> this.memory.size() == 0);
		this.registries.forEach(DefaultLockRegistry::close);
	}

	private LeaderElection leader() {
		this.elections.forEach(LeaderElection::start);
		// Listeners hear of it a moment later, and not at all if it is closed before.
		Awaitility.await("a leader").until(() -> leaders().size() == 1 && !this.events.isEmpty());
		return leaders().get(0);
	}

	private List<LeaderElection> leaders() {
		return this.elections.stream().filter(LeaderElection::isLeader).toList();
	}

	@Test
	void oneLeadsAndAnotherOneFollowsWhenItIsClosed() {
		LeaderElection first = leader();
		long term = first.term().orElseThrow();
		first.close();
		assertThat(first.isLeader()).isFalse();
		Awaitility.await("the next leader").until(() -> leaders().size() == 1);
		long next = leaders().get(0).term().orElseThrow();
		assertThat(next).isGreaterThan(term);
		Awaitility.await("events").until(() -> this.events.size() == 3);
		assertThat(this.events).containsExactly(new LeadershipEvent("feed", term, true),
				new LeadershipEvent("feed", term, false), new LeadershipEvent("feed", next, true));
	}

	@Test
	void listenerAddedWhileThisInstanceLeadsIsNotified() {
		LeaderElection first = leader();
		List<Boolean> told = new CopyOnWriteArrayList<>();
		first.onChange((event) -> told.add(event.leads()));
		Awaitility.await("the beginning").until(() -> told.equals(List.of(true)));
		first.close();
		assertThat(told).containsExactly(true, false);
	}

	/** Otherwise, both would run the same method at each deployment. */
	@Test
	void nextLeaderBeginsWhenTheCallsOfTheFormerOneHaveEnded() {
		LeaderElection first = leader();
		LockContext.Scope call = first.attach().orElseThrow();
		LockLease lease = LockContext.current();
		CompletableFuture<Void> closed = CompletableFuture.runAsync(first::close);
		Awaitility.await("no leader")
			.during(Duration.ofMillis(300))
			.atMost(Duration.ofSeconds(5))
			.until(() -> !closed.isDone() && lease.isValid());
		assertThat(leaders()).isEmpty();
		assertThat(this.events).last().extracting(LeadershipEvent::leads).isEqualTo(false);
		call.close();
		assertThat(closed).succeedsWithin(Duration.ofSeconds(5));
		Awaitility.await("the next leader").until(() -> leaders().size() == 1);
	}

	@Test
	void leaderThatLosesItsLockIsNotifiedAndRejoinsTheElection() {
		LeaderElection first = leader();
		long term = first.term().orElseThrow();
		this.memory.clear();
		Awaitility.await("the end of the term")
			.atMost(Duration.ofSeconds(30))
			.until(() -> this.events.contains(new LeadershipEvent("feed", term, false)));
		Awaitility.await("a leader").until(() -> leaders().size() == 1);
		assertThat(leaders().get(0).term().orElseThrow()).isGreaterThan(term);
		this.elections.stream().filter((election) -> election != first).forEach(LeaderElection::close);
		Awaitility.await("the first one leads again").until(first::isLeader);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void listenerThatHasDoneTheWorkMayCloseTheRegistry(CapturedOutput output) {
		DefaultLockRegistry registry = DefaultLockRegistry.builder(this.memory)
			.shutdownTimeout(Duration.ofMinutes(10))
			.build();
		CompletableFuture<Void> closed = new CompletableFuture<>();
		LeaderElection election = new LeaderElection(registry, "import").onChange((event) -> {
			registry.close();
			closed.complete(null);
		});
		election.start();
		assertThat(closed).succeedsWithin(Duration.ofSeconds(20));
		election.close();
		assertThat(output).doesNotContain("WARN");
	}

	@Test
	void workOfTheLeaderEndsBeforeTheNextOneBegins() {
		LeaderElection first = leader();
		CompletableFuture<Void> begun = new CompletableFuture<>();
		CompletableFuture<Boolean> stillLocked = new CompletableFuture<>();
		first.onChange((event) -> {
			if (event.leads()) {
				begun.complete(null);
			}
			else {
				stillLocked.complete(holder());
			}
		});
		assertThat(begun).succeedsWithin(Duration.ofSeconds(10));
		first.close();
		assertThat(stillLocked).isCompletedWithValue(true);
	}

	private boolean holder() {
		LockStore store = this.memory;
		return store.holder(LockKey.of("feed")).toCompletableFuture().join().isPresent();
	}

	@Test
	void threadOfTheLeaderHasTheTermAsItsToken() {
		LeaderElection first = leader();
		try (LockContext.Scope scope = first.attach().orElseThrow()) {
			assertThat(CallContext.isBlockingCall(scope)).isFalse();
			assertThat(LockContext.current().token()).isEqualTo(first.term().orElseThrow());
		}
		assertThat(LockContext.find()).isEmpty();
		first.close();
		assertThat(first.attach()).isEmpty();
	}

	@Test
	void workThatOutlivesTheTermHasLostItsLock() {
		LeaderElection first = leader();
		try (LockContext.Scope scope = first.attach().orElseThrow()) {
			LockLease lease = LockContext.current();
			lease.ensureValid();
			assertThat(Call.blocking().access(lease.key()).shared()).isNotEmpty()
				.allMatch(LeaseAccess.Shared::failsIfLost);
			first.close();
			assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::ensureValid)
				.withMessageContaining("no longer leads 'feed'");
		}
	}

	@Test
	void workThatOutlivesTheTermIsNotifiedOfTheLoss() {
		LeaderElection first = leader();
		CompletableFuture<LockLostEvent> before = new CompletableFuture<>();
		CompletableFuture<LockLostEvent> after = new CompletableFuture<>();
		try (LockContext.Scope scope = first.attach().orElseThrow()) {
			LockLease lease = LockContext.current();
			lease.onLost(before::complete);
			first.close();
			lease.onLost(after::complete);
		}
		for (CompletableFuture<LockLostEvent> loss : List.of(before, after)) {
			assertThat(loss).succeedsWithin(Duration.ofSeconds(10))
				.extracting(LockLostEvent::reason)
				.isEqualTo(LockLostEvent.Reason.SHUTDOWN);
		}
	}

	@Test
	void nextOneLeadsAfterTheWorkForWhichTheLockIsHeld() {
		LeaderElection first = leader();
		LockLease work;
		try (LockContext.Scope scope = first.attach().orElseThrow()) {
			work = this.registries.get(this.elections.indexOf(first)).acquire(LockRequest.of("feed")).detach();
		}
		first.close();
		assertThat(first.isLeader()).isFalse();
		assertThat(holder()).isTrue();
		assertThat(leaders()).isEmpty();
		work.close();
		Awaitility.await("the next leader").until(() -> leaders().size() == 1);
	}

	@Test
	void leaderReentersTheLockOfItsElection() {
		LeaderElection first = leader();
		LockRegistry registry = this.registries.get(this.elections.indexOf(first));
		try (LockContext.Scope scope = first.attach().orElseThrow();
				LockLease nested = registry.acquire(LockRequest.of("feed").waitTime(Duration.ZERO))) {
			assertThat(nested.token()).isEqualTo(first.term().orElseThrow());
		}
		assertThat(first.isLeader()).isTrue();
	}

	@Test
	void leadershipThatEndedDuringAPauseIsNotAnnounced() {
		LockRequest brief = LockRequest.of("paused").leaseTime(Duration.ofMillis(50)).renew(false);
		LockLease expired = this.registries.get(0).acquire(brief).detach();
		Awaitility.await("the end of the lease").until(() -> !expired.isValid());
		AtomicInteger calls = new AtomicInteger();
		LockRegistry paused = (LockRegistry) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { LockRegistry.class }, (proxy, method, arguments) -> {
					if (calls.getAndIncrement() == 0) {
						return CompletableFuture.completedFuture(expired);
					}
					return method.invoke(this.registries.get(0), arguments);
				});
		try (LeaderElection election = new LeaderElection(paused, "paused").onChange(this.events::add)) {
			election.start();
			Awaitility.await("leadership").until(() -> election.isLeader() && !this.events.isEmpty());
			long term = election.term().orElseThrow();
			assertThat(this.events).containsExactly(new LeadershipEvent("paused", term, true));
		}
	}

	@Test
	void electionLeadsOnlyBetweenItsStartAndItsEnd() {
		LeaderElection election = this.elections.get(0);
		assertThat(election.isLeader()).isFalse();
		election.close();
		for (int i = 1; i <= 2; i++) {
			election.start();
			Awaitility.await("leadership").until(election::isLeader);
			int events = 2 * i;
			Awaitility.await("an event").until(() -> this.events.size() == events - 1);
			election.close();
			assertThat(election.term()).isEmpty();
			assertThat(this.events).hasSize(events);
		}
		assertThat(this.events).extracting(LeadershipEvent::leads).containsExactly(true, false, true, false);
	}

	@Test
	void leaderIsNotifiedOfItsLossWhileAListenerIsRunning() {
		LeaderElection election = this.elections.get(0);
		CompletableFuture<LockLostEvent> loss = new CompletableFuture<>();
		CompletableFuture<Void> work = new CompletableFuture<>();
		election.onChange((event) -> work.join());
		election.start();
		Awaitility.await("leadership").until(() -> !this.events.isEmpty());
		long term = election.term().orElseThrow();
		try (LockContext.Scope scope = election.attach().orElseThrow()) {
			LockContext.current().onLost(loss::complete);
		}
		this.registries.get(0).revokeGrant(LockKey.of("feed"), term);
		assertThat(loss).succeedsWithin(Duration.ofSeconds(30)).extracting(LockLostEvent::token).isEqualTo(term);
		assertThat(election.isLeader()).isFalse();
		assertThat(this.events).containsExactly(new LeadershipEvent("feed", term, true));
		work.complete(null);
		Awaitility.await("the next term").until(election::isLeader);
	}

	@Test
	@Tag("proof")
	@ExtendWith(OutputCaptureExtension.class)
	void listenerThatNeverReturnsDoesNotBlockTheNextLeader(CapturedOutput output) {
		LeaderElection election = this.elections.get(0);
		CompletableFuture<Void> work = new CompletableFuture<>();
		election.onChange((event) -> work.join());
		election.start();
		Awaitility.await("leadership").until(() -> !this.events.isEmpty());
		election.close();
		LeaderElection next = this.elections.get(1);
		next.start();
		Awaitility.await("the next leader").until(next::isLeader);
		assertThat(output).containsOnlyOnce("is still running 10 s after the end");
		work.complete(null);
	}

	@Test
	void listenerFailuresDoNotKeepOthersFromLeading() {
		LeaderElection first = leader();
		first.onChange((event) -> {
			throw new NoClassDefFoundError("planned by test");
		});
		first.onChange((event) -> UndeclaredFailure.occurs());
		first.close();
		Awaitility.await("the next leader").until(() -> leaders().size() == 1);
	}

	@Test
	void listenerThatWorksWhileItLeadsEndsWhenTheElectionIsClosed() {
		LeaderElection election = this.elections.get(0);
		CompletableFuture<Void> begun = new CompletableFuture<>();
		CompletableFuture<Void> ended = new CompletableFuture<>();
		election.onChange((event) -> {
			begun.complete(null);
			while (election.isLeader()) {
				LockSupport.parkNanos(1_000_000);
			}
			ended.complete(null);
		});
		election.start();
		assertThat(begun).succeedsWithin(Duration.ofSeconds(30));
		election.close();
		assertThat(ended).isDone();
	}

	@Test
	void interruptEndsTheWaitForAListenerAndItsLock() {
		LeaderElection election = this.elections.get(0);
		CompletableFuture<Void> begun = new CompletableFuture<>();
		CompletableFuture<LockLostEvent> loss = new CompletableFuture<>();
		CompletableFuture<Void> work = new CompletableFuture<>();
		election.onChange((event) -> {
			if (event.leads()) {
				LockContext.current().onLost(loss::complete);
			}
			begun.complete(null);
			work.join();
		});
		election.start();
		assertThat(begun).succeedsWithin(Duration.ofSeconds(30));
		Thread.currentThread().interrupt();
		election.close();
		assertThat(Thread.interrupted()).isTrue();
		Awaitility.await("the release").until(() -> !holder());
		assertThat(loss).succeedsWithin(Duration.ofSeconds(30));
		long start = System.nanoTime();
		election.close();
		Duration second = Duration.ofNanos(System.nanoTime() - start);
		work.complete(null);
		assertThat(second).isLessThan(Duration.ofSeconds(9));
	}

	@Test
	void listenerThatHasClosedTheElectionIsAwaited() {
		LeaderElection election = this.elections.get(0);
		Thread stopping = Thread.currentThread();
		CompletableFuture<Void> closed = new CompletableFuture<>();
		AtomicBoolean calling = new AtomicBoolean();
		CompletableFuture<Void> ended = new CompletableFuture<>();
		election.onChange((event) -> {
			election.close();
			closed.complete(null);
			while (!calling.get() || stopping.getState() != Thread.State.TIMED_WAITING) {
				LockSupport.parkNanos(1_000_000);
			}
			ended.complete(null);
		});
		election.start();
		assertThat(closed).succeedsWithin(Duration.ofSeconds(30));
		calling.set(true);
		election.close();
		assertThat(ended).isDone();
	}

	@Test
	void listenerThatClosesTheElectionDoesNotWaitForItself() {
		LeaderElection first = leader();
		CompletableFuture<Duration> closed = new CompletableFuture<>();
		first.onChange((event) -> {
			long start = System.nanoTime();
			first.close();
			closed.complete(Duration.ofNanos(System.nanoTime() - start));
		});
		this.memory.clear();
		assertThat(closed).succeedsWithin(Duration.ofMinutes(1))
			.satisfies((time) -> assertThat(time).isLessThan(Duration.ofSeconds(9)));
	}

	@Test
	void listenerThatClosesAndRestartsTheElectionStepsDown() {
		LeaderElection first = leader();
		first.onChange((event) -> {
			if (event.leads()) {
				first.close();
				first.start();
			}
		});
		awaitSuccessorOf(first);
	}

	@Test
	void listenerThatClosesTheElectionStepsDownEvenIfItNeverReturns() {
		LeaderElection first = leader();
		CompletableFuture<Void> work = new CompletableFuture<>();
		first.onChange((event) -> {
			first.close();
			work.join();
		});
		try {
			awaitSuccessorOf(first);
		}
		finally {
			work.complete(null);
		}
	}

	private void awaitSuccessorOf(LeaderElection former) {
		Awaitility.await("the next leader")
			.atMost(Duration.ofSeconds(30))
			.until(() -> leaders().stream().anyMatch((election) -> election != former));
	}

	/** Its lease outlasts a pause of this JVM, and the test must outlast the lease. */
	@Test
	@Tag("proof")
	void criticalSectionDefaultsDoNotEndLeadership() {
		LockOptions defaults = LockOptions.builder()
			.leaseTime(Duration.ofSeconds(9))
			.renew(false)
			.maxHold(Duration.ofMinutes(1))
			.holdAtLeast(Duration.ofMinutes(1))
			.build();
		DefaultLockRegistry registry = DefaultLockRegistry.builder(this.memory)
			.settings(new LockSettings(defaults, Map.of()))
			.build();
		try (LeaderElection election = new LeaderElection(registry, "other").onChange(this.events::add)) {
			election.start();
			Awaitility.await("leadership").until(election::isLeader);
			Awaitility.await("more than the longest hold")
				.atMost(Duration.ofSeconds(30))
				.during(Duration.ofSeconds(10))
				.until(() -> this.events.size() == 1);
		}
		Awaitility.await("the next leader need not wait").until(() -> this.memory.size() == 0);
		registry.close();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void instanceThatOnlyWaitsForItsTurnReportsNoFailure(CapturedOutput output) {
		leader();
		AtomicInteger waits = new AtomicInteger();
		// An attempt that the store has not answered in this time has failed.
		LockOptions brief = LockOptions.builder().waitTime(Duration.ofMillis(500)).build();
		DefaultLockRegistry registry = DefaultLockRegistry.builder(this.memory)
			.settings(new LockSettings(LockOptions.NONE, Map.of("feed", brief)))
			.listener(new LockListener() {

				@Override
				public void notAcquired(LockRequest request, DistributedLockException failure, Duration waited) {
					waits.incrementAndGet();
				}

			})
			.build();
		try (LeaderElection election = new LeaderElection(registry, "feed")) {
			election.start();
			Awaitility.await("another attempt").until(() -> waits.get() > 1);
		}
		registry.close();
		assertThat(output).doesNotContain("cannot take part");
	}

	@Test
	void instanceWhoseStoreCannotBeCreatedYetTakesPartLater() {
		AtomicInteger calls = new AtomicInteger();
		LockRegistry late = (LockRegistry) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { LockRegistry.class }, (proxy, method, arguments) -> {
					if (calls.getAndIncrement() == 0) {
						throw new IllegalStateException("planned by test");
					}
					return method.invoke(this.registries.get(0), arguments);
				});
		try (LeaderElection election = new LeaderElection(late, "late")) {
			election.start();
			Awaitility.await("leadership").until(election::isLeader);
		}
	}

}
