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
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import javax.sql.DataSource;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs in with the current settings of the data source, and decides when connections are
 * replaced, so that locks follow the application to another server or user. Thread-safe.
 */
final class SessionSource {

	/*-
	 * A connection expires after a fixed lifetime, or when the settings of the data source
	 * change. It is used until its successor is open, so a database that rejects logins fails
	 * no call.
	 *
	 * A connection is obsolete, and not used again, once another one has reached a different
	 * server or has been rejected by the same one. Otherwise this instance would hold locks on
	 * two servers, or each of its connections would have to fail once. The same applies if the
	 * data source has a new address that cannot be reached: failed calls are better than locks
	 * on a server that the application has left.
	 */

	/** Less than the shortest lifetime in Hikari, which is 30 s less a quarter. */
	static final Duration LIFETIME = Duration.ofSeconds(20);

	/** How often the settings are compared. */
	static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();

	/** The pause after a failed attempt to replace a connection. */
	static final long RETRY_NANOS = Duration.ofSeconds(5).toNanos();

	private static final Logger logger = LoggerFactory.getLogger(SessionSource.class);

	private final AtomicBoolean hasBorrowed = new AtomicBoolean();

	private final AtomicLong numbers = new AtomicLong();

	private final DataSource dataSource;

	private final Duration responseTimeout;

	private final Ticker ticker;

	private final AtomicLong checkedAt;

	private volatile Object settings = "";

	private volatile int generation;

	private volatile boolean loggedIn;

	@GuardedBy("this")
	private String server = "";

	@GuardedBy("this")
	private String address = "";

	/** The number of the login that has used that address. */
	@GuardedBy("this")
	private long lastTried;

	@GuardedBy("this")
	private long movedAt;

	/**
	 * Creates the source.
	 * @param responseTimeout the timeout for each database response
	 */
	SessionSource(DataSource dataSource, Duration responseTimeout, Ticker ticker) {
		this.dataSource = dataSource;
		this.responseTimeout = responseTimeout;
		this.ticker = ticker;
		this.checkedAt = new AtomicLong(ticker.nanos());
		this.movedAt = ticker.nanos() - LIFETIME.toNanos();
	}

	/**
	 * Opens a connection.
	 * @param timeout the timeout for each response during the login, if the data source
	 * accepts one
	 */
	Opened open(Duration timeout) throws SQLException {
		boolean succeeded = false;
		try {
			Opened opened = open(() -> (this.dataSource instanceof ChangingSettings own) ? own.getConnection(timeout)
					: this.dataSource.getConnection());
			succeeded = true;
			return opened;
		}
		finally {
			this.loggedIn = succeeded;
		}
	}

	/** Returns whether the last attempt to open a connection has succeeded. */
	boolean canLogIn() {
		return this.loggedIn;
	}

	/**
	 * Returns the time after which an unused store closes all connections. It keeps those
	 * of a pool, because callers that want a lock may then occupy all others.
	 */
	Optional<Duration> idleTimeout() {
		return (this.dataSource instanceof ChangingSettings own) ? own.idleTimeout() : Optional.empty();
	}

	/** May call the application's beans. */
	boolean isPoolEmpty() {
		return this.dataSource instanceof ChangingSettings own && own.isPoolEmpty();
	}

	/** Returns the application's pool, if the store may borrow from it. */
	Optional<DataSource> pool() {
		return (this.dataSource instanceof ChangingSettings own) ? own.pool() : Optional.empty();
	}

	/** Takes a connection from the pool, because the database has reached its limit. */
	Opened borrow(DataSource pool) throws SQLException {
		Opened borrowed = open(pool::getConnection);
		if (!this.hasBorrowed.getAndSet(true)) {
			logger.warn(
					"The database has no connection left for the lock store, which borrows one from the "
							+ "application's pool while that lasts. Next step: {}",
					SqlProblem.NO_CONNECTION.nextStep());
		}
		return borrowed;
	}

	private Opened open(Connector connector) throws SQLException {
		long number = this.numbers.incrementAndGet();
		Object used = readSettings();
		String address = (this.dataSource instanceof ChangingSettings changing) ? changing.address() : "";
		long now = this.ticker.nanos();
		int before = this.generation;
		Session session = null;
		Opened opened = null;
		try {
			session = Session.open(connector.connect(), this.responseTimeout);
			opened = new Opened(number, session, now, used, reached(session.server(), before));
			logger.debug("Opened connection {} {}", number,
					address.isEmpty() ? "from the data source" : "to " + address);
			return opened;
		}
		catch (SQLException ex) {
			// The message of a driver may contain the URL with its password.
			logger.debug("Could not open a connection: {} ({})", ex.getClass().getSimpleName(), ex.getSQLState());
			throw ex;
		}
		finally {
			tried(number, address, opened != null);
			if (opened == null && session != null) {
				session.close(/* usable= */ false);
			}
		}
	}

	private synchronized void tried(long number, String address, boolean connected) {
		// A login that was overtaken may have used a former address.
		if (number > this.lastTried) {
			if (!connected && !address.equals(this.address)) {
				this.generation = this.generation + 1;
			}
			this.address = address;
			this.lastTried = number;
		}
	}

	private Object readSettings() {
		Object current = (this.dataSource instanceof ChangingSettings changing) ? changing.settings() : "";
		this.settings = current;
		return current;
	}

	/**
	 * Records the server of a new connection, and returns its generation.
	 * @param before the generation when the connection was requested
	 */
	private synchronized int reached(String server, int before) {
		long now = this.ticker.nanos();
		if (before != this.generation) {
			// This login was overtaken, and may have reached a server that the store has
			// left.
			return before;
		}
		if (this.server.isEmpty() || server.isEmpty() || server.equals(this.server)) {
			this.server = this.server.isEmpty() ? server : this.server;
			return before;
		}
		// At most once in a lifetime: behind the load balancer of a distributed database,
		// each new connection would end all others.
		if (now - this.movedAt >= LIFETIME.toNanos()) {
			this.server = server;
			this.movedAt = now;
			this.generation = before + 1;
		}
		return this.generation;
	}

	/** Makes a connection obsolete, with all others that are open. */
	synchronized void discard(Opened opened) {
		this.generation = Math.max(this.generation, opened.generation() + 1);
	}

	/** Compares the settings if that is due. May call the application's beans. */
	void checkSettings() {
		long last = this.checkedAt.get();
		long now = this.ticker.nanos();
		if (now - last >= CHECK_NANOS && this.checkedAt.compareAndSet(last, now)) {
			readSettings();
		}
	}

	/** Returns whether a connection should be replaced. */
	boolean isExpired(Opened opened) {
		return expiry(opened).isPresent();
	}

	/** Returns why a connection should be replaced, if it should. */
	Optional<String> expiry(Opened opened) {
		if (isObsolete(opened)) {
			return Optional.of("another connection has reached a different server, or was rejected");
		}
		if (!opened.settings().equals(this.settings)) {
			return Optional.of("the settings of the data source have changed");
		}
		return (this.ticker.nanos() - opened.at() >= LIFETIME.toNanos()) ? Optional.of("it has reached its lifetime")
				: Optional.empty();
	}

	/** Returns whether a connection must not be used for locks any more. */
	boolean isObsolete(Opened opened) {
		return opened.generation() != this.generation;
	}

	@FunctionalInterface
	private interface Connector {

		Connection connect() throws SQLException;

	}

	/** A connection, and when and how it was opened. */
	record Opened(long number, Session session, long at, Object settings, int generation) {

		void close(boolean usable, String reason) {
			this.session.close(usable);
			logger.debug("Closed connection {}, because {}", this.number, reason);
		}

	}

}
