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
package dev.distributedlock.internal.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Set;

import dev.distributedlock.internal.Guides;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The unique key on which the guarantee of a table rests: a successful insert is taken as
 * proof that there was no such row.
 *
 * @param table the table, as in a statement
 * @param column the column that must be unique
 * @param changing the columns to which the library writes different values for one key
 */
public record UniqueKey(String table, String column, Set<String> changing) {

	/**
	 * The SQLSTATE for a table that must be repaired. PostgreSQL uses it if no key
	 * matches an {@code on conflict} clause.
	 */
	public static final String UNFIT_TABLE = "42P10";

	/** The section that says which changes to the tables are allowed. */
	public static final String GUIDE = Guides.URL + "reference/stores/jdbc.md#changing-the-tables";

	private static final Logger logger = LoggerFactory.getLogger(UniqueKey.class);

	/**
	 * Checks the key without writing or locking a row. If it cannot be inspected, that is
	 * only logged.
	 * @param connection a connection to the database
	 * @throws SQLException with the state {@value #UNFIT_TABLE} if the key is certainly
	 * missing, or with another one if a later attempt may succeed
	 */
	public void verify(Connection connection) throws SQLException {
		Optional<String> repair;
		try {
			repair = "PostgreSQL".equals(connection.getMetaData().getDatabaseProductName()) ? askPlanner(connection)
					: askMetadata(connection);
		}
		catch (SQLException ex) {
			if (ex instanceof SQLTransientException || String.valueOf(ex.getSQLState()).matches("(08|40|57|70).*")) {
				throw ex;
			}
			repair = unknown(ex.getMessage());
		}
		if (repair.isPresent()) {
			throw new SQLException(
					missing() + ". It must have no duplicates, and no partitions by another column. To repair it, run: "
							+ repair.get() + ";",
					UNFIT_TABLE);
		}
	}

	/**
	 * Describes a table that lacks this key.
	 * @return a sentence without its period
	 */
	public String missing() {
		return "The table " + this.table + " has no primary or unique key that consists of '" + this.column + "' alone";
	}

	/** Unlike the metadata, this covers views, partial indexes and the search path. */
	private Optional<String> askPlanner(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute("explain insert into %1$s (%2$s) values ('-') on conflict (%2$s) do nothing"
				.formatted(this.table, this.column));
			return Optional.empty();
		}
		catch (SQLException ex) {
			if (!UNFIT_TABLE.equals(ex.getSQLState())) {
				throw ex;
			}
			return Optional.of(TableLayout.addUnique(this.table, this.column));
		}
	}

	private Optional<String> askMetadata(Connection connection) throws SQLException {
		TableLayout layout = TableLayout.read(connection, this.table).orElse(null);
		if (layout == null) {
			return unknown("it is a view, or was not found");
		}
		if (layout.uniqueKeys().contains(Set.of(this.column))) {
			return Optional.empty();
		}
		for (Set<String> key : layout.uniqueKeys()) {
			// A tenant, or a partition number that is computed from the key, is harmless.
			if (key.contains(this.column) && key.stream().noneMatch((other) -> layout.changes(other, this.changing))) {
				logger.warn(
						"In the table {}, '{}' is unique only together with other columns: {}. If they can differ for "
								+ "one '{}', or are null, the table does not keep its guarantee. Next step: {}",
						this.table, this.column, key, this.column, repair(connection, layout));
				return Optional.empty();
			}
		}
		return Optional.of(repair(connection, layout));
	}

	/** MySQL requires the partitioning column in each unique key. */
	private String repair(Connection connection, TableLayout layout) throws SQLException {
		String repair = layout.restoreKey(this.column);
		if (!TableName.isMySql(connection.getMetaData())) {
			return repair;
		}
		// This fails for a user with only column privileges, who may not see all keys.
		try (Statement statement = connection.createStatement();
				ResultSet definition = statement.executeQuery("show create table " + this.table)) {
			boolean partitioned = definition.next() && definition.getString(2).contains("PARTITION BY");
			return partitioned ? repair + " remove partitioning" : repair;
		}
	}

	private Optional<String> unknown(@Nullable String reason) {
		logger.info("Could not verify that '{}' is unique in the table {}: {}", this.column, this.table, reason);
		return Optional.empty();
	}

}
