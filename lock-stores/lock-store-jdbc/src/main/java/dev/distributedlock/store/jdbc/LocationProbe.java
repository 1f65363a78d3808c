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
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

import javax.sql.DataSource;

import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether two data sources lead to the same lock table, by writing a row through
 * one and reading it through the other.
 *
 * @param locks where the row was written
 * @param application where it was looked for
 * @param outcome what was found
 * @hidden
 */
@Internal
public record LocationProbe(Location locks, Location application, Outcome outcome) {

	private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

	/** How many connections are tried, because a data source may alternate at random. */
	private static final int CONNECTIONS = 12;

	/**
	 * Runs a probe, and deletes its row.
	 * @param locks the store's data source
	 * @param application the application's data source
	 * @param mayAlternate whether its connections may lead to different databases
	 * @param table the lock table
	 * @return the result
	 * @throws SQLException if a statement was rejected, or the database failed
	 */
	public static LocationProbe run(DataSource locks, DataSource application, boolean mayAlternate, String table)
			throws SQLException {
		String id = "'probe-" + UUID.randomUUID() + "'";
		// One connection at a time: a small pool may not have a second one to spare.
		Location written = use(locks, (writer) -> {
			// With this token, a row that is left behind is purged eventually, but not
			// right away.
			update(writer,
					"insert into " + table
							+ "(id,lock_name,version,first_token,last_token,held_since,held_until) values(" + id
							+ ",'probe',0,0," + JdbcDialect.of(writer).now() + ",0,0)");
			return Location.of(writer);
		});
		try {
			return find(written, application, mayAlternate ? CONNECTIONS : 1, table, id);
		}
		finally {
			int deleted = 0;
			for (int i = 0; i < CONNECTIONS && deleted == 0; i++) {
				deleted = use(locks, (writer) -> update(writer, "delete from " + table + " where id=" + id));
			}
		}
	}

	private static LocationProbe find(Location written, DataSource application, int connections, String table,
			String id) throws SQLException {
		Map<Location, Outcome> seen = new LinkedHashMap<>();

		for (int i = 0; i < connections; i++) {
			use(application, (reader) -> {
				Location location = Location.of(reader);
				if (!seen.containsKey(location)) {
					Outcome outcome = read(reader, table, id);
					// Equal addresses may hide a replica that is not marked as read-only.
					boolean mayLag = outcome == Outcome.DIFFERENT && written.equals(location)
							&& JdbcDialect.of(reader) != JdbcDialect.H2;
					seen.put(location, mayLag ? Outcome.OTHER_SERVER : outcome);
				}
				return location;
			});
		}
		for (Map.Entry<Location, Outcome> found : seen.entrySet()) {
			if (found.getValue() == Outcome.DIFFERENT && seen.containsValue(Outcome.SAME)) {
				return new LocationProbe(written, found.getKey(), Outcome.ALTERNATING);
			}
		}
		Map.Entry<Location, Outcome> first = seen.entrySet().iterator().next();
		return new LocationProbe(written, first.getKey(), first.getValue());
	}

	private static <T> T use(DataSource source, SqlWork<T> work) throws SQLException {
		Session session = Session.open(source.getConnection(), RESPONSE_TIMEOUT);
		try {
			return work.run(session.connection());
		}
		finally {
			session.close(/* usable= */ true);
		}
	}

	private static int update(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			return statement.executeUpdate(sql);
		}
	}

	/**
	 * Reads in a transaction, which read/write-splitting proxies route to the primary.
	 */
	private static Outcome read(Connection reader, String table, String id) throws SQLException {
		reader.setAutoCommit(false);
		try (Statement statement = reader.createStatement()) {
			Outcome missing = isReplica(JdbcDialect.of(reader), statement) ? Outcome.REPLICA : Outcome.DIFFERENT;
			try (ResultSet row = statement.executeQuery("select id from " + table + " where id=" + id)) {
				return row.next() ? Outcome.SAME : missing;
			}
			catch (SQLException ex) {
				if (SqlProblem.of(ex) != SqlProblem.NO_TABLE) {
					throw ex;
				}
				return missing;
			}
		}
		finally {
			reader.rollback();
			reader.setAutoCommit(true);
		}
	}

	private static boolean isReplica(JdbcDialect dialect, Statement statement) throws SQLException {
		String from = (dialect == JdbcDialect.ORACLE) ? " from dual" : "";
		try (ResultSet replica = statement.executeQuery("select " + dialect.replica() + from)) {
			return replica.next() && replica.getInt(1) != 0;
		}
	}

	/**
	 * What is visible through the application's data source.
	 *
	 * @hidden
	 */
	public enum Outcome {

		/** The row. */
		SAME,

		/** Another table, or none. */
		DIFFERENT,

		/** The row on some connections, and another table or none on others. */
		ALTERNATING,

		/** A replica that does not have the row yet. */
		REPLICA,

		/** Another server behind the same address, which may or may not be a replica. */
		OTHER_SERVER

	}

	/**
	 * Where a connection leads, as its driver reports it.
	 *
	 * @param url the URL, which may contain secrets
	 * @param catalog the current database
	 * @param schema the current schema
	 * @hidden
	 */
	public record Location(@Nullable String url, @Nullable String catalog, @Nullable String schema) {

		private static Location of(Connection connection) throws SQLException {
			String url = connection.getMetaData().getURL();
			// Drivers may add the properties of the connection, such as its timeouts.
			return new Location((url != null) ? url.replaceFirst("\\?.*", "") : null, connection.getCatalog(),
					connection.getSchema());
		}

	}

}
