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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.distributedlock.store.jdbc.BatchStatements.Snapshot;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import dev.distributedlock.store.jdbc.LockCommand.Renewal;
import org.jspecify.annotations.Nullable;

/**
 * Executes commands for many locks with one read and one multi-row compare-and-swap; new
 * rows take a further statement. Leaves commands without a result if their row is locked,
 * has changed since the read, or passes to a waiter. Thread-safe.
 */
final class BatchRows {

	private final LockTable table;

	private final LockRows lockRows;

	private final @Nullable BatchStatements statements;

	BatchRows(LockTable table, LockRows lockRows) {
		this.table = table;
		this.lockRows = lockRows;
		this.statements = BatchStatements.of(table);
	}

	/** Returns whether batches can contain any command, and not only renewals. */
	boolean hasGroupCommit() {
		return this.statements != null;
	}

	/**
	 * Executes commands.
	 * @param locks the commands for each lock, in the order of the ids
	 */
	void execute(Connection connection, List<List<LockCommand<?>>> locks) throws SQLException {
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
			else if (!decision.lock.isChanged()) {
				decision.confirm();
			}
			else if (decision.granted.isEmpty() && !snapshot.locked().contains(decision.id())) {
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

}
