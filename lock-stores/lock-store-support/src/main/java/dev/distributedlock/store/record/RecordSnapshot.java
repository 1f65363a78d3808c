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
package dev.distributedlock.store.record;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.record.RecordCommand.Kind;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordQueue;
import dev.distributedlock.store.state.RecordWaiter;
import dev.distributedlock.store.state.WaiterLiveness;
import org.jspecify.annotations.Nullable;

/**
 * The stored value of a lock, and its times by the clock of this instance. Immutable.
 */
final class RecordSnapshot {

	/*-
	 * Time. Instances need no common clock. Each holder and waiter has a random stamp, and
	 * its times count from that stamp. A reader places a stamp at the moment when it first
	 * saw it, so a lease ends for others no earlier than for its holder. A renewal writes a
	 * new stamp. All other writes keep it, or waiters would extend the lease of a dead
	 * holder. The DynamoDB lock client counts leases in the same way.
	 *
	 * An instance that has just started would thus wait a day for the lock of yesterday's
	 * job, and a process that tries once would never get that of a dead holder. So a lease
	 * also ends when the wall clock says that it ended long ago. If no section uses the lock
	 * any more, a wrong clock cannot admit two holders, and the wall clock counts exactly.
	 * Both apply only to a lock that this instance asks for, and the first one only while it
	 * has observed no clock skew.
	 *
	 * Format. One line for the lock, each holder and each waiter; times in microseconds:
	 *
	 *   lock/1 <last token> [room]
	 *   holder <owner> <stamp> <instance> <address> <max holders> <first token> <last token> <age> <lease> [<count>]
	 *   waiter <owner> <stamp> <instance> <address> <max holders> <tokens> <lease> [<count>]
	 */

	private static final long UNKNOWN = Long.MIN_VALUE;

	static final RecordSnapshot NONE = absentAt(UNKNOWN);

	/** The maximum tolerated clock skew between instances. */
	private static final long SKEW = TimeUnit.MINUTES.toMicros(15);

	/** Longer than the offset that any misconfigured time zone can cause. */
	private static final long LONG_AGO = TimeUnit.HOURS.toMicros(27);

	/** How long a lease that ended long ago is observed before its record is removed. */
	private static final long MIN_OBSERVATION = TimeUnit.MINUTES.toMicros(10);

	/** The stamp suffix for a lease that only serves a minimum hold time. */
	private static final String UNUSED = "/unused";

	/**
	 * The stamp suffix for a lease that will not be renewed. It is only a hint: a reader
	 * that does not know it keeps it as a part of the random number.
	 */
	private static final String FIXED = "/fixed";

	private static final String FORMAT = "lock/1";

	private static final String OPEN_ROOM = "room";

	/** The time within which every live waiter retries. */
	static final long ASKED_WITHIN = TimeUnit.SECONDS.toMicros(2);

	private final Stored stored;

	private final List<RecordHolder> holders = new ArrayList<>(1);

	private final List<RecordWaiter> waiters = new ArrayList<>(0);

	private final Map<String, Stamp> stamps = new HashMap<>();

	private long lastToken;

	/**
	 * How far the provisional tokens that this instance has kept are from the stored
	 * ones.
	 */
	private long tokenShift;

	private boolean openRoom;

	/** The time at which the store returned the record, by the monotonic clock. */
	private final long readAt;

	private RecordSnapshot(Stored stored, long readAt) {
		this.stored = stored;
		this.readAt = readAt;
	}

	static RecordSnapshot absentAt(long micros) {
		return new RecordSnapshot(Stored.NONE, micros);
	}

	long readAt() {
		return this.readAt;
	}

	/** Returns how long the latest stamp had been known when it was last read. */
	long unchangedFor() {
		return this.stamps.values().stream().mapToLong((stamp) -> this.readAt - stamp.seenAt()).min().orElse(0);
	}

	/** Returns whether it has at most one holder, and nobody waits. */
	boolean isUncontended() {
		return this.holders.size() <= 1 && this.waiters.isEmpty() && !this.openRoom;
	}

	/** Returns the end of the first holder's lease, or a time in the past. */
	long leaseEnd() {
		return this.holders.isEmpty() ? UNKNOWN : this.holders.get(0).until();
	}

	boolean hasHolderUpTo(long token) {
		return this.holders.stream().anyMatch((holder) -> holder.first() <= token);
	}

	/** Returns whether its leases only serve minimum hold times that have not elapsed. */
	boolean isOnlyKept(Now now) {
		return !this.holders.isEmpty() && this.holders.stream()
			.allMatch((holder) -> stamp(holder.owner()).text().endsWith(UNUSED) && !holder.isOver(now.micros()));
	}

	/**
	 * Returns whether a holder's lease only serves a minimum hold time.
	 * @param command the command that is about to set that lease, if any
	 */
	boolean isUnused(String owner, @Nullable RecordCommand<?> command) {
		Stamp stamp = this.stamps.get(owner);
		return (command != null) ? command.kind == Kind.SHORTENING : stamp != null && stamp.text().endsWith(UNUSED);
	}

	/**
	 * Returns whether an instance that did not request the lock may remove the record:
	 * whether each lease has been observed to its end, whatever the wall clocks say.
	 */
	boolean isAbandoned(Now now, ClockSkewDetector skewDetector) {
		return this.stored.exists()
				&& this.holders.stream().allMatch((holder) -> isAbandoned(holder, now, skewDetector))
				&& this.waiters.stream()
					.allMatch((waiter) -> now.micros() - stamp(waiter.owner()).seenAt() > RecordQueue.FORGET_AFTER);
	}

	/** The exception is for leases that are longer than the uptime of any instance. */
	private boolean isAbandoned(RecordHolder holder, Now now, ClockSkewDetector skewDetector) {
		Stamp stamp = stamp(holder.owner());
		long lease = holder.until() - stamp.at();
		long observed = now.micros() - stamp.seenAt();
		// Waiters in the room need time to notice, and would lose their places.
		return observed >= lease + (this.openRoom ? RecordQueue.FORGET_AFTER : 0)
				|| (observed >= MIN_OBSERVATION && stamp.age() - lease > LONG_AGO && skewDetector.isConfirmed(now));
	}

	Stored stored() {
		return this.stored;
	}

	/** Returns a copy of the lock, to make decisions on. */
	LockRecord lock() {
		return new LockRecord(this.holders, this.waiters, this.lastToken);
	}

	/** Returns a copy of the lock in which waiters count as alive while it was quiet. */
	LockRecord lock(long now) {
		return new LockRecord(this.holders, waiters(now), this.lastToken);
	}

	private List<RecordWaiter> waiters(long now) {
		return this.waiters.isEmpty() ? this.waiters : WaiterLiveness.aliveAt(lastQuietTime(now), this.waiters);
	}

	/** Returns whether waiters need not send heartbeats. */
	boolean isQuiet(long now) {
		return lastQuietTime(now) == now;
	}

	private long lastQuietTime(long now) {
		return lastQuietTime(this.waiters.size(), now);
	}

	private long lastQuietTime(int waiting, long now) {
		return WaiterLiveness.lastQuietTime(this.holders, waiting,
				(holder) -> holder.until() - stamp(holder.owner()).at(), now);
	}

	/**
	 * Returns the version in which an expired lease was first seen, if all live waiters
	 * have retried since; otherwise 0.
	 */
	long versionOfExpiredLease(long now) {
		return this.holders.stream()
			.filter((holder) -> holder.isOver(now))
			.map((holder) -> stamp(holder.owner()))
			.filter((stamp) -> now - stamp.seenAt() >= ASKED_WITHIN)
			.mapToLong(Stamp::version)
			.max()
			.orElse(0);
	}

	/**
	 * Returns the instances whose waiters have stopped retrying behind shared holders.
	 */
	Set<String> silentInstances(long now) {
		if (this.holders.stream().anyMatch(RecordHolder::isExclusive)) {
			return Set.of();
		}
		List<RecordWaiter> queue = waiters(now);
		Set<String> silent = queue.stream().map(RecordWaiter::address).collect(Collectors.toCollection(HashSet::new));
		queue.stream()
			.filter((waiter) -> now - waiter.seen() < RecordQueue.SILENT_AFTER)
			.forEach((waiter) -> silent.remove(waiter.address()));
		return silent;
	}

	/** Returns whether a holder of another instance is in one of its renewal windows. */
	boolean awaitsRenewal(String ownAddress, RenewalWindows windows, long now) {
		for (RecordHolder holder : this.holders) {
			Stamp stamp = stamp(holder.owner());
			long lease = holder.until() - stamp.at();
			long observed = now - stamp.seenAt();
			boolean group = holder.count() > 1;
			// Instances agree on a window if they have seen the stamp at once, or else if
			// their wall clocks agree.
			if (!holder.address().equals(ownAddress) && stamp.expectsRenewal()
					&& (windows.contain(observed, lease, group)
							|| windows.contain(observed + stamp.age(), lease, group))) {
				return true;
			}
		}
		return false;
	}

	boolean hasOpenRoom() {
		return this.openRoom;
	}

	/** Returns the holders and the waiters. */
	Set<String> owners() {
		return this.stamps.keySet();
	}

	boolean hasStamp(String owner, String text) {
		Stamp stamp = this.stamps.get(owner);
		return stamp != null && stamp.text().equals(text);
	}

	/** Returns the real token for one that this instance has written in this value. */
	long resolve(long token) {
		return RecordTokens.resolve(token, this.stored.version())
				+ (RecordTokens.isProvisional(token) ? this.tokenShift : 0);
	}

	/**
	 * Returns the state after the store has returned a value.
	 * @throws LockStoreException if the value has another format
	 */
	RecordSnapshot then(Stored next, Now now, ClockSkewDetector skewDetector, OwnGrants own) {
		String text = next.value();
		if (text == null) {
			return NONE;
		}
		RecordSnapshot seen = new RecordSnapshot(next, now.micros());
		try {
			for (String line : text.split("\n", -1)) {
				seen.read(line.split(" ", -1), this, now, skewDetector, own);
			}
			return seen;
		}
		catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
			// Without the cause, which may quote data that another client has stored.
			throw LockStoreException.nonRetryable("The record of the lock does not have the format " + FORMAT
					+ ": it was written by a later version of this library, or by another program");
		}
	}

	private void read(String[] words, RecordSnapshot before, Now now, ClockSkewDetector skewDetector, OwnGrants own) {
		switch (words[0]) {
			case FORMAT -> {
				this.lastToken = token(words[1]);
				this.openRoom = words.length > 2 && words[2].equals(OPEN_ROOM);
			}
			case "holder" -> {
				long lease = Long.parseLong(words[9]);
				long at = place(words, lease, before, now, skewDetector);
				RecordHolder written = new RecordHolder(StoredNames.unescape(words[1]), StoredNames.unescape(words[3]),
						words[4], token(words[6]), token(words[7]), at - Long.parseLong(words[8]), at + lease,
						Integer.parseInt(words[5]), count(words, 10));
				boolean provisional = RecordTokens.isProvisional(Long.parseLong(words[7]));
				RecordHolder holder = own.keepTokens(written, words[2], provisional);
				if (provisional && holder.last() != written.last()) {
					this.tokenShift = holder.last() - written.last();
				}
				this.holders.add(holder);
			}
			case "waiter" -> this.waiters.add(new RecordWaiter(StoredNames.unescape(words[1]),
					StoredNames.unescape(words[3]), words[4], Long.parseLong(words[7]), Integer.parseInt(words[6]),
					Integer.parseInt(words[5]), place(words, 0, before, now, skewDetector), count(words, 8)));
			default -> throw new IllegalArgumentException();
		}
	}

	/** Returns the instances of the holders in a stored value. */
	static List<String> holdingInstances(String text) {
		return text.lines()
			.filter((line) -> line.startsWith("holder "))
			.map((line) -> StoredNames.unescape(line.split(" ", -1)[3]))
			.distinct()
			.toList();
	}

	private static int count(String[] words, int index) {
		return (words.length > index) ? Integer.parseInt(words[index]) : 1;
	}

	private static String count(int count) {
		return (count != 1) ? " " + count : "";
	}

	private long token(String word) {
		return RecordTokens.resolve(Long.parseLong(word), this.stored.version());
	}

	/** Returns the moment of a stamp by the clock of this instance, and remembers it. */
	private long place(String[] words, long lease, RecordSnapshot before, Now now, ClockSkewDetector skewDetector) {
		String owner = StoredNames.unescape(words[1]);
		String text = words[2];
		Stamp stamp = before.stamps.get(owner);
		if (stamp == null || !stamp.text().equals(text)) {
			stamp = new Stamp(text, now.micros(), now.micros(),
					now.wall() - Long.parseLong(text, 0, text.indexOf('/'), 10), this.stored.version());
			boolean newer = before.readAt != UNKNOWN && this.stored.version() > before.stored.version();
			skewDetector.check(text, StoredNames.unescape(words[3]), stamp.age(),
					newer ? now.micros() - before.readAt : Long.MAX_VALUE, now);
		}
		long elapsed = 0;
		if (text.endsWith(UNUSED)) {
			elapsed = stamp.age();
		}
		else if (skewDetector.skew(now) == null) {
			// A holder gives up its lease 1% early, which covers some skew.
			elapsed = stamp.age() - Math.max(0, SKEW - lease / 100);
		}
		long at = stamp.seenAt() - Math.max(0, elapsed);
		this.stamps.put(owner, new Stamp(text, at, stamp.seenAt(), stamp.age(), stamp.version()));
		return at;
	}

	/**
	 * Returns what to store after decisions on a copy of this lock.
	 * @param openRoom whether the waiting room is open afterwards
	 * @param confirmed the owners whose leases the write sets, and by which command
	 * @param fixed whether a holder will not renew its lease
	 */
	String write(LockRecord lock, boolean openRoom, Map<String, RecordCommand<?>> confirmed, Predicate<String> fixed,
			Now now, ClockSkewDetector skewDetector) {
		Stamp fresh = new Stamp(skewDetector.stamp(now.wall()), now.micros(), now.micros(), 0, 0);
		Set<Record> unchanged = new HashSet<>(this.holders);
		unchanged.addAll(vouchesForWaiters(lock, now.micros()) ? this.waiters : waiters(now.micros()));
		StringJoiner text = new StringJoiner("\n")
			.add(FORMAT + ' ' + lock.lastToken() + (openRoom ? ' ' + OPEN_ROOM : ""));
		for (RecordHolder holder : lock.holders()) {
			RecordCommand<?> command = confirmed.get(holder.owner());
			boolean kept = command == null && unchanged.contains(holder);
			Stamp stamp = kept ? stamp(holder.owner()) : fresh;
			String stampText = stamp.text();
			if (command != null && command.kind == Kind.SHORTENING) {
				stampText = skewDetector.stamp(now.wall()) + UNUSED;
			}
			else if (!kept && fixed.test(holder.owner())) {
				stampText += FIXED;
			}
			text.add(line("holder", StoredNames.escape(holder.owner()), stampText,
					StoredNames.escape(holder.instance()), holder.address(), holder.maxHolders(), holder.first(),
					holder.last(), stamp.at() - holder.since(), holder.until() - stamp.at()) + count(holder.count()));
		}
		for (RecordWaiter waiter : lock.waiters()) {
			Stamp stamp = unchanged.contains(waiter) ? stamp(waiter.owner()) : fresh;
			text.add(line("waiter", StoredNames.escape(waiter.owner()), stamp.text(),
					StoredNames.escape(waiter.instance()), waiter.address(), waiter.maxHolders(), waiter.tokens(),
					waiter.lease()) + count(waiter.count()));
		}
		return text.toString();
	}

	/**
	 * Returns whether a write gives silent waiters new stamps, because it may end a quiet
	 * time. Other writes must not: an instance that has seen a lease late would keep dead
	 * waiters alive while the others are already detecting them.
	 */
	private boolean vouchesForWaiters(LockRecord next, long now) {
		return isQuiet(now) && !(next.holders().equals(this.holders) && lastQuietTime(next.waiting(), now) == now);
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
	 * @param seenAt when this instance first saw it, by the same clock
	 * @param age its age at that time, by the wall clock
	 * @param version the version of the record at that time
	 */
	private record Stamp(String text, long at, long seenAt, long age, long version) {

		boolean expectsRenewal() {
			return !this.text.endsWith(UNUSED) && !this.text.endsWith(FIXED);
		}

	}

}
