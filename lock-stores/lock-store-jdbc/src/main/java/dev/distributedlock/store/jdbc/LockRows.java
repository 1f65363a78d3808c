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
import java.sql.SQLTransientException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore.Exchange;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.jdbc.GrantPoll.Observed;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import dev.distributedlock.store.jdbc.LockCommand.Release;
import dev.distributedlock.store.jdbc.LockCommand.ReleaseAndAttempt;
import dev.distributedlock.store.jdbc.LockCommand.Renewal;
import dev.distributedlock.store.jdbc.LockCommand.Revocation;
import dev.distributedlock.store.jdbc.LockTable.Message;
import dev.distributedlock.store.jdbc.LockTable.Reading;
import dev.distributedlock.store.jdbc.MySqlQueue.Passed;
import dev.distributedlock.store.jdbc.PostgresQueue.Outcome;
import dev.distributedlock.store.jdbc.RowTurns.Turn;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import org.jspecify.annotations.Nullable;

/**
 * Executes the commands for one lock on a connection. A single statement handles
 * exclusive locks without waiters. Otherwise {@link LockRecord} decides, and its decision
 * is written if the row has not changed meanwhile. {@link PostgresQueue} and
 * {@link MySqlQueue} avoid most of these conflicts for exclusive locks, and
 * {@link RowTurns} resolves the others.
 */
final class LockRows {

	static final int MAX_CONFLICTS = 100;

	/**
	 * After that many conflicts, renewals no longer depend on the version of the row, and
	 * other commands may reserve it.
	 */
	static final int SEVERAL_CONFLICTS = 3;

	private static final int CONFLICTS_WITHOUT_PAUSE = 2;

	private static final long MIN_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(300);

	private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(8);

	private static final int MAX_CONTENDED = 10_000;

	private final LockTable table;

	/**
	 * Identifies this instance, and is the address at which it receives messages, if any.
	 */
	private final String address;

	private final @Nullable PostgresQueue queue;

	private final @Nullable MySqlQueue mySqlQueue;

	private final RowTurns turns;

	private final AtomicLong messages = new AtomicLong();

	private final Set<String> contended = ConcurrentHashMap.newKeySet();

	LockRows(LockTable table, String address) {
		this.table = table;
		this.address = address;
		this.queue = (table.dialect() == JdbcDialect.POSTGRESQL) ? new PostgresQueue(table, address) : null;
		this.mySqlQueue = table.dialect().isMySql() ? new MySqlQueue(table, address) : null;
		this.turns = new RowTurns(table);
	}

	String address() {
		return this.address;
	}

	/** Executes commands for the same lock, so that each has a result afterwards. */
	void execute(Connection connection, List<LockCommand<?>> commands) throws SQLException {
		execute(connection, commands, () -> false);
	}

	/**
	 * Executes commands for the same lock. Those that keep losing conflicts are left
	 * without a result if they would delay a renewal.
	 * @param renewalWaits whether a renewal of the lock waits for these commands
	 */
	void execute(Connection connection, List<LockCommand<?>> commands, BooleanSupplier renewalWaits)
			throws SQLException {
		LockCommand<?> only = (commands.size() == 1) ? commands.get(0) : null;
		if (only instanceof Attempt attempt) {
			acquire(connection, attempt, renewalWaits);
		}
		else if (only instanceof Release release) {
			release(connection, release, renewalWaits);
		}
		else if (only instanceof ReleaseAndAttempt exchange) {
			exchange(connection, exchange, renewalWaits);
		}
		// Shared locks are not in the columns that the statement checks.
		else if (only instanceof Renewal renewal && this.table.renew(connection, List.of(renewal.command)).get(0)) {
			renewal.confirm(true);
		}
		else {
			decide(connection, commands, renewalWaits,
					(conflicts) -> this.table.readFromPrimary(connection, commands.get(0).id));
		}
	}

	private void acquire(Connection connection, Attempt attempt, BooleanSupplier renewalWaits) throws SQLException {
		if (attempt.command.maxHolders() == 1 && !attempt.again && !isContended(attempt.id)) {
			OptionalLong token = this.table.grant(connection, attempt.command, attempt.id);
			if (token.isPresent()) {
				attempt.grant(token.getAsLong());
				return;
			}
		}
		decide(connection, List.of(attempt), renewalWaits, (conflicts) -> join(connection, attempt));
	}

	/** Adds a waiter if a single statement can do that, and reads the row. */
	private @Nullable Reading join(Connection connection, Attempt attempt) throws SQLException {
		// A repeated attempt often need not be written.
		boolean joins = attempt.command.waiting() && !attempt.again;
		if (joins && this.queue != null) {
			return this.queue.join(connection, attempt.id, attempt.command);
		}
		if (joins && this.mySqlQueue != null && (attempt.command.maxHolders() == 1 || isContended(attempt.id))) {
			this.mySqlQueue.join(connection, attempt.id, attempt.command);
		}
		return this.table.readFromPrimary(connection, attempt.id);
	}

	private void release(Connection connection, Release release, BooleanSupplier renewalWaits) throws SQLException {
		if (!isContended(release.id) && this.table.release(connection, release.id, release.owner, release.token)) {
			release.confirm(true);
			return;
		}
		Outcome passed = passOn(connection, release.id, release.key, release.owner, release.token,
				/* next= */ null);
		if (passed.written()) {
			release.confirm(true);
		}
		else {
			decide(connection, List.of(release), renewalWaits, afterFirst(passed.reading(), connection, release.id));
		}
	}

	private void exchange(Connection connection, ReleaseAndAttempt exchange, BooleanSupplier renewalWaits)
			throws SQLException {
		Outcome passed = passOn(connection, exchange.id, exchange.key, exchange.previous, exchange.token,
				exchange.next);
		Reading reading = passed.reading();
		if (passed.written() && reading != null) {
			LockRecord lock = RowCodec.record(reading.row());
			exchange.confirm(new Exchange(true, new Denied(lock.holder(reading.now()), lock.lastToken())));
		}
		else {
			decide(connection, List.of(exchange), renewalWaits, afterFirst(reading, connection, exchange.id));
		}
	}

	/** Hands a lock over if a single statement can do that, and otherwise reads it. */
	private Outcome passOn(Connection connection, String id, LockKey key, String owner, long token,
			@Nullable AcquireCommand next) throws SQLException {
		if (this.mySqlQueue != null && next == null && isContended(id)) {
			Passed passed = this.mySqlQueue.passOn(connection, id, owner, token);
			if (passed != Passed.NOT_APPLIED) {
				passedOn(id, passed == Passed.TO_WAITER);
				return new Outcome(true, null);
			}
		}
		if (this.queue == null || (next != null && !next.waiting())) {
			return new Outcome(false, this.table.readFromPrimary(connection, id));
		}
		Outcome outcome = this.queue.passOn(connection, id, key, owner, token, next);
		Reading reading = outcome.reading();
		if (outcome.written() && reading != null) {
			passedOn(id, reading.row().owner() != null);
		}
		return outcome;
	}

	private void passedOn(String id, boolean granted) {
		this.messages.addAndGet(granted ? 1 : 0);
		remember(id, granted);
	}

	private Reader afterFirst(@Nullable Reading first, Connection connection, String id) {
		return (conflicts) -> (conflicts == 0) ? first : this.table.readFromPrimary(connection, id);
	}

	/**
	 * Returns whether the statements for uncontended locks would probably fail. A wrong
	 * result costs one more statement.
	 */
	boolean isContended(String id) {
		return this.contended.contains(id);
	}

	/** Remembers whether several owners wanted a lock when it was last seen. */
	void remember(String id, boolean contended) {
		if (!contended) {
			this.contended.remove(id);
		}
		else if (this.contended.add(id) && this.contended.size() > MAX_CONTENDED) {
			this.contended.clear();
		}
	}

	private void decide(Connection connection, List<LockCommand<?>> commands, BooleanSupplier renewalWaits,
			Reader reader) throws SQLException {
		try (Turn turn = this.turns.at(connection, commands.get(0).id)) {
			RowDecision decision = decideInOrder(commands, reader.read(0), turn);
			long since = decision.time.now();
			for (int conflicts = 1; !apply(connection, decision, turn); conflicts++) {
				boolean reserves = false;
				if (conflicts >= SEVERAL_CONFLICTS) {
					boolean renewed = renewInPlace(connection, decision, turn);
					reserves = this.turns.needReservation(decision, since);
					if (reserves) {
						turn.reserve(decision);
					}
					// No command gets its response before this method returns.
					if (renewed || renewalWaits.getAsBoolean()) {
						return;
					}
				}
				if (conflicts == MAX_CONFLICTS) {
					throw tooManyConflicts();
				}
				if (reserves || this.turns.suit(decision)) {
					this.turns.lost(decision);
					decision = decideInTurn(decision, turn);
				}
				else {
					turn.close();
					pauseAfter(conflicts);
					decision = decideInOrder(commands, reader.read(conflicts), turn);
				}
			}
		}
	}

	/** Decides on a reading, unless its write would overtake those that take turns. */
	private RowDecision decideInOrder(List<LockCommand<?>> commands, @Nullable Reading reading, Turn turn)
			throws SQLException {
		RowDecision decision = RowDecision.of(commands, reading, this.address);
		return this.turns.areExpected(decision) ? decideInTurn(decision, turn) : decision;
	}

	private RowDecision decideInTurn(RowDecision earlier, Turn turn) throws SQLException {
		return RowDecision.of(earlier.commands, turn.await(earlier.time.now()), this.address);
	}

	/**
	 * Executes the renewals of a decision with statements that cannot conflict. For an
	 * instance that is further from the database than the others, the row of a busy lock
	 * never stays the same between a read and a write.
	 * @return whether a renewal has a result now
	 */
	private boolean renewInPlace(Connection connection, RowDecision decision, Turn turn) throws SQLException {
		Map<String, RecordHolder> holders = new HashMap<>();
		decision.reading.lock().holders().forEach((holder) -> holders.put(holder.owner(), holder));
		List<Renewal> renewals = decision.commands.stream()
			.filter(Renewal.class::isInstance)
			.map(Renewal.class::cast)
			.filter((renewal) -> renewal.isFor(holders.get(renewal.command.owner())))
			.toList();
		if (renewals.isEmpty()) {
			return false;
		}
		turn.close();
		List<RenewCommand> commands = renewals.stream().map((renewal) -> renewal.command).toList();
		List<Boolean> renewed = (decision.reading.row().owner() != null) ? this.table.renew(connection, commands)
				: this.table.renewInState(connection, commands, holders, decision.time.now());
		for (int i = 0; i < renewals.size(); i++) {
			if (renewed.get(i)) {
				renewals.get(i).confirm(true);
			}
		}
		return renewed.contains(true);
	}

	/** Writes a decision if necessary, and returns whether its commands have results. */
	private boolean apply(Connection connection, RowDecision decision, Turn turn) throws SQLException {
		if (decision.needsRow()) {
			turn.close();
			return createRow(connection, decision);
		}
		if (decision.needsWrite() && !write(connection, decision, turn)) {
			return false;
		}
		this.messages.addAndGet(decision.granted.size());
		remember(decision.id(), decision.isContended());
		decision.confirm();
		return true;
	}

	/** Returns whether the same statement has also granted the lock. */
	private boolean createRow(Connection connection, RowDecision decision) throws SQLException {
		Attempt attempt = decision.exclusiveAttempt();
		if (attempt == null) {
			this.table.insertFree(connection, decision.key(), decision.id());
			return false;
		}
		OptionalLong token = this.table.grantNew(connection, attempt.command, attempt.id);
		token.ifPresent(attempt::grant);
		return token.isPresent();
	}

	private boolean write(Connection connection, RowDecision decision, Turn turn) throws SQLException {
		try {
			return send(connection, decision, turn);
		}
		catch (SQLException ex) {
			// Its commands may be repeated, and may have taken effect.
			decision.markDoubtful();
			// A higher isolation level reports a conflict as a failure.
			if (SqlProblem.isConflict(ex)) {
				return false;
			}
			throw ex;
		}
	}

	private boolean send(Connection connection, RowDecision decision, Turn turn) throws SQLException {
		LockRow row = decision.reading.row();
		if (this.queue != null && row.owner() != null && !decision.owners().contains(row.owner())
				&& RowCodec.reservation(row) == null) {
			LockRecord before = RowCodec.record(row);
			if (before.holders().equals(decision.lock.holders())) {
				// While the lock is handed over with single statements, its version may
				// never stay the same for a whole round trip.
				turn.close();
				return this.queue.merge(connection, decision.id(), decision.owners(), before.waiters(),
						decision.reading.lock().waiters(), decision.lock.waiters());
			}
		}
		List<Message> messages = decision.granted.stream()
			.map((grant) -> new Message(grant.holder().address(), GrantMessage.granted(decision.key(), grant)))
			.toList();
		return turn.write(decision.row(), messages);
	}

	@Nullable LockHolder holder(Connection connection, LockKey key) throws SQLException {
		Reading reading = this.table.read(connection, NameCodec.id(key));
		return (reading != null) ? RowCodec.record(reading.row()).holder(reading.now()) : null;
	}

	/** Reads several locks. Those without a row are omitted from the result. */
	Map<LockKey, Observed> observe(Connection connection, Set<LockKey> keys) throws SQLException {
		Map<String, LockKey> ids = keys.stream().collect(Collectors.toMap(NameCodec::id, Function.identity()));
		Map<LockKey, Observed> observed = new HashMap<>();
		this.table.readAll(connection, List.copyOf(ids.keySet())).forEach((id, reading) -> {
			LockKey key = ids.get(id);
			try {
				if (key != null) {
					observed.put(key, new Observed(RowCodec.record(reading.row()), reading.now()));
				}
			}
			catch (IllegalStateException ex) {
				// A later version has written this row. The waiter's next attempt reports
				// it.
			}
		});
		return observed;
	}

	/**
	 * Lists locks. Databases may ignore case or trailing spaces when they compare names,
	 * so the keys are checked again.
	 */
	List<StoredLock> list(Connection connection, @Nullable LockKey within, int limit) throws SQLException {
		String name = (within != null) ? NameCodec.name(within) : null;
		long max = limit;
		while (true) {
			Map<String, Reading> found = this.table.list(connection, name, (int) Math.min(max, Integer.MAX_VALUE));
			List<StoredLock> locks = used(found, within);
			if (locks.size() >= limit || found.size() < max) {
				return locks.stream().limit(limit).toList();
			}
			// Rows of shared locks with expired leases displaced other rows from the
			// result.
			max *= 2;
		}
	}

	private static List<StoredLock> used(Map<String, Reading> found, @Nullable LockKey within) {
		List<StoredLock> locks = new ArrayList<>();
		found.forEach((name, reading) -> {
			LockKey key = NameCodec.key(name);
			LockRecord lock = reading.lock();
			if ((within == null || key.isWithin(within)) && !lock.isFree(reading.now())) {
				locks.add(lock.describe(key, reading.now()));
			}
		});
		return locks;
	}

	boolean revoke(Connection connection, LockKey key, long token) throws SQLException {
		Revocation revocation = new Revocation(key, token);
		execute(connection, List.of(revocation));
		for (RecordHolder holder : revocation.result().holders()) {
			if (!this.address.startsWith(LockTable.NOWHERE)) {
				this.table.publish(connection,
						new Message(PostgresChannel.REVOCATIONS, GrantMessage.revoked(key, holder.owner())));
			}
		}
		return revocation.result().released();
	}

	static void pauseAfter(int conflicts) {
		if (conflicts > CONFLICTS_WITHOUT_PAUSE) {
			long longest = Math.min(MAX_PAUSE_NANOS, MIN_PAUSE_NANOS << Math.min(conflicts, 10));
			LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(MIN_PAUSE_NANOS, longest));
		}
	}

	private static SQLException tooManyConflicts() {
		return new SQLTransientException("Other clients changed the lock " + MAX_CONFLICTS + " times in the meantime");
	}

	/** Returns how many messages were written, for grants and for revocation requests. */
	long messages() {
		return this.messages.get();
	}

	/** Supplies the row to decide on, or {@code null} if the lock has none. */
	@FunctionalInterface
	private interface Reader {

		@Nullable Reading read(int conflicts) throws SQLException;

	}

}
