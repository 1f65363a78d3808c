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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import dev.distributedlock.internal.DaemonThreads;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.Ticker;
import dev.distributedlock.store.record.Subscribers;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The channel of this instance in PostgreSQL: a thread that listens on a dedicated
 * connection, and reconnects when the connection breaks. Does not listen behind a
 * connection pooler, whose other clients would receive the messages.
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

	private final Opener connections;

	private final BooleanSupplier starving;

	private final Ticker ticker;

	private final Subscribers subscribers;

	private final Runnable interrupted;

	private volatile @Nullable Thread thread;

	private volatile @Nullable Session session;

	private volatile boolean alive;

	private volatile boolean closed;

	private volatile boolean suspended;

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
	PostgresChannel(Opener connections, BooleanSupplier starving, Ticker ticker, Subscribers subscribers,
			Runnable interrupted) {
		this.connections = connections;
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
			}
			if (!this.closed) {
				LockSupport.parkNanos(this, this.pause);
				this.pause = Math.min(2 * this.pause, MAX_PAUSE_NANOS);
			}
		}
	}

	private void connect() throws SQLException {
		Session own = this.connections.open();
		this.session = own;
		boolean usable = false;
		try {
			listen(own);
			usable = true;
		}
		finally {
			this.session = null;
			own.close(usable);
			if (this.alive) {
				this.alive = false;
				this.interrupted.run();
			}
		}
	}

	private void listen(Session own) throws SQLException {
		if (own.isPooled()) {
			logger.warn("A pooler such as PgBouncer is between this instance and PostgreSQL, so notifications do not "
					+ "arrive: the store polls for grants instead. Set 'distributed-lock.jdbc.notifications' to 'false', "
					+ "so that none are sent");
			this.closed = true;
			return;
		}
		try (Statement statement = own.connection().createStatement()) {
			statement.execute("listen " + this.name);
			statement.execute("listen " + REVOCATIONS);
			this.pause = MIN_PAUSE_NANOS;
			this.alive = true;
			this.subscribers.publish(StoreListener::resumed);
			receive(own, own.connection().unwrap(PGConnection.class));
			// The connection may go back to a pool, where nobody would read the messages.
			statement.execute("unlisten *");
		}
	}

	private void receive(Session own, PGConnection messages) throws SQLException {
		long heard = this.ticker.nanos();
		while (!this.closed && !this.suspended && !this.starving.getAsBoolean()) {
			PGNotification[] some = messages.getNotifications(POLL_MILLIS);
			if (some != null && some.length > 0) {
				heard = this.ticker.nanos();
				for (PGNotification message : some) {
					this.subscribers.publish(GrantMessage.read(message.getParameter()));
				}
			}
			else if (this.ticker.nanos() - heard > CHECK_NANOS) {
				if (!own.isAlive()) {
					throw new SQLException("The connection is broken");
				}
				heard = this.ticker.nanos();
			}
		}
	}

	/** Stops listening and waits briefly until the connection is closed, or resumes. */
	void setSuspended(boolean suspended) {
		this.suspended = suspended;
		try {
			if (suspended && this.connected.tryLock(5L * POLL_MILLIS, TimeUnit.MILLISECONDS)) {
				this.connected.unlock();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		LockSupport.unpark(this.thread);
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

	/** Opens connections. */
	@FunctionalInterface
	interface Opener {

		Session open() throws SQLException;

	}

}
