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

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.internal.Internal;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.DecoratedRegistry;
import dev.distributedlock.internal.call.LeaseEnding;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.internal.concurrent.Futures;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Elects one instance as the leader. The leader holds a lock for as long as it can, and
 * the other instances wait for that lock. One of them takes over within about a second
 * after the leader is closed, or when the lease expires after a crash.
 * <p>
 * Run each step that only the leader may take in the scope of {@link #attach()}. The next
 * leader does not wait for a step that has only checked {@link #isLeader()}. <b>Not
 * guaranteed:</b> a leader that is paused during a step may run it in parallel with its
 * successor. Where that would do harm, pass the {@link #term()} to the resource as a
 * fencing token.
 * <p>
 * Thread-safe. Listeners are called on the election's own thread, with events that
 * alternate between gaining and losing leadership.
 */
public final class LeaderElection implements AutoCloseable {

	/*-
	 * A single thread changes the state. Once a second, it checks which step is due: processing the result of an attempt, notifying listeners, resigning, or retrying. Events only trigger an earlier check, so the election continues after an Error in any of these steps.
	 */

	private static final Logger logger = LoggerFactory.getLogger(LeaderElection.class);

	private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final long SOON_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(10);

	private final LockRegistry registry;

	private final LockRequest request;

	private final List<Consumer<LeadershipEvent>> listeners = new CopyOnWriteArrayList<>();

	private final TimerThread thread;

	/**
	 * Calls the {@linkplain LockLease#onLost loss listeners} of a leadership, which may
	 * end while an election listener is still running on the other thread.
	 */
	private final TimerThread losses;

	/** The lock of this instance's leadership, until its release has begun. */
	private volatile @Nullable LeadershipLease lease;

	/** The clock reading until which this instance lets the others acquire the lock. */
	private long yieldsUntil;

	private final ResignationBackoff backoff = new ResignationBackoff();

	/** Cancels the check that is due before the next periodic one. */
	private Runnable stopPolling = Timeline.NO_TASK;

	private boolean announced;

	/**
	 * How many listeners were notified of the beginning of this leadership, but not of
	 * its end.
	 */
	private int notified;

	/** The election thread while it is calling listeners. */
	private volatile @Nullable Thread notifying;

	private @Nullable CompletableFuture<LockLease> attempt;

	/** The last attempt failed, and this was logged. */
	private boolean failing;

	/** The thread that closes this election. */
	private volatile @Nullable Thread closing;

	/**
	 * The clock reading until which the leader's calls may continue after closing has
	 * begun.
	 */
	private volatile long closedBy;

	/** The lock is kept for calls in progress until the election is closed. */
	private volatile boolean lingering;

	/** Neither this election nor its registry was closed since the start. */
	private volatile boolean candidate;

	/** Cancels the periodic check; {@code null} while none is scheduled. */
	private @Nullable Runnable stopLooking;

	/**
	 * Creates an election. Call {@link #start()} to take part in it.
	 * @param registry grants the lock
	 * @param name the name of the election and of its lock, whose options are configured
	 * under {@code distributed-lock.locks.<name>}
	 */
	public LeaderElection(LockRegistry registry, String name) {
		this.registry = registry;
		// Defaults for critical sections must not end a leadership or delay the next one.
		this.request = LockRequest.of(name)
			.waitTime(ChronoUnit.FOREVER.getDuration())
			.renew(true)
			.maxHold(Duration.ZERO)
			.warnAfter(Duration.ZERO)
			.holdAtLeast(Duration.ZERO);
		this.thread = new TimerThread("distributed-lock-leader-" + name);
		this.losses = new TimerThread("distributed-lock-leader-losses-" + name);
		this.losses.retire();
		this.yieldsUntil = this.thread.nanos();
	}

	/**
	 * Returns the name of the election.
	 * @return the name
	 */
	public String name() {
		return this.request.name();
	}

	/**
	 * Adds a listener for the beginning and the end of this instance's leadership. When
	 * leadership ends, the lock is released after the listeners have returned, unless it
	 * was lost. A listener that is added while this instance leads is notified as well.
	 * <p>
	 * A listener that keeps running for as long as this instance leads is not
	 * interrupted. It can detect the end of the leadership with {@link #isLeader()}, or
	 * with {@link LockLease#onLost} of {@link LockContext#current()}. This instance
	 * cannot lead again until the listener returns.
	 * <p>
	 * If a listener throws while this instance leads, the other listeners are still
	 * called. Then this instance resigns, and rejoins after the other instances. If
	 * failures repeat, it leads for longer each time before it resigns, up to a minute.
	 * @param listener the listener
	 * @return this
	 */
	public LeaderElection onChange(Consumer<LeadershipEvent> listener) {
		this.listeners.add(listener);
		if (isLeader()) {
			this.thread.after(0, this::check);
		}
		return this;
	}

	/**
	 * Joins the election, or rejoins it after {@link #close()}. Does not wait for the
	 * outcome.
	 */
	public void start() {
		this.candidate = true;
		this.lingering = false;
		this.thread.after(0, () -> {
			if (this.stopLooking == null) {
				this.stopLooking = this.thread.every(PAUSE_NANOS, this::check);
				check();
			}
		});
	}

	/**
	 * Returns whether this instance is the leader. Checks the clock, not the store.
	 * @return whether it is the leader
	 */
	public boolean isLeader() {
		return term().isPresent();
	}

	/**
	 * Returns the fencing token of this instance's leadership.
	 * @return the token, empty if this instance is not the leader
	 */
	public OptionalLong term() {
		LeadershipLease held = leadership();
		return (held != null) ? OptionalLong.of(held.token()) : OptionalLong.empty();
	}

	private @Nullable LeadershipLease leadership() {
		LeadershipLease held = this.lease;
		return (held != null && this.candidate && held.leads()) ? held : null;
	}

	/**
	 * Makes the lock of this leadership the innermost one of the current thread, if this
	 * instance is the leader. {@link LockContext#current()} then returns its lease, whose
	 * token is the {@link #term()}. {@link #close()} waits until the scope has ended. If
	 * this leadership ends earlier, that lease is lost.
	 * @return a scope that removes the lease when it is closed, empty if this instance is
	 * not the leader
	 */
	public Optional<LockContext.Scope> attach() {
		LeadershipLease held = leadership();
		return (held != null) ? Optional.of(held.working(attach(held))) : Optional.empty();
	}

	private static LockContext.Scope attach(LeadershipLease held) {
		// Both, because the registry re-enters only its own leases.
		return CallContext.attachAll(List.of(held, held.lock()));
	}

	/** Takes the steps that are due. */
	private void check() {
		if (!this.candidate && this.attempt != null) {
			this.attempt.cancel(false);
		}
		takeResult();
		LeadershipLease leading = leadership();
		if (leading != null) {
			if (!this.announced) {
				logger.info("This instance leads '{}' in term {}", name(), leading.token());
				this.announced = true;
				this.backoff.termBegan(this.thread.nanos());
			}
			// A listener may do the work of the leader and then close the registry, which
			// does not wait for the sections held by the closing thread.
			try (LockContext.Scope scope = attach(leading)) {
				// A listener may keep running for as long as this instance leads.
				while (this.notified < this.listeners.size() && leadership() == leading) {
					publish(this.notified++, leading, /* leads= */ true);
				}
			}
			if (this.backoff.isDue(this.thread.nanos())) {
				leading.resign();
			}
		}
		LeadershipLease held = this.lease;
		if (held != null && leadership() == null) {
			resign(held);
		}
		if (this.lease == null && this.attempt == null) {
			long pause = this.yieldsUntil - this.thread.nanos();
			if (this.candidate && pause > 0) {
				checkAfter(pause);
			}
			else if (this.candidate) {
				CompletableFuture<LockLease> asked = ask();
				this.attempt = asked;
				var ignored = asked.thenRun(() -> this.thread.after(0, this::check));
			}
			else if (this.stopLooking != null) {
				this.stopLooking.run();
				this.stopLooking = null;
			}
		}
	}

	private void checkAfter(long nanos) {
		// Otherwise, each periodic check would start another series of checks.
		this.stopPolling.run();
		this.stopPolling = this.thread.after(nanos, this::check);
	}

	private CompletableFuture<LockLease> ask() {
		try {
			return DecoratedRegistry.acquireAsync(this.registry, this.request, Call.ofCandidate(this.request))
				.toCompletableFuture();
		}
		// For example, a lazily created store is not reachable yet.
		catch (RuntimeException | Error ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private void takeResult() {
		CompletableFuture<LockLease> asked = this.attempt;
		if (asked == null || !asked.isDone()) {
			return;
		}
		asked.handle((granted, failure) -> {
			if (granted != null) {
				LeadershipLease held = new LeadershipLease(granted, (task) -> this.losses.after(0, task));
				this.lease = held;
				this.failing = false;
				granted.onLost((event) -> {
					held.lost(event.reason());
					this.thread.after(0, this::check);
				});
			}
			else {
				failed(failure);
			}
			return granted;
		}).join();
		this.attempt = null;
	}

	private void failed(Throwable failure) {
		Throwable cause = Futures.unwrap(failure);
		if (cause instanceof LockShutdownException) {
			this.candidate = false;
		}
		// With a configured wait time, an instance retries while another one leads.
		boolean failed = this.candidate && !(cause instanceof LockBusyException);
		if (failed && !this.failing) {
			logger.warn("This instance cannot take part in election '{}' and retries every second: {}", name(),
					String.valueOf(cause));
		}
		this.failing = failed;
	}

	private void resign(LeadershipLease former) {
		former.resign();
		if (this.announced) {
			logger.info("This instance no longer leads '{}'", name());
			for (int i = 0; i < this.notified; i++) {
				publish(i, former, /* leads= */ false);
			}
			this.notified = 0;
			this.announced = false;
		}
		// Calls in progress may finish now that the listeners have been notified.
		if (former.isValid() && former.isUsedBeside(this.candidate ? null : this.closing)
				&& (this.candidate || this.lingering || this.thread.nanos() - this.closedBy < 0)) {
			checkAfter(SOON_NANOS);
			return;
		}
		// Candidates that the store does not notify retry within this time.
		if ((this.candidate && former.isValid()) || LeaseEnding.of(former.lock()).standbysPoll()) {
			this.yieldsUntil = this.thread.nanos() + PAUSE_NANOS;
		}
		former.end();
		this.lease = null;
	}

	private void publish(int listener, LockLease term, boolean leads) {
		this.notifying = Thread.currentThread();
		try {
			this.listeners.get(listener).accept(new LeadershipEvent(name(), term.token(), leads));
		}
		// Even an Error must not keep the lock from being released: it would be renewed,
		// and no instance would lead.
		catch (Throwable ex) {
			listenerFailed(ex);
		}
		this.notifying = null;
	}

	/**
	 * Handles the failure of a listener. A listener that passes events on to others calls
	 * this for each of their failures, on the election's thread.
	 * @param failure what the listener has thrown
	 * @hidden
	 */
	@Internal
	public void listenerFailed(Throwable failure) {
		boolean leads = isLeader();
		if (leads) {
			this.backoff.listenerFailed(this.thread.nanos());
		}
		logger.warn("A listener of election '{}' failed{}", name(),
				leads ? ": this instance will resign and rejoin" : "", failure);
	}

	/**
	 * Ends this instance's leadership and its participation in the election. Waits up to
	 * ten seconds for calls in progress {@linkplain #attach() under the lock}, for
	 * listeners, and for the release of the lock. After that, the lock is released even
	 * if they are still running. When called by a listener, it returns immediately, and
	 * the lock is released when that listener has returned, or after ten seconds.
	 */
	@Override
	public void close() {
		if (this.lingering) {
			// The calls in progress have had their time.
			this.lingering = false;
			Optional.ofNullable(this.lease).ifPresent(LeadershipLease::end);
			return;
		}
		leave();
	}

	/**
	 * Ends this instance's leadership as {@link #close()} does, but keeps the lock for
	 * calls that are still in progress after ten seconds, until they end or this election
	 * is closed.
	 * @hidden
	 */
	@Internal
	public void stepDown() {
		this.lingering = true;
		leave();
	}

	private void leave() {
		// Not left to the election thread: a listener may occupy it for as long as this
		// instance leads.
		this.closing = Thread.currentThread();
		this.closedBy = this.thread.nanos() + CLOSE_NANOS;
		this.candidate = false;
		this.thread.after(0, this::check);
		this.thread.retire();
		LeadershipLease held = this.lease;
		Thread listening = this.notifying;
		if (held == null) {
			return;
		}
		// This term is over even if start() is called before the next check.
		held.resign();
		if (listening == Thread.currentThread()) {
			Runnable cancel = this.losses.after(CLOSE_NANOS, () -> stopWaiting(held));
			var ignored = held.released().thenRun(cancel);
			return;
		}
		try {
			boolean returns = listening == null || !DaemonThreads.isExiting(listening);
			if (returns) {
				this.thread.await(held.released(), CLOSE_NANOS);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			stopWaiting(held);
		}
	}

	private void stopWaiting(LeadershipLease held) {
		if (this.notifying != null && this.thread.nanos() - this.closedBy >= 0) {
			logger.warn(
					"A listener of election '{}' is still running {} s after the end of this leadership:"
							+ " another instance may lead before it returns",
					name(), TimeUnit.NANOSECONDS.toSeconds(CLOSE_NANOS));
		}
		// The application does not wait for a listener.
		if (!this.lingering || this.notifying != null) {
			held.end();
		}
	}

}
