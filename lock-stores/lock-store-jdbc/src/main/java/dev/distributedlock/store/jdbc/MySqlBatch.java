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
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import dev.distributedlock.store.jdbc.LockTable.Reading;
import org.jspecify.annotations.Nullable;

/**
 * {@link BatchStatements} for MySQL and MariaDB.
 */
final class MySqlBatch implements BatchStatements {

	/*-
	 * Locked rows are found by the reads, whose locks end with their statements. A write that
	 * skipped them would have another effect on a replica that repeats the statement. MariaDB 10.5
	 * cannot skip rows; there, as for a row that is locked after the read, the write times out
	 * and the batch is split.
	 */
	private static final String READ = SqlLayout.compact("""
			select {columns}, {now}, id, (select 1 from {table} u where u.id = l.id {skipLocked}) is null
			from {table} l
			where {condition}""");

	/**
	 * Ends like the statements that the simplest rules of a proxy send to the primary.
	 */
	private static final String READ_WRITTEN = SqlLayout.compact("""
			select {columns}, {now}, id, false
			from {table} force index (primary)
			where {condition}
			for update""");

	/*-
	 * InnoDB locks each row that it examines, so the join order and the index are fixed. An id
	 * in the character set of the connection could not use the index.
	 */
	private static final String REPLACE = SqlLayout.compact("""
			update ({rows}) n
			straight_join {table} l force index (primary) on l.id = convert(n.id using ascii)
			set l.version = l.version + 1,
			    l.owner = n.owner,
			    l.instance = n.instance,
			    l.first_token = n.first_token,
			    l.last_token = n.last_token,
			    l.held_since = n.held_since,
			    l.held_until = n.held_until,
			    l.state = n.state
			where l.version = n.version""");

	/** Creates all rows or none: {@code insert ignore} would also truncate values. */
	private static final String CREATE = SqlLayout.compact(
			"""
					insert into {table}(id, lock_name, owner, instance, version, first_token, last_token, held_since, held_until)
					select id, lock_name, owner, instance, last_insert_id(t), t, t + tokens, t, t + lease
					from (select {now} t) clock, ({rows}) n
					where id is not null""");

	/*-
	 * MariaDB rejects these multi-table statements in safe update mode, and turns a long list of
	 * ids into a join that may scan the table. The clause replaces the driver's timeout.
	 */
	private static final String MARIADB_SETTINGS = """
			/*M! set statement sql_safe_updates=0,in_predicate_conversion_threshold=0,max_statement_time=%s for */""";

	private static final int MIN_ROWS = 4;

	private static final int DUPLICATE_KEY = 1062;

	private final LockTable table;

	private volatile @Nullable String version;

	MySqlBatch(LockTable table) {
		this.table = table;
	}

	@Override
	public Snapshot read(Connection connection, Collection<String> ids) throws SQLException {
		return read(connection, READ, ids);
	}

	private Snapshot read(Connection connection, String select, Collection<String> ids) throws SQLException {
		List<String> padded = LockTable.padded(List.copyOf(ids), ids.iterator().next());
		return read(connection, select, "id in (" + list("?", padded.size()) + ")", padded);
	}

	private Snapshot read(Connection connection, String select, String condition, List<String> parameters)
			throws SQLException {
		String template = select.replace("{skipLocked}", skipLocked(connection)).replace("{condition}", condition);
		Snapshot snapshot = new Snapshot(new TreeMap<>(), new HashSet<>());
		try (PreparedStatement statement = this.table
			.limited(connection.prepareStatement(this.table.resolve(template)))) {
			LockTable.bind(statement, parameters);
			try (ResultSet row = statement.executeQuery()) {
				while (row.next()) {
					String id = row.getString(LockRow.ID);
					snapshot.rows().put(id, new Reading(LockRow.of(row), row.getLong(LockRow.NOW)));
					if (row.getBoolean(LockRow.ID + 1)) {
						snapshot.locked().add(id);
					}
				}
			}
		}
		return snapshot;
	}

	@Override
	public Set<String> replace(Connection connection, List<RowDecision> decisions) throws SQLException {
		List<List<@Nullable Object>> rows = padded(decisions.stream().map(BatchStatements::replacement).toList());
		String sql = REPLACE.replace("{rows}", union("id," + LockStatements.COLUMNS, rows.size()));
		Set<String> ids = decisions.stream().map(RowDecision::id).collect(Collectors.toCollection(HashSet::new));
		int written;
		try (PreparedStatement statement = prepareChange(connection, sql)) {
			LockTable.bind(statement, rows.stream().flatMap(List::stream).toList());
			written = statement.executeUpdate();
		}
		if (written == decisions.size()) {
			return ids;
		}
		// The count does not say which rows were written.
		Map<String, Reading> found = read(connection, READ_WRITTEN, ids).rows();
		for (RowDecision decision : decisions) {
			Reading now = found.get(decision.id());
			if (now == null || !now.row().equals(RowCodec.row(decision.lock, decision.reading.row().version() + 1))) {
				ids.remove(decision.id());
			}
		}
		// A write that only raises the version may have been that of another instance.
		long own = decisions.stream().filter((one) -> ids.contains(one.id()) && one.lock.isChanged()).count();
		if (own < written) {
			// Some of the written rows may have been changed again.
			decisions.forEach(RowDecision::markDoubtful);
		}
		return ids;
	}

	@Override
	public Map<String, Long> create(Connection connection, List<RowDecision> decisions) throws SQLException {
		List<List<@Nullable Object>> rows = padded(decisions.stream().map(BatchStatements::creation).toList());
		String sql = this.table.resolve(CREATE)
			.replace("{rows}", union("id,lock_name,owner,instance,tokens,lease", rows.size()));
		try (PreparedStatement statement = this.table
			.halfLimited(connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS))) {
			LockTable.bind(statement, rows.stream().flatMap(List::stream).toList());
			statement.executeUpdate();
			long token = LockTable.generatedKey(statement);
			return (token == 0) ? Map.of()
					: decisions.stream().collect(Collectors.toMap(RowDecision::id, (decision) -> token));
		}
		catch (SQLException ex) {
			if (ex.getErrorCode() != DUPLICATE_KEY) {
				throw ex;
			}
			return Map.of();
		}
	}

	/** Deleting a range would lock its live rows, and the gaps for new ones. */
	@Override
	public int delete(Connection connection, String condition, String after, String last) throws SQLException {
		Snapshot found = read(connection, READ, "id>? and id<=? and " + condition, List.of(after, last));
		List<String> ids = found.rows().keySet().stream().filter((id) -> !found.locked().contains(id)).toList();
		if (ids.isEmpty()) {
			return 0;
		}
		List<String> padded = LockTable.padded(ids, ids.get(0));
		String sql = "delete {table} from {table} force index (primary) where id in (" + list("?", padded.size())
				+ ") and " + condition;
		try (PreparedStatement statement = prepareChange(connection, sql)) {
			LockTable.bind(statement, padded);
			return statement.executeUpdate();
		}
	}

	private PreparedStatement prepareChange(Connection connection, String template) throws SQLException {
		String settings = isMariaDb(connection) ? MARIADB_SETTINGS.formatted(this.table.halfLimitSeconds()) : "";
		return this.table.halfLimited(connection.prepareStatement(settings + this.table.resolve(template)));
	}

	/** MySQL gets no conditional comment, because SQL firewalls reject comments. */
	private String skipLocked(Connection connection) throws SQLException {
		if (isMariaDb(connection)) {
			return "/*M!100600 for update skip locked */";
		}
		return version(connection).startsWith("5.") ? "" : "for update skip locked";
	}

	private boolean isMariaDb(Connection connection) throws SQLException {
		return version(connection).contains("MariaDB");
	}

	/** Asks the server, because the dialect or the driver may describe a proxy. */
	private String version(Connection connection) throws SQLException {
		String known = this.version;
		if (known == null) {
			try (Statement statement = connection.createStatement();
					ResultSet row = statement.executeQuery("select version()")) {
				row.next();
				known = row.getString(1);
			}
			this.version = known;
		}
		return known;
	}

	/**
	 * Adds rows without an id, which the statements ignore. There are at least four,
	 * because Druid's SQL firewall takes a union of exactly two for an injection.
	 */
	private static List<List<@Nullable Object>> padded(List<List<@Nullable Object>> rows) {
		List<@Nullable Object> filler = new ArrayList<>(rows.get(0));
		filler.replaceAll((value) -> (value instanceof Long) ? 0L : null);
		List<List<@Nullable Object>> all = new ArrayList<>(rows);
		all.addAll(Collections.nCopies(Math.max(0, MIN_ROWS - rows.size()), filler));
		return LockTable.padded(all, filler);
	}

	/** Returns a table of parameters. */
	private static String union(String columns, int rows) {
		return "select ? as " + columns.replace(",", ",? as ")
				+ (" union all select " + list("?", columns.split(",").length)).repeat(rows - 1);
	}

	private static String list(String element, int size) {
		return String.join(",", Collections.nCopies(size, element));
	}

}
