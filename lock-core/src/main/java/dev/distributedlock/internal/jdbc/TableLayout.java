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
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The keys of a table, as the driver reports them. Column names are in lower case.
 */
public final class TableLayout {

	private static final Pattern CLOCK = Pattern.compile("current_(date|time|timestamp)|cur(date|time)|now|"
			+ "localtime\\w*|sys(utc)?(date|time)\\w*|get(utc)?date|(utc|unix)_(date|time|timestamp)");

	private static final Pattern NON_WORD = Pattern.compile("\\W+");

	private final String table;

	private final boolean mySql;

	private final Map<String, Set<String>> uniqueKeys = new TreeMap<>();

	/** The default of each column, or the expression that generates it. */
	private final Map<String, String> expressions = new HashMap<>();

	private @Nullable String autoIncrement;

	private TableLayout(String table, boolean mySql) {
		this.table = table;
		this.mySql = mySql;
	}

	/**
	 * Reads the layout of a table.
	 * @param connection a connection to the database
	 * @param table the name, as in a statement
	 * @return the layout, or empty for a view, a synonym, or a table that is not visible
	 * @throws SQLException if the database failed
	 */
	public static Optional<TableLayout> read(Connection connection, String table) throws SQLException {
		TableName name = TableName.of(connection, table);
		if (!name.type(connection).orElse("").matches("(BASE )?TABLE")) {
			return Optional.empty();
		}
		DatabaseMetaData metadata = connection.getMetaData();
		TableLayout layout = new TableLayout(table, TableName.isMySql(metadata));
		// For exact statistics, Oracle's driver would analyze the table.
		try (ResultSet row = metadata.getIndexInfo(name.catalog(), name.schema(), name.name(),
				/* unique= */ true, /* approximate= */ true)) {
			while (row.next()) {
				String index = row.getString("INDEX_NAME");
				if (index != null && !row.getBoolean("NON_UNIQUE")) {
					layout.uniqueKeys.computeIfAbsent(index, (key) -> new TreeSet<>()).add(column(row));
				}
			}
		}
		try (ResultSet row = metadata.getColumns(name.catalog(), name.schema(), name.name(), "%")) {
			while (row.next()) {
				if (name.matches(row)) {
					layout.addColumn(row);
				}
			}
		}
		if (layout.mySql && layout.uniqueKeys().stream().anyMatch((key) -> key.size() > 1)) {
			layout.addGeneratedColumns(connection, name);
		}
		return Optional.of(layout);
	}

	private void addGeneratedColumns(Connection connection, TableName name) throws SQLException {
		try (PreparedStatement query = connection.prepareStatement("select column_name, generation_expression from "
				+ "information_schema.columns where table_schema=? and table_name=? and generation_expression<>''")) {
			query.setString(1, name.schema());
			query.setString(2, name.name());
			try (ResultSet row = query.executeQuery()) {
				while (row.next()) {
					String column = column(row);
					this.expressions.put(column, row.getString(2));
					// MariaDB adds it to the keys of a versioned table. It is the same in
					// all current rows.
					if ("ROW END".equals(row.getString(2))) {
						uniqueKeys().forEach((key) -> key.remove(column));
					}
				}
			}
		}
	}

	private void addColumn(ResultSet row) throws SQLException {
		this.expressions.put(column(row), String.valueOf(row.getString("COLUMN_DEF")));
		if ("YES".equals(row.getString("IS_AUTOINCREMENT"))) {
			this.autoIncrement = column(row);
		}
	}

	private static String column(ResultSet row) throws SQLException {
		return String.valueOf(row.getString("COLUMN_NAME")).toLowerCase(Locale.ROOT);
	}

	Collection<Set<String>> uniqueKeys() {
		return this.uniqueKeys.values();
	}

	/**
	 * Returns whether a column has another value in a row that is inserted later.
	 * @param changing the columns for which that is known
	 */
	boolean changes(String column, Set<String> changing) {
		return changing.contains(column) || column.equals(this.autoIncrement)
				|| NON_WORD.splitAsStream(this.expressions.getOrDefault(column, "").toLowerCase(Locale.ROOT))
					.anyMatch((word) -> changing.contains(word) || CLOCK.matcher(word).matches());
	}

	/**
	 * Returns the auto-increment column.
	 * @return its name, if there is one
	 */
	public Optional<String> autoIncrement() {
		return Optional.ofNullable(this.autoIncrement);
	}

	/**
	 * Returns the statement that makes a column the key. In MySQL, it replaces the
	 * primary key and any auto-increment column.
	 * @param column the column
	 * @return the statement
	 */
	public String restoreKey(String column) {
		if (!this.mySql) {
			return addUnique(this.table, column);
		}
		return "alter table " + this.table + (this.uniqueKeys.containsKey("PRIMARY") ? " drop primary key," : "")
				+ autoIncrement().map((name) -> " drop column " + name + ",").orElse("") + " add primary key (" + column
				+ ")";
	}

	static String addUnique(String table, String column) {
		return "alter table " + table + " add unique (" + column + ")";
	}

}
