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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.jdbc.BatchStatements.Snapshot;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import dev.distributedlock.store.jdbc.LockCommand.Release;
import dev.distributedlock.store.jdbc.LockCommand.Renewal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes commands for many locks with one read and one multi-row compare-and-swap; new
 * rows take a further statement. Leaves commands without a result if their row is locked
 * or reserved, has changed since the read, or passes to a waiter. Thread-safe.
 */
final class BatchRows {

	private static final Logger logger = LoggerFactory.getLogger(BatchRows.class);

	private final LockTable table;

	private final LockRows lockRows;

	private final @Nullable BatchStatements statements;

	private final AtomicBoolean rejected = new AtomicBoolean();

	BatchRows(LockTable table, LockRows lockRows) {
		this.table = table;
		this.lockRows = lockRows;
		this.statements = BatchStatements.of(table);
	}

	/** Returns whether batches can contain any command, and not only renewals. */
	boolean hasGroupCommit() {
		return this.statements != null && !isRejected();
	}

	/** Returns whether all commands must run separately, for good. */
	boolean isRejected() {
		return this.rejected.get();
	}

	/**
	 * Finds out whether a failure was caused by the statements themselves, as with an SQL
	 * firewall, and not by a lock or an outage. Releases locks that nobody has, first
	 * with single statements and then in batches.
	 */
	void checkStatements(Connection connection) throws SQLException {
		if (!hasGroupCommit()) {
			return;
		}
		this.lockRows.execute(connection, probe(UUID.randomUUID()));
		List<UUID> keys = List.of(UUID.randomUUID(), UUID.randomUUID());
		try {
			// The first batch creates the rows, and the second replaces them.
			for (int round = 0; round < 2; round++) {
				execute(connection, keys.stream().map(BatchRows::probe).toList());
			}
		}
		catch (SQLException ex) {
			if (SqlProblem.of(ex).isTemporary()) {
				throw ex;
			}
			if (!this.rejected.getAndSet(true)) {
				logger.warn("The database, or an SQL firewall, rejects the statements for several locks at once: {}. "
						+ "Locks use single statements from now on, so fewer can be acquired per second. See {}",
						SqlProblem.text(ex), Guides.URL + "reference/stores/jdbc.md#sql-firewalls");
			}
		}
	}

	private static List<LockCommand<?>> probe(UUID key) {
		return List.of(new Release(LockKey.of("distributed-lock-probe", key), "nobody", LockStore.ANY_GRANT));
	}

	/**
	 * Executes commands.
	 * @param locks the commands for each lock, in the order of the ids
	 */
	void execute(Connection connection, List<List<LockCommand<?>>> locks) throws SQLException {
		if (isRejected()) {
			return;
		}
		if (this.statements == null) {
			renew(connection, locks.stream().flatMap(List::stream).map(Renewal.class::cast).toList());
			return;
		}
		// Readers need the rows that were just created. A renewal that has lost a race
		// should not have to queue behind those of locked rows.
		List<List<LockCommand<?>>> again = execute(connection, this.statements, locks);
		if (!again.isEmpty()) {
			execute(connection, this.statements, again);
		}
	}

	/** Returns the locks whose commands are worth a second round. */
	private List<List<LockCommand<?>>> execute(Connection connection, BatchStatements statements,
			List<List<LockCommand<?>>> locks) throws SQLException {
		Snapshot snapshot = statements.read(connection, locks.stream().map((commands) -> commands.get(0).id).toList());
		List<RowDecision> changed = new ArrayList<>();
		List<RowDecision> missing = new ArrayList<>();
		for (RowDecision decision : decide(locks, snapshot)) {
			this.lockRows.remember(decision.id(), decision.isContended());
			if (decision.needsRow()) {
				missing.add(decision);
			}
			else if (!decision.needsWrite()) {
				decision.confirm();
			}
			else if (decision.granted.isEmpty() && !decision.isReserved()
					&& !snapshot.locked().contains(decision.id())) {
				changed.add(decision);
			}
		}
		List<List<LockCommand<?>>> again = new ArrayList<>();
		Set<String> written = changed.isEmpty() ? Set.of() : replace(connection, statements, changed);
		for (RowDecision decision : changed) {
			if (written.contains(decision.id())) {
				decision.confirm();
			}
			else if (decision.commands.get(0) instanceof Renewal) {
				again.add(decision.commands);
			}
		}
		if (!missing.isEmpty()) {
			again.addAll(grant(missing, statements.create(connection, missing)));
		}
		return again;
	}

	private static Set<String> replace(Connection connection, BatchStatements statements, List<RowDecision> changed)
			throws SQLException {
		try {
			return statements.replace(connection, changed);
		}
		catch (SQLException ex) {
			changed.forEach(RowDecision::markDoubtful);
			throw ex;
		}
	}

	private List<RowDecision> decide(List<List<LockCommand<?>>> locks, Snapshot snapshot) {
		List<RowDecision> decisions = new ArrayList<>(locks.size());
		for (List<LockCommand<?>> commands : locks) {
			try {
				decisions
					.add(RowDecision.of(commands, snapshot.rows().get(commands.get(0).id), this.lockRows.address()));
			}
			catch (RuntimeException ex) {
				// The row is unreadable. Its commands report that when they run
				// separately.
			}
		}
		return decisions;
	}

	private static List<List<LockCommand<?>>> grant(List<RowDecision> missing, Map<String, Long> tokens) {
		List<List<LockCommand<?>>> undecided = new ArrayList<>();
		for (RowDecision decision : missing) {
			Attempt attempt = decision.exclusiveAttempt();
			Long token = tokens.get(decision.id());
			if (attempt != null && token != null) {
				attempt.grant(token);
			}
			else if (token != null && !decision.lock.isChanged()) {
				// The insert has proved that there was no holder.
				decision.confirm();
			}
			else {
				undecided.add(decision.commands);
			}
		}
		return undecided;
	}

	/** Renews exclusive locks with a JDBC batch. */
	private void renew(Connection connection, List<Renewal> renewals) throws SQLException {
		List<Boolean> renewed = this.table.renew(connection,
				renewals.stream().map((renewal) -> renewal.command).toList());
		for (int i = 0; i < renewals.size(); i++) {
			if (renewed.get(i)) {
				renewals.get(i).confirm(true);
			}
		}
	}

	/**
	 * Deletes the rows in a range that have been unused for the given time.
	 * @param after the id before the range
	 * @return the number of deleted rows
	 */
	int purge(Connection connection, Duration idle, String after, String last) throws SQLException {
		if (this.statements == null || isRejected()) {
			return this.table.purge(connection, idle, after, last);
		}
		try {
			return this.statements.delete(connection, this.table.unused(idle), after, last);
		}
		catch (SQLException ex) {
			if (SqlProblem.of(ex).isTemporary()) {
				throw ex;
			}
			int deleted = this.table.purge(connection, idle, after, last);
			checkStatements(connection);
			return deleted;
		}
	}

}
