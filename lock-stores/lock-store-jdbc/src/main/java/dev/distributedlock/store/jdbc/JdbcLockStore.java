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

import java.sql.DatabaseMetaData;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadFactory;

import javax.sql.DataSource;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.internal.Internal;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreSleep;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.jdbc.GrantPoll.Observed;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import dev.distributedlock.store.jdbc.LockCommand.Release;
import dev.distributedlock.store.jdbc.LockCommand.ReleaseAndAttempt;
import dev.distributedlock.store.jdbc.LockCommand.Renewal;
import dev.distributedlock.store.jdbc.LockCommand.Shortening;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link LockStore} in a relational database, with a row for each lock.
 * <p>
 * Statements run on the store's own threads and connections, and are never part of an
 * application transaction. The data source must have enough
 * {@linkplain JdbcLockStoreOptions#connections() connections} to spare. Threads that wait
 * for a lock may occupy an application's whole pool, and the release that they are
 * waiting for needs a connection, too.
 * <p>
 * Each connection is replaced after 20 seconds, so the store follows the data source to
 * another server or user. While that happens, it has up to two connections more.
 */
public final class JdbcLockStore implements LockStore {

	/** The name of this store in {@code distributed-lock.store}. */
	public static final String NAME = "jdbc";

	private static final Logger logger = LoggerFactory.getLogger(JdbcLockStore.class);

	/** How much longer the network timeout is than the statement timeout. */
	private static final Duration GRACE = Duration.ofSeconds(2);

	private static final Duration CREATION = Duration.ofMinutes(1);

	private final JdbcDialect dialect;

	private final JdbcLockStoreOptions options;

	private final StoreTraits traits;

	private final LockTable table;

	private final LockTableCheck tableCheck;

	private final Timeline timer;

	private final Runnable stopTimer;

	private final Subscribers subscribers;

	private final LockRows lockRows;

	private final ConnectionOpener opener;

	private final ConnectionWorkers workers;

	private final GroupCommit commands;

	private final GrantPoll poll;

	private final @Nullable PostgresChannel channel;

	private final Housekeeping housekeeping;

	private final IdleSleep sleep;

	/**
	 * Creates a store with the default options.
	 * @param dataSource supplies connections that are not part of a transaction
	 * @throws LockStoreException if the database product cannot be determined
	 */
	public JdbcLockStore(DataSource dataSource) {
		this(dataSource, JdbcLockStoreOptions.defaults());
	}

	/**
	 * Creates a store. Connects to the database only if the options do not specify the
	 * dialect.
	 * @param dataSource supplies connections that are not part of a transaction
	 * @param options the options
	 * @throws LockStoreException if the database product cannot be determined
	 */
	public JdbcLockStore(DataSource dataSource, JdbcLockStoreOptions options) {
		this(dataSource, options, new TimerThread("distributed-lock-jdbc-timer"));
	}

	/**
	 * The threads inherit no thread-locals, or a routing data source would choose the
	 * tenant of a caller.
	 */
	private JdbcLockStore(DataSource dataSource, JdbcLockStoreOptions options, TimerThread timer) {
		this(dataSource, options, timer, timer::close, new DaemonThreads("distributed-lock-jdbc"));
	}

	JdbcLockStore(DataSource dataSource, JdbcLockStoreOptions options, Timeline timer, Runnable stopTimer,
			ThreadFactory threads) {
		this.timer = timer;
		this.stopTimer = stopTimer;
		this.subscribers = new Subscribers(timer);
		SessionSource sessions = new SessionSource(dataSource, options.commandTimeout().plus(GRACE), this.timer);
		this.options = options;
		CommandQueues queues = new CommandQueues();
		this.opener = new ConnectionOpener(sessions, options.commandTimeout(), timer, threads);
		this.workers = new ConnectionWorkers(sessions, this.opener, queues::size, options.workers(), options.table(),
				timer);
		this.dialect = (options.dialect() != null) ? JdbcDialect.of(options.dialect()) : detect();
		if (this.dialect == JdbcDialect.SQLSERVER || this.dialect == JdbcDialect.ORACLE) {
			logger.info("The lock store's dialect '{}' has never been tested on a real server", this.dialect.id());
		}
		this.table = new LockTable(this.dialect, options.table(), options.commandTimeout());
		this.tableCheck = new LockTableCheck(this.table, options.table());
		this.poll = new GrantPoll(this.subscribers, this.timer, options.pollInterval(), this::receivesNoMessages,
				this::observe);
		this.channel = (this.dialect.canNotify() && options.notifications()) ? new PostgresChannel(sessions,
				this.opener, this.workers::isStarving, this.timer, this.subscribers, this.poll::start) : null;
		this.lockRows = new LockRows(this.table,
				(this.channel != null) ? this.channel.name() : LockTable.NOWHERE + UUID.randomUUID());
		BatchRows batchRows = new BatchRows(this.table, this.lockRows);
		this.commands = new GroupCommit(queues, this.lockRows, batchRows, this.workers, this.tableCheck);
		this.traits = traits(this.channel != null);
		this.housekeeping = new Housekeeping(this.timer, this.workers, this.table, batchRows, purgeAfter());
		this.sleep = new IdleSleep(this.timer, sessions, this.opener, this.workers, this.channel, this.housekeeping);
		this.housekeeping.start();
		// An in-memory database would be dropped with its last connection.
		if (this.dialect != JdbcDialect.H2) {
			sessions.idleTimeout().ifPresent(this.sleep::start);
		}
	}

	/**
	 * MySQL reads its clock once for all rows of an insert, which may then wait for one
	 * of them. No row that was used during that wait may be purged, or its token would
	 * fall.
	 */
	private Duration purgeAfter() {
		Duration configured = this.options.purgeAfter();
		return (this.dialect.isMySql() && !configured.isZero())
				? Collections.max(List.of(configured, this.options.commandTimeout().plus(GRACE))) : configured;
	}

	private JdbcDialect detect() {
		try {
			return await(this.workers.call(Urgency.ATTEMPT, JdbcDialect::of));
		}
		catch (RuntimeException ex) {
			closeConnections();
			throw ex;
		}
	}

	private static <T> T await(CompletionStage<T> response) {
		try {
			return response.toCompletableFuture().join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof LockStoreException cause) ? cause : ex;
		}
	}

	private static StoreTraits traits(boolean messages) {
		StoreTraits.Builder builder = StoreTraits.builder()
			.with(StoreFeature.SHARED, StoreFeature.PERMITS, StoreFeature.QUEUE, StoreFeature.EXPENSIVE_QUEUE,
					StoreFeature.HOLDER, StoreFeature.ADMINISTRATION, StoreFeature.PROBE);
		return messages ? builder.with(StoreFeature.REVOCATION).build() : builder.build();
	}

	@Override
	public String name() {
		return NAME;
	}

	@Override
	public StoreTraits traits() {
		return this.traits;
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		boolean again = enlist(command);
		CompletionStage<AcquireResult> response = submit(new Attempt(command, again));
		return (again ? response : delistIfFailed(command, response))
			.thenApply((result) -> settle(command, result, again));
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		// A message may have granted it the lock.
		this.subscribers.waitsNoLonger(previous);
		enlist(next);
		return delistIfFailed(next, submit(new ReleaseAndAttempt(previous, token, next)))
			.thenApply((exchange) -> new Exchange(exchange.released(),
					settle(next, Objects.requireNonNull(exchange.next()), /* again= */ false)));
	}

	/**
	 * Must run before the attempt, because the grant message may arrive before the
	 * response.
	 */
	private boolean enlist(AcquireCommand command) {
		return command.waiting() && this.subscribers.waits(command.owner(), command.key());
	}

	/**
	 * For an owner that is not known to be in the queue. An outage leaves thousands of
	 * them, and the next attempt of one that still waits enlists it again.
	 */
	private <T> CompletionStage<T> delistIfFailed(AcquireCommand command, CompletionStage<T> response) {
		return response.whenComplete((result, failure) -> {
			if (failure != null) {
				this.subscribers.waitsNoLonger(command.owner());
			}
		});
	}

	private AcquireResult settle(AcquireCommand command, AcquireResult result, boolean again) {
		if (result instanceof AcquireResult.Acquired) {
			this.subscribers.waitsNoLonger(command.owner());
		}
		else if (again) {
			this.poll.start();
		}
		else if (command.waiting()) {
			this.poll.restart();
		}
		return result;
	}

	private CompletionStage<Map<LockKey, Observed>> observe(Set<LockKey> keys) {
		return call(Urgency.LOOKUP, (connection) -> this.lockRows.observe(connection, keys));
	}

	private boolean receivesNoMessages() {
		return this.channel == null || !this.channel.isAlive();
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return renewAll(List.of(new RenewCommand(key, owner, token, lease))).get(0);
	}

	@Override
	public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		List<Renewal> renewals = commands.stream().map(Renewal::new).toList();
		this.sleep.use();
		this.commands.submitAll(renewals);
		return renewals.stream().<CompletionStage<Boolean>>map((renewal) -> renewal.response).toList();
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		this.subscribers.waitsNoLonger(owner);
		Release release = new Release(key, owner, token);
		// Not a use: a lock with a minimum hold time is released long after its holder
		// has left.
		return this.sleep.isAsleep() ? submit(release) : this.commands.submit(release);
	}

	@Override
	public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		return submit(new Shortening(key, owner, rest));
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		if (this.channel != null) {
			// Done first: if it fails, the caller subscribes again.
			this.channel.open();
		}
		Subscription subscription = this.subscribers.add(listener);
		if (this.channel == null || this.channel.isAlive()) {
			listener.resumed();
		}
		return subscription;
	}

	@Override
	public CompletionStage<Optional<LockHolder>> holder(LockKey key) {
		return call(Urgency.ATTEMPT, (connection) -> Optional.ofNullable(this.lockRows.holder(connection, key)));
	}

	@Override
	public CompletionStage<List<StoredLock>> list(@Nullable LockKey within, int limit) {
		return call(Urgency.ATTEMPT, (connection) -> this.lockRows.list(connection, within, limit));
	}

	@Override
	public CompletionStage<Boolean> revoke(LockKey key, long token) {
		return call(Urgency.RELEASE, (connection) -> this.lockRows.revoke(connection, key, token));
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return call(Urgency.ATTEMPT, (connection) -> {
			this.table.probe(connection);
			this.tableCheck.run(connection);
			if (this.channel != null) {
				// Nobody listens on this channel. Without this check, a database that
				// lacks the function would fail only when a lock with waiters is
				// released.
				this.table.publish(connection, new LockTable.Message("dl_probe", ""));
			}
			DatabaseMetaData metadata = connection.getMetaData();
			Map<String, Object> details = new TreeMap<>();
			details.put("database", metadata.getDatabaseProductName() + ' ' + metadata.getDatabaseProductVersion());
			details.put("dialect", this.dialect.id());
			details.put("table", this.options.table());
			details.put("messages", (this.channel != null && this.channel.isAlive()) ? "notify" : "poll");
			// At startup, this is the first proof that the table exists.
			this.housekeeping.purgeOnce();
			return details;
		});
	}

	/**
	 * Creates the table if it does not exist, using the schema script for the database.
	 * Blocks until the table exists.
	 * @throws LockStoreException if the table cannot be created
	 */
	public void createTable() {
		await(call(Urgency.ATTEMPT, (connection) -> {
			// A schema change may have to wait for other sessions.
			Session.limit(connection, CREATION);
			SchemaScript.create(connection, this.dialect, this.options.table(), this.table);
			Session.limit(connection, this.options.commandTimeout().plus(GRACE));
			return true;
		}));
	}

	/**
	 * Closes idle connections and keeps none until {@link #resume}, for example for a JVM
	 * checkpoint. Commands still work, and held locks are renewed.
	 */
	public void suspend() {
		this.sleep.suspend();
	}

	/** Keeps connections open again after {@link #suspend}. */
	public void resume() {
		this.sleep.resume();
	}

	private <T> CompletionStage<T> submit(LockCommand<T> command) {
		this.sleep.use();
		return this.commands.submit(command);
	}

	private <T> CompletionStage<T> call(Urgency urgency, SqlWork<T> work) {
		this.sleep.use();
		return this.workers.call(urgency, work);
	}

	/** For tests. */
	LockRows lockRows() {
		return this.lockRows;
	}

	/** For tests. */
	LockTable table() {
		return this.table;
	}

	/**
	 * {@inheritDoc}
	 * @hidden
	 */
	@Override
	@Internal
	public StoreSleep sleepState() {
		return this.sleep;
	}

	/**
	 * {@inheritDoc}
	 * @hidden
	 */
	@Override
	@Internal
	public String describeLoad() {
		return this.workers.describe();
	}

	@Override
	public void close() {
		if (this.channel != null) {
			this.channel.close();
		}
		closeConnections();
	}

	private void closeConnections() {
		this.stopTimer.run();
		this.workers.close();
		this.opener.close();
	}

	/**
	 * Returns advice on how to resolve a failure.
	 * @param failure the exception thrown by a store, a driver or a data source
	 * @return the next step, which begins with a lowercase verb
	 */
	public static String nextStep(Throwable failure) {
		return SqlProblem.of(failure).nextStep();
	}

}
