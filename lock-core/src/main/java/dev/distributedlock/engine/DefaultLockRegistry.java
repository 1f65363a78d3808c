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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import dev.distributedlock.Deadlock;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.StoredLock;
import dev.distributedlock.internal.Internal;
import dev.distributedlock.internal.UniqueIds;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.DecoratedRegistry;
import dev.distributedlock.internal.call.KeyLimit;
import dev.distributedlock.internal.call.LockSequence;
import dev.distributedlock.internal.call.LockSource;
import dev.distributedlock.internal.concurrent.EventQueue;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.internal.hook.LockTracer;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import org.jspecify.annotations.Nullable;

/**
 * The {@link LockRegistry} implementation for all stores.
 */
public final class DefaultLockRegistry implements LockRegistry, LockMonitor, LockSequence.Factory, AutoCloseable {

	/*-
	 * The path of a call: Acquirer looks for a lease of the call to re-enter (Reentry).
	 * If there is none, a Waiter joins the line of its LocalLock, which makes one Bid at
	 * the store (CommandSender, StoreGateway). The Grant comes from the store or from the
	 * previous holder, and starts a CriticalSection, whose first lease (DefaultLockLease)
	 * the caller gets. LockMaintenance sends the renewals that the section's LeaseRenewer
	 * requests. Closing the last lease ends the section. A call with several locks first
	 * tries them together (BatchPlanner, Batch).
	 *
	 * Everything that happens to a lock is an event under its monitor; the resulting
	 * effects are performed afterwards. A blocking caller only waits for the outcome.
	 * Completing that future wakes its thread and also publishes the section to it.
	 */

	/** A long listing takes many commands, so it gets more time. */
	private static final int LISTED_PER_TIMEOUT = 10_000;

	private static final int MAX_LISTING_TIMEOUTS = 5;

	private final LockSettings settings;

	private final TimerThread timer;

	/** Runs listeners and log appenders, so that no other thread waits for them. */
	private final TimerThread eventThread = new TimerThread("distributed-lock-events");

	private final Timeline time;

	private final StoreGateway gateway;

	private final LongSupplier clock;

	private final Engine engine;

	private final LockTable locks;

	private final Acquirer acquirer;

	private final DeadlockDetector deadlocks;

	private final LockTracer tracer;

	private final Duration shutdownTimeout;

	private final AtomicBoolean closing = new AtomicBoolean();

	private volatile Duration shutdownTimeLeft;

	DefaultLockRegistry(LockRegistryBuilder builder) {
		this.settings = builder.settings
			.orElse(LockOptions.builder().leaseTime(builder.store.traits().defaultLease()).build());
		this.tracer = builder.tracer;
		this.shutdownTimeout = builder.shutdownTimeout;
		this.shutdownTimeLeft = builder.shutdownTimeout;
		this.timer = new TimerThread("distributed-lock-timer", builder.ticker);
		this.time = (builder.ticker instanceof Timeline timeline) ? timeline : this.timer;
		Duration timeout = builder.commandTimeout();
		Rejections rejections = new Rejections(builder.keys, builder.storeName, timeout, builder.store::describeLoad);
		// These threads run application code, which may block or wait for another lock.
		// The common pool has too few threads for that.
		Executor threads = ContinuationThreads.unlimited("distributed-lock-future-");
		Stream<LockListener> all = Stream.concat(Stream.of(new LoggingListener(builder.keys)),
				builder.listeners.stream());
		EventDispatcher listeners = new EventDispatcher(all.toList(),
				new EventQueue((this.time == this.timer) ? this.eventThread : this.time), threads);
		this.gateway = new StoreGateway(builder.store, builder.storeName, this.time, timeout, rejections, listeners);
		this.clock = this.gateway.gate()::nanos;
		HandOver handOver = new HandOver(builder.maxPasses, builder.maxPassTime, builder.asynchronousRelease);
		Policy policy = new Policy(builder.instance, handOver, TimedWaits.nanos(timeout), this.gateway.traits(),
				this.time::jitter, builder.mdc ? builder.keys : null);
		// Two queues, so that a release never waits behind the work of new holders.
		this.engine = new Engine(policy, this.time, this.gateway, rejections, new WaitLimits(builder.requestThreads),
				listeners, ContinuationThreads.limited(threads), ContinuationThreads.limited(threads),
				new UniqueIds()::next);
		this.locks = this.engine.locks();
		this.deadlocks = this.engine.newDeadlockDetector(builder.deadlockDetection);
		this.acquirer = this.engine.newAcquirer(this.settings, this.deadlocks, builder.heldPools);
	}

	/**
	 * Returns a builder for a registry.
	 * @param store the store, which outlives the registry
	 * @return a builder with defaults
	 */
	public static LockRegistryBuilder builder(LockStore store) {
		return new LockRegistryBuilder(store);
	}

	@Override
	public LockLease acquire(LockRequest request) {
		return this.acquirer.acquire(request, forwarded().waitLimit(), this.tracer);
	}

	@Override
	public LockLease acquire(LockRequest request, Duration waitLimit) {
		forwarded();
		return this.acquirer.acquire(request, waitLimit, this.tracer);
	}

	@Override
	public Optional<LockLease> tryAcquire(LockRequest request) {
		try {
			return Optional.of(acquire(request));
		}
		catch (LockBusyException ex) {
			return Optional.empty();
		}
	}

	@Override
	public CompletionStage<LockLease> acquireAsync(LockRequest request) {
		return acquireForwarded(request, null);
	}

	@Override
	public CompletionStage<LockLease> acquireAsync(LockRequest request, Duration waitLimit) {
		return acquireForwarded(request, waitLimit);
	}

	private CompletionStage<LockLease> acquireForwarded(LockRequest request, @Nullable Duration waitLimit) {
		DecoratedRegistry.Arguments forwarded = forwarded();
		Call call = forwarded.call();
		return this.acquirer.acquireAsync(request, (waitLimit != null) ? waitLimit : forwarded.waitLimit(),
				(call != null) ? call : Call.detached(request), this.tracer);
	}

	/** Takes over the arguments that have passed a decorator, if there is one. */
	private DecoratedRegistry.Arguments forwarded() {
		return DecoratedRegistry.arrive(this.settings, this.clock);
	}

	/**
	 * {@inheritDoc}
	 * @hidden
	 */
	@Override
	@Internal
	public LockSequence sequence(List<LockRequest> requests) {
		KeyLimit.check(requests, this.settings);
		boolean oneSpan = this.tracer != LockTracer.NONE && requests.size() > 1;
		return new LockSequence(new Source(oneSpan), requests).limitedBy(this.settings, this.clock)
			.batchedBy(this.acquirer)
			.tracedBy(oneSpan ? this.tracer : LockTracer.NONE);
	}

	@Override
	public void requireSupport(LockRequest request) {
		this.acquirer.resolve(request, /* waitLimit= */ null, Call.blocking(),
				/* thread= */ null);
	}

	@Override
	public List<Held> held() {
		long now = this.time.nanos();
		return this.locks.sections()
			.stream()
			.filter((section) -> !section.isTentative())
			.map((section) -> new Held(section.request().name(), section.key(), section.token, section.state(now),
					name(section.thread()), section.heldFor(now), section.validFor(now),
					section.request().maxHolders()))
			.sorted(Comparator.comparing(Held::heldFor).reversed())
			.toList();
	}

	@Override
	public Map<String, Long> overdue() {
		return this.engine.overdue().countByName(this.time.nanos());
	}

	@Override
	public List<Waiting> waiting() {
		long now = this.time.nanos();
		return this.locks.waiters()
			.stream()
			.filter((waiter) -> waiter.waiting)
			.map((waiter) -> new Waiting(waiter.request().name(), waiter.key(), name(waiter.thread()),
					waiter.waited(now)))
			.sorted(Comparator.comparing(Waiting::waitingFor).reversed())
			.toList();
	}

	@Override
	public List<Deadlock> deadlocks() {
		return this.deadlocks.latest();
	}

	private static String name(@Nullable Thread thread) {
		return (thread != null) ? thread.getName() : "";
	}

	@Override
	public Optional<LockHolder> findHolder(LockKey key) {
		return (this.gateway.supports(StoreFeature.HOLDER) && !WaitForGraph.isNote(key))
				? this.gateway.ask(null, (store) -> store.holder(key)) : Optional.empty();
	}

	@Override
	public List<StoredLock> stored(@Nullable LockKey within, int limit) {
		int timeouts = Math.min(1 + limit / LISTED_PER_TIMEOUT, MAX_LISTING_TIMEOUTS);
		return this.gateway.ask(StoreFeature.ADMINISTRATION, timeouts,
				(store) -> WaitForGraph.locksOf(store, within, limit));
	}

	@Override
	public boolean revokeGrant(LockKey key, long token) {
		return this.gateway.ask(StoreFeature.ADMINISTRATION, (store) -> store.revoke(key, token));
	}

	/**
	 * Shuts down the registry. It grants no more locks, and waiters receive a
	 * {@link dev.distributedlock.LockShutdownException}. Holders can finish within the
	 * shutdown timeout; after that, their locks are revoked and released. This method
	 * blocks until the shutdown is complete. Subsequent calls have no effect. The store
	 * is not closed.
	 * <p>
	 * A holder may itself call this method or {@link System#exit}. The shutdown does not
	 * wait for that holder, and its lock is not lost. After {@code System.exit}, which
	 * never returns, the lock is released. After this method, the holder continues: its
	 * lock remains held until it closes the lease, but is no longer renewed. If the store
	 * is unreachable by then, the lock becomes available when its lease expires.
	 * Listeners are not notified of that expiry, so long-running work must check
	 * {@link LockLease#isValid()}.
	 */
	@Override
	public void close() {
		if (this.closing.compareAndSet(false, true)) {
			try {
				this.engine.newShutdown(this.shutdownTimeout).run(this.shutdownTimeLeft);
				this.deadlocks.close();
			}
			finally {
				this.timer.close();
				// Holders that outlive the registry still publish events.
				this.eventThread.retire();
			}
		}
	}

	/**
	 * Waits until the current holders have finished, for at most the shutdown timeout.
	 * The registry keeps working, and {@link #close()} waits only for the rest of that
	 * time.
	 * @hidden
	 */
	@Internal
	public void awaitHolders() {
		this.shutdownTimeLeft = this.engine.newShutdown(this.shutdownTimeLeft).awaitHolders();
	}

	Engine engine() {
		return this.engine;
	}

	/** Acquires the individual locks of a sequence. */
	private final class Source implements LockSource {

		/** Whether the sequence has one span for all of them. */
		private final boolean oneSpan;

		Source(boolean oneSpan) {
			this.oneSpan = oneSpan;
		}

		@Override
		public LockLease acquire(LockRequest request, @Nullable Duration waitLimit) {
			if (this.oneSpan) {
				return DefaultLockRegistry.this.acquirer.acquire(request, waitLimit, LockTracer.NONE);
			}
			// The public methods, which a test may spy on.
			return (waitLimit != null) ? DefaultLockRegistry.this.acquire(request, waitLimit)
					: DefaultLockRegistry.this.acquire(request);
		}

		@Override
		public CompletionStage<LockLease> acquireAsync(LockRequest request, @Nullable Duration waitLimit, Call call) {
			return DefaultLockRegistry.this.acquirer.acquireAsync(request, waitLimit, call,
					this.oneSpan ? LockTracer.NONE : DefaultLockRegistry.this.tracer);
		}

	}

}
