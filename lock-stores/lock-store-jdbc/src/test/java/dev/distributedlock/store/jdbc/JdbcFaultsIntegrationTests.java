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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.testsupport.DatabaseServer;
import dev.distributedlock.testsupport.Platform;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("proof")
class JdbcFaultsIntegrationTests {

	private final String table = Database.newTable();

	private final List<AutoCloseable> opened = new ArrayList<>();

	private HikariDataSource pool(Database database, int connections) {
		HikariDataSource pool = database.pool(connections);
		this.opened.add(0, pool);
		return pool;
	}

	private JdbcLockStore store(DataSource pool, int workers) {
		JdbcLockStore store = new JdbcLockStore(pool,
				JdbcLockStoreOptions.builder().table(this.table).workers(workers).build());
		store.createTable();
		this.opened.add(0, store);
		return store;
	}

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable one : this.opened) {
			one.close();
		}
	}

	private void assertNothingHeld(HikariDataSource pool, JdbcLockStore store) {
		JdbcStoreView view = new JdbcStoreView(pool, this.table, store.table());
		Awaitility.await("nothing is left in the table")
			.atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(view.entries()).isEmpty());
	}

	@Test
	void waiterGetsItsLockAlthoughTheNotificationConnectionWasKilled() throws Exception {
		HikariDataSource pool = pool(Database.POSTGRESQL, 30);
		JdbcLockStore one = store(pool, 2);
		JdbcLockStore other = store(pool, 2);
		try (DefaultLockRegistry here = DefaultLockRegistry.builder(one).build();
				DefaultLockRegistry there = DefaultLockRegistry.builder(other).build()) {
			LockRequest request = LockRequest.of("messages", 1).waitTime(Duration.ofSeconds(20));
			LockLease held = here.acquire(request);
			CompletableFuture<LockLease> waiter = there.acquireAsync(request).toCompletableFuture();
			Awaitility.await("the waiter stands in the queue")
				.atMost(Duration.ofSeconds(10))
				.until(() -> there.waiting().size() == 1 && listeners(pool) > 0);
			Database.execute(pool, "select pg_terminate_backend(pid) from pg_stat_activity where query like 'listen%'");
			held.close();
			waiter.get(10, TimeUnit.SECONDS).close();
		}
	}

	@Test
	void waiterWhoseJoinIsLostInACrashJoinsAgain() throws Exception {
		DatabaseServer server = DatabaseServer.POSTGRESQL.another();
		this.opened.add(0, () -> server.signal("-QUIT"));
		DataSource source = new DriverManagerDataSource(server.url(), server.user(), "");
		JdbcTemplate jdbc = new JdbcTemplate(source);
		JdbcLockStore store = store(source, 2);
		LockKey key = LockKey.of("orders", 1);
		AcquireCommand waiter = new AcquireCommand(key, "waiter", "there", Duration.ofMinutes(5),
				/* waiting= */ true);
		// Otherwise, this process would write the log within 200 ms.
		String writer = jdbc.queryForObject("select pid from pg_stat_activity where backend_type='walwriter'",
				String.class);
		assertThat(Platform.signal("-STOP", Long.parseLong(writer))).isTrue();
		Acquired held = (Acquired) Database.await(store.acquire(new AcquireCommand(key, "holder", "here",
				Duration.ofMinutes(5), /* waiting= */ false)));
		Database.await(store.acquire(waiter));
		String version = "select version from " + this.table;
		Long lost = jdbc.queryForObject(version, Long.class);

		ProcessHandle.of(Long.parseLong(writer)).orElseThrow().destroyForcibly();
		Awaitility.await("the recovery without the join")
			.atMost(Duration.ofMinutes(1))
			.ignoreExceptions()
			.until(() -> jdbc.queryForObject("select owner='holder' and state is null from " + this.table,
					Boolean.class));

		assertThat(Database.await(store.renew(key, "holder", held.token(), Duration.ofMinutes(5)))).isTrue();
		assertThat(jdbc.queryForObject(version, Long.class)).isNotEqualTo(lost);
		assertThat(Database.await(store.acquire(waiter))).isInstanceOf(Denied.class);
		assertThat(Database.await(store.release(key, "holder"))).isTrue();
		LockHolder next = Database.await(store.holder(key)).orElseThrow();
		assertThat(next.instance()).isEqualTo("there");
		assertThat(next.token()).isGreaterThan(held.lastToken());
	}

	private static int listeners(HikariDataSource pool) throws SQLException {
		try (Connection connection = pool.getConnection();
				Statement statement = connection.createStatement();
				ResultSet row = statement
					.executeQuery("select count(*) from pg_stat_activity where query like 'listen%'")) {
			row.next();
			return row.getInt(1);
		}
	}

	@ParameterizedTest
	@MethodSource("dev.distributedlock.store.jdbc.Database#tested")
	void exhaustedApplicationPoolBlocksNeitherRenewalNorRelease(Database database) throws Exception {
		HikariDataSource pool = pool(database, 8);
		pool.setConnectionTimeout(1_000);
		JdbcLockStore store = store(pool, 1);
		DefaultLockRegistry locks = DefaultLockRegistry.builder(store).build();
		this.opened.add(0, locks);
		LockRequest request = LockRequest.of("pool", 1)
			.leaseTime(Duration.ofSeconds(10))
			.waitTime(Duration.ofSeconds(30));
		try (LockLease lease = locks.acquire(request)) {
			// Each of its threads has worked once.
			AtomicReference<Duration> left = new AtomicReference<>(lease.remaining());
			Awaitility.await("a renewal").atMost(Duration.ofSeconds(30)).until(() -> {
				Duration now = lease.remaining();
				return now.compareTo(left.getAndSet(now)) > 0;
			});
			locks.acquire(LockRequest.of("pool", 2)).close();
			List<Connection> taken = new ArrayList<>();
			try {
				takeAll(pool, taken);
				long start = System.nanoTime();
				Awaitility.await("more than a lease")
					.atMost(Duration.ofSeconds(40))
					.until(() -> System.nanoTime() - start > Duration.ofSeconds(14).toNanos());
				assertThat(lease.isValid()).isTrue();
				lease.close();
				locks.acquire(request).close();
			}
			finally {
				for (Connection connection : taken) {
					connection.close();
				}
			}
		}
		assertNothingHeld(pool, store);
	}

	private static void takeAll(HikariDataSource pool, List<Connection> taken) {
		try {
			while (true) {
				taken.add(pool.getConnection());
			}
		}
		catch (SQLException ex) {
			// That was the last one.
		}
	}

}
