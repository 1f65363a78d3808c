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

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockRequest;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordWaiter;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the record of a lock and its row. The state is text: a line with the
 * format version, then one line for each owner. {@link PostgresQueue} and
 * {@link MySqlQueue} read and write the lines of waiters, too.
 */
final class RowCodec {

	/*-
	 * A RowReservation is the line of a holder whose lease has ended, in front of all other lines.
	 * The statements that grant, release or pass on a lock without reading it do not apply to a
	 * state with a holder, so no instance can miss the line. A version that knows no reservations
	 * removes it like any expired lease.
	 */

	private static final String VERSION = "1";

	private static final String HEADER = VERSION + '\n';

	private static final char HOLDER = 'H';

	private static final char WAITER = 'W';

	private static final String SEPARATOR = "\t";

	/** The owner in the line of a reservation. */
	private static final String NOBODY = "-reserved";

	private static final String RESERVED = HOLDER + SEPARATOR + NOBODY + SEPARATOR;

	private static final int MAX_INSTANCE = 255;

	private static final long MAX_MICROS = TimeUnit.DAYS.toMicros(100_000);

	private static final List<String> WAITER_FIELDS = List.of("kind", "owner", "instance", "address", "lease", "tokens",
			"maxHolders", "seen");

	private RowCodec() {
	}

	static LockRecord record(LockRow row) {
		List<RecordHolder> holders = new ArrayList<>(1);
		List<RecordWaiter> waiters = new ArrayList<>(0);
		if (row.owner() != null) {
			holders.add(new RecordHolder(row.owner(), NameCodec.unescape(text(row.instance())),
					/* address= */ "", row.firstToken(), row.lastToken(), row.since(), row.until(), 1));
		}
		if (row.state() != null) {
			parse(row.state(), holders, waiters);
		}
		return new LockRecord(holders, waiters, row.lastToken());
	}

	private static void parse(String state, List<RecordHolder> holders, List<RecordWaiter> waiters) {
		String[] lines = state.split("\n");
		if (!lines[0].equals(VERSION)) {
			throw new IllegalStateException(
					"The state of a lock was written by another version of this library (format "
							+ NameCodec.escape(lines[0], 10) + ", this version reads " + VERSION + ')');
		}
		for (int i = 1; i < lines.length; i++) {
			if (lines[i].startsWith(RESERVED)) {
				continue;
			}
			String[] parts = lines[i].split(SEPARATOR, -1);
			String instance = NameCodec.unescape(parts[2]);
			if (parts[0].charAt(0) == HOLDER) {
				holders.add(new RecordHolder(parts[1], instance, parts[3], number(parts[4]), number(parts[5]),
						number(parts[6]), number(parts[7]), (int) number(parts[8])));
			}
			else {
				waiters.add(new RecordWaiter(parts[1], instance, parts[3], number(parts[4]), (int) number(parts[5]),
						(int) number(parts[6]), number(parts[7])));
			}
		}
	}

	/** Returns the row of a record, which replaces the version that was read. */
	static LockRow row(LockRecord record, long version) {
		List<RecordHolder> holders = record.holders();
		RecordHolder alone = (holders.size() == 1 && holders.get(0).maxHolders() == 1) ? holders.get(0) : null;
		String state = state((alone != null) ? List.of() : holders, record.waiters());
		if (alone == null) {
			long until = holders.stream().mapToLong(RecordHolder::until).max().orElse(0);
			return new LockRow(version, null, null, record.lastToken(), record.lastToken(), 0, until, state);
		}
		return new LockRow(version, alone.owner(), instance(alone.instance()), alone.first(), record.lastToken(),
				alone.since(), alone.until(), state);
	}

	/** Returns the reservation in a row, whether or not it is still in effect. */
	static @Nullable RowReservation reservation(LockRow row) {
		String state = row.state();
		if (state == null || !state.startsWith(HEADER + RESERVED)) {
			return null;
		}
		String[] parts = state.substring(HEADER.length(), state.indexOf('\n', HEADER.length())).split(SEPARATOR, -1);
		return new RowReservation(parts[3], number(parts[6]));
	}

	/** Returns the state of a row that has nothing but a reservation. */
	static String state(RowReservation reservation) {
		return HEADER + line(new RecordHolder(NOBODY, /* instance= */ "", reservation.address(),
				/* first= */ 0, /* last= */ 0, reservation.since(), /* until= */ 0, LockRequest.SHARED));
	}

	/** Adds a reservation to a row that has none. */
	static LockRow reserved(LockRow row, RowReservation reservation) {
		String others = (row.state() != null) ? row.state().substring(HEADER.length()) : "";
		// A row with a state is only purged if it has the end of a lease.
		return new LockRow(row.version(), row.owner(), row.instance(), row.firstToken(), row.lastToken(), row.since(),
				Math.max(row.until(), 1), state(reservation) + others);
	}

	private static String line(RecordHolder holder) {
		return fields(HOLDER, holder.owner(), holder.instance(), holder.address(), holder.first(), holder.last(),
				holder.since(), holder.until()) + holder.maxHolders() + '\n';
	}

	private static @Nullable String state(List<RecordHolder> holders, List<RecordWaiter> waiters) {
		if (holders.isEmpty() && waiters.isEmpty()) {
			return null;
		}
		StringBuilder state = new StringBuilder(HEADER);
		for (RecordHolder holder : holders) {
			state.append(line(holder));
		}
		for (RecordWaiter waiter : waiters) {
			state.append(lineWithoutTime(waiter)).append(waiter.seen()).append('\n');
		}
		return state.toString();
	}

	/**
	 * Returns the part of a holder's line that identifies its grant and ends with its
	 * lease. It has only digits and separators, and occurs in no other line.
	 */
	static String grantFields(RecordHolder holder, long until) {
		return SEPARATOR + holder.first() + SEPARATOR + holder.last() + SEPARATOR + holder.since() + SEPARATOR + until
				+ SEPARATOR;
	}

	/** Returns the line of a waiter up to its last field, the time of its attempt. */
	static String lineWithoutTime(RecordWaiter waiter) {
		return fields(WAITER, waiter.owner(), waiter.instance(), waiter.address(), waiter.lease(), waiter.tokens(),
				waiter.maxHolders());
	}

	/**
	 * Replaces placeholders such as <code>{waiter.owner}</code> in a statement.
	 * @param line the name of a waiter's line, which precedes the dot
	 * @param field the expression for a field, with {@code %s} for its position
	 */
	static String resolveWaiterFields(String template, String line, String field) {
		String sql = template;
		for (int i = 0; i < WAITER_FIELDS.size(); i++) {
			sql = sql.replace('{' + line + '.' + WAITER_FIELDS.get(i) + '}', field.formatted(i + 1));
		}
		return sql;
	}

	/** Returns fields of a line, each followed by a separator. */
	private static String fields(char kind, String owner, String instance, String address, long... numbers) {
		StringBuilder line = new StringBuilder().append(kind).append(SEPARATOR).append(owner).append(SEPARATOR);
		line.append(instance(instance)).append(SEPARATOR).append(address).append(SEPARATOR);
		for (long number : numbers) {
			line.append(number).append(SEPARATOR);
		}
		return line.toString();
	}

	private static long number(String text) {
		return Long.parseLong(text);
	}

	private static String text(@Nullable String text) {
		return (text != null) ? text : "";
	}

	/** Returns the name of an instance as it is stored. */
	static String instance(String instance) {
		return NameCodec.escape(instance, MAX_INSTANCE);
	}

	static long micros(Duration duration) {
		return (duration.toDays() > 99_999) ? MAX_MICROS : TimeUnit.NANOSECONDS.toMicros(duration.toNanos());
	}

}
