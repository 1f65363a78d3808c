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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.distributedlock.DeadlockDetection;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.concurrent.EventQueue;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.hook.LockTracer;
import dev.distributedlock.internal.hook.RequestThreads;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a simulated cluster: an engine with its own clock, and callers of all
 * kinds. It can be paused, and it can die and restart.
 */
public final class SimulatedNode implements Timeline {

	private static final long MS = VirtualTime.MS;

	private final VirtualTime time;

	private final StoreUnderTest store;

	private final HistoryChecks checks;

	private final int number;

	private final Workload workload;

	/** The speed of its clock. */
	private final double rate;

	final Disturbances disturbances = new Disturbances();

	private int life;

	private int maxPasses;

	private @Nullable LockStore line;

	private Engine engine;

	private Acquirer acquirer;

	private long pausedUntil;

	private boolean everPaused;

	private double lossy;

	private long distance;

	private int callers;

	private boolean draining;

	private boolean dead;

	/** A process that fails at startup is outside the scope of the simulation. */
	private boolean booting;

	public SimulatedNode(VirtualTime time, StoreUnderTest store, HistoryChecks checks, int number, Workload workload) {
		this.time = time;
		this.store = store;
		this.checks = checks;
		this.number = number;
		this.workload = workload;
		this.rate = 1 + (time.random.nextDouble() - 0.5) * 0.008;
		this.engine = boot();
		this.acquirer = acquirer();
	}

	/** Returns how the owners of all its processes begin. */
	String instance() {
		return "n" + this.number + "x";
	}

	/** Returns the name of its current process. */
	public String prefix() {
		return instance() + this.life;
	}

	private Engine boot() {
		Random random = this.time.random;
		this.life++;
		this.callers = 0;
		this.line = this.store.connect(this, this.checks);
		Duration timeout = Duration.ofNanos(timeout());
		Rejections rejections = new Rejections(LockKeyDisplay.PLAIN, "simulated", timeout, () -> "");
		EventDispatcher listeners = new EventDispatcher(List.of(new Ear()), new EventQueue(this), this::later);
		StoreGateway gateway = new StoreGateway(this.line, "simulated", this, timeout, rejections, listeners);
		HandOver handOver = new HandOver(List.of(0, 2, 32).get(random.nextInt(3)),
				Duration.ofMillis(10 + random.nextInt(3) * 50L), random.nextInt(4) == 0);
		this.maxPasses = handOver.maxPasses();
		Policy policy = new Policy(prefix(), handOver, timeout.toNanos(), gateway.traits(),
				(bound) -> (long) (random.nextDouble() * bound), null);
		String prefix = prefix();
		this.booting = true;
		this.engine = new Engine(policy, this, gateway, rejections, new WaitLimits(RequestThreads.Lookup.NONE),
				listeners, this::later, this::later, () -> prefix);
		this.booting = false;
		this.acquirer = this.engine.newAcquirer(new LockSettings(LockOptions.NONE, Map.of()),
				this.engine.newDeadlockDetector(DeadlockDetection.OFF), () -> null);
		return this.engine;
	}

	Acquirer acquirer() {
		return this.acquirer;
	}

	/** Schedules the wake-up of a caller's thread. */
	private void later(Runnable task) {
		this.time.after(this, this.time.delay(0), task);
	}

	int life() {
		return this.life;
	}

	boolean isDead() {
		return this.dead;
	}

	int maxPasses() {
		return this.maxPasses;
	}

	Engine engine() {
		return this.engine;
	}

	boolean owns(String owner) {
		return owner.startsWith(prefix() + "-");
	}

	public boolean isPaused() {
		return this.pausedUntil > this.time.now();
	}

	public long pausedUntil() {
		return this.pausedUntil;
	}

	boolean wasEverPaused() {
		return this.everPaused;
	}

	public double lossy() {
		return this.lossy;
	}

	public void lossy(double share) {
		this.lossy = share;
	}

	/** Sets the time that the distance to the servers adds to each round trip. */
	public void distance(long nanos) {
		this.distance = nanos;
	}

	/** Returns the longest round trip to the servers without a fault. */
	public long roundTrip() {
		return VirtualTime.MAX_ROUND_TRIP + this.distance;
	}

	/** Returns the transit time of the next message to or from the servers. */
	public long delay() {
		return this.time.delay(this.lossy) + this.distance / 2;
	}

	/** Returns the command timeout, in nanoseconds. */
	public long timeout() {
		return this.store.timeout();
	}

	public void pause(long nanos) {
		this.pausedUntil = Math.max(this.pausedUntil, this.time.now() + nanos);
		this.everPaused = true;
		this.disturbances.add(this.time.now(), this.pausedUntil);
	}

	/** Kills the process and starts another one. */
	void crash() {
		Objects.requireNonNull(this.line).close();
		boot();
		this.time.after(this, 100 * MS, this::work);
	}

	/** Kills the process for good. */
	public void kill() {
		this.checks.died(this);
		this.dead = true;
		this.life++;
	}

	/** Closes the store, and ends the process for good. */
	void shutDown() {
		Objects.requireNonNull(this.line).close();
		kill();
	}

	/** Starts no further callers. */
	public void drain() {
		this.draining = true;
	}

	/** Returns whether the engine has no locks, and nothing to release. */
	public boolean isIdle() {
		return this.engine.locks().all().isEmpty() && this.engine.pendingReleases().isEmpty();
	}

	/** Records that the node cannot rely on the store for a time from now. */
	public void disturb(long nanos) {
		this.disturbances.add(this.time.now(), this.time.now() + nanos);
	}

	/** Acquires a lock for a caller that a test controls. */
	public CompletableFuture<LockLease> acquire(LockRequest request) {
		return this.acquirer.acquireAsync(request, null, Call.detached(request), LockTracer.NONE).toCompletableFuture();
	}

	/** Converts a time of this clock to the clock of the cluster. */
	long clusterTime(long nanos) {
		return (long) (nanos / this.rate);
	}

	/** Returns the time of this clock. */
	long clock() {
		return (long) (this.time.now() * this.rate);
	}

	@Override
	public long nanos() {
		if (!this.booting) {
			Faults.maybe(2000);
		}
		return clock();
	}

	@Override
	public Runnable after(long delayNanos, Runnable task) {
		Faults.maybe(300);
		AtomicBoolean cancelled = new AtomicBoolean();
		this.time.after(this, (long) (Math.max(0, Math.min(delayNanos, Long.MAX_VALUE / 8)) / this.rate) + 1, () -> {
			if (!cancelled.get()) {
				task.run();
			}
		});
		return () -> cancelled.set(true);
	}

	/** Cannot fail, as in production. */
	@Override
	public Runnable every(long pauseNanos, Runnable task) {
		AtomicBoolean cancelled = new AtomicBoolean();
		repeat((long) (pauseNanos / this.rate) + 1, task, cancelled);
		return () -> cancelled.set(true);
	}

	private void repeat(long pause, Runnable task, AtomicBoolean cancelled) {
		this.time.after(this, pause, () -> {
			if (!cancelled.get()) {
				repeat(pause, task, cancelled);
				task.run();
			}
		});
	}

	/** Does not wait, because no response can arrive while the only thread is blocked. */
	@Override
	public boolean awaitResponse(CompletableFuture<?> response, long nanos) {
		return response.isDone();
	}

	/** Starts new callers repeatedly. */
	public void work() {
		if (this.checks.load() && !this.draining) {
			int gap = this.workload.traffic()
				.gapMillis(this.workload.maxGapMillis(), this.time.now(), this.time.random);
			this.time.after(this, gap * MS, this::work);
			if (this.callers < this.workload.traffic().maxCallers()) {
				call(this.time.random);
			}
		}
	}

	private void call(Random random) {
		LockKey key = this.workload.keys().get(random.nextInt(this.workload.keys().size()));
		long lease = this.workload.leaseMillis().get(random.nextInt(this.workload.leaseMillis().size()));
		Duration wait = Duration.ofMillis(this.workload.traffic().waitMillis(random));
		Duration least = Duration.ofMillis((random.nextInt(10) == 0) ? Math.min(lease, 120) : 0);
		LockOptions options = LockOptions.builder()
			.waitTime(wait)
			.leaseTime(Duration.ofMillis(lease))
			.renew(random.nextInt(4) > 0)
			.holdAtLeast(least)
			.build();
		LockRequest request = this.workload.traffic().mode(new LockRequest("k", key, options), random);
		new Caller(isSupported(request) ? request : new LockRequest("k", key, options), random).come();
	}

	private boolean isSupported(LockRequest request) {
		StoreTraits traits = Objects.requireNonNull(this.line).traits();
		boolean permits = request.maxHolders() > 1 && request.maxHolders() != LockRequest.SHARED;
		return (!request.fair() || traits.has(StoreFeature.QUEUE)) && (!permits || traits.has(StoreFeature.PERMITS));
	}

	/** The listener of the node. */
	private final class Ear implements LockListener {

		@Override
		public void lost(LockLostEvent event) {
			SimulatedNode.this.checks.lost(SimulatedNode.this, event);
		}

	}

	/** A caller, from its call to the end of its section. */
	private final class Caller {

		private final LockRequest request;

		private final Random random;

		private final long joinedAt = SimulatedNode.this.time.now();

		private final int born = SimulatedNode.this.life;

		private final long hold;

		private Caller(LockRequest request, Random random) {
			this.request = request;
			this.random = random;
			this.hold = SimulatedNode.this.workload.traffic().holdMillis(this.joinedAt, random) * MS;
		}

		private void come() {
			SimulatedNode.this.callers++;
			CompletionStage<LockLease> call;
			try {
				call = SimulatedNode.this.acquirer.acquireAsync(this.request, null, Call.detached(this.request),
						LockTracer.NONE);
			}
			catch (Faults.Planted ex) {
				SimulatedNode.this.callers--;
				return;
			}
			call.whenComplete((lease, failure) -> {
				if (lease != null) {
					enter((DefaultLockLease) lease);
				}
				else {
					SimulatedNode.this.callers--;
					SimulatedNode.this.checks.refused(this.request, this.joinedAt);
				}
			});
			Duration wait = this.request.options().waitTime();
			long budget = Math.max((wait != null) ? wait.toNanos() : 0, timeout());
			expectOutcome(call, budget, SimulatedNode.this.time.now());
			if (this.random.nextInt(15) == 0) {
				after(this.random.nextInt(500) * MS, () -> call.toCompletableFuture().cancel(false));
			}
		}

		/** After a pause, the store has another command timeout for its response. */
		private void expectOutcome(CompletionStage<LockLease> call, long budget, long pausesAfter) {
			after((long) (budget / SimulatedNode.this.rate) + 10 * MS, () -> after(5 * MS, () -> {
				if (call.toCompletableFuture().isDone()) {
					return;
				}
				if (pausedUntil() > pausesAfter) {
					expectOutcome(call, timeout(), Long.MAX_VALUE);
				}
				else {
					SimulatedNode.this.checks.overdue("no outcome within the budget");
				}
			}));
		}

		private void after(long delay, Runnable task) {
			SimulatedNode.this.time.after(SimulatedNode.this, delay, task);
		}

		private void enter(DefaultLockLease lease) {
			if (this.born != SimulatedNode.this.life) {
				return;
			}
			OpenSection open = new OpenSection(SimulatedNode.this, lease, SimulatedNode.this.time.now());
			SimulatedNode.this.checks.entered(open);
			after(this.hold, () -> leave(open));
			if (this.random.nextInt(8) == 0) {
				nest(lease);
			}
			// Faults at random times rarely hit the first moments of a section.
			if (SimulatedNode.this.checks.allowsFaults()
					&& this.random.nextInt(SimulatedNode.this.workload.sectionsPerPause()) == 0) {
				pause(this.random.nextLong(open.configuredLease() * 2 / 3));
			}
		}

		private void nest(DefaultLockLease outer) {
			try (LockContext.Scope scope = LockContext.attach(outer)) {
				SimulatedNode.this.acquirer
					.acquireAsync(this.request, null, Call.detached(this.request), LockTracer.NONE)
					.whenComplete((inner, failure) -> {
						if (inner != null) {
							after(this.hold / 2, () -> close((DefaultLockLease) inner));
						}
					});
			}
		}

		private void leave(OpenSection open) {
			SimulatedNode.this.callers--;
			SimulatedNode.this.checks.left(open);
			close(open.lease());
		}

		private void close(DefaultLockLease lease) {
			CriticalSection section = lease.section();
			try {
				lease.closeAsync();
			}
			catch (Faults.Planted ex) {
				// The next heartbeat completes the release.
			}
			if (section.allClosed()) {
				expectRelease(section, 3 * timeout(), SimulatedNode.this.time.now());
			}
		}

		/** After a pause, a release also has another command timeout. */
		private void expectRelease(CriticalSection section, long budget, long pausesAfter) {
			// In two steps, as all due tasks run first after a pause.
			after(budget, () -> after(100 * MS, () -> {
				if (section.released.isDone()) {
					return;
				}
				if (pausedUntil() > pausesAfter) {
					expectRelease(section, timeout(), Long.MAX_VALUE);
				}
				else {
					SimulatedNode.this.checks.overdue("the release does not end");
				}
			}));
		}

	}

}
