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
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The differences between databases: the clock, how the statement that grants a lock
 * returns its token, and how the rows of a query are limited.
 */
enum JdbcDialect {

	/*-
	 * The clock is one expression, the number of microseconds since 1970 in UTC. A
	 * timestamp would depend on the session time zone and jump with daylight
	 * saving time. The expression must have the same value no matter how often a statement contains
	 * it (unlike PostgreSQL's clock_timestamp()), and be evaluated per statement, not per
	 * transaction.
	 *
	 * The first token of a grant is spelled out because SQL Server has no
	 * GREATEST before 2022. MySQL and MariaDB assign from left to right, so first_token
	 * is set from last_token before that changes.
	 */

	/** PostgreSQL and databases with the same protocol. */
	POSTGRESQL("(extract(epoch from statement_timestamp())*1000000)::bigint", TokenSource.ROW) {

		@Override
		String grant(String table) {
			// Also creates the row, so that the first grant takes one round trip as well.
			String sql = """
					insert into {table} as l(owner, instance, first_token, last_token, held_since, held_until, version, id, lock_name)
					select :owner, :instance, n, n + :additionalTokens, n, n + :lease, n, :id, :name
					from (select {now} as n, {enableWarning}) t
					on conflict (id) do update
					set owner = excluded.owner,
					    instance = excluded.instance,
					    first_token = {nextToken},
					    last_token = {nextToken} + excluded.last_token - excluded.first_token,
					    held_since = excluded.held_since,
					    held_until = excluded.held_until,
					    version = l.version + 1
					where l.state is null and (l.owner is null or l.held_until <= excluded.held_since)
					returning first_token""";
			return resolve(
					SqlLayout.compact(sql.replace("{nextToken}", "greatest(l.last_token + 1, excluded.first_token)")),
					table);
		}

		@Override
		String insertFree(String table) {
			return super.insertFree(table) + " on conflict do nothing";
		}

		/** Unlike a locking read, an update of no rows has no commit to wait for. */
		@Override
		String fromPrimary(String select) {
			return "with w as (update {table} set version=version where false) " + select;
		}

		@Override
		boolean canNotify() {
			return true;
		}

		@Override
		String resolve(String template, String table) {
			return super.resolve(template, table).replace("{enableWarning}", PostgresReplica.ENABLE_WARNING);
		}

		@Override
		String checked() {
			return " from (select " + PostgresReplica.ENABLE_WARNING + ") checked";
		}

		@Override
		void requireWrite(Statement statement) throws SQLException {
			PostgresReplica.requireWrite(statement);
		}

		@Override
		String lockInTransaction(String table) {
			return "select " + replica() + " where pg_is_in_recovery() or pg_try_advisory_xact_lock(?)";
		}

		@Override
		String replica() {
			return "pg_is_in_recovery()::int";
		}

		@Override
		String server() {
			return "select extract(epoch from pg_postmaster_start_time())";
		}

		@Override
		boolean locksRows() {
			return false;
		}

	},

	/** MySQL 8 and later. */
	MYSQL("timestampdiff(microsecond,'1970-01-01',utc_timestamp(6))", TokenSource.GENERATED_KEY) {

		/*-
		 * The update count cannot tell a new row from an unchanged one, so a denial resets the
		 * last insert id. Because held_until is assigned last, all conditions see its old value.
		 */
		@Override
		String grant(String table) {
			String sql = """
					insert into {table}(owner, instance, first_token, last_token, held_since, held_until, version, id, lock_name)
					values(:owner, :instance, last_insert_id({now}), first_token + :additionalTokens,
					       first_token, first_token + :lease, first_token, :id, :name)
					on duplicate key update
					    owner = if({free}, :owner, owner),
					    instance = if({free}, :instance, instance),
					    first_token = if({free}, last_insert_id({nextToken}), first_token + last_insert_id(0)),
					    last_token = if({free}, {nextToken} + :additionalTokens, last_token),
					    held_since = if({free}, {insertTime}, held_since),
					    version = version + ({free}),
					    held_until = if({free}, {insertTime} + :lease, held_until)""";
			return resolve(SqlLayout.compact(sql.replace("{free}", "state is null and held_until <= {insertTime}")
				.replace("{nextToken}", "greatest(last_token + 1, {insertTime})")
				.replace("{insertTime}", "values(version)")), table);
		}

		@Override
		String storage() {
			return " engine=InnoDB";
		}

		@Override
		String replica() {
			// A number, or a name from MariaDB 12 on.
			return "concat(@@global.read_only) not in ('0','OFF')";
		}

		@Override
		String server() {
			return "select concat_ws(':',@@hostname,@@port,@@server_id)";
		}

	},

	/** MariaDB 10.5 and later. */
	MARIADB(MYSQL.now, TokenSource.GENERATED_KEY) {

		@Override
		String grant(String table) {
			return MYSQL.grant(table);
		}

		@Override
		String storage() {
			return MYSQL.storage();
		}

		@Override
		String replica() {
			return MYSQL.replica();
		}

		@Override
		String server() {
			return MYSQL.server();
		}

	},

	/** H2 2. */
	H2("cast(extract(epoch from current_timestamp(6))*1000000 as bigint)", TokenSource.ROW) {

		@Override
		String returningToken(String statement) {
			return "select first_token from final table(" + statement + ")";
		}

		@Override
		String limited(String select, int rows) {
			return select + " fetch first " + rows + " rows only";
		}

		@Override
		boolean limitsStatements() {
			// In H2, the timeout is a session setting.
			return false;
		}

	},

	/** SQL Server 2016 and later, Azure SQL. */
	SQLSERVER("datediff_big(microsecond,'1970-01-01',sysutcdatetime())", TokenSource.ROW) {

		@Override
		String returningToken(String statement) {
			return "declare @n bigint = " + now() + "; " + statement.replace(now(), "@n")
				.replaceFirst(" (?=where |values\\()", " output inserted.first_token ");
		}

		@Override
		String limited(String select, int rows) {
			return select.replaceFirst("^select ", "select top (" + rows + ") ");
		}

		@Override
		String wildcards() {
			return "%_[";
		}

		@Override
		String lockInTransaction(String table) {
			return "declare @lock nvarchar(255) = ?, @result int; "
					// The driver begins a transaction only with a statement on a table.
					+ "select top (1) @result = 0 from sys.objects; exec @result = sp_getapplock @Resource = @lock,"
					+ " @LockMode = 'Exclusive', @LockOwner = 'Transaction', @LockTimeout = 0;" + " select " + replica()
					+ " where @result >= 0";
		}

		@Override
		String replica() {
			return "case when databasepropertyex(db_name(),'Updateability')='READ_ONLY' then 1 else 0 end";
		}

		@Override
		boolean locksRows() {
			return false;
		}

	},

	/** Oracle 12.2 and later. */
	ORACLE("(extract(day from (sys_extract_utc(systimestamp)-timestamp '1970-01-01 00:00:00'))*86400000000"
			+ "+extract(hour from (sys_extract_utc(systimestamp)-timestamp '1970-01-01 00:00:00'))*3600000000"
			+ "+extract(minute from (sys_extract_utc(systimestamp)-timestamp '1970-01-01 00:00:00'))*60000000"
			+ "+trunc(extract(second from (sys_extract_utc(systimestamp)-timestamp '1970-01-01 00:00:00'))*1000000))",
			TokenSource.OUT_PARAMETER) {

		@Override
		String returningToken(String statement) {
			// In SQL, all parts of the expression have the same clock reading; in PL/SQL,
			// each would have its own. If no row is written, the returned value is
			// undefined.
			return "declare n number(19); f number(19); begin select " + now() + " into n from dual; "
					+ statement.replace(now(), "n")
					+ " returning first_token into f; ? := case when sql%rowcount = 1 then f end; end;";
		}

		@Override
		String limited(String select, int rows) {
			return select + " fetch first " + rows + " rows only";
		}

	};

	private final String now;

	private final TokenSource tokenSource;

	JdbcDialect(String now, TokenSource tokenSource) {
		this.now = now;
		this.tokenSource = tokenSource;
	}

	/**
	 * Returns the dialect of a database.
	 * @param connection a connection to the database
	 * @return the dialect
	 * @throws SQLException if the product is unknown, or has no dialect
	 */
	static JdbcDialect of(Connection connection) throws SQLException {
		DatabaseMetaData metadata = connection.getMetaData();
		String product = metadata.getDatabaseProductName();
		String known = (product + ' ' + metadata.getDatabaseProductVersion()).toLowerCase(Locale.ROOT);
		// With some drivers MariaDB reports MySQL as its name, but MariaDB in its
		// version.
		if (known.contains("mariadb")) {
			return MARIADB;
		}
		if (known.startsWith("mysql")) {
			return MYSQL;
		}
		if (known.startsWith("postgresql")) {
			return POSTGRESQL;
		}
		if (known.startsWith("h2")) {
			return H2;
		}
		if (known.startsWith("microsoft sql server")) {
			return SQLSERVER;
		}
		if (known.startsWith("oracle")) {
			return ORACLE;
		}
		throw new SQLFeatureNotSupportedException(
				"Locks cannot be stored in the database '" + product + "', only in one of " + names(), "0A000");
	}

	/**
	 * Returns the dialect with the given name.
	 */
	static JdbcDialect of(String id) {
		return Arrays.stream(values())
			.filter((dialect) -> dialect.id().equals(id.trim().toLowerCase(Locale.ROOT)))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException(
					"'" + id + "' is not a known database dialect. Available: " + names()));
	}

	private static String names() {
		return Arrays.stream(values()).map(JdbcDialect::id).collect(Collectors.joining(", "));
	}

	/**
	 * Returns the name in the schema scripts, which is Spring Boot's name of the
	 * database.
	 */
	String id() {
		return name().toLowerCase(Locale.ROOT);
	}

	String now() {
		return this.now;
	}

	/** Returns how {@link #grant} reports the first token. */
	TokenSource tokenSource() {
		return this.tokenSource;
	}

	/** Returns whether this is MySQL or MariaDB. */
	boolean isMySql() {
		return this == MYSQL || this == MARIADB;
	}

	/**
	 * Replaces the placeholders for the table, its columns, the clock and
	 * {@link #checked}.
	 */
	String resolve(String template, String table) {
		return template.replace("{columns}", LockStatements.COLUMNS)
			.replace("{now}", this.now)
			.replace("{checked}", checked())
			.replace("{table}", table);
	}

	/** Extends a statement to return the first token that it has written. */
	String returningToken(String statement) {
		return statement;
	}

	/**
	 * Returns the statement that grants a lock to one owner if it has no holder and no
	 * waiter. It has {@linkplain NamedSql named parameters}.
	 */
	String grant(String table) {
		String sql = """
				update {table}
				set owner = :owner,
				    instance = :instance,
				    first_token = {nextToken},
				    last_token = ({nextToken}) + :additionalTokens,
				    held_since = {now},
				    held_until = {now} + :lease,
				    version = version + 1
				where id = :id and state is null and (owner is null or held_until <= {now})""";
		String nextToken = "case when last_token >= {now} then last_token + 1 else {now} end";
		return returningToken(resolve(SqlLayout.compact(sql.replace("{nextToken}", nextToken)), table));
	}

	/**
	 * Returns the statement that creates the row of a lock and grants it to one owner. It
	 * has {@linkplain NamedSql named parameters}.
	 */
	String grantNew(String table) {
		if (this == POSTGRESQL || isMySql()) {
			return grant(table);
		}
		String sql = """
				insert into {table}(owner, instance, first_token, last_token, held_since, held_until, version, id, lock_name)
				values(:owner, :instance, {now}, {now} + :additionalTokens, {now}, {now} + :lease, {now}, :id, :name)""";
		return returningToken(resolve(SqlLayout.compact(sql), table));
	}

	/** Returns the statement that creates the row of a lock. Parameters: id and name. */
	String insertFree(String table) {
		// Versions start at the clock, so that those of a purged row are not repeated.
		return "insert into " + table
				+ "(id,lock_name,version,first_token,last_token,held_since,held_until) values(?,?," + now()
				+ ",0,0,0,0)";
	}

	/**
	 * Changes a select so that a proxy does not send it to a replica. The result may have
	 * {@linkplain #resolve placeholders}.
	 */
	String fromPrimary(String select) {
		return isMySql() ? select + " for update" : select;
	}

	/** Limits the rows of a select. */
	String limited(String select, int rows) {
		return select + " limit " + rows;
	}

	/** Returns the wildcard characters of a {@code like} pattern. */
	String wildcards() {
		return "%_";
	}

	/** Returns whether the database supports notifications between sessions. */
	boolean canNotify() {
		return false;
	}

	/**
	 * Returns the clause that follows the assignments of an update without a result, so
	 * that {@link #requireWrite} can check it.
	 */
	String checked() {
		return "";
	}

	/**
	 * Checks a statement that has succeeded.
	 * @throws SQLException if a failover may undo what it has written, although the
	 * database is configured to prevent that
	 */
	void requireWrite(Statement statement) throws SQLException {
	}

	/** Returns whether a statement timeout applies to that statement only. */
	boolean limitsStatements() {
		return true;
	}

	/**
	 * Returns the statement that takes a lock until the end of the transaction, without
	 * waiting. Parameter: its number. The result has a row if the lock was free, with the
	 * value of {@link #replica}: a proxy may choose a server for each statement.
	 */
	String lockInTransaction(String table) {
		return "select " + replica() + " from " + table + " where id=? for update skip locked";
	}

	/** Returns an expression that is 1 on a read-only replica, and otherwise 0. */
	String replica() {
		return "0";
	}

	/** Returns a query whose result differs between servers, or an empty string. */
	String server() {
		return "";
	}

	/**
	 * Returns whether {@link #lockInTransaction} locks rows of a table, because the
	 * database has no other locks that end with a transaction.
	 */
	boolean locksRows() {
		return true;
	}

	/**
	 * Returns the clause that follows the column list when creating a table whose rows
	 * transactions can lock.
	 */
	String storage() {
		return "";
	}

	/** How the token of a grant is returned. */
	enum TokenSource {

		/** As a result set, which is empty if the lock was not granted. */
		ROW,

		/** As the last insert id of the session. */
		GENERATED_KEY,

		/** As the last output parameter. */
		OUT_PARAMETER

	}

}
