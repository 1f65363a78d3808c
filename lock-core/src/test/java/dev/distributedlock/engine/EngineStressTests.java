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
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The real engine on three nodes with several threads each, and a store whose connection
 * loses, delays and duplicates messages. There are readers, writers and permits, random
 * timeouts and interrupts. Each holder checks the guarantees at the resource. The checker
 * itself is tested with stores that have one planted bug each.
 */
@Tag("merge")
class EngineStressTests {

	private static final int KEYS = 3;

	private static final int NODES = 3;

	private static final int THREADS_PER_NODE = 4;

	/** The bug in the store. */
	enum Bug {

		NONE, RELEASE_WITHOUT_OWNER_CHECK, TOKEN_REPEATED, GRANTS_ALTHOUGH_HELD, ONE_HOLDER_TOO_MANY

	}

	@Test
	void noTwoValidHoldersAndRisingTokensAndNothingLeft() throws Exception {
		long seed = Long.getLong("stress.seed", System.nanoTime());
		long millis = Long.getLong("stress.millis", 4000);
		try (Run run = new Run(seed, Bug.NONE)) {
			run.forAtMost(Duration.ofMillis(millis));
			assertThat(run.violations).as("seed " + seed).isEmpty();
			assertThat(run.sections.get()).as("sections run, seed " + seed).isGreaterThan(100);
			run.assertNothingLeft();
		}
	}

	@ParameterizedTest
	@EnumSource(value = Bug.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
	void plantedBugIsFound(Bug bug) throws Exception {
		try (Run run = new Run(7, bug)) {
			run.forAtMost(Duration.ofSeconds(20));
			assertThat(run.violations).as("what the checker says of a store with the bug " + bug).isNotEmpty();
		}
	}

	/** A run of all nodes against one store. */
	private static final class Run implements AutoCloseable {

		private final ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();

		private final AtomicInteger sections = new AtomicInteger();

		private final List<Set<Inside>> inside = IntStream.range(0, KEYS)
			.<Set<Inside>>mapToObj((i) -> ConcurrentHashMap.newKeySet())
			.toList();

		private final List<AtomicLong> lastToken = tokens();

		private final List<AtomicLong> lastTokenAlone = tokens();

		private final AtomicBoolean stop = new AtomicBoolean();

		private final InMemoryLockStore store = new InMemoryLockStore();

		private final Map<LockKey, String> owners = new ConcurrentHashMap<>();

		private final List<DefaultLockRegistry> nodes = new ArrayList<>();

		private final List<Chaos> lines = new ArrayList<>();

		private final long seed;

		private final boolean shared;

		Run(long seed, Bug bug) {
			this.seed = seed;
			this.shared = bug == Bug.NONE || bug == Bug.ONE_HOLDER_TOO_MANY;
			Random options = new Random(seed);
			for (int i = 0; i < NODES; i++) {
				Chaos line = new Chaos(this.store, this.owners, bug, seed + i);
				this.lines.add(line);
				this.nodes.add(DefaultLockRegistry.builder(line)
					.instance("node-" + i)
					.commandTimeout(Duration.ofMillis(250))
					.shutdownTimeout(Duration.ofSeconds(1))
					.asynchronousRelease(options.nextBoolean())
					.build());
			}
		}

		void forAtMost(Duration duration) throws Exception {
			try (var threads = new Threads(NODES * THREADS_PER_NODE)) {
				List<Future<?>> workers = new ArrayList<>();
				List<Thread> interruptible = new ArrayList<>();
				for (int i = 0; i < NODES * THREADS_PER_NODE; i++) {
					int number = i;
					workers.add(threads.run(() -> work(number), interruptible));
				}
				Random random = new Random(this.seed);
				long end = System.nanoTime() + duration.toNanos();
				while (end - System.nanoTime() > 0 && this.violations.isEmpty()) {
					LockSupport.parkNanos(random.nextInt(2_000_000));
					synchronized (interruptible) {
						if (!interruptible.isEmpty()) {
							interruptible.get(random.nextInt(interruptible.size())).interrupt();
						}
					}
				}
				this.stop.set(true);
				for (Future<?> worker : workers) {
					worker.get(20, TimeUnit.SECONDS);
				}
			}
		}

		private void work(int number) {
			Random random = new Random(this.seed * 31 + number);
			DefaultLockRegistry node = this.nodes.get(number % NODES);
			while (!this.stop.get()) {
				int key = random.nextInt(KEYS);
				LockRequest request = LockRequest.of("stress", key)
					.waitTime(Duration.ofMillis(random.nextInt(4) * 25L))
					.leaseTime(Duration.ofMillis(60 + random.nextInt(100)))
					.renew(random.nextBoolean());
				// Exclusive locks only if the bug requires it: shared locks would not
				// conflict.
				int mode = (this.shared) ? random.nextInt(4) : 0;
				request = (mode == 1) ? request.shared() : (mode == 2) ? request.permits(2) : request;
				request = (this.shared && random.nextBoolean()) ? request.fair(true) : request;
				try (LockLease lease = node.acquire(request)) {
					section(key, lease, request.maxHolders(), random);
				}
				catch (LockInterruptedException ex) {
					if (!Thread.interrupted()) {
						this.violations.add("interrupt flag lost");
					}
				}
				catch (DistributedLockException ex) {
					// Busy, store failure, or lost: all are allowed, but none may break
					// the rules.
				}
			}
		}

		private void section(int key, LockLease lease, int maxHolders, Random random) {
			this.sections.incrementAndGet();
			Inside mine = new Inside(lease, maxHolders);
			this.inside.get(key).add(mine);
			List<Inside> valid = this.inside.get(key).stream().filter(Inside::isValid).toList();
			// The order matters: all of these were valid at the moment between the two
			// checks.
			List<Inside> together = valid.stream().filter(Inside::isValid).toList();
			int limit = together.stream().mapToInt(Inside::maxHolders).min().orElse(Integer.MAX_VALUE);
			if (together.size() > limit) {
				this.violations.add("together inside of key " + key + ": " + together);
			}
			long last = this.lastToken.get(key).getAndAccumulate(lease.token(), Math::max);
			AtomicLong alone = this.lastTokenAlone.get(key);
			long lastAlone = (maxHolders == 1) ? alone.getAndAccumulate(lease.token(), Math::max) : alone.get();
			// A holder that pauses for longer than its lease may come after the next one.
			if (((maxHolders == 1) ? last : lastAlone) >= lease.token() && lease.isValid()) {
				this.violations.add("token " + lease.token() + " after " + last + " for key " + key);
			}
			LockSupport.parkNanos(random.nextInt(3_000_000));
			this.inside.get(key).remove(mine);
		}

		private static List<AtomicLong> tokens() {
			return IntStream.range(0, KEYS).mapToObj((i) -> new AtomicLong()).toList();
		}

		void assertNothingLeft() {
			this.lines.forEach(Chaos::heal);
			Awaitility.await("what was given up is given back").atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
				assertThat(this.store.size()).as("locks in the store").isZero();
				for (DefaultLockRegistry node : this.nodes) {
					assertThat(Diagnostics.of(node)).isEqualTo(Diagnostics.IDLE);
				}
			});
		}

		@Override
		public void close() {
			this.lines.forEach(Chaos::heal);
			this.nodes.forEach(DefaultLockRegistry::close);
			this.lines.forEach(Chaos::close);
		}

	}

	/** A holder within its section. */
	private record Inside(LockLease lease, int maxHolders) {

		boolean isValid() {
			return this.lease.isValid();
		}

	}

	/** Threads that can be interrupted individually. */
	private static final class Threads implements AutoCloseable {

		private final ExecutorService executor;

		Threads(int size) {
			this.executor = Executors.newFixedThreadPool(size);
		}

		Future<?> run(Runnable task, List<Thread> interruptible) {
			return this.executor.submit(() -> {
				synchronized (interruptible) {
					interruptible.add(Thread.currentThread());
				}
				try {
					task.run();
				}
				finally {
					synchronized (interruptible) {
						interruptible.remove(Thread.currentThread());
					}
					Thread.interrupted();
				}
			});
		}

		@Override
		public void close() {
			this.executor.shutdownNow();
		}

	}

	/** A connection to the store that loses, delays and reorders messages. */
	private static final class Chaos implements LockStore {

		private final InMemoryLockStore store;

		private final Bug bug;

		private final Random random;

		private final ScheduledExecutorService network = Executors.newScheduledThreadPool(2);

		private final AtomicInteger late = new AtomicInteger();

		private volatile boolean healed;

		/**
		 * The latest owners seen on any connection, for the store that does not check
		 * owners.
		 */
		private final Map<LockKey, String> owners;

		Chaos(InMemoryLockStore store, Map<LockKey, String> owners, Bug bug, long seed) {
			this.store = store;
			this.owners = owners;
			this.bug = bug;
			this.random = new Random(seed);
		}

		void heal() {
			this.healed = true;
		}

		@Override
		public void close() {
			this.network.shutdownNow();
		}

		@Override
		public String name() {
			return "chaos";
		}

		@Override
		public StoreTraits traits() {
			return this.store.traits();
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			return send(() -> this.store.acquire(generous(command))).thenApply((result) -> spoilt(command, result));
		}

		private AcquireCommand generous(AcquireCommand command) {
			return (this.bug == Bug.ONE_HOLDER_TOO_MANY && command.maxHolders() == 2)
					? new AcquireCommand(command.key(), command.owner(), command.instance(), command.lease(),
							command.waiting(), command.tokens(), 3)
					: command;
		}

		private AcquireResult spoilt(AcquireCommand command, AcquireResult result) {
			if (result instanceof AcquireResult.Acquired) {
				this.owners.put(command.key(), command.owner());
			}
			if (this.bug == Bug.GRANTS_ALTHOUGH_HELD && result instanceof AcquireResult.Denied denied) {
				return new AcquireResult.Acquired(denied.holder().token() + 1, denied.holder().token() + 1);
			}
			if (this.bug == Bug.TOKEN_REPEATED && result instanceof AcquireResult.Acquired acquired) {
				return new AcquireResult.Acquired(acquired.token() / 100_000 * 100_000, acquired.lastToken());
			}
			return result;
		}

		@Override
		public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
			return send(() -> this.store.exchange(releasing(next.key(), previous), grant(token), next))
				.thenApply((exchange) -> new Exchange(exchange.released(), spoilt(next, exchange.next())));
		}

		@Override
		public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			return send(() -> this.store.renew(key, owner, token, lease));
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return send(() -> this.store.release(key, releasing(key, owner), grant(token)));
		}

		private long grant(long token) {
			return (this.bug == Bug.RELEASE_WITHOUT_OWNER_CHECK) ? ANY_GRANT : token;
		}

		private String releasing(LockKey key, String owner) {
			return (this.bug == Bug.RELEASE_WITHOUT_OWNER_CHECK) ? this.owners.getOrDefault(key, owner) : owner;
		}

		@Override
		public Subscription subscribe(StoreListener listener) {
			return this.store.subscribe(new StoreListener() {

				@Override
				public void granted(Grant grant) {
					Chaos.this.owners.put(grant.key(), grant.owner());
					int chance = chance();
					if (chance > 15) {
						after(delay(), () -> listener.granted(grant));
					}
					else if (chance > 7) {
						// So late that the grant may have ended.
						after(delay() * 200, () -> listener.granted(grant));
					}
				}

				@Override
				public void resumed() {
					after(delay(), listener::resumed);
				}

			});
		}

		private <T> CompletionStage<T> send(Supplier<CompletionStage<T>> command) {
			CompletableFuture<T> answer = new CompletableFuture<>();
			int chance = this.healed ? 100 : chance();
			after(delay(), () -> {
				if (chance < 3) {
					fail(answer);
					// In transit for longer than the client waits.
					after(delay() * 3, () -> command.get().thenAccept((late) -> this.late.incrementAndGet()));
				}
				else if (chance < 6) {
					fail(answer);
				}
				else {
					command.get().whenComplete((result, failure) -> {
						if (chance < 9) {
							fail(answer);
						}
						else if (chance < 12) {
							after(delay() * 40, () -> answer.complete(result));
						}
						else {
							answer.complete(result);
						}
					});
				}
			});
			return answer;
		}

		private static void fail(CompletableFuture<?> answer) {
			answer.completeExceptionally(LockStoreException.retryable("lost"));
		}

		private synchronized int chance() {
			return this.random.nextInt(100);
		}

		private synchronized long delay() {
			return this.random.nextInt(1_000);
		}

		private void after(long micros, Runnable task) {
			this.network.schedule(task, micros, TimeUnit.MICROSECONDS);
		}

	}

}
