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
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

import dev.distributedlock.store.jdbc.LockTable.Reading;
import org.jspecify.annotations.Nullable;

/**
 * {@link BatchStatements} for PostgreSQL. Each parameter is an array with one column.
 */
final class PostgresBatch implements BatchStatements {

	private static final String READ = JdbcDialect.POSTGRESQL
		.fromPrimary("select {columns},{now},id from {table} where id=any(?)");

	/** Skips locked rows here, because a locking read would need a commit of its own. */
	private static final String REPLACE = SqlLayout.compact("""
			with n as (select * from unnest({arrays}) n(id, {columns}))
			update {table} l
			set version = l.version + 1,
			    owner = n.owner,
			    instance = n.instance,
			    first_token = n.first_token,
			    last_token = n.last_token,
			    held_since = n.held_since,
			    held_until = n.held_until,
			    state = n.state
			from n
			where l.id = n.id and l.version = n.version
			  and l.id = any(array(
			      select id from {table} where id = any(array(select id from n)) for update skip locked
			  ))
			returning l.id, l.first_token, {enableWarning}""");

	/**
	 * Reads the clock for each row, because the statement may wait for an earlier one.
	 */
	private static final String CREATE = SqlLayout.compact(
			"""
					insert into {table}(id, lock_name, owner, instance, version, first_token, last_token, held_since, held_until)
					select id, lock_name, owner, instance, t, t, t + tokens, t, t + lease
					from (
					    select *, (extract(epoch from clock_timestamp()) * 1000000)::bigint t
					    from unnest({arrays}) n(id, lock_name, owner, instance, tokens, lease)
					) n
					on conflict (id) do nothing
					returning id, first_token, {enableWarning}""");

	private static final String DELETE = SqlLayout.compact("""
			delete from {table}
			where id = any(array(
			    select id from {table} where id > ? and id <= ? and {condition} for update skip locked
			))""");

	private final LockTable table;

	PostgresBatch(LockTable table) {
		this.table = table;
	}

	@Override
	public Snapshot read(Connection connection, Collection<String> ids) throws SQLException {
		try (PreparedStatement statement = this.table.limited(prepare(connection, READ))) {
			statement.setArray(1, connection.createArrayOf("varchar", ids.toArray(String[]::new)));
			Map<String, Reading> rows = new HashMap<>();
			LockTable.read(statement, rows);
			return new Snapshot(rows, Set.of());
		}
	}

	@Override
	public Set<String> replace(Connection connection, List<RowDecision> decisions) throws SQLException {
		return write(connection, REPLACE, decisions.stream().map(BatchStatements::replacement).toList()).keySet();
	}

	@Override
	public Map<String, Long> create(Connection connection, List<RowDecision> decisions) throws SQLException {
		return write(connection, CREATE, decisions.stream().map(BatchStatements::creation).toList());
	}

	private Map<String, Long> write(Connection connection, String template, List<List<@Nullable Object>> rows)
			throws SQLException {
		List<String> types = rows.get(0).stream().map((value) -> (value instanceof Long) ? "int8" : "varchar").toList();
		// In the driver's simple query mode, parameters have no types.
		String arrays = types.stream().map((type) -> "?::" + type + "[]").collect(Collectors.joining(","));
		try (PreparedStatement statement = this.table
			.halfLimited(prepare(connection, template.replace("{arrays}", arrays)))) {
			for (int i = 0; i < types.size(); i++) {
				int column = i;
				// The driver sends typed arrays in binary form.
				IntFunction<Object[]> array = types.get(i).equals("int8") ? Long[]::new : String[]::new;
				statement.setArray(i + 1, connection.createArrayOf(types.get(i),
						rows.stream().map((row) -> row.get(column)).toArray(array)));
			}
			Map<String, Long> tokens = new HashMap<>();
			try (ResultSet row = statement.executeQuery()) {
				PostgresReplica.requireWrite(statement);
				while (row.next()) {
					tokens.put(row.getString(1), row.getLong(2));
				}
			}
			return tokens;
		}
	}

	@Override
	public int delete(Connection connection, String condition, String after, String last) throws SQLException {
		try (PreparedStatement statement = this.table
			.limited(prepare(connection, DELETE.replace("{condition}", condition)))) {
			LockTable.bind(statement, List.of(after, last));
			return statement.executeUpdate();
		}
	}

	/**
	 * A cached plan for a small table would keep scanning it during a burst of new keys.
	 */
	private PreparedStatement prepare(Connection connection, String template) throws SQLException {
		PreparedStatement statement = connection.prepareStatement(this.table.resolve(template));
		PostgresPooler.neverPrepare(statement);
		return statement;
	}

}
