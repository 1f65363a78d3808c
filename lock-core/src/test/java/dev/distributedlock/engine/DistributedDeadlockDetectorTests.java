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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.distributedlock.Deadlock;
import dev.distributedlock.DeadlockDetection;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.PrefixedLockStore;
import dev.distributedlock.store.RenewCommand;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that deadlocks between instances are detected, without false positives. All
 * instances share a manual clock.
 */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class DistributedDeadlockDetectorTests {

	private static final LockSettings MANY = new LockSettings(LockOptions.builder().maxWaiting(0).build(), Map.of());

	private static final Duration SOON = Duration.ofSeconds(2);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final Network network = new Network();

	private final List<Deadlock> reported = new CopyOnWriteArrayList<>();

	private final List<String> heard = new CopyOnWriteArrayList<>();

	private final List<Call> calls = new ArrayList<>();

	private int instances;

	@AfterEach
	void endCalls() {
		this.calls.forEach(Call::giveUp);
		this.calls.forEach((call) -> call.held.forEach(LockLease::closeAsync));
		this.calls.clear();
	}

	@Test
	void oneCallFailsAndEveryReportNamesLocksAndInstancesButNoKey(CapturedOutput output) {
		Call first = call(instance(), lock("orders", "alice"));
		Call second = call(instance(), lock("stock", "bob"));
		first.wants(lock("stock", "bob"));
		second.wants(lock("orders", "alice"));
		this.time.advance(SOON);
		assertThat(this.reported).hasSize(1);
		this.time.advance(Duration.ofSeconds(30));
		assertThat(this.reported).hasSize(1);
		Call victim = first.instance.deadlocks().isEmpty() ? second : first;
		String fingerprint = LockKeyDisplay.FINGERPRINT.text(LockKey.of("orders", "alice"));
		String[] locks = { "'orders' (key " + fingerprint + "), held by shop-1", "'stock' (key ", "held by shop-2" };
		assertThatThrownBy(victim.wait::join).cause()
			.isInstanceOf(LockDeadlockException.class)
			.hasMessageContainingAll(locks)
			.hasMessageNotContainingAny("alice", "bob");
		assertThat(output).contains(locks).doesNotContain("alice", "bob");
		assertThat(victim.instance.deadlocks()).singleElement().satisfies((deadlock) -> {
			assertThat(deadlock.cycle()).isEqualTo(this.reported.get(0).cycle());
			assertThat(deadlock.age()).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(32));
		});
		assertThat(this.reported.get(0).cycle()).hasSize(2)
			.contains(new Deadlock.Member("orders", fingerprint, "shop-1"));
		assertThat(this.network.written.toString()).contains("orders").doesNotContain("alice", "bob");
		assertThat(((victim == first) ? second : first).wait).isNotDone();
	}

	@ParameterizedTest(name = "{0} calls on {1} instances")
	@CsvSource({ "3, 3", "4, 2", "3, 2", "12, 5", "3, 1" })
	void eachOfTwentyCyclesHasOneVictim(int length, int instances) {
		List<DefaultLockRegistry> all = IntStream.range(0, instances).mapToObj((i) -> instance()).toList();
		IntStream.range(0, 20).forEach((cycle) -> ring(all, "ring" + cycle, length));
		this.time.advance(Duration.ofSeconds(4));
		assertThat(this.reported).hasSize(20);
		this.time.advance(Duration.ofSeconds(20));
		assertThat(this.reported).extracting((deadlock) -> deadlock.cycle().get(0).name())
			.hasSize(20)
			.doesNotHaveDuplicates();
	}

	@Test
	void callerThatOnlyWaitsBehindADeadlockIsNotAVictim() {
		DefaultLockRegistry one = instance();
		DefaultLockRegistry two = instance();
		List<Call> ring = ring(List.of(one, two), "ring", 2);
		for (int i = 0; i < 300; i++) {
			call((i % 2 == 0) ? one : two, lock("own", i)).wants(lock("ring", i / 2 % 2));
		}
		this.time.advance(Duration.ofSeconds(10));
		assertThat(this.reported).hasSize(1);
		assertThat(ring).filteredOn(Call::waits).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 7, 8, 25, 40 })
	void deadlockIsDetectedQuicklyEvenIfOneCallerHasWaitedLong(int seconds) {
		Call first = call(instance(), lock("a"));
		Call second = call(instance(), lock("b"));
		first.wants(lock("b"));
		this.time.advance(Duration.ofSeconds(seconds));
		second.wants(lock("a"));
		this.time.advance(Duration.ofMillis(3500));
		assertThat(this.reported).hasSize(1);
	}

	@Test
	void callsThatRetryWithoutReleasingDeadlockAgain() {
		List<Call> ring = ring(List.of(instance(), instance()), "ring", 2);
		for (int round = 1; round <= 3; round++) {
			this.time.advance(Duration.ofSeconds(4));
			assertThat(this.reported).hasSize(round);
			int victim = ring.get(0).waits() ? 1 : 0;
			ring.get(victim).wants(lock("ring", 1 - victim));
		}
	}

	@Test
	void cyclesThroughReadersFairLocksAndOuterLocksAreDetected() {
		DefaultLockRegistry one = instance();
		DefaultLockRegistry two = instance();
		Call reader = call(one, lock("a").shared());
		call(two, lock("a").shared());
		Call writer = call(two, lock("b"));
		reader.wants(lock("b").shared());
		writer.wants(lock("a").fair(true));
		Call many = call(one, IntStream.range(0, 50).mapToObj((i) -> lock("many", i)).toArray(LockRequest[]::new));
		call(two, lock("c")).wants(lock("many", 49));
		many.wants(lock("c"));
		this.time.advance(Duration.ofSeconds(3));
		assertThat(this.reported).hasSize(2);
	}

	@Test
	void readerDoesNotWaitForAnotherReader() {
		DefaultLockRegistry one = instance();
		Call first = call(one, lock("a").permits(2));
		call(one, lock("a").permits(2));
		Call second = call(instance(), lock("b"));
		first.wants(lock("b"));
		second.wants(lock("a").permits(2));
		this.time.advance(Duration.ofSeconds(20));
		assertThat(this.reported).as("the other permit will be released").isEmpty();
	}

	@Test
	void slowStoreAndLostCommandsOnlyDelayTheResult() {
		this.network.chaos = new Random(1);
		List<DefaultLockRegistry> all = List.of(instance(), instance(), instance());
		IntStream.range(0, 10).forEach((cycle) -> ring(all, "ring" + cycle, 2 + cycle % 2));
		this.time.advance(Duration.ofMinutes(5));
		assertThat(this.reported).hasSize(10);
	}

	@Test
	void lockThatWasLostDuringTheWaitIsNotPartOfADeadlock() {
		Call first = call(instance(), lock("a"));
		Call second = call(instance(), lock("b"));
		first.wants(lock("b"));
		this.time.advance(SOON);
		this.network.losesRemovals = true;
		second.instance.revokeGrant(lock("a").key(), first.held.get(0).token());
		this.time.advance(Duration.ofMillis(1));
		assertThat(first.held.get(0).isValid()).isFalse();
		call(instance(), lock("a"));
		second.wants(lock("a"));
		this.time.advance(Duration.ofSeconds(20));
		assertThat(this.reported).isEmpty();
	}

	@Test
	void waitsThatNeverOverlapAreNotADeadlockWhateverHappensToTheirNotes() {
		for (int seed = 0; seed < Integer.getInteger("chaos.seeds", 30); seed++) {
			waitInTurns(seed);
			assertThat(this.reported).as("seed " + seed).isEmpty();
		}
	}

	@Test
	void searchThatTrustsUnconfirmedNotesIsCaught() {
		this.network.forgesConfirmations = true;
		IntStream.range(0, 10).forEach(this::waitInTurns);
		assertThat(this.reported).hasSizeGreaterThan(5);
	}

	/** The calls of a ring wait at random, but never all at the same time. */
	private void waitInTurns(int seed) {
		Random random = new Random(seed);
		this.network.chaos = random;
		List<DefaultLockRegistry> all = List.of(instance(), instance(), instance());
		int length = 2 + seed % 3;
		String name = "ring" + seed;
		List<Call> ring = IntStream.range(0, length).mapToObj((i) -> call(all.get(i % 3), lock(name, i))).toList();
		for (int step = 0; step < 40; step++) {
			this.network.losesRemovals = random.nextBoolean();
			int resting = random.nextInt(length);
			ring.get(resting).giveUp();
			IntStream.range(0, length)
				.filter((i) -> i != resting && !ring.get(i).waits())
				.forEach((i) -> ring.get(i).wants(lock(name, (i + 1) % length)));
			this.time.advance(Duration.ofMillis(random.nextInt(5000)));
		}
		endCalls();
	}

	@Test
	void notesAreNoLocks() {
		DefaultLockRegistry one = instance();
		DefaultLockRegistry prefixed = instance(new PrefixedLockStore(this.network, "shop"), DeadlockDetection.FAIL);
		for (DefaultLockRegistry instance : List.of(one, prefixed)) {
			call(instance, lock("slow"));
			IntStream.range(0, 20).forEach((i) -> call(instance, lock("own", i)).wants(lock("slow")));
		}
		this.time.advance(SOON);
		assertThat(this.registries.store.size()).as("with notes").isEqualTo(82);
		for (int limit : List.of(1, 20, 21, 22, 42, 1000)) {
			assertThat(stored(prefixed, limit)).hasSize(Math.min(limit, 21)).noneMatch((key) -> key.contains("wait"));
			assertThat(stored(one, limit)).hasSize(Math.min(limit, 42)).noneMatch((key) -> key.contains("wait"));
		}
		assertThat(one.held()).hasSize(21);
		assertThat(one.findHolder(this.network.written.get(0).key())).isEmpty();
		assertThat(this.heard).containsOnly("slow", "own");
	}

	private static List<String> stored(DefaultLockRegistry instance, int limit) {
		return instance.stored(null, limit).stream().map(StoredLock::key).map(LockKey::value).toList();
	}

	@Test
	void notesAreRemovedAtShutdown() {
		DefaultLockRegistry one = instance();
		call(instance(), lock("slow"));
		Call call = call(one, lock("own")).wants(lock("slow"));
		this.time.advance(SOON);
		call.held.get(0).close();
		one.close();
		assertThat(this.registries.store.size()).isOne();
	}

	@Test
	void nothingIsSentWithoutALockForAShortWaitOrInReportMode() {
		call(instance(), lock("slow"));
		call(instance()).wants(lock("slow"));
		call(instance(this.network, DeadlockDetection.REPORT), lock("a")).wants(lock("slow"));
		Call brief = call(instance(), lock("b")).wants(lock("slow"));
		this.time.advance(Duration.ofMillis(990));
		brief.giveUp();
		this.time.advance(Duration.ofSeconds(30));
		assertThat(this.network.forNotes).hasValue(0);
	}

	/** Prints the numbers of decision 18. */
	@ParameterizedTest(name = "{0} callers wait for {1} locks for {2}s")
	@CsvSource({ "20, 20, 3", "20, 20, 10", "20, 20, 60", "20, 1, 10" })
	void longWaitCostsTwoWritesAndAnOccasionalRead(int callers, int locks, int seconds) {
		DefaultLockRegistry holder = instance();
		DefaultLockRegistry waiting = instance();
		IntStream.range(0, locks).forEach((i) -> call(holder, lock("slow", i)));
		IntStream.range(0, callers).forEach((i) -> call(waiting, lock("own", i)).wants(lock("slow", i % locks)));
		this.time.advance(Duration.ofSeconds(seconds));
		endCalls();
		this.time.advance(SOON);
		System.out.printf("%d callers, %d locks, %ds: %s commands for notes, %s others%n", callers, locks, seconds,
				this.network.forNotes, this.network.others);
		assertThat(this.network.written).hasSize(callers);
		assertThat(this.network.renewals).as("one batch every five seconds").hasValue((seconds - 1) / 5);
		assertThat(this.network.forNotes.get())
			.isLessThanOrEqualTo(2 * callers + locks * (3 + seconds * 10 / 16) + this.network.renewals.get());
	}

	@Test
	void unresponsiveStoreGetsALimitedNumberOfCommands() {
		DefaultLockRegistry one = instance();
		call(instance(), lock("slow"));
		IntStream.range(0, 300).forEach((i) -> call(one, lock("own", i)).wants(lock("slow")));
		this.network.silent = true;
		this.time.advance(Duration.ofMillis(2900));
		assertThat(this.network.forNotes).hasValue(64);
	}

	@ParameterizedTest
	@ValueSource(strings = { "orders", "two words 3", "订单" })
	void noteSurvivesAnyNameAndTruncation(String name) {
		WaitForEdge note = new WaitForEdge("id-1", true, false, "digest",
				new Deadlock.Member(name, "sha256/01", "pod 1"));
		assertThat(WaitForEdge.parse(note.text())).isEqualTo(note);
		assertThat(WaitForEdge.parse(note.text().substring(0, note.text().length() - 6))).extracting("wanted")
			.isEqualTo("digest");
		assertThat(WaitForEdge.parse("another format")).isNull();
	}

	private DefaultLockRegistry instance() {
		return instance(this.network, DeadlockDetection.FAIL);
	}

	private DefaultLockRegistry instance(LockStore store, DeadlockDetection mode) {
		return this.registries.create(store,
				(builder) -> builder.instance("shop-" + ++this.instances)
					.settings(MANY)
					.deadlockDetection(mode)
					.listener(new LockListener() {

						@Override
						public void deadlocked(LockRequest request, Deadlock deadlock) {
							DistributedDeadlockDetectorTests.this.reported.add(deadlock);
						}

						@Override
						public void acquired(LockLease lease, Duration waited) {
							DistributedDeadlockDetectorTests.this.heard.add(lease.name());
						}

					}));
	}

	private static LockRequest lock(String name, Object... key) {
		return LockRequest.of(name, key);
	}

	private Call call(DefaultLockRegistry instance, LockRequest... held) {
		List<LockLease> leases = new ArrayList<>();
		for (LockRequest request : held) {
			leases.add(instance.acquire(request).detach());
		}
		Call call = new Call(instance, leases);
		this.calls.add(call);
		return call;
	}

	private List<Call> ring(List<DefaultLockRegistry> instances, String name, int length) {
		List<Call> ring = IntStream.range(0, length)
			.mapToObj((i) -> call(instances.get(i % instances.size()), lock(name, i)))
			.toList();
		IntStream.range(0, length).forEach((i) -> ring.get(i).wants(lock(name, (i + 1) % length)));
		return ring;
	}

	/** A call of an instance that holds locks, and may wait for another one. */
	private static final class Call {

		private final DefaultLockRegistry instance;

		private final List<LockLease> held;

		private CompletableFuture<LockLease> wait = CompletableFuture.failedFuture(new IllegalStateException());

		private @Nullable Waiter waiter;

		Call(DefaultLockRegistry instance, List<LockLease> held) {
			this.instance = instance;
			this.held = held;
		}

		Call wants(LockRequest request) {
			LockRequest patient = request.waitTime(Duration.ofMinutes(8));
			this.wait = Registries.acquireHolding(this.instance, patient, this.held);
			this.waiter = this.instance.engine()
				.locks()
				.waiters()
				.stream()
				.filter((candidate) -> candidate.call.request() == patient)
				.findAny()
				.orElseThrow();
			return this;
		}

		/** Asks the engine, because the future completes later on another thread. */
		boolean waits() {
			return this.waiter != null && this.waiter.isInLine();
		}

		void giveUp() {
			if (!this.wait.cancel(true)) {
				var ignored = this.wait.thenAccept(LockLease::closeAsync);
			}
		}

	}

	/** Counts commands, and injects faults into those for notes. */
	private final class Network extends DelegatingLockStore {

		private final List<AcquireCommand> written = new CopyOnWriteArrayList<>();

		private final AtomicInteger forNotes = new AtomicInteger();

		private final AtomicInteger others = new AtomicInteger();

		private final AtomicInteger renewals = new AtomicInteger();

		/** Delays and loses requests and responses. */
		private @Nullable Random chaos;

		private boolean silent;

		private boolean losesRemovals;

		private boolean forgesConfirmations;

		Network() {
			super(DistributedDeadlockDetectorTests.this.registries.store);
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			if (WaitForGraph.isNote(command.key())) {
				this.written.add(command);
			}
			return send(command.key(), () -> super.acquire(command));
		}

		@Override
		public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			return send(key, () -> super.renew(key, owner, token, lease));
		}

		@Override
		public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
			boolean notes = WaitForGraph.isNote(commands.get(0).key());
			(notes ? this.forNotes : this.others).incrementAndGet();
			this.renewals.addAndGet(notes ? 1 : 0);
			return super.renewAll(commands);
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return (this.losesRemovals && WaitForGraph.isNote(key)) ? new CompletableFuture<>()
					: send(key, () -> super.release(key, owner, token));
		}

		@Override
		public CompletionStage<Optional<LockHolder>> holder(LockKey key) {
			return send(key, () -> super.holder(key)).thenApply((holder) -> this.forgesConfirmations
					? holder.or(() -> Optional.of(new LockHolder("forged", 1, null, null))) : holder);
		}

		private <T> CompletionStage<T> send(LockKey key, Supplier<CompletionStage<T>> command) {
			boolean note = WaitForGraph.isNote(key);
			(note ? this.forNotes : this.others).incrementAndGet();
			if (!note || (this.chaos == null && !this.silent)) {
				return command.get();
			}
			return travel().thenCompose((arrived) -> command.get())
				.thenCompose((result) -> travel().thenApply((arrived) -> result));
		}

		private CompletionStage<Boolean> travel() {
			CompletableFuture<Boolean> arrival = new CompletableFuture<>();
			Random random = this.chaos;
			if (random != null && random.nextInt(20) > 0) {
				long millis = random.nextInt((random.nextInt(20) > 0) ? 300 : 15_000);
				DistributedDeadlockDetectorTests.this.time.after(Duration.ofMillis(millis).toNanos(),
						() -> arrival.complete(true));
			}
			return arrival;
		}

	}

}
