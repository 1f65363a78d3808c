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
import java.sql.Statement;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

/**
 * Locks that live in transactions, in real databases.
 */
@Tag("merge")
class TransactionLocksIntegrationTests {

	private static final LockKey KEY = LockKey.of("stock", "espresso-machine");

	private static final LockKey OTHER = LockKey.of("stock", "grinder");

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void lockEndsWithItsTransactionAndNotBefore(Database database) throws Exception {
		try (HikariDataSource pool = database.pool(3);
				Connection one = transaction(pool);
				Connection other = transaction(pool)) {
			TransactionLocks locks = locks(pool);
			assertThat(locks.lock(one, List.of(KEY), Duration.ZERO)).isTrue();
			assertThat(locks.lock(one, List.of(KEY), Duration.ZERO)).as("again, in the same transaction").isTrue();
			assertThat(locks.lock(other, List.of(KEY), Duration.ofMillis(50))).isFalse();
			assertThat(locks.lock(other, List.of(OTHER), Duration.ZERO)).as("another lock").isTrue();
			one.rollback();
			assertThat(locks.lock(other, List.of(KEY), Duration.ZERO)).as("after a rollback").isTrue();
			assertThat(locks.lock(one, List.of(KEY), Duration.ZERO)).isFalse();
			other.commit();
			assertThat(locks.lock(one, List.of(KEY), Duration.ZERO)).as("after a commit").isTrue();
			one.rollback();
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void silentTransactionsWithoutALimitAreNamed(CapturedOutput output) throws SQLException {
		try (HikariDataSource pool = Database.POSTGRESQL.pool(1); Connection connection = pool.getConnection()) {
			ServerChecks.warnOfSilence(connection);
			assertThat(output).contains("alter role current_user set idle_in_transaction_session_timeout");
		}
	}

	@Test
	void rowsAreThereEvenIfThePoolDoesNotCommit() throws SQLException {
		try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:")) {
			connection.setAutoCommit(false);
			TransactionLocks.of(connection, "slots", /* create= */ true);
			assertThat(connection.getAutoCommit()).isFalse();
			connection.rollback();
			TransactionLocks locks = TransactionLocks.of(connection, "slots",
					/* create= */ false);
			assertThat(locks.lock(connection, List.of(KEY), Duration.ZERO)).isTrue();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void waiterGetsTheLockWhenTheTransactionOfItsHolderIsOver(Database database) throws Exception {
		try (HikariDataSource pool = database.pool(3);
				Connection one = transaction(pool);
				Connection other = transaction(pool)) {
			TransactionLocks locks = locks(pool);
			assertThat(locks.lock(one, List.of(KEY), Duration.ZERO)).isTrue();
			CompletableFuture<Boolean> waiter = CompletableFuture.supplyAsync(() -> {
				try {
					return locks.lock(other, List.of(KEY), Duration.ofSeconds(30));
				}
				catch (SQLException | InterruptedException ex) {
					throw new IllegalStateException(ex);
				}
			});
			assertThat(waiter).isNotDone();
			one.commit();
			assertThat(waiter.get(20, TimeUnit.SECONDS)).isTrue();
			other.rollback();
		}
	}

	@Test
	void waitMayBeUnlimited() throws Exception {
		Connection connection = mock(Connection.class, RETURNS_DEEP_STUBS);
		given(connection.getMetaData().getDatabaseProductName()).willReturn("PostgreSQL");
		given(connection.getMetaData().getDatabaseProductVersion()).willReturn("18.0");
		// The first response is for the check of the statement.
		given(connection.prepareStatement(anyString()).executeQuery().next()).willReturn(false, false, true);
		TransactionLocks locks = TransactionLocks.of(connection, TransactionLocks.DEFAULT_TABLE,
				/* create= */ false);
		assertThat(locks.lock(connection, List.of(KEY), ChronoUnit.FOREVER.getDuration())).isTrue();
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void transactionThatFailedToLockContinues(Database database) throws Exception {
		try (HikariDataSource pool = database.pool(3);
				Connection one = transaction(pool);
				Connection other = transaction(pool)) {
			TransactionLocks locks = locks(pool);
			locks.lock(one, List.of(KEY), Duration.ZERO);
			assertThat(locks.lock(other, List.of(KEY), Duration.ZERO)).isFalse();
			try (Statement statement = other.createStatement()) {
				assertThat(statement.executeQuery("select 1").next()).isTrue();
			}
			one.rollback();
			other.commit();
		}
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void connectionWithoutATransactionIsRejected(Database database) throws Exception {
		try (HikariDataSource pool = database.pool(1)) {
			TransactionLocks locks = locks(pool);
			try (Connection connection = pool.getConnection()) {
				assertThatIllegalStateException().isThrownBy(() -> locks.lock(connection, List.of(KEY), Duration.ZERO))
					.withMessageContaining("auto-commit");
			}
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "MARIADB", "H2" })
	void tableThatIsMissingOrEmptyIsRejected(Database database) throws Exception {
		try (HikariDataSource pool = database.pool(1); Connection connection = pool.getConnection()) {
			String table = Database.newTable();
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> TransactionLocks.of(connection, table, /* create= */ false));
			try (Statement statement = connection.createStatement()) {
				statement.execute("create table " + table + " (id int not null primary key)");
			}
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> TransactionLocks.of(connection, table, /* create= */ false))
				.withMessageContaining("0 rows instead of " + TransactionLocks.SLOTS);
			// An instance may have ended before it had filled the table.
			TransactionLocks.of(connection, table, /* create= */ true);
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "MARIADB", "MYSQL", "H2" })
	void missingRowIsNotABusyLock(Database database) throws Exception {
		try (HikariDataSource pool = database.pool(2); Connection connection = transaction(pool)) {
			long slot = Math.floorMod(HexFormat.fromHexDigitsToLong(NameCodec.id(KEY), 0, 16), TransactionLocks.SLOTS);
			for (String cleanup : List.of("truncate table %s", "delete from %s", "delete from %s where id=" + slot)) {
				String table = Database.newTable();
				TransactionLocks locks = TransactionLocks.of(connection, table,
						/* create= */ true);
				Database.execute(pool, cleanup.formatted(table));
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> locks.lock(connection, List.of(KEY), Duration.ZERO))
					.withMessageContainingAll(table, "row " + slot, "0 to 999");
				connection.rollback();
			}
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "MARIADB", "MYSQL" })
	@ExtendWith(OutputCaptureExtension.class)
	void busyLockNeitherEstablishesASnapshotNorCausesAWarning(Database database, CapturedOutput output)
			throws Exception {
		try (HikariDataSource pool = database.pool(3);
				Connection one = transaction(pool);
				Connection other = transaction(pool);
				Statement statement = other.createStatement()) {
			String stock = Database.newTable();
			Database.execute(pool, "create table " + stock + " (id int primary key)");
			TransactionLocks locks = locks(pool);
			locks.lock(one, List.of(KEY), Duration.ZERO);
			assertThat(locks.lock(other, List.of(KEY), Duration.ZERO)).isFalse();
			Database.execute(pool, "insert into " + stock + " values (1)");
			assertThat(statement.executeQuery("select id from " + stock).next()).isTrue();
			assertThat(output).doesNotContain("Lock wait timeout");
			one.rollback();
			other.rollback();
		}
	}

	/** Other engines ignore the lock of a row without an error. */
	@Test
	void rowsCanBeLockedWhateverTheDefaultEngineIs() throws Exception {
		try (HikariDataSource pool = Database.MARIADB.pool(2,
				(config) -> config.setConnectionInitSql("set default_storage_engine=MyISAM"));
				Connection one = transaction(pool);
				Connection other = transaction(pool)) {
			TransactionLocks locks = TransactionLocks.of(one, Database.newTable(),
					/* create= */ true);
			assertThat(locks.lock(one, List.of(KEY), Duration.ZERO)).isTrue();
			assertThat(locks.lock(other, List.of(KEY), Duration.ZERO)).isFalse();
			one.rollback();
			other.rollback();
		}
	}

	@Test
	void tableWhoseRowsCannotBeLockedIsRejected() throws Exception {
		try (HikariDataSource pool = Database.MARIADB.pool(2); Connection connection = pool.getConnection()) {
			String table = Database.newTable();
			TransactionLocks.of(connection, table, /* create= */ true);
			Database.execute(pool, "alter table " + table + " engine=MyISAM");
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> TransactionLocks.of(connection, table, /* create= */ true))
				.withMessageContaining("MyISAM")
				.withMessageEndingWith("alter table " + table + " engine=InnoDB");
			String qualified = connection.getCatalog() + '.' + table;
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> TransactionLocks.of(connection, qualified, /* create= */ false))
				.withMessageContaining("MyISAM");
		}
	}

	@Test
	void databaseWithoutTheStatementIsRejected() throws SQLException {
		Connection connection = mock(Connection.class, RETURNS_DEEP_STUBS);
		given(connection.getMetaData().getDatabaseProductName()).willReturn("PostgreSQL");
		given(connection.getMetaData().getDatabaseProductVersion()).willReturn("13.0.0");
		given(connection.prepareStatement(anyString()).executeQuery())
			.willThrow(new SQLException("unknown function: pg_try_advisory_xact_lock()", "42883"));
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> TransactionLocks.of(connection,
				TransactionLocks.DEFAULT_TABLE, /* create= */ false))
			.withMessageContaining("unknown function");
	}

	/** TiDB calls itself MySQL, and returns the row to everybody. */
	@Test
	void databaseThatIgnoresTheLockOfARowIsRejected() throws SQLException {
		Connection connection = mock(Connection.class, RETURNS_DEEP_STUBS);
		given(connection.getMetaData().getDatabaseProductName()).willReturn("MySQL");
		given(connection.getMetaData().getDatabaseProductVersion()).willReturn("8.0.11-TiDB-v8.5.6");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> TransactionLocks.of(connection,
				TransactionLocks.DEFAULT_TABLE, /* create= */ false))
			.withMessageContaining("TiDB");
	}

	@Test
	void standbyOfPostgreSqlIsNamedInsteadOfBeingBusy() throws Exception {
		try (HikariDataSource pool = Database.POSTGRESQL.pool(2); Connection connection = transaction(pool)) {
			TransactionLocks locks = locks(pool);
			String schema = Database.newTable();
			try (Statement statement = connection.createStatement()) {
				// Hides the function of the server until the rollback.
				statement.execute("create schema " + schema);
				statement.execute("create function " + schema
						+ ".pg_is_in_recovery() returns boolean language sql as 'select true'");
				statement.execute("set local search_path to " + schema + ", pg_catalog");
			}
			assertNamesThePrimary(locks, connection, "standby");
			connection.rollback();
			assertThat(locks.lock(connection, List.of(KEY), Duration.ZERO)).as("in the primary").isTrue();
			connection.rollback();
		}
	}

	/** The server lets administrators lock rows, and rejects other users. */
	@ParameterizedTest
	@EnumSource(names = { "MARIADB", "MYSQL" })
	void replicaOfMySqlGrantsNoLock(Database database) throws Exception {
		try (HikariDataSource pool = database.pool(2); Connection connection = transaction(pool)) {
			locks(pool);
			Database.execute(pool, "set global read_only=1");
			try {
				assertNamesThePrimary(locks(pool), connection, "replica");
			}
			finally {
				connection.rollback();
				Database.execute(pool, "set global read_only=0");
			}
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MARIADB", "MYSQL", "H2" })
	void readOnlyTransactionOnThePrimaryExcludesOthersOrIsNamed(Database database) throws Exception {
		try (HikariDataSource pool = database.pool(3);
				Connection reader = transaction(pool);
				Connection writer = transaction(pool);
				Statement statement = reader.createStatement()) {
			TransactionLocks locks = locks(pool);
			reader.setReadOnly(true);
			if (database == Database.MARIADB || database == Database.MYSQL) {
				statement.execute("start transaction read only");
				assertNamesThePrimary(locks, reader, "READ ONLY");
			}
			else {
				assertThat(locks.lock(reader, List.of(KEY), Duration.ZERO)).isTrue();
				assertThat(locks.lock(writer, List.of(KEY), Duration.ZERO)).isFalse();
			}
			reader.rollback();
			writer.rollback();
		}
	}

	private static void assertNamesThePrimary(TransactionLocks locks, Connection connection, String reason) {
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> locks.lock(connection, List.of(KEY), Duration.ZERO))
			.satisfies((ex) -> assertThat(TransactionLocks.exception(ex)).hasMessageContainingAll(reason, "primary",
					"readOnly = true"));
	}

	private static TransactionLocks locks(HikariDataSource pool) throws SQLException {
		try (Connection connection = pool.getConnection()) {
			return TransactionLocks.of(connection, TransactionLocks.DEFAULT_TABLE,
					/* create= */ true);
		}
	}

	private static Connection transaction(HikariDataSource pool) throws SQLException {
		Connection connection = pool.getConnection();
		connection.setAutoCommit(false);
		return connection;
	}

}
