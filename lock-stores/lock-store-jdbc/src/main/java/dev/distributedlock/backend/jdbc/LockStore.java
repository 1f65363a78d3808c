package dev.distributedlock.backend.jdbc;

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
import dev.distributedlock.backend.AcquireCommand;
import dev.distributedlock.backend.AcquireResult.Acquired;
import dev.distributedlock.backend.LockBackend.Exchange;
import dev.distributedlock.backend.RenewCommand;
import dev.distributedlock.backend.jdbc.LockTable.Message;
import dev.distributedlock.backend.jdbc.LockTable.Reading;
import dev.distributedlock.backend.record.GrantPoll.Observed;
import dev.distributedlock.backend.record.LockRecord;
import dev.distributedlock.backend.record.RecordDecision;
import dev.distributedlock.backend.record.RecordDecision.Ended;
import dev.distributedlock.backend.record.RecordDecision.Granted;
import dev.distributedlock.backend.record.RecordHolder;
import dev.distributedlock.backend.record.RecordTime;
import org.jspecify.annotations.Nullable;

/**
 * The commands of a store, on a connection. A single statement handles exclusive locks
 * without waiters. Otherwise {@link LockRecord} decides, and its decision is written if
 * the row has not changed meanwhile.
 */
final class LockStore {

	static final int MOST_CONFLICTS = 100;

	private static final int PATIENT_CONFLICTS = 2;

	private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(300);

	private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(8);

	private final LockTable table;

	/** Identifies this instance, and is where it receives messages, if it does. */
	private final String address;

	private final AtomicLong messages = new AtomicLong();

	LockStore(LockTable table, String address) {
		this.table = table;
		this.address = address;
	}

	/**
	 * Attempts to acquire a lock after the release of another grant.
	 * @param previous the owner whose grant ends
	 */
	Exchange exchange(Connection connection, String previous, long token, AcquireCommand next) throws SQLException {
		return decide(connection, next, /* alone= */ false,
				(lock, time) -> List.of(lock.exchange(previous, token, next, this.address, time)))
			.get(0);
	}

	/**
	 * Attempts to acquire a lock for several owners, one after another.
	 * @param again whether the first owner is already in the queue, as far as this
	 * instance knows
	 */
	List<Exchange> acquire(Connection connection, List<AcquireCommand> commands, boolean again) throws SQLException {
		AcquireCommand first = commands.get(0);
		boolean alone = commands.size() == 1 && first.maxHolders() == 1;
		if (alone && !again) {
			OptionalLong token = this.table.grant(connection, first, Names.id(first.key()));
			if (token.isPresent()) {
				return acquired(first, token.getAsLong());
			}
		}
		return decide(connection, first, alone,
				(lock, time) -> commands.stream().map((command) -> lock.acquire(command, this.address, time)).toList());
	}

	/**
	 * Writes the decisions about attempts.
	 * @param alone whether a row that is missing can be created with a grant to the owner
	 */
	private List<Exchange> decide(Connection connection, AcquireCommand command, boolean alone,
			BiFunction<LockRecord, RecordTime, List<RecordDecision>> decide) throws SQLException {
		String id = Names.id(command.key());
		for (int attempt = 0; attempt < MOST_CONFLICTS; attempt++) {
			pauseAfter(attempt);
			Reading reading = this.table.read(connection, id);
			if (reading == null) {
				OptionalLong first = makeRow(connection, alone, command, id);
				if (first.isPresent()) {
					return acquired(command, first.getAsLong());
				}
				continue;
			}
			LockRecord lock = RowCodec.record(reading.row());
			List<RecordDecision> decisions = decide.apply(lock, new RecordTime(reading.now()));
			List<Granted> granted = decisions.stream().flatMap((decision) -> decision.granted().stream()).toList();
			if (write(connection, id, command.key(), reading, lock, granted)) {
				return decisions.stream()
					.map((decision) -> new Exchange(decision.released(), decision.result()))
					.toList();
			}
		}
		throw tooManyConflicts();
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
		String id = Names.id(key);
		if (this.table.release(connection, id, owner, token)) {
			return true;
		}
		return end(connection, key, (lock, time) -> lock.release(owner, token, time)).released();
	}

	boolean shorten(Connection connection, LockKey key, String owner, Duration rest) throws SQLException {
		return change(connection, key, false, (lock, time) -> lock.shorten(owner, rest, time), (held) -> List.of());
	}

	/** Renews several locks, and returns for each whether the grant is still held. */
	List<Boolean> renew(Connection connection, List<RenewCommand> commands) throws SQLException {
		List<Boolean> renewed = this.table.renew(connection, commands);
		List<Boolean> answers = new ArrayList<>(renewed.size());
		for (int i = 0; i < renewed.size(); i++) {
			RenewCommand command = commands.get(i);
			// Shared locks are not in the columns that the statement checks.
			answers.add(renewed.get(i) || change(connection, command.key(), false,
					(lock, time) -> lock.renew(command.owner(), command.token(), command.lease(), time),
					(held) -> List.of()));
		}
		return answers;
	}

	private Ended end(Connection connection, LockKey key, BiFunction<LockRecord, RecordTime, Ended> decide)
			throws SQLException {
		return change(connection, key, Ended.NOTHING, decide, Ended::granted);
	}

	/**
	 * Writes a decision about a lock.
	 * @param missing the result if the lock has no row
	 * @param granted returns the grants of a decision, which their owners must hear of
	 */
	private <T> T change(Connection connection, LockKey key, T missing, BiFunction<LockRecord, RecordTime, T> decide,
			Function<T, List<Granted>> granted) throws SQLException {
		String id = Names.id(key);
		for (int attempt = 0; attempt < MOST_CONFLICTS; attempt++) {
			pauseAfter(attempt);
			Reading reading = this.table.read(connection, id);
			if (reading == null) {
				return missing;
			}
			LockRecord lock = RowCodec.record(reading.row());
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
		if (lock.isChanged()
				&& !this.table.write(connection, id, RowCodec.row(lock, reading.row().version()), others)) {
			return false;
		}
		this.messages.addAndGet(others.size());
		return true;
	}

	@Nullable LockHolder holder(Connection connection, LockKey key) throws SQLException {
		Reading reading = this.table.read(connection, Names.id(key));
		return (reading != null) ? RowCodec.record(reading.row()).holder(reading.now()) : null;
	}

	/** Reads several locks. Those without a row are missing in the result. */
	Map<LockKey, Observed> observe(Connection connection, Set<LockKey> keys) throws SQLException {
		Map<String, LockKey> ids = keys.stream().collect(Collectors.toMap(Names::id, Function.identity()));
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
		String name = (within != null) ? Names.name(within) : null;
		long most = limit;
		while (true) {
			Map<String, Reading> found = this.table.list(connection, name, (int) Math.min(most, Integer.MAX_VALUE));
			List<StoredLock> locks = used(found, within);
			if (locks.size() >= limit || found.size() < most) {
				return locks.stream().limit(limit).toList();
			}
			// Rows of shared locks whose leases have ended took the place of others.
			most *= 2;
		}
	}

	private static List<StoredLock> used(Map<String, Reading> found, @Nullable LockKey within) {
		List<StoredLock> locks = new ArrayList<>();
		found.forEach((name, reading) -> {
			LockKey key = Names.key(name);
			LockRecord lock = RowCodec.record(reading.row());
			if ((within == null || key.isWithin(within)) && !lock.isFree(reading.now())) {
				locks.add(lock.describe(key, reading.now()));
			}
		});
		return locks;
	}

	boolean revoke(Connection connection, LockKey key, long token) throws SQLException {
		Ended revocation = end(connection, key, (lock, time) -> lock.revoke(token, time));
		for (RecordHolder holder : revocation.holders()) {
			if (!this.address.startsWith(LockTable.NOWHERE)) {
				this.table.tell(connection,
						new Message(PostgresChannel.REVOCATIONS, GrantMessage.revoked(key, holder.owner())));
			}
		}
		return revocation.released();
	}

	static void pauseAfter(int conflicts) {
		if (conflicts > PATIENT_CONFLICTS) {
			long longest = Math.min(LONGEST_PAUSE_NANOS, SHORTEST_PAUSE_NANOS << Math.min(conflicts, 10));
			LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(SHORTEST_PAUSE_NANOS, longest));
		}
	}

	private static SQLException tooManyConflicts() {
		return new SQLTransientException("Others changed the lock " + MOST_CONFLICTS + " times in the meantime");
	}

	/** Returns how many messages were written, for grants and for revocation requests. */
	long messages() {
		return this.messages.get();
	}

}
