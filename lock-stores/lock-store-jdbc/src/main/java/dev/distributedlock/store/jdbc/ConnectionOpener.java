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
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;

import javax.sql.DataSource;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.jdbc.SessionSource.Opened;
import org.jspecify.annotations.Nullable;

/**
 * Opens all connections of the store, each on a new thread and with a deadline.
 * Thread-safe.
 */
final class ConnectionOpener implements AutoCloseable {

	/*-
	 * Not every data source has a timeout, and a thread that reads from a socket cannot be
	 * interrupted. The deadline therefore does not end a login. It reports a failure, so that
	 * calls are answered and another login can begin. A connection that arrives later is still
	 * delivered: its login may have been slow, or may have queued in an exhausted pool.
	 *
	 * The store's own connections also pass the timeout to their driver, which ends the thread.
	 * Other logins may block forever, so the deadline doubles with every ten that are in flight.
	 * That limits their threads to about a hundred after a day, without ever giving up.
	 *
	 * A short timeout lets a driver try its next host, but a slow server may never meet it. After
	 * such a failure, one login therefore has the long timeout. Its deadline stays short, so that
	 * the next login does not wait for it.
	 */

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	/** Lets the driver time out first, because it knows the reason. */
	private static final Duration GRACE = Duration.ofSeconds(1);

	private static final int LOGINS_PER_DOUBLING = 10;

	/** An exhausted pool may block its callers indefinitely. */
	private static final long BORROW_NANOS = Duration.ofSeconds(1).toNanos();

	private final SessionSource sessions;

	private final Duration commandTimeout;

	private final Timeline timeline;

	private final ThreadFactory threads;

	/** The logins in flight, including those that have missed their deadline. */
	@GuardedBy("this")
	private final List<Login> logins = new ArrayList<>();

	/** Whether any login has succeeded. Until then, the database may be asleep. */
	@GuardedBy("this")
	private boolean connected;

	@GuardedBy("this")
	private boolean waking;

	/** Whether a login has used up the short timeout since the last one began. */
	@GuardedBy("this")
	private boolean timedOut;

	private volatile boolean closed;

	/**
	 * Creates the opener.
	 * @param commandTimeout how long callers wait, which no deadline may undercut
	 */
	ConnectionOpener(SessionSource sessions, Duration commandTimeout, Timeline timeline, ThreadFactory threads) {
		this.sessions = sessions;
		this.commandTimeout = commandTimeout;
		this.timeline = timeline;
		this.threads = threads;
	}

	/**
	 * Begins a login. By its deadline, the recipient has a connection or a failure. The
	 * caller must hold no monitor, because the failure may be reported on its thread.
	 */
	void open(Recipient recipient) {
		Login login = newLogin(recipient);
		try {
			login.start();
		}
		// No thread could be started, for the login or for its deadline.
		catch (Throwable ex) {
			login.end(/* succeeded= */ false);
			recipient.failed(ex);
		}
	}

	private synchronized Login newLogin(Recipient recipient) {
		Duration timeout = (this.waking || !this.connected) ? ChangingSettings.WAKE_UP_TIMEOUT : TIMEOUT;
		Duration longest = (timeout.compareTo(this.commandTimeout) > 0) ? timeout : this.commandTimeout;
		Login login = new Login(recipient, this.timedOut ? ChangingSettings.WAKE_UP_TIMEOUT : timeout,
				longest.plus(GRACE).multipliedBy(1L << (this.logins.size() / LOGINS_PER_DOUBLING)));
		this.logins.add(login);
		this.waking = false;
		this.timedOut = false;
		return login;
	}

	/** Allows the next login the {@link ChangingSettings#WAKE_UP_TIMEOUT}. */
	synchronized void expectWakeUp() {
		this.waking = true;
	}

	/** Returns the number of logins in flight. */
	synchronized int opening() {
		return this.logins.size();
	}

	/**
	 * Interrupts all logins, including those that begin later. A pool that is also being
	 * closed may block them.
	 */
	@Override
	public synchronized void close() {
		this.closed = true;
		this.logins.forEach(Login::interrupt);
	}

	/** Receives the outcome of one login. */
	interface Recipient {

		/**
		 * Takes over the connection, and the thread that has opened it. May follow
		 * {@link #failed}.
		 */
		void use(Opened opened);

		/** Called at the deadline, and if the login fails. Must not block. */
		void failed(Throwable failure);

		/**
		 * Returns whether the connection is needed enough to take it from the
		 * application's pool, now that the database has reached its limit.
		 */
		default boolean mayBorrow() {
			return false;
		}

	}

	private final class Login {

		private final Recipient recipient;

		private final Duration timeout;

		private final Duration deadline;

		private final long began = ConnectionOpener.this.timeline.nanos();

		private Runnable cancelDeadline = Timeline.NO_TASK;

		/** Set only during the login, so that its recipient is never interrupted. */
		private volatile @Nullable Thread thread;

		Login(Recipient recipient, Duration timeout, Duration deadline) {
			this.recipient = recipient;
			this.timeout = timeout;
			this.deadline = deadline;
		}

		private void start() {
			this.cancelDeadline = ConnectionOpener.this.timeline.after(this.deadline.toNanos(), this::expire);
			Thread created = ConnectionOpener.this.threads.newThread(this::run);
			this.thread = created;
			created.start();
			if (ConnectionOpener.this.closed) {
				interrupt();
			}
		}

		private void expire() {
			if (this.thread != null) {
				this.recipient.failed(new SQLTimeoutException(
						"No connection was opened within " + this.deadline.toSeconds() + "s", "08001"));
			}
		}

		private void run() {
			Opened opened;
			try {
				opened = openOrBorrow();
			}
			// Kotlin code can throw undeclared checked exceptions.
			catch (Throwable ex) {
				end(/* succeeded= */ false);
				this.recipient.failed(ex);
				return;
			}
			end(/* succeeded= */ true);
			// The interrupt may have come too late for the login.
			Thread.interrupted();
			this.recipient.use(opened);
		}

		private Opened openOrBorrow() throws SQLException {
			SessionSource sessions = ConnectionOpener.this.sessions;
			try {
				return sessions.open(this.timeout);
			}
			catch (SQLException refusal) {
				if (SqlProblem.of(refusal) != SqlProblem.NO_CONNECTION || !this.recipient.mayBorrow()) {
					throw refusal;
				}
				DataSource pool = sessions.pool().orElseThrow(() -> refusal);
				Runnable cancel = ConnectionOpener.this.timeline.after(BORROW_NANOS, this::interrupt);
				try {
					return sessions.borrow(pool);
				}
				catch (SQLException | RuntimeException ex) {
					throw refusal;
				}
				finally {
					cancel.run();
				}
			}
		}

		private void interrupt() {
			synchronized (ConnectionOpener.this) {
				Thread blocked = this.thread;
				if (blocked != null) {
					blocked.interrupt();
				}
			}
		}

		private void end(boolean succeeded) {
			synchronized (ConnectionOpener.this) {
				this.thread = null;
				ConnectionOpener.this.logins.remove(this);
				ConnectionOpener.this.connected |= succeeded;
				ConnectionOpener.this.timedOut |= !succeeded && this.timeout.equals(TIMEOUT)
						&& ConnectionOpener.this.timeline.nanos() - this.began >= TIMEOUT.toNanos();
			}
			this.cancelDeadline.run();
		}

	}

}
