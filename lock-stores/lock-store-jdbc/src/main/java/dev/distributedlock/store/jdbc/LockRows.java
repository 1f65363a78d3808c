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
import java.time.Duration;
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
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore.Exchange;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.jdbc.GrantPoll.Observed;
import dev.distributedlock.store.jdbc.LockTable.Message;
import dev.distributedlock.store.jdbc.LockTable.Reading;
import dev.distributedlock.store.jdbc.PostgresQueue.Outcome;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordDecision;
import dev.distributedlock.store.state.RecordDecision.Ended;
import dev.distributedlock.store.state.RecordDecision.Granted;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordTime;
import dev.distributedlock.store.state.WaiterLiveness;
import org.jspecify.annotations.Nullable;

/**
 * Executes the store's commands on a connection. A single statement handles exclusive
 * locks without waiters. Otherwise {@link LockRecord} decides, and its decision is
 * written if the row has not changed meanwhile. In PostgreSQL, {@link PostgresQueue}
 * avoids most of these conflicts.
 */
final class LockRows {

	static final int MAX_CONFLICTS = 100;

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

	private final AtomicLong messages = new AtomicLong();

	private final Set<String> contended = ConcurrentHashMap.newKeySet();

	LockRows(LockTable table, String address) {
		this.table = table;
		this.address = address;
		this.queue = (table.dialect() == JdbcDialect.POSTGRESQL) ? new PostgresQueue(table, address) : null;
	}

	/**
	 * Attempts to acquire a lock after the release of another grant.
	 * @param previous the owner whose grant ends
	 */
	Exchange exchange(Connection connection, String previous, long token, AcquireCommand next) throws SQLException {
		String id = NameCodec.id(next.key());
		Outcome passed = passOn(connection, id, next.key(), previous, token, next);
		Reading reading = passed.reading();
		if (passed.written() && reading != null) {
			LockRecord lock = RowCodec.record(reading.row());
			return new Exchange(true, new Denied(lock.holder(reading.now()), lock.lastToken()));
		}
		return decide(connection, next, /* alone= */ false, afterFirst(reading, connection, id),
				(lock, time) -> List.of(lock.exchange(previous, token, next, this.address, time)))
			.get(0);
	}

	/** Hands a lock over if a single statement can do that, and otherwise reads it. */
	private Outcome passOn(Connection connection, String id, LockKey key, String owner, long token,
			@Nullable AcquireCommand next) throws SQLException {
		if (this.queue == null || (next != null && !next.waiting())) {
			return new Outcome(false, this.table.read(connection, id));
		}
		Outcome outcome = this.queue.passOn(connection, id, key, owner, token, next);
		Reading reading = outcome.reading();
		if (outcome.written() && reading != null) {
			boolean granted = reading.row().owner() != null;
			this.messages.addAndGet(granted ? 1 : 0);
			remember(id, granted);
		}
		return outcome;
	}

	private Reader afterFirst(@Nullable Reading first, Connection connection, String id) {
		return (conflicts) -> (conflicts == 0) ? first : this.table.read(connection, id);
	}

	/**
	 * Returns whether the statements for uncontended locks would probably fail. A wrong
	 * result costs one more statement.
	 */
	private boolean isContended(String id) {
		return this.contended.contains(id);
	}

	/** Remembers whether several owners wanted a lock when it was last seen. */
	private void remember(String id, boolean contended) {
		if (!contended) {
			this.contended.remove(id);
		}
		else if (this.contended.add(id) && this.contended.size() > MAX_CONTENDED) {
			this.contended.clear();
		}
	}

	/**
	 * Attempts to acquire a lock for several owners, one after another.
	 * @param again whether the first owner is already in the queue, as far as this
	 * instance knows
	 */
	List<Exchange> acquire(Connection connection, List<AcquireCommand> commands, boolean again) throws SQLException {
		AcquireCommand first = commands.get(0);
		boolean alone = commands.size() == 1 && first.maxHolders() == 1;
		String id = NameCodec.id(first.key());
		if (alone && !again && !isContended(id)) {
			OptionalLong token = this.table.grant(connection, first, id);
			if (token.isPresent()) {
				return acquired(first, token.getAsLong());
			}
		}
		// Not for a repeated attempt, which often need not be written.
		Reader reader = (conflicts) -> (this.queue != null && first.waiting() && !again)
				? this.queue.join(connection, id, first) : this.table.read(connection, id);
		return decide(connection, first, alone, reader,
				(lock, time) -> commands.stream().map((command) -> lock.acquire(command, this.address, time)).toList());
	}

	/**
	 * Writes the decisions about attempts.
	 * @param alone whether a missing row can be created with a grant to the owner
	 */
	private List<Exchange> decide(Connection connection, AcquireCommand command, boolean alone, Reader reader,
			BiFunction<LockRecord, RecordTime, List<RecordDecision>> decide) throws SQLException {
		String id = NameCodec.id(command.key());
		for (int attempt = 0; attempt < MAX_CONFLICTS; attempt++) {
			pauseAfter(attempt);
			Reading reading = reader.read(attempt);
			if (reading == null) {
				OptionalLong first = makeRow(connection, alone, command, id);
				if (first.isPresent()) {
					return acquired(command, first.getAsLong());
				}
				continue;
			}
			LockRecord lock = record(reading);
			List<RecordDecision> decisions = decide.apply(lock, new RecordTime(reading.now()));
			List<Granted> granted = decisions.stream().flatMap((decision) -> decision.granted().stream()).toList();
			if (write(connection, id, command.key(), reading, lock, granted)) {
				boolean stored = lock.isChanged() || !command.waiting() || hasJoined(command, reading);
				return decisions.stream()
					.map((decision) -> new Exchange(decision.released(),
							stored ? decision.result() : withoutToken(decision.result())))
					.toList();
			}
		}
		throw tooManyConflicts();
	}

	/** Returns whether the statement that has read a row has also written an attempt. */
	private static boolean hasJoined(AcquireCommand command, Reading reading) {
		return RowCodec.record(reading.row())
			.waiters()
			.stream()
			.anyMatch((waiter) -> waiter.owner().equals(command.owner()) && waiter.seen() == reading.now());
	}

	/**
	 * A denial that wrote nothing can fall between the clock reading of a grant and its
	 * commit, so the lease must not be counted from it. Without the last token, the
	 * engine retries when it is notified of the grant.
	 */
	private static AcquireResult withoutToken(AcquireResult result) {
		return (result instanceof Denied denied) ? new Denied(denied.holder(), Long.MAX_VALUE) : result;
	}

	private static LockRecord record(Reading reading) {
		return WaiterLiveness.apply(RowCodec.record(reading.row()), reading.now());
	}

	private OptionalLong makeRow(Connection connection, boolean alone, AcquireCommand command, String id)
			throws SQLException {
		if (alone) {
			return this.table.grantNew(connection, command, id);
		}
		this.table.insertFree(connection, command, id);
		return OptionalLong.empty();
	}

	private static List<Exchange> acquired(AcquireCommand command, long first) {
		return List.of(new Exchange(false, new Acquired(first, first + command.tokens() - 1)));
	}

	boolean release(Connection connection, LockKey key, String owner, long token) throws SQLException {
		String id = NameCodec.id(key);
		if (!isContended(id) && this.table.release(connection, id, owner, token)) {
			return true;
		}
		Outcome passed = passOn(connection, id, key, owner, token, /* next= */ null);
		return passed.written() || change(connection, key, afterFirst(passed.reading(), connection, id), Ended.NOTHING,
				(lock, time) -> lock.release(owner, token, time), Ended::granted)
			.released();
	}

	boolean shorten(Connection connection, LockKey key, String owner, Duration rest) throws SQLException {
		return changeLease(connection, key, (lock, time) -> lock.shorten(owner, rest, time));
	}

	/** Renews several locks, and returns for each whether the grant is still held. */
	List<Boolean> renew(Connection connection, List<RenewCommand> commands) throws SQLException {
		List<Boolean> renewed = this.table.renew(connection, commands);
		List<Boolean> responses = new ArrayList<>(renewed.size());
		for (int i = 0; i < renewed.size(); i++) {
			RenewCommand command = commands.get(i);
			// Shared locks are not in the columns that the statement checks.
			responses.add(renewed.get(i) || changeLease(connection, command.key(),
					(lock, time) -> lock.renew(command.owner(), command.token(), command.lease(), time)));
		}
		return responses;
	}

	private boolean changeLease(Connection connection, LockKey key, BiFunction<LockRecord, RecordTime, Boolean> decide)
			throws SQLException {
		return change(connection, key, reader(connection, key), false, decide, (held) -> List.of());
	}

	private Reader reader(Connection connection, LockKey key) {
		return (conflicts) -> this.table.read(connection, NameCodec.id(key));
	}

	/**
	 * Writes a decision about a lock.
	 * @param missing the result if the lock has no row
	 * @param granted returns the grants of a decision, whose owners must be notified
	 */
	private <T> T change(Connection connection, LockKey key, Reader reader, T missing,
			BiFunction<LockRecord, RecordTime, T> decide, Function<T, List<Granted>> granted) throws SQLException {
		String id = NameCodec.id(key);
		for (int attempt = 0; attempt < MAX_CONFLICTS; attempt++) {
			pauseAfter(attempt);
			Reading reading = reader.read(attempt);
			if (reading == null) {
				return missing;
			}
			LockRecord lock = record(reading);
			T decision = decide.apply(lock, new RecordTime(reading.now()));
			if (write(connection, id, key, reading, lock, granted.apply(decision))) {
				return decision;
			}
		}
		throw tooManyConflicts();
	}

	private boolean write(Connection connection, String id, LockKey key, Reading reading, LockRecord lock,
			List<Granted> granted) throws SQLException {
		List<Message> others = new ArrayList<>(granted.size());
		for (Granted grant : granted) {
			others.add(new Message(grant.holder().address(), GrantMessage.granted(key, grant)));
		}
		if (lock.isChanged() && !write(connection, id, reading, lock, others)) {
			return false;
		}
		this.messages.addAndGet(others.size());
		remember(id, lock.waiting() > 0 || !granted.isEmpty());
		return true;
	}

	private boolean write(Connection connection, String id, Reading reading, LockRecord lock, List<Message> messages)
			throws SQLException {
		LockRow row = reading.row();
		if (this.queue != null && row.owner() != null) {
			LockRecord before = RowCodec.record(row);
			if (before.holders().equals(lock.holders())) {
				// While the lock is handed over with single statements, its version may
				// never stay the same for a whole round trip.
				return this.queue.merge(connection, id, before.waiters(), record(reading).waiters(), lock.waiters());
			}
		}
		return this.table.write(connection, id, RowCodec.row(lock, row.version()), messages);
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
			LockRecord lock = record(reading);
			if ((within == null || key.isWithin(within)) && !lock.isFree(reading.now())) {
				locks.add(lock.describe(key, reading.now()));
			}
		});
		return locks;
	}

	boolean revoke(Connection connection, LockKey key, long token) throws SQLException {
		Ended revocation = change(connection, key, reader(connection, key), Ended.NOTHING,
				(lock, time) -> lock.revoke(token, time), Ended::granted);
		for (RecordHolder holder : revocation.holders()) {
			if (!this.address.startsWith(LockTable.NOWHERE)) {
				this.table.publish(connection,
						new Message(PostgresChannel.REVOCATIONS, GrantMessage.revoked(key, holder.owner())));
			}
		}
		return revocation.released();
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
