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

import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.Timeline;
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
	 * Calls wait in one CallQueue, which orders them, and only workers that have a connection
	 * take them. So no call waits for a connection while another one is idle, and a database
	 * that refuses further connections, or takes seconds to open one, only reduces throughput.
	 *
	 * One connection at a time is requested. If that fails while there are workers, they do the
	 * work alone for a while. If there are none, all waiting calls fail with the reason,
	 * unless a connection can be borrowed. That one is kept until it can be replaced.
	 *
	 * The last worker stays, so that the next call does not have to wait for a new connection,
	 * until IdleSleep suspends the workers.
	 *
	 * A worker whose connection has expired asks for a successor, and works until that one has
	 * connected. An idle worker simply ends, unless it is the last one.
	 *
	 * Each event changes the state under the monitor, and then calls proceed(), which alone
	 * assigns calls and requests connections. Nothing blocks under the monitor, and a worker
	 * leaves before it closes its connection, so a thread that hangs holds up no other.
	 */

	private static final Logger logger = LoggerFactory.getLogger(ConnectionWorkers.class);

	private static final int MAX_CALLS = 10_000;

	/** How long a worker must have been idle to count as surplus. */
	private static final long SURPLUS_NANOS = Duration.ofMillis(250).toNanos();

	private static final long REJECTION_NANOS = Duration.ofSeconds(1).toNanos();

	private static final long CLOSE_NANOS = Duration.ofMillis(500).toNanos();

	private final SessionSource sessions;

	private final ConnectionOpener opener;

	private final ConnectionValidator validator;

	private final IntSupplier queuedCommands;

	private final int max;

	private final String table;

	private final Timeline timeline;

	private final AtomicLong numbers = new AtomicLong();

	@GuardedBy("this")
	private final CallQueue calls;

	/** The workers that have a connection. */
	@GuardedBy("this")
	private final List<Worker> workers = new ArrayList<>();

	/** The idle workers, most recently used first. */
	@GuardedBy("this")
	private final Deque<Worker> idle = new ArrayDeque<>();

	/** The connection that was requested, until it arrives, fails or is overdue. */
	@GuardedBy("this")
	private @Nullable Request request;

	/** Whether the last worker has ended, and no login has been tried since. */
	@GuardedBy("this")
	private boolean reconnects;

	/** The time of the last failed login, unless one has succeeded since. */
	@GuardedBy("this")
	private OptionalLong rejectedAt = OptionalLong.empty();

	/** Whether the failure to replace a connection has been logged. */
	@GuardedBy("this")
	private boolean warned;

	private volatile boolean closed;

	private volatile boolean suspended;

	/**
	 * Creates the workers, none of which has started yet.
	 * @param queuedCommands counts the commands that no call contains yet, for messages
	 * @param max the maximum number of workers
	 * @param table the lock table, for messages
	 */
	ConnectionWorkers(SessionSource sessions, ConnectionOpener opener, IntSupplier queuedCommands, int max,
			String table, Timeline timeline) {
		this.sessions = sessions;
		this.opener = opener;
		this.queuedCommands = queuedCommands;
		this.max = max;
		this.calls = new CallQueue(max);
		this.table = table;
		this.timeline = timeline;
		this.validator = new ConnectionValidator(sessions, timeline);
	}

	/**
	 * Runs work on the connection of a worker. Retries it if another transaction was
	 * faster, and once on a new connection if that may cure its failure.
	 * @return a stage that completes with the result, or with a
	 * {@link LockStoreException}
	 */
	<T> CompletionStage<T> call(Urgency urgency, SqlWork<T> work) {
		return call(urgency, work, /* background= */ false);
	}

	/** Runs work that does not justify taking a connection from the application. */
	<T> CompletionStage<T> callInBackground(Urgency urgency, SqlWork<T> work) {
		return call(urgency, work, /* background= */ true);
	}

	private <T> CompletionStage<T> call(Urgency urgency, SqlWork<T> work, boolean background) {
		SqlCall<T> call = new SqlCall<>(urgency, this.numbers.getAndIncrement(), work, CommandDeadline.current(),
				new CompletableFuture<>(), background, /* retried= */ false);
		add(call);
		return call.response();
	}

	private void add(SqlCall<?> call) {
		boolean added;
		synchronized (this) {
			added = !this.closed && this.calls.size() < MAX_CALLS;
			if (added) {
				this.calls.add(call);
			}
		}
		if (added) {
			proceed();
		}
		else {
			call.fail(this.closed ? "The store was closed" : MAX_CALLS + " calls are waiting for the database");
		}
	}

	/** Gives calls to idle workers, and requests a connection if one is needed. */
	private void proceed() {
		Request next;
		synchronized (this) {
			assignCalls();
			if (this.request != null || this.closed || !needsConnection()) {
				return;
			}
			next = new Request();
			this.request = next;
		}
		this.opener.open(next);
	}

	@GuardedBy("this")
	private void assignCalls() {
		while (!this.idle.isEmpty() && !this.calls.isEmpty()) {
			SqlCall<?> call = this.calls.take(running());
			if (call == null) {
				return;
			}
			this.idle.pop().take(call);
		}
	}

	@GuardedBy("this")
	private List<Urgency> running() {
		return this.workers.stream()
			.map((worker) -> worker.call)
			.filter(Objects::nonNull)
			.map(SqlCall::urgency)
			.toList();
	}

	@GuardedBy("this")
	private int busy() {
		return this.workers.size() - this.idle.size();
	}

	@GuardedBy("this")
	private boolean needsConnection() {
		if (this.workers.isEmpty()) {
			return !this.calls.isEmpty() || (this.reconnects && !this.suspended);
		}
		if (!this.calls.isEmpty() && this.idle.isEmpty() && this.workers.size() < this.max) {
			return !isRejectedWithin(REJECTION_NANOS);
		}
		return !isRejectedWithin(SessionSource.RETRY_NANOS) && this.workers.stream().anyMatch(Worker::awaitsSuccessor);
	}

	@GuardedBy("this")
	private boolean isRejectedWithin(long nanos) {
		return this.rejectedAt.isPresent() && this.timeline.nanos() - this.rejectedAt.getAsLong() < nanos;
	}

	/** Returns whether the database has refused the only connection. */
	synchronized boolean isStarving() {
		return this.workers.isEmpty() && isRejectedWithin(REJECTION_NANOS);
	}

	/** Describes the connections and the waiting commands, for messages. */
	synchronized String describe() {
		int waiting = this.queuedCommands.getAsInt()
				+ this.calls.stream().mapToInt((call) -> call.work().commandCount()).sum();
		return "connections: " + this.workers.size() + " open, " + busy() + " busy, " + this.opener.opening()
				+ " opening; commands waiting: " + waiting;
	}

	private LockStoreException exception(Throwable failure) {
		return SqlProblem.exception(failure, this.table, describe());
	}

	/** Adds a worker, unless its connection has arrived too late to be of use. */
	private synchronized boolean join(Worker worker, Request answered) {
		forget(answered);
		if (this.closed || this.sessions.isObsolete(worker.opened)) {
			return false;
		}
		this.reconnects = false;
		this.rejectedAt = OptionalLong.empty();
		this.warned = false;
		this.workers.stream().filter(Worker::isExpired).findFirst().ifPresent(this::retire);
		if (this.workers.stream().filter((other) -> !other.retired).count() >= this.max) {
			return false;
		}
		this.workers.add(worker);
		this.idle.push(worker);
		return true;
	}

	@GuardedBy("this")
	private void forget(Request answered) {
		if (answered.equals(this.request)) {
			this.request = null;
		}
	}

	private void rejected(Request answered, Throwable failure) {
		LockStoreException reason = exception(failure);
		List<SqlCall<?>> lost;
		boolean warn;
		synchronized (this) {
			forget(answered);
			this.reconnects = false;
			// A single overdue login may still succeed.
			boolean lasts = this.rejectedAt.isPresent() || !(failure instanceof SQLTimeoutException);
			this.rejectedAt = OptionalLong.of(this.timeline.nanos());
			lost = this.workers.isEmpty() ? this.calls.takeAll() : List.of();
			warn = lasts && !this.warned && !this.closed && this.workers.stream().anyMatch(Worker::isExpired);
			this.warned |= warn;
		}
		lost.forEach((call) -> call.response().completeExceptionally(reason));
		if (warn) {
			logger.warn("The lock store cannot replace its connections, and keeps using those that are open. {}",
					reason.getMessage());
		}
	}

	/** Lets a worker end after its current call. */
	private synchronized void retire(Worker worker) {
		worker.retired = true;
		this.idle.remove(worker);
		worker.wake();
	}

	private void rest(Worker worker) {
		synchronized (this) {
			worker.call = null;
			if (!worker.retired) {
				this.idle.push(worker);
			}
		}
		proceed();
	}

	/** Stops an idle worker, unless it is the last one or has just received a call. */
	private synchronized boolean dismiss(Worker worker) {
		boolean last = this.workers.stream().allMatch((other) -> other.equals(worker) || other.retired);
		return (this.closed || this.suspended || !last) && this.idle.remove(worker) && this.workers.remove(worker);
	}

	private void leave(Worker worker) {
		SqlCall<?> call;
		synchronized (this) {
			this.idle.remove(worker);
			this.reconnects |= this.workers.remove(worker) && this.workers.isEmpty();
			call = worker.call;
		}
		if (call != null && !call.response().isDone()) {
			// The call has not started, or is retried.
			add(call);
		}
		proceed();
	}

	/**
	 * Waits briefly until idle workers have closed their connections. Waiting calls fail.
	 */
	@Override
	public void close() {
		List<SqlCall<?>> lost;
		List<Worker> left;
		synchronized (this) {
			this.closed = true;
			lost = this.calls.takeAll();
			left = List.copyOf(this.workers);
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
		this.workers.forEach(Worker::wake);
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
		left.forEach(Worker::wake);
		long end = this.timeline.nanos() + CLOSE_NANOS;
		try {
			for (Worker worker : left) {
				this.timeline.await(worker.ended, end - this.timeline.nanos());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** The request for the connection of a new worker. */
	private final class Request implements ConnectionOpener.Recipient {

		@Override
		public void use(Opened opened) {
			new Worker(opened).run(this);
		}

		@Override
		public void failed(Throwable failure) {
			rejected(this, failure);
		}

		@Override
		public boolean mayBorrow() {
			synchronized (ConnectionWorkers.this) {
				CallQueue waiting = ConnectionWorkers.this.calls;
				return ConnectionWorkers.this.workers.isEmpty()
						&& (waiting.isEmpty() || !waiting.stream().allMatch(SqlCall::background));
			}
		}

	}

	private final class Worker {

		private final Opened opened;

		/** Completes when the connection is closed. */
		private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

		private volatile CompletableFuture<Boolean> woken = new CompletableFuture<>();

		private volatile @Nullable SqlCall<?> call;

		private volatile boolean retired;

		/** Whether its connection has expired, and is still needed. */
		private volatile boolean wantsSuccessor;

		private long usedAt = ConnectionWorkers.this.timeline.nanos();

		private @Nullable Throwable failure;

		Worker(Opened opened) {
			this.opened = opened;
		}

		private boolean isExpired() {
			return !this.retired && ConnectionWorkers.this.sessions.isExpired(this.opened);
		}

		private boolean awaitsSuccessor() {
			return this.wantsSuccessor && !this.retired;
		}

		private void take(SqlCall<?> call) {
			this.call = call;
			wake();
		}

		private void wake() {
			this.woken.complete(true);
		}

		private void run(Request request) {
			boolean usable = false;
			try {
				usable = !join(this, request) || work();
			}
			finally {
				try {
					leave(this);
				}
				finally {
					this.opened.close(usable, reasonToEnd(usable));
					this.ended.complete(true);
				}
			}
		}

		/** Works until it is dismissed, or returns {@code false} if a call has failed. */
		private boolean work() {
			proceed();
			while (true) {
				// Replaced before the state is read, so that no change is missed.
				this.woken = new CompletableFuture<>();
				ConnectionWorkers.this.sessions.checkSettings();
				// Read before the call: a retired worker receives no further one.
				boolean done = this.retired;
				SqlCall<?> next = this.call;
				long rested = ConnectionWorkers.this.timeline.nanos() - this.usedAt;
				boolean expired = isExpired();
				long longest = (expired || ConnectionWorkers.this.suspended) ? SURPLUS_NANOS : Long.MAX_VALUE;
				if (next == null && (done || ((rested >= longest || ConnectionWorkers.this.closed) && dismiss(this)))) {
					return true;
				}
				// An idle worker asks for one only after it could have been dismissed.
				this.wantsSuccessor = expired && (next != null || rested >= longest);
				if (this.wantsSuccessor) {
					proceed();
				}
				if (next == null) {
					pause((rested < longest) ? longest - rested : Long.MAX_VALUE);
				}
				else if (ConnectionWorkers.this.validator.validate(this.opened, this.usedAt) && execute(next)) {
					this.usedAt = ConnectionWorkers.this.timeline.nanos();
					rest(this);
				}
				else {
					return false;
				}
			}
		}

		private void pause(long nanos) {
			try {
				ConnectionWorkers.this.timeline.await(this.woken, Math.min(nanos, SessionSource.CHECK_NANOS));
			}
			catch (InterruptedException ex) {
				// A worker ends with its store, because held locks depend on it.
			}
		}

		private String reasonToEnd(boolean usable) {
			if (this.failure != null) {
				return "a call has failed: " + SqlProblem.text(this.failure);
			}
			if (!usable && !ConnectionWorkers.this.sessions.isObsolete(this.opened)) {
				return "it or another connection has failed its validation";
			}
			return ConnectionWorkers.this.closed ? "the store is closed" : ConnectionWorkers.this.sessions
				.expiry(this.opened)
				.orElse(ConnectionWorkers.this.suspended ? "the store is asleep or suspended" : "it is not needed");
		}

		private <T> boolean execute(SqlCall<T> next) {
			long start = ConnectionWorkers.this.timeline.nanos();
			try {
				var ignored = next.deadline().hasPassed()
						? next.response().completeExceptionally(CommandDeadline.exceeded())
						: next.response().complete(this.opened.session().run(next.work()));
				return true;
			}
			// Even after an Error, the caller must not be left waiting.
			catch (Throwable ex) {
				ConnectionWorkers.this.validator.callFailed();
				long took = ConnectionWorkers.this.timeline.nanos() - start;
				this.failure = ex;
				boolean stale = SqlProblem.of(ex).isCuredByReconnecting();
				if (!next.retried() && (stale || next.isRepeatable(ex, took))) {
					if (stale) {
						ConnectionWorkers.this.sessions.discard(this.opened);
					}
					this.call = next.retry();
				}
				else {
					next.response().completeExceptionally(exception(ex));
				}
				return false;
			}
		}

	}

}
