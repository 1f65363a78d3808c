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

import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import dev.distributedlock.store.jdbc.LockTable.Reading;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordDecision;
import dev.distributedlock.store.state.RecordDecision.Ended;
import dev.distributedlock.store.state.RecordDecision.Granted;
import dev.distributedlock.store.state.RecordTime;
import org.jspecify.annotations.Nullable;

/**
 * What {@link LockRecord} decides about the commands for one lock, from one reading of
 * its row. Does no I/O.
 */
final class RowDecision {

	/** Stands in for a missing row. A change to it is never written. */
	private static final Reading MISSING = new Reading(RowCodec.row(new LockRecord(), 0), 0);

	final List<LockCommand<?>> commands;

	final Reading reading;

	final LockRecord lock;

	final RecordTime time;

	final String address;

	/** The grants to waiters, whose instances must be notified. */
	final List<Granted> granted = new ArrayList<>(0);

	/** The reservation of the row, if one is in effect. */
	private final @Nullable RowReservation reservation;

	private RowDecision(List<LockCommand<?>> commands, Reading reading, String address) {
		this.commands = commands;
		this.reading = reading;
		this.lock = reading.lock();
		this.time = new RecordTime(reading.now());
		this.address = address;
		RowReservation stored = RowCodec.reservation(reading.row());
		this.reservation = (stored != null && stored.isInEffect(reading.now())) ? stored : null;
	}

	/**
	 * Decides commands, one after another.
	 * @param reading the row, {@code null} if there is none
	 * @param address identifies this instance
	 * @throws IllegalStateException if a later version has written the row
	 */
	static RowDecision of(List<LockCommand<?>> commands, @Nullable Reading reading, String address) {
		RowDecision decision = new RowDecision(commands, (reading != null) ? reading : MISSING, address);
		commands.forEach((command) -> command.propose(decision));
		return decision;
	}

	Ended add(Ended ended) {
		this.granted.addAll(ended.granted());
		return ended;
	}

	/** Adds the decision about an attempt, and returns its result. */
	AcquireResult add(RecordDecision decision) {
		this.granted.addAll(decision.granted());
		return decision.result();
	}

	String id() {
		return this.commands.get(0).id;
	}

	LockKey key() {
		return this.commands.get(0).key;
	}

	/** Returns the row to write, with the version that it replaces. */
	LockRow row() {
		LockRow row = RowCodec.row(this.lock, this.reading.row().version());
		return (this.reservation == null || endsReservation()) ? row : RowCodec.reserved(row, this.reservation);
	}

	boolean isReserved() {
		return this.reservation != null;
	}

	private boolean endsReservation() {
		return this.reservation != null && this.reservation.address().equals(this.address);
	}

	/**
	 * Returns whether the results require a conditional write. The row may have come from
	 * a replica, so only a denial is reported without one. If nothing has changed, the
	 * write proves that the row was current.
	 */
	boolean needsWrite() {
		return this.lock.isChanged() || endsReservation() || !this.commands.stream().allMatch(LockCommand::isDenied);
	}

	boolean needsRow() {
		return this.reading.equals(MISSING) && needsWrite();
	}

	List<String> owners() {
		return this.commands.stream().flatMap((command) -> command.owners().stream()).toList();
	}

	/** Returns the attempt that the statement which creates the row can grant, if any. */
	@Nullable Attempt exclusiveAttempt() {
		return (this.commands.size() == 1 && this.commands.get(0) instanceof Attempt attempt
				&& attempt.command.maxHolders() == 1) ? attempt : null;
	}

	/**
	 * A denial counts, so that a candidate's next attempt only reads. In PostgreSQL, the
	 * statement that grants a lock takes a commit even if it does not apply.
	 */
	boolean isContended() {
		return this.lock.waiting() > 0 || !this.granted.isEmpty()
				|| this.commands.stream().anyMatch(LockCommand::isDenied);
	}

	/** Records that the decision may have been written. */
	void markDoubtful() {
		this.commands.forEach(LockCommand::markDoubtful);
	}

	/** Records that the decision has been written, or needs no write. */
	void confirm() {
		this.commands.forEach(LockCommand::confirm);
	}

}
