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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import dev.distributedlock.store.jdbc.LockTable.Reading;
import dev.distributedlock.store.jdbc.MySqlQueue.Passed;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordDecision.Ended;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares each rule that a statement applies by itself with {@link LockRecord}, on
 * random rows. {@link PostgresQueueIntegrationTests} does that for the queue of
 * PostgreSQL.
 */
@Tag("merge")
class SqlRulesIntegrationTests extends RandomRecords {

	private static final String ADDRESS = LockTable.NOWHERE + "polls";

	private final String name = Database.newTable();

	private HikariDataSource pool;

	private Connection connection;

	private LockTable table;

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void grant(Database database) throws SQLException {
		open(database);
		compareGrants();
	}

	@Test
	void grantWithSimultaneousAssignments() throws SQLException {
		open(Database.MARIADB);
		this.connection.createStatement().execute("set sql_mode='SIMULTANEOUS_ASSIGNMENT,NO_BACKSLASH_ESCAPES,ANSI'");
		compareGrants();
	}

	private void compareGrants() throws SQLException {
		compare((random, before, lock) -> {
			AcquireCommand attempt = exclusive(anyAttempt(random));
			OptionalLong token = this.table.grant(this.connection, attempt, ID);
			if (token.isEmpty()) {
				return null;
			}
			RecordTime time = new RecordTime(read().row().since());
			assertThat(lock.acquire(attempt, ADDRESS, time).result())
				.isEqualTo(new Acquired(token.getAsLong(), token.getAsLong() + attempt.tokens() - 1));
			return time;
		});
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void release(Database database) throws SQLException {
		open(database);
		compare((random, before, lock) -> {
			RenewCommand grant = anyGrant(random, before);
			if (!this.table.release(this.connection, ID, grant.owner(), grant.token())) {
				return null;
			}
			RecordTime time = new RecordTime(read().now());
			assertThat(lock.release(grant.owner(), grant.token(), time).released()).isTrue();
			return time;
		});
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void renewal(Database database) throws SQLException {
		open(database);
		compare((random, before, lock) -> {
			RenewCommand grant = anyGrant(random, before);
			if (!this.table.renew(this.connection, List.of(grant)).get(0)) {
				return null;
			}
			Reading after = read();
			RecordTime time = new RecordTime(
					Math.min(after.now(), after.row().until() - RowCodec.micros(grant.lease())));
			assertThat(lock.renew(grant.owner(), grant.token(), grant.lease(), time)).isTrue();
			// The comparison removes dead waiters.
			lock.expire(time);
			return time;
		});
	}

	@ParameterizedTest
	@EnumSource(names = { "MYSQL", "MARIADB" })
	void join(Database database) throws SQLException {
		open(database);
		compare((random, before, lock) -> {
			AcquireCommand attempt = anyAttempt(random);
			new MySqlQueue(this.table, ADDRESS).join(this.connection, ID, attempt);
			LockRow after = read().row();
			if (after.equals(before)) {
				return null;
			}
			RecordTime time = new RecordTime(RowCodec.record(after).waiters().get(lock.waiting()).seen());
			assertThat(lock.acquire(attempt, ADDRESS, time).result()).isInstanceOf(Denied.class);
			return time;
		});
	}

	@ParameterizedTest
	@EnumSource(names = { "MYSQL", "MARIADB" })
	void passOn(Database database) throws SQLException {
		open(database);
		compare((random, before, lock) -> {
			RenewCommand grant = anyGrant(random, before);
			Passed passed = new MySqlQueue(this.table, ADDRESS).passOn(this.connection, ID, grant.owner(),
					grant.token());
			if (passed == Passed.NOT_APPLIED) {
				return null;
			}
			RecordTime time = new RecordTime(read().row().since());
			Ended ended = lock.release(grant.owner(), grant.token(), time);
			assertThat(ended.released()).isTrue();
			assertThat(ended.granted()).hasSize((passed == Passed.TO_WAITER) ? 1 : 0);
			return time;
		});
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void grantWithANewRow(Database database) throws SQLException {
		open(database);
		for (int seed = 0; seed < 20; seed++) {
			Reading before = read();
			Database.execute(this.pool, "delete from " + this.name);
			AcquireCommand attempt = exclusive(anyAttempt(new SplittableRandom(seed)));
			RowDecision decision = RowDecision.of(List.of(new Attempt(attempt, false)), null, ADDRESS);
			long token = (seed % 2 == 0) ? this.table.grant(this.connection, attempt, ID).orElseThrow()
					: BatchStatements.of(this.table).create(this.connection, List.of(decision)).get(ID);
			LockRecord expected = new LockRecord();
			expected.acquire(attempt, ADDRESS, new RecordTime(token));
			assertThat(token).isBetween(before.now(), read().now());
			assertSameLock(new Reading(read().row(), token), expected, before.row(), seed);
		}
	}

	/** A lease may expire between the reading and the statement. */
	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void renewalInStateDoesNotReviveAnExpiredLease(Database database) throws SQLException {
		open(database);
		Reading start = read();
		long since = start.now() - HOUR;
		Map<String, RecordHolder> holders = Map.of("expired",
				new RecordHolder("expired", "shop", ADDRESS, 1, 1, since, start.now() - 1, 5), "valid",
				new RecordHolder("valid", "shop", ADDRESS, 2, 2, since, start.now() + HOUR, 5));
		this.table.write(this.connection, ID,
				RowCodec.row(new LockRecord(holders.values(), List.of(), 2), start.row().version()), List.of());
		List<RenewCommand> renewals = Stream.of("expired", "valid")
			.map((owner) -> new RenewCommand(KEY, owner, LockStore.ANY_GRANT, Duration.ofHours(3)))
			.toList();
		assertThat(this.table.renewInState(this.connection, renewals, holders, since)).containsExactly(false, true);
		assertThat(read().lock().holders()).containsExactlyInAnyOrder(holders.get("expired"),
				new RecordHolder("valid", "shop", ADDRESS, 2, 2, since, since + 3 * HOUR, 5));
	}

	private void compare(Rule rule) throws SQLException {
		int written = 0;
		for (int seed = 0; seed < SEEDS / 2; seed++) {
			RandomGenerator random = new SplittableRandom(seed);
			Reading start = read();
			// Every fourth lock was last used two hours ago, so that its lease has
			// expired.
			LockRecord lock = anyLock(random, start.now() - ((seed % 4 == 0) ? 2 * HOUR : 0));
			if (seed % 3 == 0) {
				lock = new LockRecord(lock.holders(), List.of(), lock.lastToken());
			}
			this.table.write(this.connection, ID, RowCodec.row(lock, start.row().version()), List.of());
			LockRow before = read().row();
			LockRecord expected = RowCodec.record(before);
			RecordTime time = rule.apply(random, before, expected);
			Reading after = read();
			if (time == null) {
				assertThat(after.row()).as("seed %d", seed).isEqualTo(before);
				continue;
			}
			written++;
			assertThat(time.now()).as("seed %d", seed).isBetween(start.now(), after.now());
			assertSameLock(new Reading(after.row(), time.now()), expected, before, seed);
		}
		assertThat(written).isGreaterThan(10);
	}

	private static AcquireCommand exclusive(AcquireCommand any) {
		return new AcquireCommand(KEY, any.owner(), any.instance(), any.lease(), any.waiting(), any.tokens(), 1);
	}

	private static RenewCommand anyGrant(RandomGenerator random, LockRow row) {
		return new RenewCommand(KEY, any(random, List.of("holder", "holder", "holder", "w0", "hold")),
				any(random, List.of(row.firstToken(), row.firstToken(), LockStore.ANY_GRANT, 7L)),
				Duration.ofMinutes(any(random, List.of(1, 120))));
	}

	private Reading read() throws SQLException {
		return this.table.read(this.connection, ID);
	}

	private void open(Database database) throws SQLException {
		JdbcDialect dialect = JdbcDialect.valueOf(database.name());
		this.pool = database.pool(2);
		this.connection = this.pool.getConnection();
		this.table = new LockTable(dialect, this.name, Duration.ofMinutes(1));
		Database.execute(this.pool, SchemaScript.statement(dialect, this.name));
		this.table.insertFree(this.connection, KEY, ID);
	}

	@AfterEach
	void close() throws SQLException {
		if (this.pool != null) {
			this.connection.close();
			this.pool.close();
		}
	}

	private interface Rule {

		/**
		 * Executes a statement and, if it has written, applies the same command to the
		 * record.
		 * @return the clock of the statement, or {@code null} if it has not written
		 */
		@Nullable RecordTime apply(RandomGenerator random, LockRow before, LockRecord lock) throws SQLException;

	}

}
