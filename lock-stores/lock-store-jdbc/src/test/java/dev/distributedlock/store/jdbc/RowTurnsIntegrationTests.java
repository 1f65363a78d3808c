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
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import javax.sql.DataSource;

import com.alibaba.druid.pool.DruidDataSource;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import dev.distributedlock.store.jdbc.LockTable.Reading;
import dev.distributedlock.store.jdbc.RowTurns.Turn;
import dev.distributedlock.testsupport.DatabaseServer;
import dev.distributedlock.testsupport.PgBouncerServer;
import dev.distributedlock.testsupport.PgpoolServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link RowTurns}, with a rival that changes the row before the first write of
 * each command.
 */
@Tag("proof")
@ExtendWith(OutputCaptureExtension.class)
class RowTurnsIntegrationTests {

	private static final LockKey KEY = LockKey.of("catalog");

	private static final String ID = NameCodec.id(KEY);

	private static final Duration LEASE = Duration.ofSeconds(30);

	private static final String WARNING = "rejects advisory locks";

	private static final Predicate<String> TAKES_TURN = (sql) -> sql.contains("advisory") || sql.contains("get_lock");

	private final String name = Database.newTable();

	private final List<Connection> connections = new ArrayList<>();

	private final List<String> sent = new ArrayList<>();

	private DataSource dataSource;

	private LockTable table;

	private LockRows rows;

	private void start(Database database) {
		start(database, new DriverManagerDataSource(database.url(), database.server().user(), ""));
	}

	private void start(Database database, DataSource dataSource) {
		JdbcDialect dialect = JdbcDialect.of(database.name());
		Database.execute(dataSource, SchemaScript.statement(dialect, this.name));
		this.dataSource = dataSource;
		this.table = new LockTable(dialect, this.name, Duration.ofSeconds(10));
		this.rows = new LockRows(this.table, LockTable.NOWHERE);
	}

	@AfterEach
	void close() throws SQLException {
		for (Connection connection : this.connections) {
			connection.close();
		}
	}

	private Connection connect() throws SQLException {
		Connection connection = this.dataSource.getConnection();
		this.connections.add(connection);
		return connection;
	}

	private Object read(Connection connection, String owner, Duration lease) throws SQLException {
		Attempt attempt = new Attempt(new AcquireCommand(KEY, owner, "shop", lease, false, 1, LockRequest.SHARED),
				/* again= */ false);
		this.rows.execute(connection, List.of(attempt));
		return attempt.result();
	}

	/** Acquires the read lock, and loses the first conflict. */
	private void readAfterConflict(Connection connection, String owner, Duration lease) throws SQLException {
		read(connect(), "first", lease);
		this.sent.clear();
		Connection disturbed = ObservedDataSource.observe(connection, (sql) -> {
			if (this.sent.add(sql) && this.sent.size() == 2) {
				read(connect(), "rival of " + owner, lease);
			}
		});
		assertThat(read(disturbed, owner, lease)).isInstanceOf(Acquired.class);
		assertThat(this.table.readFromPrimary(connect(), ID).lock().holders()).extracting("owner")
			.contains("first", "rival of " + owner, owner);
	}

	@ParameterizedTest
	@CsvSource({ "POSTGRESQL, select count(*) from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()",
			"MYSQL, select release_all_locks()", "MARIADB, select release_all_locks()" })
	void loserOfAConflictTakesATurnAndLeavesNothingInItsSession(Database database, String heldLocks,
			CapturedOutput output) throws SQLException {
		start(database);
		Connection connection = connect();
		readAfterConflict(connection, "reader", LEASE);
		assertThat(this.sent).filteredOn(TAKES_TURN).hasSize(1);
		assertThat(new JdbcTemplate(new SingleConnectionDataSource(connection, true)).queryForObject(heldLocks,
				Integer.class))
			.isZero();
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void commandAfterARecentConflictDoesNotOvertakeThoseThatWait() throws SQLException {
		start(Database.POSTGRESQL);
		read(connect(), "first", LEASE);
		Reading reading = this.table.read(connect(), ID);
		RowTurns turns = new RowTurns(this.table);
		assertThat(turns.areExpected(decide(reading, 0))).isFalse();
		turns.lost(decide(reading, 0));
		assertThat(turns.areExpected(decide(reading, 2))).isTrue();
		assertThat(turns.areExpected(decide(reading, 3))).isFalse();
	}

	private static RowDecision decide(Reading reading, int secondsLater) {
		Attempt attempt = new Attempt(new AcquireCommand(KEY, "next", "shop", LEASE, false, 1, LockRequest.SHARED),
				false);
		return RowDecision.of(List.of(attempt), new Reading(reading.row(), reading.now() + secondsLater * 1_000_000L),
				LockTable.NOWHERE);
	}

	/** The paused instance has the turns of all seconds in which the test may run. */
	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void pausedInstanceWithATurnDoesNotBlockTheRow(Database database, CapturedOutput output) throws SQLException {
		start(database);
		read(connect(), "first", LEASE);
		long now = this.table.read(connect(), ID).now();
		for (int second = 0; second < 10; second++) {
			Turn paused = new RowTurns(this.table).at(connect(), ID);
			assertThat(paused.await(now + second * 1_000_000L)).isNotNull();
		}
		readAfterConflict(connect(), "reader", LEASE);
		assertThat(this.sent).filteredOn(TAKES_TURN).hasSize(1);
		assertThat(output).doesNotContain(WARNING);
	}

	@ParameterizedTest
	@EnumSource(names = { "MYSQL", "MARIADB" })
	void turnOfAnEarlierSecondIsExchangedForTheCurrentOne(Database database) throws SQLException {
		start(database);
		Connection connection = connect();
		Turn turn = new RowTurns(this.table).at(ObservedDataSource.observe(connection, this.sent::add), ID);
		for (long now : List.of(0L, 999_999L, 1_000_000L)) {
			turn.await(now);
		}
		assertThat(this.sent).filteredOn(TAKES_TURN).hasSize(2);
		assertThat(new JdbcTemplate(new SingleConnectionDataSource(connection, true))
			.queryForObject("select release_all_locks()", Integer.class)).isOne();
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void reservationOfALostInstanceEndsAndDoesNotPreventThePurge(Database database) throws SQLException {
		start(database);
		Connection connection = ObservedDataSource.observe(connect(), this.sent::add);
		RowReservation ended = new RowReservation("lost", 0);
		this.table.insertFree(connection, KEY, ID);
		this.table.reserve(connection, ID, ended);
		assertThat(this.table.purge(connection, Duration.ofMinutes(5), LockTable.BEGIN, "g")).isOne();

		read(connection, "first", LEASE);
		this.table.reserve(connection, ID, ended);
		assertThat(read(connection, "second", LEASE)).isInstanceOf(Acquired.class);
		assertThat(RowCodec.reservation(this.table.read(connection, ID).row())).isNull();
		assertThat(this.sent).noneMatch(TAKES_TURN);
	}

	@Test
	void rowOfALaterVersionIsNotReserved() throws SQLException {
		start(Database.POSTGRESQL);
		this.table.insertFree(connect(), KEY, ID);
		Database.execute(this.dataSource, "update " + this.name + " set state = '2\nH'");
		this.table.reserve(connect(), ID, new RowReservation("here", 0));
		assertThat(this.table.read(connect(), ID).row().state()).isEqualTo("2\nH");
	}

	/** An open transaction holds back vacuum and schema changes in the whole database. */
	@Test
	void postgreSqlEndsTheTransactionOfAPausedInstance() throws SQLException {
		start(Database.POSTGRESQL);
		read(connect(), "first", LEASE);
		Turn paused = new RowTurns(this.table).at(connect(), ID);
		LockRow row = paused.await(0).row();

		Database.execute(this.dataSource,
				"set lock_timeout = '30s'; alter table " + this.name + " add column note text");

		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> paused.write(row, List.of()))
			.matches(SqlProblem::isDisconnect)
			.matches((ex) -> SqlProblem.of(ex).isTemporary());
	}

	@Test
	void conflictThatSerializableIsolationReportsAsAFailureAlsoLeadsToATurn() throws SQLException {
		start(Database.POSTGRESQL);
		read(connect(), "first", LEASE);
		Connection disturbed = ObservedDataSource.observe(connect(), (sql) -> {
			if (this.sent.add(sql) && this.sent.size() == 2) {
				throw new SQLException("could not serialize access due to concurrent update", "40001");
			}
		});
		assertThat(read(disturbed, "reader", LEASE)).isInstanceOf(Acquired.class);
		assertThat(this.sent).filteredOn(TAKES_TURN).hasSize(1);
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL" })
	void holdersWithVeryShortLeasesDoNotWaitForATurn(Database database) throws SQLException {
		start(database);
		read(connect(), "first", Duration.ofSeconds(2));
		Attempt attempt = new Attempt(
				new AcquireCommand(KEY, "next", "shop", Duration.ofSeconds(2), false, 1, LockRequest.SHARED), false);
		RowDecision decision = RowDecision.of(List.of(attempt), this.table.read(connect(), ID), LockTable.NOWHERE);
		assertThat(new RowTurns(this.table).suit(decision)).isFalse();
		assertThat(new RowTurns(this.table).needReservation(decision, 0)).isFalse();
	}

	@Test
	void exclusiveLockIsOnlyReservedIfConflictsLast() throws SQLException {
		start(Database.POSTGRESQL);
		this.table.insertFree(connect(), KEY, ID);
		Reading reading = this.table.read(connect(), ID);
		Attempt attempt = new Attempt(new AcquireCommand(KEY, "next", "shop", LEASE, false), false);
		RowDecision decision = RowDecision.of(List.of(attempt), reading, LockTable.NOWHERE);
		assertThat(new RowTurns(this.table).needReservation(decision, reading.now() - 100_000)).isFalse();
		assertThat(new RowTurns(this.table).needReservation(decision, reading.now() - 200_000)).isTrue();
	}

	@Test
	void turnPassesPgBouncer(CapturedOutput output) throws SQLException {
		PgBouncerServer.SHARED.assumePresent();
		start(Database.POSTGRESQL,
				new DriverManagerDataSource(PgBouncerServer.SHARED.url() + "?prepareThreshold=0", "postgres", ""));
		readAfterConflict(connect(), "reader", LEASE);
		assertThat(new JdbcTemplate(this.dataSource)
			.queryForList("select * from pg_locks where locktype = 'advisory' and classid = ?::oid", ID.hashCode()))
			.isEmpty();
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void turnPassesPgpool(CapturedOutput output) throws SQLException {
		PgpoolServer.SHARED.assumePresent();
		start(Database.POSTGRESQL, new DriverManagerDataSource(PgpoolServer.SHARED.url(), "postgres", ""));
		Connection connection = connect();
		// The driver prepares a statement in the session after five executions.
		for (int i = 0; i < 7; i++) {
			readAfterConflict(connection, "reader" + i, LEASE);
		}
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void conflictIsResolvedOnGalera() throws SQLException {
		DatabaseServer galera = DatabaseServer.galeraNode();
		galera.assumePresent();
		start(Database.MARIADB, new DriverManagerDataSource(galera.url(), galera.user(), ""));
		readAfterConflict(connect(), "reader", LEASE);
	}

	@ParameterizedTest
	@CsvSource({ "POSTGRESQL, true", "MYSQL, false" })
	void firewallThatRejectsTurnsCausesOneWarningAndNoFailure(Database database, boolean rejects, CapturedOutput output)
			throws SQLException {
		try (DruidDataSource pool = new DruidDataSource()) {
			pool.setUrl(database.url());
			pool.setUsername(database.server().user());
			pool.setMaxActive(20);
			pool.setFilters("wall");
			start(database);
			this.dataSource = pool;
			readAfterConflict(connect(), "one", LEASE);
			readAfterConflict(connect(), "other", LEASE);
			assertThat(this.sent).filteredOn(TAKES_TURN).hasSize(rejects ? 0 : 1);
			close();
		}
		assertThat(output.getAll().split(WARNING, -1)).hasSize(rejects ? 2 : 1);
	}

}
