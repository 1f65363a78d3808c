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
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import dev.distributedlock.store.jdbc.LockCommand.Renewal;
import dev.distributedlock.store.jdbc.LockTable.Message;
import dev.distributedlock.store.jdbc.LockTable.Reading;
import dev.distributedlock.store.jdbc.RowTurns.Turn;
import dev.distributedlock.testsupport.PgBouncerServer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for {@link PostgresReplica}, with each statement that grants or renews a lock.
 * The synchronous replica is absent, and the database sends no warnings by default.
 */
@Tag("merge")
class PostgresReplicaIntegrationTests {

	private static final String DATABASE = Database.newTable();

	private static final Duration LEASE = Duration.ofMinutes(5);

	private static final LockKey KEY = LockKey.of("orders");

	private static final String ID = NameCodec.id(KEY);

	private static @Nullable HikariDataSource operator;

	private final String name = Database.newTable();

	private final LockTable table = new LockTable(JdbcDialect.POSTGRESQL, this.name, LEASE);

	private final LockRows rows = new LockRows(this.table, "dl_here");

	/** Its commits do not wait for the replica. */
	private Connection local;

	private Connection connection;

	@BeforeAll
	static void requireAnAbsentReplica() {
		Database.POSTGRESQL.server().assumePresent();
		// Skips the tests on an external server, whose configuration must not change.
		Database.POSTGRESQL.server().signal("-CONT");
		operator = Database.POSTGRESQL.pool(1, (config) -> config.setConnectionInitSql("set synchronous_commit=local"));
		Database.execute(operator, "create database " + DATABASE);
		Database.execute(operator, "alter database " + DATABASE + " set client_min_messages=error");
		Database.execute(operator, "alter system set synchronous_standby_names='absent'");
		Database.execute(operator, "select pg_reload_conf()");
		Awaitility.await("a commit that waits").atMost(Duration.ofMinutes(1)).until(() -> {
			try (Connection probe = connect(Database.POSTGRESQL.url())) {
				CompletableFuture<?> commit = start(
						() -> sql(probe).execute("create table " + Database.newTable() + "()"));
				boolean waited = cancelWaitOf(commit);
				commit.join();
				return waited;
			}
		});
	}

	@AfterAll
	static void restore() {
		if (operator != null) {
			Database.execute(operator, "alter system reset synchronous_standby_names");
			Database.execute(operator, "select pg_reload_conf()");
			Database.execute(operator, "drop database " + DATABASE + " with (force)");
			operator.close();
		}
	}

	@BeforeEach
	void createTable() throws SQLException {
		this.connection = connect(Database.POSTGRESQL.url());
		this.local = connect(Database.POSTGRESQL.url());
		sql(this.local).execute("set synchronous_commit=local");
		sql(this.local).execute(SchemaScript.statement(JdbcDialect.POSTGRESQL, this.name));
	}

	@AfterEach
	void close() throws SQLException {
		this.connection.close();
		this.local.close();
	}

	@Test
	void grantOfANewOrFreeLockFails() throws SQLException {
		assertUnconfirmed(() -> this.rows.execute(this.connection, attempt(KEY, "first", 1)));
		assertThat(this.table.release(this.local, ID, "first", LockStore.ANY_GRANT)).isTrue();
		assertUnconfirmed(() -> this.rows.execute(this.connection, attempt(KEY, "second", 1)));
	}

	@Test
	void repeatedAttemptDoesNotConfirmTheGrantThatTheFirstOneLeft() {
		for (int i = 0; i < 2; i++) {
			assertUnconfirmed(() -> this.rows.execute(this.connection, attempt(KEY, "first", 1)));
		}
	}

	@Test
	void grantThroughPgBouncerFails() throws SQLException {
		PgBouncerServer.SHARED.assumePresent();
		this.connection.close();
		this.connection = connect(PgBouncerServer.SHARED.url());
		assertUnconfirmed(() -> this.rows.execute(this.connection, attempt(KEY, "first", 1)));
	}

	@Test
	void writeWithATurnAndAMessageFails() throws SQLException {
		this.table.insertFree(this.local, KEY, ID);
		try (Turn turn = new RowTurns(this.table).at(this.connection, ID)) {
			assertUnconfirmed(() -> turn.write(turn.await(0).row(), List.of(new Message("dl_there", ""))));
		}
	}

	@Test
	void batchFailsWhetherItCreatesOrReplacesRows() {
		BatchRows batches = new BatchRows(this.table, this.rows);
		for (int i = 0; i < 2; i++) {
			assertUnconfirmed(() -> batches.execute(this.connection,
					List.of(attempt(KEY, "first", 1), attempt(LockKey.of("other"), "second", 1))));
		}
	}

	@Test
	void handOverFails() throws SQLException {
		this.rows.execute(this.local, attempt(KEY, "holder", 1));
		this.rows.execute(this.local, attempt(KEY, "waiter", 1));
		assertUnconfirmed(() -> this.rows.execute(this.connection,
				List.of(new LockCommand.Release(KEY, "holder", LockStore.ANY_GRANT))));
	}

	@Test
	void renewalFails() throws SQLException {
		this.rows.execute(this.local, attempt(KEY, "holder", 1));
		assertUnconfirmed(() -> this.rows.execute(this.connection, List.of(new Renewal(renewal("holder")))));
	}

	@Test
	void renewalsInTheStateFail() throws SQLException {
		this.rows.execute(this.local, attempt(KEY, "one", 5));
		this.rows.execute(this.local, attempt(KEY, "other", 5));
		Reading reading = this.table.read(this.local, ID);
		assertUnconfirmed(() -> this.table.renewInState(this.connection,
				Stream.of("one", "other").map(PostgresReplicaIntegrationTests::renewal).toList(),
				Map.of("one", reading.lock().holders().get(0), "other", reading.lock().holders().get(1)),
				reading.now()));
	}

	private void assertUnconfirmed(ThrowingCallable write) {
		CompletableFuture<Throwable> failure = start(write);
		assertThat(cancelWaitOf(failure)).as("the commit has waited").isTrue();
		assertThat(Database.await(failure)).isInstanceOf(SQLTransientException.class).hasMessageContaining("replica");
		assertThat(sql(this.connection).queryForObject("show client_min_messages", String.class)).isEqualTo("error");
	}

	private static CompletableFuture<Throwable> start(ThrowingCallable write) {
		return CompletableFuture.supplyAsync(() -> catchThrowable(write), (task) -> new Thread(task).start());
	}

	/**
	 * Ends the wait for the replica as a timeout does, and returns whether there was one.
	 */
	private static boolean cancelWaitOf(CompletableFuture<?> write) {
		String cancel = "select pg_cancel_backend(pid) from pg_stat_activity where wait_event='SyncRep' "
				+ "and backend_type='client backend' and datname=?";
		return Awaitility.await("the commit")
			.pollInterval(Duration.ofMillis(5))
			.atMost(Duration.ofMinutes(1))
			.until(() -> !new JdbcTemplate(operator).queryForList(cancel, DATABASE).isEmpty(),
					(canceled) -> canceled || write.isDone());
	}

	private static List<LockCommand<?>> attempt(LockKey key, String owner, int maxHolders) {
		return List
			.of(new Attempt(new AcquireCommand(key, owner, "shop", LEASE, /* waiting= */ true, 1, maxHolders),
					/* again= */ false));
	}

	private static RenewCommand renewal(String owner) {
		return new RenewCommand(KEY, owner, LockStore.ANY_GRANT, LEASE);
	}

	private static Connection connect(String url) throws SQLException {
		return DriverManager.getConnection(url.replace("/postgres", "/" + DATABASE), "postgres", "");
	}

	private static JdbcTemplate sql(Connection connection) {
		return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
	}

}
