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

import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import dev.distributedlock.Ticker;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.jdbc.SessionSource.Opened;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The channel of this instance in PostgreSQL: a thread that listens on a dedicated
 * connection, and replaces the connection when it breaks or expires. Does not listen
 * behind a connection pooler, whose other clients would receive the messages.
 */
final class PostgresChannel implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(PostgresChannel.class);

	/**
	 * The channel on which all instances are notified of revoked grants. The row of a
	 * lock does not contain the channel of every holder.
	 */
	static final String REVOCATIONS = "dl_revocations";

	private static final int POLL_MILLIS = 200;

	private static final long CHECK_NANOS = Duration.ofSeconds(5).toNanos();

	private static final long MIN_PAUSE_NANOS = Duration.ofMillis(200).toNanos();

	private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(3).toNanos();

	private final String name = "dl_" + UUID.randomUUID().toString().replace("-", "");

	private final SessionSource sessions;

	private final BooleanSupplier starving;

	private final Ticker ticker;

	private final Subscribers subscribers;

	private final Runnable interrupted;

	private volatile @Nullable Thread thread;

	private volatile @Nullable Session session;

	private volatile boolean alive;

	private volatile boolean closed;

	private volatile boolean suspended;

	private volatile CompletableFuture<Boolean> resumption = CompletableFuture.completedFuture(true);

	/** Held by the listening thread while it has a connection. */
	private final Lock connected = new ReentrantLock();

	/**
	 * Doubled after each connection that receives nothing. A data source may never supply
	 * a suitable one, for example if its driver comes from another class loader.
	 */
	private long pause = MIN_PAUSE_NANOS;

	/**
	 * Creates a channel, which does not listen yet.
	 * @param starving whether locks need the connection more urgently
	 * @param subscribers receive the messages
	 * @param interrupted runs when messages no longer arrive
	 */
	PostgresChannel(SessionSource sessions, BooleanSupplier starving, Ticker ticker, Subscribers subscribers,
			Runnable interrupted) {
		this.sessions = sessions;
		this.starving = starving;
		this.ticker = ticker;
		this.subscribers = subscribers;
		this.interrupted = interrupted;
	}

	/** Returns the name of the channel, for senders. */
	String name() {
		return this.name;
	}

	/** Returns whether messages arrive. */
	boolean isAlive() {
		return this.alive;
	}

	/** Starts listening, unless it has already started. */
	synchronized void open() {
		if (this.thread == null && !this.closed) {
			// Inherits no thread-locals, or a routing DataSource would choose the
			// caller's tenant.
			Thread started = new DaemonThreads("distributed-lock-jdbc-listener").newThread(this::run);
			started.start();
			this.thread = started;
		}
	}

	private void run() {
		while (!this.closed) {
			// Read first: an attempt that began earlier does not end a resumption.
			CompletableFuture<Boolean> attempt = this.resumption;
			this.connected.lock();
			try {
				if (!this.suspended) {
					connect();
				}
			}
			// Neither an OutOfMemoryError nor an undeclared checked exception from a
			// Kotlin data source may end this thread.
			catch (Throwable ex) {
				logger.debug("The message channel between instances was interrupted", ex);
			}
			finally {
				this.connected.unlock();
				attempt.complete(true);
			}
			if (!this.closed && this.resumption.isDone()) {
				LockSupport.parkNanos(this, this.pause);
				this.pause = Math.min(2 * this.pause, MAX_PAUSE_NANOS);
			}
		}
		this.resumption.complete(true);
	}

	private void connect() throws SQLException {
		try {
			Opened next = listen();
			if (next != null) {
				this.pause = MIN_PAUSE_NANOS;
			}
			while (next != null) {
				next = use(next);
			}
		}
		finally {
			if (this.alive) {
				this.alive = false;
				this.interrupted.run();
			}
		}
	}

	/** Opens a connection that listens, or returns {@code null} behind a pooler. */
	private @Nullable Opened listen() throws SQLException {
		Opened opened = this.sessions.open();
		Session own = opened.session();
		if (own.isPooled()) {
			logger.warn("A pooler such as PgBouncer is between this instance and PostgreSQL, so notifications do not "
					+ "arrive: the store polls for grants instead. Set 'distributed-lock.jdbc.notifications' to 'false', "
					+ "so that none are sent");
			this.closed = true;
			opened.close(/* usable= */ true, "notifications do not pass a pooler");
			return null;
		}
		boolean listening = false;
		try (Statement statement = own.connection().createStatement()) {
			statement.execute("listen " + this.name);
			statement.execute("listen " + REVOCATIONS);
			listening = true;
			return opened;
		}
		finally {
			if (!listening) {
				opened.close(/* usable= */ false, "it cannot listen for notifications");
			}
		}
	}

	/** Receives on a connection, closes it, and returns its successor if it has one. */
	private @Nullable Opened use(Opened opened) throws SQLException {
		Session own = opened.session();
		this.session = own;
		boolean usable = false;
		try (Successor successor = new Successor(); Statement statement = own.connection().createStatement()) {
			PGConnection messages = own.connection().unwrap(PGConnection.class);
			if (!this.alive) {
				this.alive = true;
				this.subscribers.publish(StoreListener::resumed);
			}
			receive(opened, messages, successor);
			// The connection may go back to a pool, where nobody would read the messages.
			statement.execute("unlisten *");
			publish(messages.getNotifications());
			usable = true;
			return successor.take();
		}
		finally {
			this.session = null;
			opened.close(usable, usable ? reasonToEnd(opened) : "it has failed while listening for notifications");
		}
	}

	private String reasonToEnd(Opened opened) {
		if (this.closed) {
			return "the store is closed";
		}
		return this.suspended ? "the store is asleep or suspended"
				: this.sessions.expiry(opened).orElse("locks need it more urgently than notifications");
	}

	private void receive(Opened opened, PGConnection messages, Successor successor) throws SQLException {
		long heard = this.ticker.nanos();
		while (!this.closed && !this.suspended && !this.starving.getAsBoolean() && !successor.isListening()) {
			this.resumption.complete(true);
			if (this.sessions.isExpired(opened)) {
				successor.start();
			}
			if (publish(messages.getNotifications(POLL_MILLIS))) {
				heard = this.ticker.nanos();
			}
			else if (this.ticker.nanos() - heard > CHECK_NANOS) {
				if (!opened.session().isAlive()) {
					throw new SQLException("The connection is broken");
				}
				heard = this.ticker.nanos();
			}
		}
	}

	private boolean publish(PGNotification @Nullable [] messages) {
		if (messages == null) {
			return false;
		}
		for (PGNotification message : messages) {
			this.subscribers.publish(GrantMessage.read(message.getParameter()));
		}
		return messages.length > 0;
	}

	/** Stops listening, or resumes. */
	synchronized void setSuspended(boolean suspended) {
		this.suspended = suspended;
		if (!suspended && this.thread != null && this.resumption.isDone()) {
			this.resumption = new CompletableFuture<>();
		}
		LockSupport.unpark(this.thread);
	}

	/** Returns a stage that completes when it listens again, or has failed to. */
	CompletionStage<Boolean> resumption() {
		return this.closed ? CompletableFuture.completedStage(true) : this.resumption;
	}

	/** Waits briefly until the connection is closed. */
	void awaitSuspension() {
		try {
			if (this.connected.tryLock(5L * POLL_MILLIS, TimeUnit.MILLISECONDS)) {
				this.connected.unlock();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public void close() {
		this.closed = true;
		Thread running = this.thread;
		if (running == null) {
			return;
		}
		LockSupport.unpark(running);
		try {
			// It returns its connection cleanly, unless the database hangs.
			running.join(2 * POLL_MILLIS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		Session own = this.session;
		if (own != null) {
			own.close(/* usable= */ false);
		}
	}

	/**
	 * The connection that replaces an expired one. It is opened on another thread,
	 * because that may take long, and listens before its predecessor stops. A message may
	 * then arrive twice, as it does after a poll.
	 */
	private final class Successor implements AutoCloseable {

		private CompletableFuture<@Nullable Opened> opened = CompletableFuture.completedFuture(null);

		private long notBefore = PostgresChannel.this.ticker.nanos();

		private void start() {
			long now = PostgresChannel.this.ticker.nanos();
			if (this.opened.isDone() && !isListening() && now - this.notBefore >= 0) {
				this.notBefore = now + SessionSource.RETRY_NANOS;
				CompletableFuture<@Nullable Opened> next = new CompletableFuture<>();
				new DaemonThreads("distributed-lock-jdbc-listener").newThread(() -> open(next)).start();
				this.opened = next;
			}
		}

		private void open(CompletableFuture<@Nullable Opened> next) {
			try {
				next.complete(listen());
			}
			// Kotlin code can throw undeclared checked exceptions.
			catch (Throwable ex) {
				next.complete(null);
				logger.debug("The connection of the message channel could not be replaced", ex);
			}
		}

		private boolean isListening() {
			return this.opened.getNow(null) != null;
		}

		private @Nullable Opened take() {
			Opened next = this.opened.getNow(null);
			if (next != null) {
				this.opened = CompletableFuture.completedFuture(null);
			}
			return next;
		}

		@Override
		public void close() {
			Object ignored = this.opened.thenAccept((unused) -> {
				if (unused != null) {
					unused.close(/* usable= */ false, "it is no longer needed");
				}
			});
		}

	}

}
