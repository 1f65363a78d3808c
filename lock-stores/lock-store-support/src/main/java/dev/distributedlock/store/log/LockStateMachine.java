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
package dev.distributedlock.store.log;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Predicate;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.log.Decisions.Granted;
import dev.distributedlock.store.log.Decisions.Lost;
import dev.distributedlock.store.log.Decisions.Response;
import dev.distributedlock.store.log.LogCommand.Attempts;
import dev.distributedlock.store.log.LogCommand.Exchange;
import dev.distributedlock.store.log.LogCommand.Hello;
import dev.distributedlock.store.log.LogCommand.ListLocks;
import dev.distributedlock.store.log.LogCommand.Numbered;
import dev.distributedlock.store.log.LogCommand.Read;
import dev.distributedlock.store.log.LogCommand.Release;
import dev.distributedlock.store.log.LogCommand.Renewals;
import dev.distributedlock.store.log.LogCommand.Revoke;
import dev.distributedlock.store.log.LogCommand.Shorten;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordDecision;
import dev.distributedlock.store.state.RecordDecision.Ended;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordTime;
import org.jspecify.annotations.Nullable;

/**
 * Makes all decisions for the locks of a partition. The result is a function of the log's
 * entries and therefore the same in every instance. It does not read a clock or call
 * other components, and it only iterates in an order that is determined by the entries.
 * Not thread-safe.
 */
final class LockStateMachine {

	/*-
	 * Why two instances never consider themselves the holder at the same time: an owner
	 * considers its lease valid until s + lease - margin, where s is the time at which it
	 * sent the last attempt or renewal that it has read back as accepted. The leader's
	 * timestamp of that entry is later than s. A conflicting grant requires an entry
	 * whose time is later than that timestamp by the lease, and the log's time does not
	 * run faster than a leader's clock (LogTime). The conflicting grant was therefore
	 * made after s + lease, minus the clock drift during a lease, which the margin
	 * covers. Only a lease that its owner has given up can end earlier (MinimumHolds).
	 *
	 * Why a grant from the queue is equally safe: its owner counts the lease from its
	 * last denial, which contains the partition's last token at that entry. Only a later
	 * grant has a larger token.
	 *
	 * Why no owner waits for a free lock: the entry that frees a lock also grants it to
	 * the next waiter. If a lease expires without an entry, the next entry ends it,
	 * whatever its key is, and a denied owner retries when the holder's lease ends.
	 */

	private static final long MICROS = 1_000;

	private final LogTime time;

	private final Sessions sessions;

	private final SnapshotMarks marks;

	private final MinimumHolds minimumHolds;

	private final Map<LockKey, LockRecord> locks = new HashMap<>();

	private final LeaseEnds ends = new LeaseEnds();

	private long position;

	private long lastToken;

	private int partitions;

	private boolean hasHeader;

	/** Starts before the first entry. */
	LockStateMachine() {
		this.time = new LogTime();
		this.sessions = new Sessions();
		this.marks = new SnapshotMarks();
		this.minimumHolds = new MinimumHolds();
		this.position = -1;
	}

	private LockStateMachine(BytesIn in, boolean version1) {
		this.position = in.integer64();
		this.time = new LogTime(in);
		this.lastToken = in.integer64();
		this.partitions = in.integer32();
		this.hasHeader = !version1 && in.bool();
		this.marks = new SnapshotMarks(in);
		this.sessions = Sessions.readFrom(in);
		this.minimumHolds = version1 ? new MinimumHolds() : MinimumHolds.readFrom(in);
		for (int size = in.integer32(); size > 0; size--) {
			LockKey key = LockKey.parse(in.text());
			LockRecord lock = SnapshotFormat.lock(in);
			this.locks.put(key, lock);
			this.ends.set(key, lock);
		}
	}

	/** Creates a state machine from a snapshot. */
	static LockStateMachine restored(byte[] snapshot) {
		return new LockStateMachine(SnapshotFormat.open(snapshot), Frame.SNAPSHOT.version(snapshot) == 1);
	}

	/**
	 * Returns the complete state on which decisions depend. Equal states have equal
	 * bytes.
	 */
	byte[] snapshot() {
		boolean version1 = isVersion1();
		BytesOut out = Frame.SNAPSHOT.begin(version1 ? 1 : LogCodec.VERSION).put(this.position);
		this.time.writeTo(out);
		out.put(this.lastToken).put(this.partitions);
		if (!version1) {
			out.put(this.hasHeader);
		}
		this.marks.writeTo(out);
		this.sessions.writeTo(out);
		if (!version1) {
			this.minimumHolds.writeTo(out);
		}
		out.put(this.locks.size());
		inOrder().forEach((key, lock) -> SnapshotFormat.put(out.put(key.value()), lock));
		return Frame.end(out);
	}

	/**
	 * Applies the next entry. An entry that was already applied has no effect.
	 * @throws LockStoreException if the entry shows that the log belongs to a later
	 * version
	 */
	Decisions apply(long position, long epoch, long millis, byte[] record) {
		Decisions decisions = new Decisions();
		if (position <= this.position) {
			return decisions;
		}
		Numbered numbered = read(record, decisions);
		this.position = position;
		boolean newLeader = this.time.isNewLeader(epoch);
		this.time.advance(epoch, millis);
		// Every entry advances the time of all locks.
		this.ends.due(micros()).forEach((key) -> expire(key, decisions));
		if (newLeader) {
			countDowntime(millis, decisions);
		}
		if (numbered != null && this.sessions.accept(numbered, now())) {
			decisions.startCommand(numbered);
			carryOut(numbered.session(), numbered.command(), millis, decisions);
		}
		if (decisions.command() != null && this.marks.pass(position, now())) {
			this.sessions.forget(now());
			decisions.wantSnapshot();
		}
		return decisions;
	}

	/** Returns the command of an entry, unless {@link LogCodec} gives it no effect. */
	private @Nullable Numbered read(byte[] record, Decisions decisions) {
		if (LogCodec.isHeader(record) && this.sessions.isEmpty()) {
			this.hasHeader = true;
			return null;
		}
		int version = Frame.RECORD.version(record);
		if (version == 1) {
			return readVersion1(record);
		}
		if (version == LogCodec.VERSION) {
			return readVersion2(record, decisions);
		}
		if (version > LogCodec.VERSION && this.sessions.allRead(version)) {
			throw LogCodec.otherVersion("record", version);
		}
		return null;
	}

	private @Nullable Numbered readVersion1(byte[] record) {
		if (this.hasHeader && !this.sessions.isEmpty()) {
			return null;
		}
		Numbered numbered = LogCodec.decode(record);
		if (numbered != null) {
			// A header alone has not stopped version 1, which executes this entry.
			this.hasHeader = false;
		}
		return numbered;
	}

	private @Nullable Numbered readVersion2(byte[] record, Decisions decisions) {
		// Version 1 stops at exactly this entry, so the two never disagree.
		this.hasHeader |= isVersion1() && this.sessions.allRead(LogCodec.VERSION);
		Numbered numbered = LogCodec.decode(record);
		if (numbered != null && !this.hasHeader) {
			decisions.skipCommand(numbered);
			return null;
		}
		return numbered;
	}

	/** Returns whether version 1 has begun the log, and has not been stopped yet. */
	private boolean isVersion1() {
		return !this.hasHeader && !this.sessions.isEmpty();
	}

	private void countDowntime(long millis, Decisions decisions) {
		for (MinimumHolds.Rest rest : this.minimumHolds.restsAt(millis)) {
			changeLease(rest.key(), (lock) -> lock.shorten(rest.owner(), rest.time(), time()));
			if (rest.time().isZero()) {
				// At once, or shortening the next lease would end this one unreported.
				expire(rest.key(), decisions);
			}
		}
	}

	private void expire(LockKey key, Decisions decisions) {
		end(key, decisions, LockRecord::expire).holders()
			.forEach((holder) -> decisions.add(lost(key, holder, /* revoked= */ false)));
	}

	private void carryOut(UUID session, LogCommand command, long millis, Decisions decisions) {
		String address = session.toString();
		if (command instanceof Attempts attempts) {
			attempts.attempts()
				.forEach((attempt) -> decisions.add(attempt(attempt.key(), attempt.owner(), decisions,
						(lock, now) -> lock.acquire(attempt, address, now))));
		}
		else if (command instanceof Exchange exchange) {
			decisions.add(attempt(exchange.next().key(), exchange.next().owner(), decisions, (lock, now) -> lock
				.exchange(exchange.previous(), exchange.token(), exchange.next(), address, now)));
		}
		else if (command instanceof Renewals renewals) {
			renewals.renewals().forEach((renewal) -> decisions.add(Response.of(renew(renewal))));
		}
		else if (command instanceof Release release) {
			Ended ended = end(release.key(), decisions,
					(lock, now) -> lock.release(release.owner(), release.token(), now));
			decisions.add(Response.of(ended.released()));
		}
		else if (command instanceof Shorten shorten) {
			decisions.add(Response.of(shorten(shorten, millis)));
		}
		else if (command instanceof Read read) {
			LockRecord lock = this.locks.get(read.key());
			decisions.add(Response.of((lock != null) ? lock.holder(micros()) : null));
		}
		else if (command instanceof ListLocks) {
			// The sender reads its own replica, so that the others have no work.
			decisions.add(Response.of(true));
		}
		else if (command instanceof Revoke revoke) {
			Ended ended = end(revoke.key(), decisions, (lock, now) -> lock.revoke(revoke.token(), now));
			ended.holders()
				.forEach((holder) -> decisions
					.add(lost(revoke.key(), holder, /* revoked= */ true)));
			decisions.add(Response.of(ended.released()));
		}
		else if (command instanceof Hello hello) {
			this.partitions = (this.partitions != 0) ? this.partitions : hello.partitions();
			decisions.add(Response.of(this.partitions == hello.partitions()));
		}
		else {
			this.sessions.end(session, now());
			inOrder().keySet().forEach((key) -> end(key, decisions, (lock, now) -> lock.leave(address, now)));
			decisions.add(Response.of(true));
		}
	}

	private Response attempt(LockKey key, String owner, Decisions decisions,
			BiFunction<LockRecord, RecordTime, RecordDecision> decide) {
		LockRecord lock = this.locks.computeIfAbsent(key, (unknown) -> new LockRecord());
		this.minimumHolds.remove(key, owner);
		RecordDecision decision = decide.apply(lock, time());
		decided(key, lock, decision.granted(), decisions);
		// The lease that the owner had waited for may have ended with this entry.
		decisions.withoutGrantTo(key, owner);
		AcquireResult result = (decision.result() instanceof Denied denied)
				? new Denied(denied.holder(), this.lastToken) : decision.result();
		return Response.of(decision.released(), result);
	}

	private boolean shorten(Shorten shorten, long millis) {
		boolean held = changeLease(shorten.key(), (lock) -> lock.shorten(shorten.owner(), shorten.rest(), time()));
		// A snapshot of version 1 lacks these, and replicas must not differ.
		if (held && !isVersion1()) {
			this.minimumHolds.add(shorten.key(), shorten.owner(), millis + shorten.rest().toMillis());
		}
		return held;
	}

	private boolean renew(RenewCommand renewal) {
		this.minimumHolds.remove(renewal.key(), renewal.owner());
		return changeLease(renewal.key(),
				(lock) -> lock.renew(renewal.owner(), renewal.token(), renewal.lease(), time()));
	}

	private boolean changeLease(LockKey key, Predicate<LockRecord> change) {
		LockRecord lock = this.locks.get(key);
		boolean held = lock != null && change.test(lock);
		if (lock != null) {
			this.ends.set(key, lock);
		}
		return held;
	}

	private Ended end(LockKey key, Decisions decisions, BiFunction<LockRecord, RecordTime, Ended> decide) {
		LockRecord lock = this.locks.get(key);
		if (lock == null) {
			return Ended.NOTHING;
		}
		Ended ended = decide.apply(lock, time());
		decided(key, lock, ended.granted(), decisions);
		return ended;
	}

	private void decided(LockKey key, LockRecord lock, List<RecordDecision.Granted> granted, Decisions decisions) {
		granted.forEach((grant) -> decisions.add(new Granted(UUID.fromString(grant.holder().address()), key,
				grant.holder().owner(), grant.acquired(), grant.lease())));
		this.lastToken = Math.max(this.lastToken, lock.lastToken());
		this.ends.set(key, lock);
		this.minimumHolds.retainHolders(key, lock);
		if (!lock.isHeld() && lock.waiting() == 0) {
			this.locks.remove(key);
		}
	}

	private Map<LockKey, LockRecord> inOrder() {
		Map<LockKey, LockRecord> ordered = new TreeMap<>(Comparator.comparing(LockKey::value));
		ordered.putAll(this.locks);
		return ordered;
	}

	private RecordTime time() {
		return new RecordTime(micros(), Math.max(this.lastToken + 1, this.time.stamp() * MICROS));
	}

	private long micros() {
		return now() * MICROS;
	}

	private long now() {
		return this.time.now();
	}

	/** Returns whether the log has the {@linkplain LogCodec headers} for this version. */
	boolean hasHeader() {
		return this.hasHeader;
	}

	/** Returns the headers that a log of version 1 still needs for its sessions. */
	List<byte[]> missingHeaders() {
		return this.sessions.unableToRead(LogCodec.VERSION).stream().map(LogCodec::header).toList();
	}

	/** Returns the number of locks that are held or waited for. */
	int size() {
		return this.locks.size();
	}

	/** Returns the locks that are held or waited for, in any order. */
	List<StoredLock> list(ListLocks command) {
		LockKey within = command.within();
		List<StoredLock> found = new ArrayList<>();
		this.locks.forEach((key, lock) -> {
			if ((within == null || key.isWithin(within)) && found.size() < command.limit()) {
				// Describing a lock removes waiters, which must not happen in one replica
				// only.
				LockRecord copy = new LockRecord(lock.holders(), lock.waiters(), lock.lastToken());
				if (!copy.isFree(micros())) {
					found.add(copy.describe(key, micros()));
				}
			}
		});
		return found;
	}

	/** Returns the grants of a session. */
	List<Lost> heldBy(UUID session) {
		List<Lost> held = new ArrayList<>();
		inOrder().forEach((key, lock) -> lock.holders()
			.stream()
			.filter((holder) -> holder.address().equals(session.toString()))
			.forEach((holder) -> held.add(lost(key, holder, /* revoked= */ false))));
		return held;
	}

	private static Lost lost(LockKey key, RecordHolder holder, boolean revoked) {
		return new Lost(UUID.fromString(holder.address()), key, holder.owner(), holder.first(), revoked);
	}

}
