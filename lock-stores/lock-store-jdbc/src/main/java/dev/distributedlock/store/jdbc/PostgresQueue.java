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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.jdbc.LockTable.Reading;
import dev.distributedlock.store.jdbc.NamedSql.Parameters;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordWaiter;
import org.jspecify.annotations.Nullable;

/**
 * Changes the queue of an exclusively held lock in PostgreSQL with single statements,
 * which do not conflict with each other. Thread-safe.
 */
final class PostgresQueue {

	/*-
	 * A read followed by a conditional write takes two round trips, and fails if the row changes
	 * in between. The row of a contended lock changes twice in each section, so the release that
	 * all instances wait for would fail most of the time. Two statements avoid that:
	 *
	 * EDIT adds, refreshes and removes waiters, and keeps all other lines. It applies only while
	 * another owner holds the lock exclusively, so that no change of the queue can lead to a
	 * grant. LockRecord decides what to change, and what to return.
	 *
	 * PASS_ON ends an exclusive grant, and grants the lock to the first waiter. This repeats a
	 * rule of LockRecord, but only for a waiter that is exclusive and has retried
	 * recently. Deciding in Java would add a round trip to each section, because the
	 * previous holder joins the queue again while the next one works.
	 * PostgresQueueIntegrationTests compares both.
	 *
	 * A statement that does not apply returns the row, so that it replaces the read that LockRecord
	 * needs. Neither leaves anything in the session, which may belong to a pooler.
	 */

	/** Merges the old lines {@code o} with the new lines {@code n}. */
	private static final String EDIT = """
			with w as (
			    update {table}
			    set version = greatest(version + 1, {now}),
			        state = (
			            -- A known waiter keeps its place. A new one has no old place, and null sorts last.
			            select E'1\\n' || string_agg(coalesce(n.line || {now}, o.line) || E'\\n', ''
			                                         order by o.place, n.place)
			            from unnest(string_to_array(state, E'\\n')) with ordinality o(line, place)
			            full join unnest(string_to_array(:lines, E'\\n')) with ordinality n(line, place)
			                on {o.owner} = {n.owner}
			            where n.line is not null
			               or o.line like 'W%' and {o.owner} || ' ' || {o.seen} <> all(string_to_array(:removed, E'\\n'))
			        )
			    where id = :id
			      and owner is not null and owner <> all(string_to_array(:affectedOwners, E'\\n'))
			      and held_until > {now}
			      and (state is null or {hasWaiters})
			    returning {columns}{withoutFlush}
			)
			{writtenOrCurrentRow}""";

	/*-
	 * A change of the queue grants nothing, so it does not wait for the disk, during which it would
	 * block the release. A waiter that a crash has removed joins again with its next attempt. The
	 * setting ends with the statement. EDIT takes its version from the clock, so that a lost
	 * version is not used again for other content.
	 */
	private static final String WITHOUT_FLUSH = ", set_config('synchronous_commit', 'off', true)";

	/*-
	 * The row is locked first, because an update cannot return the address of the waiter that it
	 * removes. If there is no waiter, its fields are null, and the lock becomes free.
	 *
	 * The clock is read at the start of the statement, which may then wait for the row while the
	 * waiter retries. The grant begins no earlier than that attempt, so that the waiter has
	 * time to confirm it.
	 */
	private static final String PASS_ON = """
			with n as (
			    select id,
			           {waiter.owner} next_owner,
			           {waiter.instance} next_instance,
			           {waiter.address} address,
			           {waiter.tokens}::int tokens,
			           least({waiter.lease}::bigint, {claim}) lease,
			           greatest({now}, {waiter.seen}::bigint) since,
			           greatest(last_token + 1, {now}) token,
			           -- Skips the format version, the first waiter, and their line breaks.
			           substr(state, length({waiter}) + 4) others
			    from {table}
			    where id = :id and owner = :owner and (:token = 0 or first_token = :token) and held_until > {now}
			      and case
			          -- Without waiters, a joining owner would get the lock, which LockRecord decides.
			          when state is null then :joiningOwner::text is null
			          when {hasWaiters} then {waiter.maxHolders} = '1'
			              and {now} - {waiter.seen}::bigint < {claim}
			              -- Without NOTIFY, this statement only grants to a waiter that polls.
			              and {waiter.address} like :addressPattern
			              -- The joining owner must not get a second line.
			              and strpos(state, E'\\nW\\t' || coalesce(:joiningOwner::text, '') || E'\\t') = 0
			          end
			    for update
			),
			w as (
			    update {table} l
			    set version = version + 1,
			        owner = next_owner,
			        instance = next_instance,
			        first_token = case when next_owner is null then first_token else token end,
			        last_token = coalesce(token + tokens - 1, last_token),
			        held_since = since,
			        held_until = case when next_owner is null then 0 else since + lease end,
			        state = nullif(E'1\\n' || others || coalesce(:joiningLine::text || {now} || E'\\n', ''), E'1\\n')
			    from n
			    where l.id = n.id
			    returning {columns}, {enableWarning}{notify}
			)
			{writtenOrCurrentRow}""";

	private static final String NOTIFY = """
			, case when address not like '{nowhere}%' then
			    pg_notify(address, format(:messageFormat::text,
			        owner, first_token, last_token, (state is not null)::text, lease * 1000))::text
			  end""";

	/**
	 * Follows a statement {@code w}. The last column is whether that statement wrote the
	 * row.
	 */
	private static final String WRITTEN_OR_CURRENT_ROW = """
			select {columns}, {now}, true from w
			union all
			select {columns}, {now}, false from {table} where id = :id and not exists (select 1 from w)""";

	private final LockTable table;

	private final String address;

	/**
	 * Without notifications, the database may be a compatible one that lacks some
	 * functions.
	 */
	private final boolean notifies;

	private final NamedSql edit;

	private final NamedSql passOn;

	PostgresQueue(LockTable table, String address) {
		this.table = table;
		this.address = address;
		this.notifies = !address.startsWith(LockTable.NOWHERE);
		this.edit = resolve(EDIT.replace("{withoutFlush}", this.notifies ? WITHOUT_FLUSH : ""), table);
		this.passOn = resolve(PASS_ON.replace("{notify}", this.notifies ? NOTIFY : ""), table);
	}

	private static NamedSql resolve(String template, LockTable table) {
		String sql = RowCodec.resolveWaiterFields(template, "waiter", "split_part({waiter}, E'\\t', %s)");
		sql = RowCodec.resolveWaiterFields(sql, "o", "split_part(o.line, E'\\t', %s)");
		sql = RowCodec.resolveWaiterFields(sql, "n", "split_part(n.line, E'\\t', %s)");
		sql = sql.replace("{waiter}", "split_part(state, E'\\n', 2)")
			.replace("{hasWaiters}", "state like E'1\\nW%'")
			.replace("{writtenOrCurrentRow}", WRITTEN_OR_CURRENT_ROW)
			.replace("{claim}", Long.toString(LockRecord.CLAIM))
			.replace("{nowhere}", LockTable.NOWHERE);
		return NamedSql.parse(SqlLayout.compact(table.resolve(sql)));
	}

	/**
	 * Adds a waiter if another owner holds the lock exclusively.
	 * @return the row afterwards in either case, {@code null} if there is none
	 */
	@Nullable Reading join(Connection connection, String id, AcquireCommand command) throws SQLException {
		return edit(connection, id, line(command), /* removed= */ "", command.owner()).reading();
	}

	/**
	 * Writes the difference between two queues, and keeps what others have changed in the
	 * meantime.
	 * @param commandOwners the owners of the commands, which count as affected
	 * @param stored the waiters in the row
	 * @param before the same waiters as they were decided on, with possibly later times
	 * @param after the waiters after the decision
	 * @return whether the change was written, which requires that an unaffected owner
	 * holds the lock exclusively
	 */
	boolean merge(Connection connection, String id, List<String> commandOwners, List<RecordWaiter> stored,
			List<RecordWaiter> before, List<RecordWaiter> after) throws SQLException {
		Map<String, RecordWaiter> gone = new HashMap<>();
		before.forEach((waiter) -> gone.put(waiter.owner(), waiter));
		List<String> owners = new ArrayList<>(commandOwners);
		List<String> lines = new ArrayList<>();
		for (RecordWaiter waiter : after) {
			if (!waiter.equals(gone.remove(waiter.owner()))) {
				owners.add(waiter.owner());
				lines.add(RowCodec.lineWithoutTime(waiter));
			}
		}
		owners.addAll(gone.keySet());
		// Includes the time, so that a silent waiter stays queued if it has retried in
		// the meantime.
		List<String> removed = stored.stream()
			.filter((waiter) -> gone.containsKey(waiter.owner()))
			.map((waiter) -> waiter.owner() + ' ' + waiter.seen())
			.toList();
		return edit(connection, id, String.join("\n", lines), String.join("\n", removed), String.join("\n", owners))
			.written();
	}

	private Outcome edit(Connection connection, String id, String lines, String removed, String affectedOwners)
			throws SQLException {
		try (PreparedStatement statement = this.table.limited(connection.prepareStatement(this.edit.text()))) {
			this.edit.parameters(statement)
				.set("id", id)
				.set("lines", lines)
				.set("removed", removed)
				.set("affectedOwners", affectedOwners);
			return execute(statement);
		}
	}

	/**
	 * Ends an exclusive grant, grants the lock to the first waiter if there is one, and
	 * notifies its instance.
	 * @param token the first token of the grant, or any
	 * @param next an owner that joins the queue behind at least one other, or
	 * {@code null}
	 */
	Outcome passOn(Connection connection, String id, LockKey key, String owner, long token,
			@Nullable AcquireCommand next) throws SQLException {
		try (PreparedStatement statement = this.table.limited(connection.prepareStatement(this.passOn.text()))) {
			Parameters parameters = this.passOn.parameters(statement)
				.set("id", id)
				.set("owner", owner)
				.set("token", token)
				.set("joiningOwner", (next != null) ? next.owner() : null)
				.set("joiningLine", (next != null) ? line(next) : null)
				.set("addressPattern", this.notifies ? "%" : LockTable.NOWHERE + '%');
			if (this.notifies) {
				parameters.set("messageFormat", GrantMessage.grantedFormat(key));
			}
			return execute(statement);
		}
	}

	private String line(AcquireCommand command) {
		return RowCodec.lineWithoutTime(
				new RecordWaiter(command.owner(), command.instance(), this.address, RowCodec.micros(command.lease()),
						command.tokens(), command.maxHolders(), /* seen= */ 0));
	}

	private static Outcome execute(PreparedStatement statement) throws SQLException {
		try (ResultSet row = statement.executeQuery()) {
			JdbcDialect.POSTGRESQL.requireWrite(statement);
			return row.next() ? new Outcome(row.getBoolean(LockRow.NOW + 1),
					new Reading(LockRow.of(row), row.getLong(LockRow.NOW))) : new Outcome(false, null);
		}
	}

	/**
	 * The outcome of a statement.
	 *
	 * @param written whether it has changed the row
	 * @param reading the row afterwards, {@code null} if there is none
	 */
	record Outcome(boolean written, @Nullable Reading reading) {
	}

}
