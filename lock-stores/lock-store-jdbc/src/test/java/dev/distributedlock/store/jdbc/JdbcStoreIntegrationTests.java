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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreListener;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag("merge")
class JdbcStoreIntegrationTests {

	private static final LockKey KEY = LockKey.of("orders", 42);

	private static final LockKey SEATS = LockKey.of("seats");

	private final String table = Database.newTable();

	private final List<AutoCloseable> opened = new ArrayList<>();

	private JdbcLockStore store(HikariDataSource pool) {
		return store(pool, Duration.ofSeconds(15));
	}

	private JdbcLockStore store(HikariDataSource pool, Duration commandTimeout) {
		this.opened.add(0, pool);
		JdbcLockStore store = new JdbcLockStore(pool,
				JdbcLockStoreOptions.builder().table(this.table).commandTimeout(commandTimeout).build());
		this.opened.add(0, store);
		return store;
	}

	private JdbcLockStore storeWithTable(HikariDataSource pool) {
		JdbcLockStore store = store(pool);
		store.createTable();
		return store;
	}

	@AfterEach
	void close() throws Exception {
		for (AutoCloseable one : this.opened) {
			one.close();
		}
	}

	private static AcquireCommand command(String owner) {
		return command(KEY, owner);
	}

	private static AcquireCommand command(LockKey key, String owner) {
		return new AcquireCommand(key, owner, "instance", Duration.ofSeconds(60), false);
	}

	private static long acquire(LockStore store, String owner) {
		return ((Acquired) await(store.acquire(command(owner)))).token();
	}

	private static <T> T await(CompletionStage<T> stage) {
		return Database.await(stage);
	}

	private static long clock(HikariDataSource pool, JdbcDialect dialect) throws SQLException {
		try (Connection connection = pool.getConnection();
				Statement statement = connection.createStatement();
				ResultSet row = statement
					.executeQuery("select " + dialect.now() + ((dialect == JdbcDialect.ORACLE) ? " from dual" : ""))) {
			row.next();
			return row.getLong(1);
		}
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void tokensAndTimesAreThoseOfTheDatabaseWhateverTheTimeZone(Database database) throws Exception {
		HikariDataSource pool = database.pool(10);
		JdbcLockStore here = storeWithTable(pool);
		long before = clock(pool, JdbcDialect.valueOf(database.name()));
		long first = acquire(here, "one");
		assertThat(first).isBetween(before, clock(pool, JdbcDialect.valueOf(database.name())));
		await(here.release(KEY, "one"));
		TimeZone usual = TimeZone.getDefault();
		TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
		try {
			String statement = switch (database) {
				case MARIADB, MYSQL -> "set time_zone='+09:00'";
				case POSTGRESQL, H2 -> "set time zone 'Asia/Tokyo'";
				case ORACLE -> "alter session set time_zone='Asia/Tokyo'";
				// It has none.
				case SQLSERVER -> "select 1";
			};
			JdbcLockStore there = store(database.pool(10, (config) -> config.setConnectionInitSql(statement)));
			long second = acquire(there, "two");
			assertThat(second - first).isBetween(1L, Duration.ofMinutes(5).toNanos() / 1_000);
			LockHolder holder = await(here.holder(KEY)).orElseThrow();
			assertThat(holder.token()).isEqualTo(second);
			assertThat(holder.remaining()).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(60));
			await(there.release(KEY, "two"));
		}
		finally {
			TimeZone.setDefault(usual);
		}
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void tokensRiseAlthoughTheClockIsBehindThem(Database database) {
		HikariDataSource pool = database.pool(10);
		JdbcLockStore store = storeWithTable(pool);
		long first = acquire(store, "one");
		await(store.release(KEY, "one"));
		long future = first + Duration.ofHours(1).toNanos() / 1_000;
		Database.execute(pool, "update " + this.table + " set last_token=" + future);
		assertThat(acquire(store, "two")).isEqualTo(future + 1);
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void sharedLocksThatHaveEndedDoNotHideOthersFromAList(Database database) {
		JdbcLockStore store = storeWithTable(database.pool(10));
		for (int i = 0; i < 20; i++) {
			await(store.acquire(new AcquireCommand(LockKey.of("reports", i), "reader", "instance", Duration.ofMillis(1),
					/* waiting= */ false, 1, LockRequest.SHARED)));
		}
		acquire(store, "one");
		Awaitility.await("the end of the other leases")
			.atMost(Duration.ofSeconds(30))
			.untilAsserted(
					() -> assertThat(await(store.list(null, 1))).extracting(StoredLock::key).containsExactly(KEY));
		await(store.release(KEY, "one"));
	}

	@Test
	void rowOfALaterVersionDoesNotPreventTheRenewalOfOtherLocks() {
		HikariDataSource pool = Database.H2.pool(10);
		JdbcLockStore store = storeWithTable(pool);
		LockKey shared = LockKey.of("reports");
		Duration lease = Duration.ofSeconds(60);
		acquire(store, "one");
		await(store.acquire(
				new AcquireCommand(shared, "reader", "instance", lease, /* waiting= */ false, 1, LockRequest.SHARED)));
		Database.execute(pool, "update " + this.table + " set state='2' where id='" + NameCodec.id(shared) + "'");
		List<CompletionStage<Boolean>> renewed = store
			.renewAll(List.of(new RenewCommand(shared, "reader", LockStore.ANY_GRANT, lease),
					new RenewCommand(KEY, "one", LockStore.ANY_GRANT, lease)));
		assertThat(await(renewed.get(1))).isTrue();
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> await(renewed.get(0)))
			.withMessageContaining("another version");
	}

	@Test
	void rowOfALaterVersionDoesNotHideTheGrantsOfOtherLocks() {
		HikariDataSource pool = Database.H2.pool(10);
		JdbcLockStore store = storeWithTable(pool);
		Set<LockKey> granted = ConcurrentHashMap.newKeySet();
		store.subscribe(new StoreListener() {

			@Override
			public void granted(Grant grant) {
				granted.add(grant.key());
			}

		});
		LockKey unknown = LockKey.of("stock");
		// The poll reads one of them before that row, and one after it.
		List<LockKey> others = List.of(KEY, LockKey.of("reports"));
		for (LockKey key : List.of(unknown, others.get(0), others.get(1))) {
			for (String owner : List.of("holder of ", "waiter for ")) {
				await(store.acquire(new AcquireCommand(key, owner + key.value(), "instance", Duration.ofSeconds(60),
						/* waiting= */ true)));
			}
		}
		Database.execute(pool, "update " + this.table + " set state='2' where id='" + NameCodec.id(unknown) + "'");
		others.forEach((key) -> await(store.release(key, "holder of " + key.value())));
		Awaitility.await("both grants").untilAsserted(() -> assertThat(granted).containsAll(others));
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void rowsThatNobodyUsesAreDeletedAndTokensKeepRising(Database database) throws Exception {
		HikariDataSource pool = database.pool(10);
		JdbcLockStore store = storeWithTable(pool);
		long first = acquire(store, "one");
		LockKey held = LockKey.of("held");
		await(store.acquire(command(held, "holder")));
		try (Connection connection = pool.getConnection()) {
			assertThat(purges(store, connection, Duration.ofMillis(1))).as("held").isFalse();
			await(store.release(KEY, "one"));
			assertThat(purges(store, connection, Duration.ofHours(1))).as("used just now").isFalse();
			Database.execute(pool, "update " + this.table
					+ " set last_token=last_token-7200000000,first_token=1 where id='" + NameCodec.id(KEY) + "'");
			assertThat(purges(store, connection, Duration.ofHours(1))).isTrue();
			assertThat(store.table().read(connection, NameCodec.id(held))).isNotNull();
		}
		assertThat(acquire(store, "two")).isGreaterThan(first);
	}

	/** Deletes what is unused, and returns whether the row of the lock is gone. */
	private static boolean purges(JdbcLockStore store, Connection connection, Duration idle) throws SQLException {
		new BatchRows(store.table(), store.lockRows()).purge(connection, idle, LockTable.BEGIN,
				store.table().rangeEnd(connection, LockTable.BEGIN, 10));
		return store.table().read(connection, NameCodec.id(KEY)) == null;
	}

	@Test
	void rowOfReadersThatHaveCrashedIsDeleted() throws Exception {
		HikariDataSource pool = Database.H2.pool(10);
		JdbcLockStore store = storeWithTable(pool);
		for (String reader : List.of("one", "two")) {
			await(store.acquire(new AcquireCommand(KEY, reader, "instance", Duration.ofSeconds(60),
					/* waiting= */ false, 1, LockRequest.SHARED)));
		}
		try (Connection connection = pool.getConnection()) {
			Database.execute(pool, "update " + this.table + " set last_token=last_token-7200000000,held_until=0");
			assertThat(purges(store, connection, Duration.ofHours(1))).as("of an earlier version").isFalse();
			assertThat(await(store.renew(KEY, "one", LockStore.ANY_GRANT, Duration.ofSeconds(90)))).isTrue();
			assertThat(purges(store, connection, Duration.ofHours(1))).as("held for two hours").isFalse();
			Database.execute(pool, "update " + this.table + " set held_until=held_until-7200000000");
			assertThat(purges(store, connection, Duration.ofHours(1))).as("not renewed since").isTrue();
		}
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void missingTableIsReportedWithTheNextStep(Database database) {
		JdbcLockStore store = store(database.pool(10));
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> await(store.probe()))
			.withMessageContaining(this.table)
			.withMessageContaining("Next step: create the table")
			.satisfies((ex) -> assertThat(ex.isRetryable()).isFalse())
			.satisfies((ex) -> assertThat(SqlProblem.of(ex)).isEqualTo(SqlProblem.NO_TABLE));
		store.createTable();
		store.createTable();
		assertThat(await(store.probe())).containsKeys("database", "dialect", "table", "messages");
	}

	@Test
	void readOnlyDatabaseIsRetryable() {
		storeWithTable(Database.POSTGRESQL.pool(10));
		JdbcLockStore store = store(Database.POSTGRESQL.pool(10,
				(config) -> config.setConnectionInitSql("set default_transaction_read_only=on")));
		for (CompletionStage<?> command : List.of(store.probe(), store.acquire(command("one")))) {
			assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> await(command))
				.withMessageContaining("read-only")
				.satisfies((ex) -> assertThat(ex.isRetryable()).isTrue())
				.satisfies((ex) -> assertThat(SqlProblem.of(ex)).isEqualTo(SqlProblem.READ_ONLY));
		}
	}

	/** PostgreSQL only warns if the timeout ends its wait for a replica. */
	@Test
	void grantThatNoSynchronousReplicaHasConfirmedFails() {
		HikariDataSource operator = Database.POSTGRESQL.pool(10);
		storeWithTable(operator);
		JdbcLockStore store = store(
				Database.POSTGRESQL.pool(10, (config) -> config.setConnectionInitSql("set client_min_messages=error")),
				Duration.ofSeconds(1));
		// Skips the test on an external server, whose configuration must not change.
		Database.POSTGRESQL.server().signal("-CONT");
		Database.execute(operator, "alter system set synchronous_standby_names='absent'");
		try {
			Database.execute(operator, "select pg_reload_conf()");
			// Another lock each time, as a row stays locked if its attempt was not
			// cancelled in time.
			Awaitility.await("the new configuration")
				.atMost(Duration.ofSeconds(30))
				.untilAsserted(() -> assertThatExceptionOfType(LockStoreException.class)
					.isThrownBy(() -> await(store.acquire(command(LockKey.of("orders", System.nanoTime()), "one"))))
					.withMessageContaining("replica")
					.satisfies((ex) -> assertThat(ex.isRetryable()).isTrue()));
		}
		finally {
			Database.execute(operator, "alter system reset synchronous_standby_names");
			Database.execute(operator, "select pg_reload_conf()");
		}
		Awaitility.await("the old configuration")
			.atMost(Duration.ofSeconds(30))
			.ignoreExceptionsInstanceOf(LockStoreException.class)
			.until(() -> acquire(store, "one") > 0);
	}

	@Test
	void poolOfReadOnlyConnectionsIsStillUsedForWrites() {
		JdbcLockStore store = storeWithTable(Database.POSTGRESQL.pool(10, (config) -> config.setReadOnly(true)));
		assertThat(acquire(store, "one")).isPositive();
	}

	@Test
	void missingPrivilegesAreReportedWithTheNextStep() {
		HikariDataSource operator = Database.POSTGRESQL.pool(10);
		storeWithTable(operator);
		String visitor = "v" + this.table;
		Database.execute(operator, "create role " + visitor + " login");
		JdbcLockStore store = store(Database.POSTGRESQL.pool(10, (config) -> config.setUsername(visitor)));
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> await(store.probe()))
			.withMessageContaining("Next step: grant the user")
			.satisfies((ex) -> assertThat(ex.isRetryable()).isFalse());
	}

	/** The test has its own database, because other tests need these functions. */
	@Test
	void userWithRevokedFunctionsAcquiresLocksOnceSetConfigIsAllowed() {
		String name = "r" + this.table;
		try (HikariDataSource server = Database.POSTGRESQL.pool(1)) {
			Database.execute(server, "create database " + name);
			Database.execute(server, "create role " + name + " login");
		}
		String url = Database.POSTGRESQL.url().replaceFirst("(//[^/]+/)[^?]*", "$1" + name);
		HikariDataSource operator = Database.POSTGRESQL.pool(10, (config) -> config.setJdbcUrl(url));
		storeWithTable(operator);
		Database.execute(operator, "grant select, insert, update, delete on " + this.table + " to " + name);
		Database.execute(operator, "revoke execute on function set_config(text, text, boolean), "
				+ "pg_advisory_xact_lock(int, int) from public");
		JdbcLockStore store = store(Database.POSTGRESQL.pool(10, (config) -> {
			config.setJdbcUrl(url);
			config.setUsername(name);
		}));
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> acquire(store, "one"))
			.withMessageContaining("set_config");
		Database.execute(operator, "grant execute on function set_config(text, text, boolean) to " + name);
		long token = acquire(store, "one");
		assertThat(await(store.acquire(command("two")))).isInstanceOf(Denied.class);
		assertThat(await(store.renew(KEY, "one", token, Duration.ofMinutes(1)))).isTrue();
		assertThat(await(store.release(KEY, "one", token))).isTrue();
	}

	/** Like CockroachDB, which uses the PostgreSQL protocol. */
	@Test
	void databaseWithoutNotificationsNeedsTheOptionThatSaysSo() {
		HikariDataSource operator = Database.POSTGRESQL.pool(10);
		storeWithTable(operator);
		String schema = "s" + this.table;
		Database.execute(operator, "create schema " + schema);
		String function = schema + ".pg_notify(text, text) returns void language plpgsql";
		String failure = "raise 'unknown function: pg_notify()' using errcode = '42883'";
		Database.execute(operator, "create function " + function + " as $$ begin " + failure + "; end $$");
		HikariDataSource pool = Database.POSTGRESQL.pool(10,
				(config) -> config.setConnectionInitSql("set search_path to " + schema + ", pg_catalog, public"));
		JdbcLockStore store = store(pool);
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> await(store.probe()))
			.withMessageContaining("pg_notify");
		JdbcLockStore silent = new JdbcLockStore(pool,
				JdbcLockStoreOptions.builder().table(this.table).notifications(false).build());
		this.opened.add(0, silent);
		assertThat(await(silent.probe())).containsEntry("messages", "poll");
		assertThat(await(silent.revoke(KEY, acquire(silent, "one")))).isTrue();
	}

	/**
	 * Each of them sends its own attempts, which must share a worker and a write. The
	 * engine's part is tested in {@code OverloadTests}, in virtual time.
	 */
	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void thousandCallersThatWaitForASharedLockDelayNoOtherLock(Database database) throws SQLException {
		HikariDataSource pool = database.pool(10);
		this.opened.add(0, pool);
		PausingDataSource dataSource = new PausingDataSource(pool);
		JdbcLockStore store = new JdbcLockStore(dataSource,
				JdbcLockStoreOptions.builder()
					.table(this.table)
					.commandTimeout(Duration.ofMinutes(1))
					.purgeAfter(Duration.ZERO)
					.build());
		this.opened.add(0, store);
		store.createTable();
		await(store.acquire(seat("one")));
		await(store.acquire(seat("two")));
		long before = version(store, pool, SEATS);
		List<CompletionStage<AcquireResult>> attempts = new ArrayList<>();
		try {
			dataSource.pauseFirstStatementOf(() -> attempts.add(store.acquire(seat("waiter0"))));
			for (int i = 1; i < 1000; i++) {
				attempts.add(store.acquire(seat("waiter" + i)));
			}
			assertThat(await(store.release(KEY, "other", acquire(store, "other")))).isTrue();
		}
		finally {
			dataSource.resume();
		}
		assertThat(attempts).allMatch((attempt) -> await(attempt) instanceof Denied);
		assertThat(version(store, pool, SEATS) - before).as("writes: one for the first waiter, one for all others")
			.isEqualTo(2);
	}

	private static AcquireCommand seat(String owner) {
		return new AcquireCommand(SEATS, owner, "instance", Duration.ofHours(1),
				/* waiting= */ true, 1, 2);
	}

	private static long version(JdbcLockStore store, HikariDataSource pool, LockKey key) throws SQLException {
		try (Connection connection = pool.getConnection()) {
			return Objects.requireNonNull(store.table().read(connection, NameCodec.id(key))).row().version();
		}
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void instancesThatCreateTheTableAtTheSameTimeAllSucceed(Database database) {
		List<JdbcLockStore> stores = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			stores.add(store(database.pool(3)));
		}
		stores.parallelStream().forEach(JdbcLockStore::createTable);
		stores.forEach((store) -> assertThat(await(store.probe())).isNotEmpty());
	}

}
