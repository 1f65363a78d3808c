package dev.distributedlock.backend.record;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockBackendException;
import dev.distributedlock.backend.record.RecordCommand.Kind;
import dev.distributedlock.backend.record.RecordStore.Stored;

/**
 * The stored text of a lock, and its times by the clock of this instance. Immutable.
 */
final class SeenRecord {

	/*-
	 * Time. Instances need no common clock. Each holder and waiter has a random stamp, and
	 * its times count from that stamp. A reader places a stamp at the moment when it first
	 * saw it, so a lease ends for others no earlier than for its holder. A renewal writes a
	 * new stamp. All other writes keep it, or waiters would extend the lease of a dead
	 * holder. The lock client of DynamoDB counts leases in the same way.
	 *
	 * An instance that has just started would thus wait a day for the lock of yesterday's
	 * job, and a process that tries once would never get that of a dead holder. So a lease
	 * also ends when the wall clock says that it ended long ago. If no section uses the lock
	 * any more, a wrong clock cannot admit two holders, and the wall clock counts exactly.
	 *
	 * Format. One line for the lock, each holder and each waiter; times in microseconds:
	 *
	 *   lock/1 <last token>
	 *   holder <owner> <stamp> <instance> <address> <max holders> <first token> <last token> <age> <lease>
	 *   waiter <owner> <stamp> <instance> <address> <max holders> <tokens> <lease>
	 */

	static final SeenRecord NONE = new SeenRecord(Stored.NONE);

	/** By how much the wall clocks of instances may differ. */
	private static final long SKEW = TimeUnit.MINUTES.toMicros(15);

	/** Ends the stamp of a lease that only serves a minimum hold time. */
	private static final String UNUSED = "/unused";

	private static final String FORMAT = "lock/1";

	private final Stored stored;

	private final List<RecordHolder> holders = new ArrayList<>(1);

	private final List<RecordWaiter> waiters = new ArrayList<>(0);

	private final Map<String, Stamp> stamps = new HashMap<>();

	private long lastToken;

	private SeenRecord(Stored stored) {
		this.stored = stored;
	}

	Stored stored() {
		return this.stored;
	}

	/** Returns a copy of the lock, on which to decide. */
	LockRecord lock() {
		return new LockRecord(this.holders, this.waiters, this.lastToken);
	}

	/**
	 * Returns what is known after the store has shown a value.
	 * @throws LockBackendException if the value has another format
	 */
	SeenRecord then(Stored next, Now now) {
		String text = next.value();
		if (text == null) {
			return NONE;
		}
		SeenRecord seen = new SeenRecord(next);
		try {
			for (String line : text.split("\n", -1)) {
				seen.read(line.split(" ", -1), this, now);
			}
			return seen;
		}
		catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
			// Without the cause, which may quote what a stranger has stored.
			throw new LockBackendException(
					"The record of the lock does not have the format " + FORMAT
							+ ": it was written by a later version of this library, or by another program",
					null, /* retryable= */ false);
		}
	}

	private void read(String[] words, SeenRecord before, Now now) {
		switch (words[0]) {
			case FORMAT -> this.lastToken = token(words[1]);
			case "holder" -> {
				long lease = Long.parseLong(words[9]);
				long at = place(words[1], words[2], lease, before, now);
				this.holders.add(new RecordHolder(StoredNames.unescape(words[1]), StoredNames.unescape(words[3]),
						words[4], token(words[6]), token(words[7]), at - Long.parseLong(words[8]), at + lease,
						Integer.parseInt(words[5])));
			}
			case "waiter" -> this.waiters.add(new RecordWaiter(StoredNames.unescape(words[1]),
					StoredNames.unescape(words[3]), words[4], Long.parseLong(words[7]), Integer.parseInt(words[6]),
					Integer.parseInt(words[5]), place(words[1], words[2], 0, before, now)));
			default -> throw new IllegalArgumentException();
		}
	}

	private long token(String word) {
		return RecordTokens.resolve(Long.parseLong(word), this.stored.version());
	}

	/** Returns the moment of a stamp by the clock of this instance, and remembers it. */
	private long place(String name, String text, long lease, SeenRecord before, Now now) {
		String owner = StoredNames.unescape(name);
		Stamp stamp = before.stamps.get(owner);
		if (stamp == null || !stamp.text().equals(text)) {
			long age = now.wall() - Long.parseLong(text, 0, text.indexOf('/'), 10);
			// A holder gives its lease up a hundredth early, which covers some of the
			// skew.
			long skew = text.endsWith(UNUSED) ? 0 : Math.max(0, SKEW - lease / 100);
			stamp = new Stamp(text, now.micros() - Math.max(0, age - skew));
		}
		this.stamps.put(owner, stamp);
		return stamp.at();
	}

	/**
	 * Returns what to store after decisions on a copy of this lock.
	 * @param confirmed the owners whose leases the write sets, and by which command
	 */
	String write(LockRecord lock, Map<String, Kind> confirmed, Now now) {
		Stamp fresh = new Stamp(now.wall() + "/" + Long.toHexString(ThreadLocalRandom.current().nextLong()),
				now.micros());
		Set<Record> unchanged = new HashSet<>(this.holders);
		unchanged.addAll(this.waiters);
		StringJoiner text = new StringJoiner("\n").add(FORMAT + ' ' + lock.lastToken());
		for (RecordHolder holder : lock.holders()) {
			Kind command = confirmed.get(holder.owner());
			Stamp stamp = (command == null && unchanged.contains(holder)) ? stamp(holder.owner()) : fresh;
			String mark = (command == Kind.SHORTENING) ? UNUSED : "";
			text.add(line("holder", StoredNames.escape(holder.owner()), stamp.text() + mark,
					StoredNames.escape(holder.instance()), holder.address(), holder.maxHolders(), holder.first(),
					holder.last(), stamp.at() - holder.since(), holder.until() - stamp.at()));
		}
		for (RecordWaiter waiter : lock.waiters()) {
			Stamp stamp = unchanged.contains(waiter) ? stamp(waiter.owner()) : fresh;
			text.add(line("waiter", StoredNames.escape(waiter.owner()), stamp.text(),
					StoredNames.escape(waiter.instance()), waiter.address(), waiter.maxHolders(), waiter.tokens(),
					waiter.lease()));
		}
		return text.toString();
	}

	private Stamp stamp(String owner) {
		return Objects.requireNonNull(this.stamps.get(owner));
	}

	private static String line(Object... words) {
		StringJoiner line = new StringJoiner(" ");
		for (Object word : words) {
			line.add(word.toString());
		}
		return line.toString();
	}

	/**
	 * A reading of both clocks of this instance.
	 *
	 * @param micros the monotonic clock, in microseconds
	 * @param wall the wall clock, in microseconds since 1970
	 */
	record Now(long micros, long wall) {
	}

	/**
	 * The moment from which the times of an owner count.
	 *
	 * @param text the wall clock of its writer, and a random number
	 * @param at the moment by the monotonic clock of this instance
	 */
	private record Stamp(String text, long at) {
	}

}
