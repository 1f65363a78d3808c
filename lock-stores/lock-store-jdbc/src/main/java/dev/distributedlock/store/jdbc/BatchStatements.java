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
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import dev.distributedlock.store.jdbc.LockTable.Reading;
import org.jspecify.annotations.Nullable;

/**
 * Statements for the rows of many locks, each with one commit. They skip rows that other
 * transactions have locked. Rows are passed in the order of their ids, which avoids
 * deadlocks between batches. Implementations are thread-safe.
 */
sealed interface BatchStatements permits PostgresBatch, MySqlBatch {

	/** Returns the statements for a table, or {@code null} if its dialect has none. */
	static @Nullable BatchStatements of(LockTable table) {
		return switch (table.dialect()) {
			case POSTGRESQL -> new PostgresBatch(table);
			case MYSQL, MARIADB -> new MySqlBatch(table);
			case H2, SQLSERVER, ORACLE -> null;
		};
	}

	Snapshot read(Connection connection, Collection<String> ids) throws SQLException;

	/**
	 * Replaces the rows that still have the versions that were read. Never creates a row.
	 * @return the ids of the rows that are known to be written
	 */
	Set<String> replace(Connection connection, List<RowDecision> decisions) throws SQLException;

	/**
	 * Creates missing rows, each with a grant to its
	 * {@linkplain RowDecision#exclusiveAttempt() exclusive attempt} if it has one. Tokens
	 * come from the clock of this statement: since the read, another instance may have
	 * created and used the row, and it may have been purged.
	 * @return the first tokens of the created rows, by id
	 */
	Map<String, Long> create(Connection connection, List<RowDecision> decisions) throws SQLException;

	/**
	 * Deletes the rows in a range that meet a condition, without locking any others.
	 * @param after the id before the range
	 * @return the number of deleted rows
	 */
	int delete(Connection connection, String condition, String after, String last) throws SQLException;

	/** Returns the id, followed by the {@linkplain LockStatements#COLUMNS columns}. */
	static List<@Nullable Object> replacement(RowDecision decision) {
		LockRow row = decision.row();
		return Arrays.asList(decision.id(), row.version(), row.owner(), row.instance(), row.firstToken(),
				row.lastToken(), row.since(), row.until(), row.state());
	}

	/** Returns id, name, owner, instance, additional tokens and lease. */
	static List<@Nullable Object> creation(RowDecision decision) {
		String name = NameCodec.name(decision.key());
		Attempt attempt = decision.exclusiveAttempt();
		if (attempt == null) {
			return Arrays.asList(decision.id(), name, null, null, 0L, 0L);
		}
		AcquireCommand command = attempt.command;
		return Arrays.asList(decision.id(), name, command.owner(), RowCodec.instance(command.instance()),
				command.tokens() - 1L, RowCodec.micros(command.lease()));
	}

	/**
	 * The result of a read.
	 *
	 * @param rows the rows that exist, by id
	 * @param locked the ids of the rows for which a write would wait
	 */
	record Snapshot(Map<String, Reading> rows, Set<String> locked) {
	}

}
