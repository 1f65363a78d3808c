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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockListener.Origin;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.engine.LockRegistryBuilder;
import dev.distributedlock.internal.call.LeaseEnding;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.support.LockTemplate;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.mockito.ArgumentMatchers;
import org.mockito.BDDMockito;
import org.mockito.Mockito;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One caller that gets its lock on a given path, and a rival on another instance, in
 * virtual time. Its methods must be called by an activity of its scheduler.
 */
final class PromiseScenario {

	static final Duration LEASE = Duration.ofSeconds(30);

	private static final Duration PATIENCE = Duration.ofMinutes(10);

	private static final Duration STEP = Duration.ofMillis(1);

	private static final LockRequest LOCK = LockRequest.of("report").waitTime(PATIENCE).leaseTime(LEASE);

	/** Acquired after {@link #LOCK}, which is therefore held during the wait for it. */
	private static final LockRequest SECOND_LOCK = LockRequest.of("report", 2).waitTime(PATIENCE).leaseTime(LEASE);

	final VirtualScheduler time = new VirtualScheduler();

	private final InMemoryLockStore store = new InMemoryLockStore(this.time);

	final FaultyInstance instance = new FaultyInstance(this.store, this.time);

	private final DefaultLockRegistry rival = registry(new FaultyInstance(this.store, this.time)).build();

	final Kind kind;

	final Origin path;

	/**
	 * The configuration of the caller's lock, which a test may change before the call.
	 */
	final LockOptions.Builder options = LockOptions.builder().waitTime(PATIENCE).leaseTime(LEASE);

	/** Completes with the virtual time at which the caller's instance reports a loss. */
	final CompletableFuture<Long> lost = new CompletableFuture<>();

	private final CompletableFuture<LockLease> started = new CompletableFuture<>();

	/** Completes with whether the caller closes its leases. */
	private final CompletableFuture<Boolean> finished = new CompletableFuture<>();

	private final Map<LockKey, Origin> origins = new ConcurrentHashMap<>();

	DefaultLockRegistry registry;

	private LockSettings settings;

	private LeaderElection election;

	private Thread thread;

	PromiseScenario(Kind kind, Origin path) {
		this.kind = kind;
		this.path = path;
	}

	private static LockRegistryBuilder registry(FaultyInstance instance) {
		return DefaultLockRegistry.builder(instance)
			.ticker(instance)
			.shutdownTimeout(Duration.ZERO)
			.handOver(32, Duration.ofSeconds(1));
	}

	void run(Consumer<PromiseScenario> test) {
		this.time.start(Duration.ZERO, () -> {
			try {
				test.accept(this);
			}
			finally {
				this.finished.complete(true);
				pass(5);
				this.registry.close();
				this.rival.close();
			}
		});
		this.time.run();
		Optional.ofNullable(this.election).ifPresent(LeaderElection::close);
	}

	/** Returns the caller's first lease, at the moment when its method starts. */
	LockLease start() {
		LockLease lease = start(() -> {
		});
		assertThat(this.origins).as("the path").containsEntry(contended().key(), this.path);
		return lease;
	}

	/**
	 * Starts the caller's method.
	 * @param fault runs just before the lock becomes available to the caller
	 */
	LockLease start(Runnable fault) {
		call(fault);
		if (this.kind.blocks()) {
			this.time.await(this.started, PATIENCE.toNanos());
		}
		else {
			passUntil(() -> !this.registry.held().isEmpty());
		}
		return this.started.orTimeout(30, TimeUnit.SECONDS).join();
	}

	/** Calls the method, and lets the previous holder leave. */
	void call(Runnable fault) {
		this.settings = new LockSettings(LockOptions.NONE,
				Map.of("report", this.options.renew(this.kind.isRenewed()).build()));
		this.registry = registry(this.instance).settings(this.settings).listener(new Observer()).build();
		if (this.path == Origin.STORE) {
			fault.run();
			begin();
			return;
		}
		LockLease previous = ((this.path == Origin.QUEUE) ? this.rival : this.registry).acquire(contended()).detach();
		begin();
		passUntil(() -> !this.registry.waiting().isEmpty());
		pass((this.path == Origin.QUEUE) ? 8 : 0.1);
		fault.run();
		LeaseEnding.of(previous).releaseUnused();
	}

	private LockRequest contended() {
		return (this.kind.requests.size() > 1) ? SECOND_LOCK : LOCK;
	}

	private void begin() {
		switch (this.kind) {
			case ASYNCHRONOUS -> this.registry.acquireAsync(LOCK).thenAccept(this.started::complete);
			case LEADER -> elect();
			case JOB -> block(this::runJob);
			default -> block(() -> {
				this.instance.waitsInRealTime = Thread.currentThread();
				LockLeases leases = this.registry.acquireAll(this.kind.requests);
				if (work(leases.all().get(0))) {
					leases.closeAsync();
				}
			});
		}
	}

	private void block(ThrowingCallable call) {
		this.time.start(Duration.ZERO, () -> {
			this.thread = Thread.currentThread();
			Optional.ofNullable(Assertions.catchThrowable(call)).ifPresent(this.started::completeExceptionally);
		});
	}

	private boolean work(LockLease lease) {
		this.started.complete(lease);
		this.instance.await(this.finished, Long.MAX_VALUE);
		return this.finished.join();
	}

	/**
	 * The election has a real thread, so virtual time is paused until it has asked.
	 */
	private void elect() {
		CompletableFuture<Void> asked = new CompletableFuture<>();
		LockRegistry once = Mockito.mock(LockRegistry.class);
		BDDMockito.given(once.acquireAsync(ArgumentMatchers.any())).willAnswer((call) -> {
			CompletionStage<LockLease> lease = asked.isDone() ? new CompletableFuture<>()
					: this.registry.acquireAsync(call.getArgument(0));
			asked.complete(null);
			return lease;
		});
		this.election = new LeaderElection(once, LOCK.name());
		this.election.onChange((event) -> {
			LockContext.leases().forEach(this.started::complete);
			// Otherwise, that thread could notice an expiry first, and report it in real
			// time.
			this.finished.join();
		}).start();
		asked.orTimeout(30, TimeUnit.SECONDS).join();
	}

	private void runJob() throws Throwable {
		JobLocks jobs = new JobLocks(
				(site) -> new JobSchedules.Declared(List.of(SimulatedClock.task("delay PT1H")), true),
				new SimulatedClock(this.time, JobCluster.THREE), () -> this.settings, this.store::traits);
		Job job = jobs.register(JobCluster.SITE, LockRequest.of(LOCK.name()), () -> false);
		try (JobRun run = jobs.begin(job)) {
			run.proceed(new JobCall(job.key(),
					(request) -> new LockTemplate(this.registry).acquire("job", List.of(request)),
					this.registry::findHolder, () -> work(LockContext.current()), null));
		}
	}

	/** Ends the caller's method. */
	void finish() {
		this.finished.complete(true);
		if (this.kind == Kind.LEADER) {
			int commands = this.instance.commands.get();
			new Thread(this.election::close).start();
			Awaitility.await("the release").until(() -> this.instance.commands.get() > commands);
		}
		else if (this.kind == Kind.ASYNCHRONOUS) {
			this.started.join().closeAsync();
		}
		pass(0.05);
	}

	/** Ends the caller's thread, and leaves its leases open. */
	void abandon() {
		this.finished.complete(false);
		this.time.pass(STEP);
		Awaitility.await("the end of the thread").until(() -> !this.thread.isAlive());
	}

	void pass(double seconds) {
		this.time.pass(Duration.ofMillis((long) (seconds * 1000)));
	}

	private void passUntil(BooleanSupplier condition) {
		while (!condition.getAsBoolean()) {
			assertThat(this.time.nanos()).isLessThan(PATIENCE.toNanos());
			this.time.pass(STEP);
		}
	}

	double seconds() {
		return this.time.nanos() / 1e9;
	}

	/** Returns how many seconds another instance waits for the caller's first lock. */
	double rivalWaits() {
		return rivalWaits(LOCK);
	}

	/** Returns how many seconds it waits for the lock that the caller had to wait for. */
	double rivalWaitsBehindTheCaller() {
		return rivalWaits(contended());
	}

	private double rivalWaits(LockRequest request) {
		double start = seconds();
		try (LockLease lease = this.rival.acquire(request)) {
			if (this.started.isDone()) {
				assertThat(this.started.join().isValid()).as("valid beside the next holder").isFalse();
				assertThat(lease.token()).isGreaterThan(this.started.join().token());
			}
			return seconds() - start;
		}
	}

	/** Asserts that the caller stays the only holder for a time. */
	void assertHeldFor(int seconds) {
		assertThat(this.rival.tryAcquire(LOCK.waitTime(Duration.ofSeconds(seconds)))).as("a second holder").isEmpty();
		assertThat(this.started.join().isValid()).as("valid").isTrue();
		assertThat(this.registry.held()).noneMatch((held) -> held.state() == LockMonitor.State.LOST);
	}

	Duration remainingInStore() {
		return this.store.holder(LOCK.key()).toCompletableFuture().join().orElseThrow().remaining();
	}

	@Override
	public String toString() {
		return this.kind + ", " + this.path;
	}

	enum Kind {

		EXCLUSIVE(LOCK), FAIR(LOCK.fair(true)), SHARED(LOCK.shared()), PERMIT(LOCK.permits(2)), FIXED(LOCK),
		SEVERAL_KEYS(LOCK, SECOND_LOCK), SEVERAL_FIXED_KEYS(LOCK, SECOND_LOCK), ASYNCHRONOUS(LOCK), LEADER(LOCK),
		JOB(LOCK);

		@SuppressWarnings("ImmutableEnumChecker")
		private final List<LockRequest> requests;

		Kind(LockRequest... requests) {
			this.requests = List.of(requests);
		}

		boolean isRenewed() {
			return this != FIXED && this != SEVERAL_FIXED_KEYS;
		}

		boolean blocks() {
			return this != ASYNCHRONOUS && this != LEADER;
		}

		/** Returns whether the caller decides when its lock is released. */
		boolean isMethod() {
			return this != LEADER && this != JOB;
		}

		boolean canBeHandedOver() {
			return this != FAIR && this != SHARED && this != PERMIT;
		}

	}

	private final class Observer implements LockListener {

		@Override
		public void acquired(LockLease lease, Duration waited, Origin origin) {
			PromiseScenario.this.origins.put(lease.key(), origin);
		}

		@Override
		public void lost(LockLostEvent event) {
			if (event.key().equals(LOCK.key())) {
				PromiseScenario.this.lost.complete(PromiseScenario.this.time.nanos());
			}
		}

	}

}
