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

import java.util.Collections;

/**
 * The statements for one table in one dialect, each of them atomic in auto-commit mode.
 */
final class LockStatements {

	static final String COLUMNS = "version,owner,instance,first_token,last_token,held_since,held_until,state";

	private static final String RELEASE = SqlLayout.compact("""
			update {table}
			set owner = null, held_until = 0, version = version + 1
			where id = :id and owner = :owner and (:token = 0 or first_token = :token) and held_until > {now}
			  and state is null""");

	private static final String RENEW = SqlLayout.compact("""
			update {table}
			set held_until = case when held_until < {now} + :lease then {now} + :lease else held_until end,
			    version = version + 1{checked}
			where id = :id and owner = :owner and (:token = 0 or first_token = :token) and held_until > {now}""");

	/** Replaces a part of one holder's line, whatever else has changed. */
	private static final String RENEW_IN_STATE = SqlLayout.compact("""
			update {table}
			set state = replace(state, :before, :after),
			    held_until = case when held_until < :until then :until else held_until end,
			    version = version + 1{checked}
			where id = :id and state like :pattern and {now} < :end""");

	/** Puts a line in front of the others, unless a later version has written the row. */
	private static final String RESERVE = SqlLayout.compact("""
			update {table}
			set state = concat({state}, coalesce(substr(state, 3), '')),
			    held_until = greatest(held_until, 1),
			    version = version + 1
			where id = :id and (state is null or state like '1_H%' or state like '1_W%')""");

	private final JdbcDialect dialect;

	private final String table;

	final NamedSql grant;

	final NamedSql grantNew;

	final String insertFree;

	final NamedSql release;

	final NamedSql renew;

	final NamedSql renewInState;

	final NamedSql reserve;

	/** Parameter: id. */
	final String read;

	/** The same as {@link #read}, but never from a replica. */
	final String readFromPrimary;

	/** Parameters: the columns from owner to state, id, version. */
	final String write;

	/** No parameters; fails where a lock could not be granted. */
	final String probe;

	LockStatements(JdbcDialect dialect, String table) {
		String now = dialect.now();
		this.dialect = dialect;
		this.table = table;
		this.grant = NamedSql.parse(dialect.grant(table));
		this.grantNew = NamedSql.parse(dialect.grantNew(table));
		this.insertFree = dialect.insertFree(table);
		this.release = NamedSql.parse(dialect.resolve(RELEASE, table));
		this.renew = NamedSql.parse(dialect.resolve(RENEW, table));
		this.renewInState = NamedSql.parse(dialect.resolve(RENEW_IN_STATE, table));
		// Depending on the driver's options, PostgreSQL cannot infer the type.
		String state = (dialect == JdbcDialect.POSTGRESQL) ? ":state::text" : ":state";
		this.reserve = NamedSql.parse(dialect.resolve(RESERVE.replace("{state}", state), table));
		this.read = "select " + COLUMNS + "," + now + " from " + table + " where id=?";
		this.readFromPrimary = dialect.resolve(dialect.fromPrimary(this.read), table);
		this.write = "update " + table
				+ " set owner=?,instance=?,first_token=?,last_token=?,held_since=?,held_until=?,state=?"
				+ ",version=version+1" + dialect.checked() + " where id=? and version=?";
		this.probe = "update " + table + " set version=version+1,lock_name=lock_name,owner=owner,instance=instance"
				+ ",first_token=first_token,last_token=last_token,held_since=held_since"
				+ ",held_until=held_until,state=state where id='probe'";
	}

	/** Returns the statement that reads several locks. Parameters: their ids. */
	String readAll(int locks) {
		return "select " + COLUMNS + "," + this.dialect.now() + ",id from " + this.table + " where id in ("
				+ String.join(",", Collections.nCopies(locks, "?")) + ")";
	}

	/**
	 * Returns the statement that reads locks that may have a holder or a waiter.
	 * Parameters: a name and the pattern of the names that extend it, unless it reads all
	 * locks.
	 */
	String list(boolean all, int locks) {
		String now = this.dialect.now();
		return this.dialect.limited("select " + COLUMNS + "," + now + ",lock_name from " + this.table
				+ " where (state is not null or owner is not null and held_until>" + now + ")"
				+ (all ? "" : " and (lock_name=? or lock_name like ? escape '!')"), locks);
	}

	/**
	 * Returns a pattern that matches only the names that start with the given string.
	 */
	String beginning(String text) {
		StringBuilder pattern = new StringBuilder();
		text.chars().forEach((c) -> {
			if (c == '!' || this.dialect.wildcards().indexOf(c) >= 0) {
				pattern.append('!');
			}
			pattern.append((char) c);
		});
		return pattern.append('%').toString();
	}

	/**
	 * Returns the statement that finds the end of a range of rows. Parameter: the id
	 * before the first one.
	 */
	String rangeEnd(int rows) {
		return "select max(id) from ("
				+ this.dialect.limited("select id from " + this.table + " where id>? order by id", rows) + ") t";
	}

	/**
	 * Returns the statement that finds {@link #unused} rows. Parameters: the id before
	 * the first one, and the last id.
	 */
	String findUnused(long idle) {
		return "select id from " + this.table + " where id>? and id<=? and " + unused(idle);
	}

	/**
	 * Returns the statement that deletes rows if they are unused. Parameters: their ids.
	 */
	String purge(long idle, int rows) {
		return "delete from " + this.table + " where id in (" + String.join(",", Collections.nCopies(rows, "?"))
				+ ") and " + unused(idle);
	}

	/**
	 * Returns the condition for rows that have been unused for the given time in µs.
	 * Their state may still contain holders and waiters that have crashed.
	 */
	String unused(long idle) {
		String before = this.dialect.now() + "-" + idle;
		// Earlier versions write 0 while several holders share the lock.
		// A later format may keep its leases elsewhere.
		return "(state is null or held_until>0 and (state like '1_H%' or state like '1_W%')) and held_until<" + before
				+ " and last_token<" + before;
	}

	/**
	 * Returns the statement that writes as {@link #write} does and notifies instances
	 * atomically (PostgreSQL). Parameters: those of {@link #write}, then channel and text
	 * of each message.
	 */
	String writeAndNotify(int messages) {
		return "with w as (" + this.write + " returning 1) select pg_notify(c,p) from w,(values "
				+ String.join(",", Collections.nCopies(messages, "(?,?)")) + ") m(c,p)";
	}

}
