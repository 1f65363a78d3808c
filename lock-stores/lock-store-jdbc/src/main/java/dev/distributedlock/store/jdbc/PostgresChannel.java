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
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.internal.concurrent.Timeline;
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

	/*-
	 * The successor of an expired connection listens before its predecessor stops. A message
	 * may then arrive twice, as it does after a poll.
	 */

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

	private final ConnectionOpener opener;

	private final BooleanSupplier starving;

	private final Timeline timeline;

	private final Subscribers subscribers;

	private final Runnable interrupted;

	/** The connections that are open, with the futures of their ends. */
	private final Map<Session, CompletableFuture<Boolean>> connections = new ConcurrentHashMap<>();

	@GuardedBy("this")
	private boolean started;

	/** The listener that is logging in, until it listens, fails or is overdue. */
	@GuardedBy("this")
	private @Nullable Listener requested;

	/** The listener that receives the messages. Changed under the monitor. */
	private volatile @Nullable Listener current;

	private volatile boolean closed;

	private volatile boolean suspended;

	private volatile CompletableFuture<Boolean> resumption = CompletableFuture.completedFuture(true);

	/**
	 * Doubled after each connection that receives nothing. A data source may never supply
	 * a suitable one, for example if its driver comes from another class loader.
	 */
	@GuardedBy("this")
	private long pause = MIN_PAUSE_NANOS;

	/**
	 * Creates a channel, which does not listen yet.
	 * @param starving whether locks need the connection more urgently
	 * @param subscribers receive the messages
	 * @param interrupted runs when messages no longer arrive
	 */
	PostgresChannel(SessionSource sessions, ConnectionOpener opener, BooleanSupplier starving, Timeline timeline,
			Subscribers subscribers, Runnable interrupted) {
		this.sessions = sessions;
		this.opener = opener;
		this.starving = starving;
		this.timeline = timeline;
		this.subscribers = subscribers;
		this.interrupted = interrupted;
	}

	/** Returns the name of the channel, for senders. */
	String name() {
		return this.name;
	}

	/** Returns whether messages arrive. */
	boolean isAlive() {
		return this.current != null;
	}

	/** Starts listening, unless it has already started. */
	synchronized void open() {
		if (!this.started) {
			connectAfter(0);
			this.started = true;
		}
	}

	private void connectAfter(long nanos) {
		this.timeline.after(nanos, () -> replace(null));
	}

	/** Requests a connection, unless the given listener already has a successor. */
	private void replace(@Nullable Listener former) {
		Listener next = new Listener();
		synchronized (this) {
			if (this.closed || this.suspended || this.requested != null || !Objects.equals(this.current, former)) {
				return;
			}
			this.requested = next;
		}
		this.opener.open(next);
	}

	/** Makes a listener the current one, unless it is overdue and was overtaken. */
	private void begin(Listener listener) {
		boolean resumed;
		synchronized (this) {
			Listener former = this.current;
			resumed = former == null;
			if (former == null || former.expired || listener.equals(this.requested)) {
				this.current = listener;
			}
			if (listener.equals(this.requested)) {
				this.requested = null;
			}
			this.pause = MIN_PAUSE_NANOS;
		}
		if (resumed) {
			this.subscribers.publish(StoreListener::resumed);
		}
	}

	/** Removes a listener that has failed or stopped, and connects again if necessary. */
	private void end(Listener listener) {
		listener.resumption.complete(true);
		boolean received;
		synchronized (this) {
			received = listener.equals(this.current);
			if (received) {
				this.current = null;
			}
			else if (listener.equals(this.requested)) {
				this.requested = null;
			}
			else {
				return;
			}
			if (this.current == null) {
				connectAfter(this.resumption.isDone() ? this.pause : 0);
				this.pause = Math.min(2 * this.pause, MAX_PAUSE_NANOS);
			}
		}
		if (received) {
			this.interrupted.run();
		}
	}

	/** Stops listening, or resumes. */
	synchronized void setSuspended(boolean suspended) {
		this.suspended = suspended;
		if (suspended) {
			this.resumption.complete(true);
		}
		else if (this.started && this.resumption.isDone()) {
			this.resumption = new CompletableFuture<>();
			connectAfter(0);
		}
	}

	/** Returns a stage that completes when it listens again, or has failed to. */
	CompletionStage<Boolean> resumption() {
		return this.closed ? CompletableFuture.completedStage(true) : this.resumption;
	}

	/** Waits briefly until the connection is closed. */
	void awaitSuspension() {
		awaitEnd(5L * POLL_MILLIS);
	}

	private void awaitEnd(long millis) {
		try {
			this.timeline.await(CompletableFuture.allOf(this.connections.values().toArray(CompletableFuture<?>[]::new)),
					TimeUnit.MILLISECONDS.toNanos(millis));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public void close() {
		this.closed = true;
		this.resumption.complete(true);
		// It returns its connection cleanly, unless the database hangs.
		awaitEnd(2L * POLL_MILLIS);
		this.connections.keySet().forEach((session) -> session.close(/* usable= */ false));
	}

	/** Listens on one connection, from its login to its end. */
	private final class Listener implements ConnectionOpener.Recipient {

		/** A listener that was requested earlier does not end a resumption by failing. */
		private final CompletableFuture<Boolean> resumption = PostgresChannel.this.resumption;

		private volatile boolean expired;

		@Override
		public void failed(Throwable failure) {
			end(this);
		}

		@Override
		public void use(Opened opened) {
			Thread.currentThread().setName("distributed-lock-jdbc-listener");
			CompletableFuture<Boolean> ended = new CompletableFuture<>();
			PostgresChannel.this.connections.put(opened.session(), ended);
			boolean usable = false;
			try {
				try {
					listen(opened);
					usable = true;
				}
				finally {
					// Before the close, which may hang.
					end(this);
				}
			}
			// Kotlin code can throw undeclared checked exceptions.
			catch (Throwable ex) {
				logger.debug("The message channel between instances was interrupted", ex);
			}
			finally {
				PostgresChannel.this.connections.remove(opened.session());
				opened.close(usable, usable ? reasonToEnd(opened) : "it has failed while listening for notifications");
				ended.complete(true);
			}
		}

		private void listen(Opened opened) throws SQLException {
			if (opened.session().isPooled()) {
				logger.warn("A pooler such as PgBouncer is between this instance and PostgreSQL, so notifications do "
						+ "not arrive: the store polls for grants instead. Set 'distributed-lock.jdbc.notifications' "
						+ "to 'false', so that none are sent");
				PostgresChannel.this.closed = true;
				PostgresChannel.this.resumption.complete(true);
				return;
			}
			if (PostgresChannel.this.closed) {
				return;
			}
			Connection connection = opened.session().connection();
			try (Statement statement = connection.createStatement()) {
				statement.execute("listen " + PostgresChannel.this.name);
				statement.execute("listen " + REVOCATIONS);
				PGConnection messages = connection.unwrap(PGConnection.class);
				begin(this);
				receive(opened, messages);
				// The connection may go back to a pool, where nobody would read the
				// messages.
				statement.execute("unlisten *");
				publish(messages.getNotifications());
			}
		}

		private void receive(Opened opened, PGConnection messages) throws SQLException {
			Timeline timeline = PostgresChannel.this.timeline;
			long heard = timeline.nanos();
			long replaceAt = heard;
			while (isNeeded()) {
				PostgresChannel.this.resumption.complete(true);
				this.expired = PostgresChannel.this.sessions.isExpired(opened);
				if (this.expired && timeline.nanos() - replaceAt >= 0) {
					replaceAt = timeline.nanos() + SessionSource.RETRY_NANOS;
					replace(this);
				}
				if (publish(messages.getNotifications(POLL_MILLIS))) {
					heard = timeline.nanos();
				}
				else if (timeline.nanos() - heard > CHECK_NANOS) {
					if (!opened.session().isAlive()) {
						throw new SQLException("The connection is broken");
					}
					heard = timeline.nanos();
				}
			}
		}

		private boolean isNeeded() {
			return equals(PostgresChannel.this.current) && !PostgresChannel.this.closed
					&& !PostgresChannel.this.suspended && !PostgresChannel.this.starving.getAsBoolean();
		}

		private boolean publish(PGNotification @Nullable [] messages) {
			if (messages == null) {
				return false;
			}
			for (PGNotification message : messages) {
				PostgresChannel.this.subscribers.publish(GrantMessage.read(message.getParameter()));
			}
			return messages.length > 0;
		}

		private String reasonToEnd(Opened opened) {
			if (opened.session().isPooled()) {
				return "notifications do not pass a pooler";
			}
			if (PostgresChannel.this.closed) {
				return "the store is closed";
			}
			return PostgresChannel.this.suspended ? "the store is asleep or suspended"
					: PostgresChannel.this.sessions.expiry(opened)
						.orElse("locks need it more urgently, or another one is listening");
		}

	}

}
