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
package dev.distributedlock.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.Ticker;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.jdbc.SessionSource.Opened;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store's threads and connections: each worker keeps its own connection for as long
 * as it lives. Thread-safe.
 */
final class ConnectionWorkers implements AutoCloseable {

	/*-
	 * Calls wait in one queue, the most urgent first, and only workers that have a connection
	 * take them. So no call waits for a connection while another one is idle, and a database
	 * that refuses further connections, or takes seconds to open one, only reduces throughput.
	 *
	 * One worker at a time opens its connection. If that fails while others have one, they do
	 * the work alone for a while. If no other has one, all waiting calls fail with the reason,
	 * unless a connection can be borrowed. That one is kept until it can be replaced.
	 *
	 * The last worker stays, so that the next call does not have to wait for a new connection,
	 * until IdleSleep suspends the workers.
	 *
	 * A worker whose connection has expired starts a successor, and works until that one has
	 * connected. An idle worker simply ends, unless it is the last one.
	 */

	private static final Logger logger = LoggerFactory.getLogger(ConnectionWorkers.class);

	private static final int MAX_CALLS = 10_000;

	/** How long a worker must have been idle to count as surplus. */
	private static final long SURPLUS_NANOS = Duration.ofMillis(250).toNanos();

	private static final long CHECK_AFTER_NANOS = Duration.ofSeconds(5).toNanos();

	private static final long REJECTION_NANOS = Duration.ofSeconds(1).toNanos();

	/** A connection that takes longer to fail has timed out, and was not just closed. */
	private static final long CLOSED_WITHIN_NANOS = Duration.ofSeconds(2).toNanos();

	private static final long CLOSE_NANOS = Duration.ofMillis(500).toNanos();

	private final SessionSource sessions;

	private final int max;

	private final String table;

	private final Ticker ticker;

	private final AtomicLong numbers = new AtomicLong();

	@GuardedBy("this")
	private final Queue<Call<?>> calls = new PriorityQueue<>(
			Comparator.<Call<?>, Urgency>comparing(Call::urgency).thenComparing(Call::number));

	/** The workers that have a connection. */
	@GuardedBy("this")
	private final Set<Worker> workers = new HashSet<>();

	/** The idle workers, most recently used first. */
	@GuardedBy("this")
	private final Deque<Worker> idle = new ArrayDeque<>();

	@GuardedBy("this")
	private @Nullable Thread opening;

	@GuardedBy("this")
	private long rejectedUntil;

	/** Whether the failure to replace a connection has been logged. */
	@GuardedBy("this")
	private boolean warned;

	private volatile boolean closed;

	private volatile boolean suspended;

	/**
	 * The time of the last failed call. Connections that have not been used since then
	 * must be validated.
	 */
	private volatile long failedAt;

	/**
	 * The time of the last failed validation. After a failover, validation would fail for
	 * all other connections too.
	 */
	private volatile long brokenAt;

	/**
	 * Creates the workers, none of which has started yet.
	 * @param max the maximum number of workers
	 * @param table the lock table, for messages
	 */
	ConnectionWorkers(SessionSource sessions, int max, String table, Ticker ticker) {
		this.sessions = sessions;
		this.max = max;
		this.table = table;
		this.ticker = ticker;
		this.rejectedUntil = ticker.nanos();
		this.failedAt = this.rejectedUntil;
		this.brokenAt = this.rejectedUntil;
	}

	/**
	 * Runs work on the connection of a worker. Retries it if another transaction was
	 * faster, and once on a new connection if that may cure its failure.
	 * @return a stage that completes with the result, or with a
	 * {@link LockStoreException}
	 */
	<T> CompletionStage<T> call(Urgency urgency, Work<T> work) {
		return call(urgency, work, /* background= */ false);
	}

	/** Runs work that does not justify taking a connection from the application. */
	<T> CompletionStage<T> callInBackground(Urgency urgency, Work<T> work) {
		return call(urgency, work, /* background= */ true);
	}

	private <T> CompletionStage<T> call(Urgency urgency, Work<T> work, boolean background) {
		Call<T> call = new Call<>(urgency, this.numbers.getAndIncrement(), work, CommandDeadline.current(),
				new CompletableFuture<>(), background, /* retried= */ false);
		add(call);
		return call.response;
	}

	private void add(Call<?> call) {
		boolean added = false;
		try {
			synchronized (this) {
				added = !this.closed && this.calls.size() < MAX_CALLS && this.calls.add(call);
				distribute();
			}
		}
		// No thread could be started. The call must complete, as others may depend on it.
		catch (OutOfMemoryError ex) {
			rejected(ex);
		}
		if (!added) {
			call.fail(this.closed ? "The store was closed" : MAX_CALLS + " calls are waiting for the database");
		}
	}

	/** Gives calls to idle workers, and starts another worker if some are left over. */
	@GuardedBy("this")
	private void distribute() {
		while (!this.idle.isEmpty() && mayBegin(this.calls.peek())) {
			this.idle.pop().take(this.calls.remove());
		}
		boolean allowed = this.workers.isEmpty() || (this.workers.size() < this.max && !isRejected());
		if (!this.calls.isEmpty() && this.idle.isEmpty() && allowed) {
			start();
		}
	}

	@GuardedBy("this")
	private boolean mayBegin(@Nullable Call<?> call) {
		int busy = this.workers.size() - this.idle.size();
		return call != null && busy < Math.max(1, this.max - call.urgency.spared);
	}

	@GuardedBy("this")
	private boolean isRejected() {
		return this.ticker.nanos() - this.rejectedUntil < 0;
	}

	/** Returns whether the database has refused the only connection. */
	synchronized boolean isStarving() {
		return this.workers.isEmpty() && isRejected();
	}

	@GuardedBy("this")
	private void start() {
		if (this.opening == null && !this.closed) {
			// Inherits no thread-locals, or a routing DataSource would choose the
			// caller's tenant.
			Thread thread = new DaemonThreads("distributed-lock-jdbc").newThread(this::run);
			thread.start();
			this.opening = thread;
		}
	}

	private void run() {
		Opened opened;
		try {
			opened = this.sessions.openOrBorrow(this::mayBorrow);
		}
		// Kotlin code can throw undeclared checked exceptions.
		catch (Throwable ex) {
			rejected(ex);
			return;
		}
		Worker worker = new Worker(opened);
		boolean usable = false;
		try {
			begin(worker);
			usable = worker.work();
		}
		finally {
			opened.close(usable, worker.reasonToEnd(usable));
			end(worker);
		}
	}

	private synchronized boolean mayBorrow() {
		return this.workers.isEmpty() && (this.calls.isEmpty() || !this.calls.stream().allMatch(Call::background));
	}

	private void rejected(Throwable failure) {
		List<Call<?>> lost;
		boolean warn;
		synchronized (this) {
			this.opening = null;
			this.rejectedUntil = this.ticker.nanos() + REJECTION_NANOS;
			lost = this.workers.isEmpty() ? removeCalls() : List.of();
			warn = !this.warned && !this.closed && this.workers.stream().anyMatch(Worker::needsSuccessor);
			this.warned |= warn;
		}
		lost.forEach((call) -> call.response.completeExceptionally(SqlProblem.exception(failure, this.table)));
		if (warn) {
			logger.warn("The lock store cannot replace its connections, and keeps using those that are open. {}",
					SqlProblem.exception(failure, this.table).getMessage());
		}
	}

	@GuardedBy("this")
	private List<Call<?>> removeCalls() {
		List<Call<?>> removed = List.copyOf(this.calls);
		this.calls.clear();
		return removed;
	}

	private synchronized void begin(Worker worker) {
		this.opening = null;
		this.warned = false;
		this.workers.stream().filter(Worker::needsSuccessor).findAny().ifPresent(this::retire);
		this.workers.add(worker);
		rest(worker);
	}

	/** Lets a worker end after its current call. */
	private synchronized void retire(Worker worker) {
		worker.retired = true;
		this.idle.remove(worker);
		LockSupport.unpark(worker.thread);
	}

	private synchronized void rest(Worker worker) {
		worker.call = null;
		if (!worker.retired) {
			this.idle.push(worker);
			distribute();
		}
	}

	private synchronized void startSuccessor(Worker worker) {
		long sinceRejection = this.ticker.nanos() - (this.rejectedUntil - REJECTION_NANOS);
		if (!worker.retired && (!this.warned || sinceRejection >= SessionSource.RETRY_NANOS)) {
			start();
		}
	}

	/** Stops an idle worker, unless it is the last one or has just received a call. */
	private synchronized boolean dismiss(Worker worker) {
		boolean last = this.workers.stream().allMatch((other) -> other.equals(worker) || other.retired);
		return (this.closed || this.suspended || !last) && this.idle.remove(worker) && this.workers.remove(worker);
	}

	private void end(Worker worker) {
		Call<?> call;
		synchronized (this) {
			this.idle.remove(worker);
			this.workers.remove(worker);
			call = worker.call;
			if (this.workers.isEmpty() && !(this.suspended && this.calls.isEmpty())) {
				start();
			}
			distribute();
		}
		if (call != null && !call.response.isDone()) {
			// The call has not started, or is retried.
			add(call);
		}
	}

	/**
	 * Waits briefly until idle workers have closed their connections. Waiting calls fail.
	 */
	@Override
	public void close() {
		List<Call<?>> lost;
		List<Worker> left;
		synchronized (this) {
			this.closed = true;
			lost = removeCalls();
			left = List.copyOf(this.workers);
			if (this.opening != null) {
				// A pool that is also being closed may block it for a long time.
				this.opening.interrupt();
			}
		}
		lost.forEach((call) -> call.fail("The store was closed"));
		awaitEnd(left);
	}

	boolean isSuspended() {
		return this.suspended;
	}

	/** While suspended, calls are still served, but idle workers are stopped. */
	synchronized void setSuspended(boolean suspended) {
		this.suspended = suspended;
		this.workers.forEach((worker) -> LockSupport.unpark(worker.thread));
	}

	/** Waits briefly until idle workers have closed their connections. */
	void awaitSuspension() {
		List<Worker> left;
		synchronized (this) {
			left = List.copyOf(this.workers);
		}
		awaitEnd(left);
	}

	private void awaitEnd(List<Worker> left) {
		left.forEach((worker) -> LockSupport.unpark(worker.thread));
		long end = this.ticker.nanos() + CLOSE_NANOS;
		try {
			for (Worker worker : left) {
				TimeUnit.NANOSECONDS.timedJoin(worker.thread, end - this.ticker.nanos());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Returns whether a call is repeated because its connection was closed. A release is
	 * left to the engine: if it has taken effect, its repetition would report a lost
	 * lock.
	 */
	private static boolean isRepeatable(Call<?> call, Throwable failure, long nanos) {
		return call.urgency != Urgency.RELEASE && nanos < CLOSED_WITHIN_NANOS && SqlProblem.isDisconnect(failure);
	}

	/** How urgent a call is. Less urgent calls leave workers free for the others. */
	enum Urgency {

		RENEWAL(0), LANE_RENEWAL(1), RELEASE(1), LOOKUP(1), ATTEMPT(2);

		private final int spared;

		Urgency(int spared) {
			this.spared = spared;
		}

	}

	/** Work on a connection, which can be retried if it fails. */
	@FunctionalInterface
	interface Work<T> {

		T run(Connection connection) throws SQLException;

	}

	private record Call<T>(Urgency urgency, long number, Work<T> work, CommandDeadline deadline,
			CompletableFuture<T> response, boolean background, boolean retried) {

		private Call<T> retry() {
			return new Call<>(this.urgency, this.number, this.work, this.deadline, this.response, this.background,
					/* retried= */ true);
		}

		private void fail(String reason) {
			this.response.completeExceptionally(LockStoreException.retryable(reason));
		}

	}

	private final class Worker {

		private final Thread thread = Thread.currentThread();

		private final Opened opened;

		private volatile @Nullable Call<?> call;

		private volatile boolean retired;

		private long usedAt = ConnectionWorkers.this.ticker.nanos();

		private @Nullable Throwable failure;

		Worker(Opened opened) {
			this.opened = opened;
		}

		private boolean needsSuccessor() {
			return !this.retired && ConnectionWorkers.this.sessions.isExpired(this.opened);
		}

		private void take(Call<?> call) {
			this.call = call;
			LockSupport.unpark(this.thread);
		}

		/** Works until it is dismissed, or returns {@code false} if a call has failed. */
		private boolean work() {
			while (true) {
				ConnectionWorkers.this.sessions.checkSettings();
				// Read before the call: a retired worker receives no further one.
				boolean done = this.retired;
				Call<?> next = this.call;
				long rested = ConnectionWorkers.this.ticker.nanos() - this.usedAt;
				boolean expired = needsSuccessor();
				long longest = (expired || ConnectionWorkers.this.suspended) ? SURPLUS_NANOS : Long.MAX_VALUE;
				if (next == null && (done || ((rested >= longest || ConnectionWorkers.this.closed) && dismiss(this)))) {
					return true;
				}
				// An idle worker starts one only after it could have been dismissed.
				if (expired && (next != null || rested >= longest)) {
					startSuccessor(this);
				}
				if (next == null) {
					long left = (rested < longest) ? longest - rested : Long.MAX_VALUE;
					LockSupport.parkNanos(this, Math.min(left, SessionSource.CHECK_NANOS));
				}
				else if (isUsable(rested) && run(next)) {
					this.usedAt = ConnectionWorkers.this.ticker.nanos();
				}
				else {
					return false;
				}
			}
		}

		private String reasonToEnd(boolean usable) {
			if (this.failure != null) {
				return "a call has failed: " + SqlProblem.text(this.failure);
			}
			if (!usable && !ConnectionWorkers.this.sessions.isObsolete(this.opened)) {
				return "it or another connection has failed its validation";
			}
			return ConnectionWorkers.this.closed ? "the store is closed"
					: ConnectionWorkers.this.sessions.expiry(this.opened).orElse("the store is asleep or suspended");
		}

		private boolean isUsable(long rested) {
			long start = ConnectionWorkers.this.ticker.nanos();
			if (this.usedAt - ConnectionWorkers.this.brokenAt < 0
					|| ConnectionWorkers.this.sessions.isObsolete(this.opened)) {
				return false;
			}
			if ((rested < CHECK_AFTER_NANOS && this.usedAt - ConnectionWorkers.this.failedAt >= 0)
					|| this.opened.session().isAlive()) {
				return true;
			}
			ConnectionWorkers.this.brokenAt = start;
			return false;
		}

		private <T> boolean run(Call<T> next) {
			long start = ConnectionWorkers.this.ticker.nanos();
			try {
				var ignored = next.deadline.hasPassed()
						? next.response.completeExceptionally(CommandDeadline.exceeded())
						: next.response.complete(this.opened.session().run(next.work));
				rest(this);
				return true;
			}
			// Even after an Error, the caller must not be left waiting.
			catch (Throwable ex) {
				ConnectionWorkers.this.failedAt = ConnectionWorkers.this.ticker.nanos();
				this.failure = ex;
				boolean stale = SqlProblem.of(ex).isCuredByReconnecting();
				if (!next.retried && (stale || isRepeatable(next, ex, ConnectionWorkers.this.failedAt - start))) {
					if (stale) {
						ConnectionWorkers.this.sessions.discard(this.opened);
					}
					this.call = next.retry();
				}
				else {
					next.response.completeExceptionally(SqlProblem.exception(ex, ConnectionWorkers.this.table));
				}
				return false;
			}
		}

	}

}
