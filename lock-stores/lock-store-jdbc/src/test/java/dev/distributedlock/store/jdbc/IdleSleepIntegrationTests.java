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
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import javax.sql.DataSource;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.StoreListener;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link IdleSleep}, with a short idle timeout.
 */
@Tag("merge")
class IdleSleepIntegrationTests {

	private static final Duration PATIENCE = Duration.ofSeconds(20);

	private static final Duration IDLE = Duration.ofMillis(200);

	private static final LockRequest ORDER = LockRequest.of("orders", 42).waitTime(Duration.ZERO);

	private final String table = Database.newTable();

	private Source source;

	private JdbcTemplate jdbc;

	private JdbcLockStore store;

	private DefaultLockRegistry registry;

	private void start(Database database, Duration idleTimeout) {
		this.source = new Source(database, idleTimeout);
		this.jdbc = new JdbcTemplate(new Source(database, idleTimeout));
		this.store = new JdbcLockStore(this.source, JdbcLockStoreOptions.builder().table(this.table).build());
		this.registry = DefaultLockRegistry.builder(this.store).build();
		this.store.createTable();
	}

	@AfterEach
	void close() {
		if (this.registry != null) {
			this.registry.close();
			this.store.close();
			this.jdbc.execute("drop table " + this.table);
		}
	}

	private void awaitSleep() {
		Awaitility.await("no connection is open")
			.atMost(PATIENCE)
			.until(() -> this.store.sleepState().isAsleep() && !this.source.isConnected());
	}

	private long lock() {
		try (LockLease lease = this.registry.acquire(ORDER)) {
			return lease.token();
		}
	}

	private void ageRows() {
		assertThat(this.jdbc.update("update " + this.table + " set first_token = 1, last_token = 1, held_until = 0"))
			.isOne();
	}

	private List<?> rows() {
		return this.jdbc.queryForList("select id from " + this.table);
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void lockWaitsForAWakeUpThatExceedsTheCommandTimeout(Database database) {
		start(database, IDLE);
		awaitSleep();
		this.source.delay = Duration.ofSeconds(3);
		lock();
		awaitSleep();
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void tableIsPurgedBeforeEachSleepAndTokensRise(Database database) {
		start(database, IDLE);
		long token = lock();
		awaitSleep();
		ageRows();
		this.registry.findHolder(ORDER.key());
		awaitSleep();
		assertThat(rows()).isEmpty();
		assertThat(lock()).isGreaterThan(token);
	}

	@Test
	void minimumHoldTimesThatEndOneAfterAnotherDoNotKeepTheStoreAwake() {
		start(Database.POSTGRESQL, Duration.ofSeconds(2));
		for (int seconds = 1; seconds < 3 * PATIENCE.toSeconds(); seconds++) {
			this.registry.acquire(LockRequest.of("mail", seconds).holdAtLeast(Duration.ofSeconds(seconds))).close();
		}
		awaitSleep();
	}

	@Test
	void tableIsPurgedAfterTheStartupCheck() {
		start(Database.POSTGRESQL, Duration.ofHours(1));
		lock();
		ageRows();
		Database.await(this.store.probe());
		Awaitility.await().atMost(PATIENCE).until(this::rows, List::isEmpty);
	}

	@Test
	void refusedConnectionFailsTheLockWithTheReason() {
		start(Database.POSTGRESQL, IDLE);
		awaitSleep();
		this.source.setUrl(Database.POSTGRESQL.url(1));
		assertThat(this.store.sleepState().wake()).succeedsWithin(PATIENCE);
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(this::lock).withMessageContaining("refused");
		Awaitility.await().during(IDLE.multipliedBy(3)).until(() -> !this.store.sleepState().isAsleep());
		this.source.setUrl(Database.POSTGRESQL.url());
		awaitSleep();
	}

	@Test
	void holderWithAFixedLeaseIsNotifiedOfARevocationLongAfterAndRightAfterAWakeUp() {
		start(Database.POSTGRESQL, Duration.ofSeconds(3));
		revokeAfter(Duration.ofSeconds(5));
		awaitSleep();
		this.source.delay = Duration.ofMillis(500);
		revokeAfter(Duration.ZERO);
	}

	private void revokeAfter(Duration time) {
		LockLease lease = this.registry.acquire(ORDER.leaseTime(Duration.ofHours(1)).renew(false));
		Awaitility.await().during(time).atMost(PATIENCE).until(() -> !this.store.sleepState().isAsleep());
		Database.await(this.store.revoke(lease.key(), lease.token()));
		Awaitility.await("the holder is notified").atMost(PATIENCE).until(() -> !lease.isValid());
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void locksSucceedWhileTheStoreFallsAsleep(Database database) {
		start(database, Duration.ofMillis(8));
		this.store.subscribe(new StoreListener() {
		});
		Random random = new Random(Long.getLong("sleep.seed", 1));
		long last = 0;
		for (int round = Integer.getInteger("sleep.rounds", 10); round > 0; round--) {
			// Covers the purge, the suspension and the closing of connections.
			LockSupport.parkNanos(random.nextLong(Duration.ofMillis(random.nextBoolean() ? 130 : 450).toNanos()));
			assertThat(this.store.sleepState().wake()).succeedsWithin(PATIENCE);
			long token = lock();
			assertThat(token).isGreaterThan(last);
			last = token;
		}
		awaitSleep();
	}

	private static final class Source extends DriverManagerDataSource implements ChangingSettings {

		private final Set<Connection> opened = ConcurrentHashMap.newKeySet();

		private final Duration idleTimeout;

		private volatile Duration delay = Duration.ZERO;

		Source(Database database, Duration idleTimeout) {
			super(database.url(), database.server().user(), "");
			this.idleTimeout = idleTimeout;
		}

		@Override
		public Connection getConnection() throws SQLException {
			new CompletableFuture<Boolean>().completeOnTimeout(true, this.delay.toMillis(), TimeUnit.MILLISECONDS)
				.join();
			Connection connection = super.getConnection();
			this.opened.add(connection);
			return connection;
		}

		private boolean isConnected() throws SQLException {
			for (Connection connection : this.opened) {
				if (!connection.isClosed()) {
					return true;
				}
			}
			return false;
		}

		@Override
		public Object settings() {
			return "";
		}

		@Override
		public String address() {
			return "";
		}

		@Override
		public Optional<DataSource> pool() {
			return Optional.empty();
		}

		@Override
		public Optional<Duration> idleTimeout() {
			return Optional.of(this.idleTimeout);
		}

		@Override
		public boolean isPoolEmpty() {
			return true;
		}

		@Override
		public Connection getConnection(Duration timeout) throws SQLException {
			return getConnection();
		}

	}

}
