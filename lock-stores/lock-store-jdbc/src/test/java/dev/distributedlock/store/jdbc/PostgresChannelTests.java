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
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockKey;
import dev.distributedlock.Ticker;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Tag("merge")
class PostgresChannelTests {

	private final List<Workers> parts = new ArrayList<>();

	private final AtomicInteger opened = new AtomicInteger();

	private final AtomicInteger resumed = new AtomicInteger();

	private final Queue<LockKey> revoked = new ConcurrentLinkedQueue<>();

	private final AtomicBoolean starving = new AtomicBoolean();

	private final AtomicLong skipped = new AtomicLong();

	private PostgresChannel channel(DataSource connections) {
		Subscribers subscribers = new Subscribers(() -> 0);
		subscribers.add(counting(this.resumed));
		subscribers.add(new StoreListener() {

			@Override
			public void revoked(LockKey key, String owner) {
				PostgresChannelTests.this.revoked.add(key);
			}

		});
		DataSource counted = new DelegatingDataSource(connections) {

			@Override
			public Connection getConnection() throws SQLException {
				PostgresChannelTests.this.opened.incrementAndGet();
				return super.getConnection();
			}

		};
		Ticker ticker = () -> Ticker.system().nanos() + this.skipped.get();
		Workers parts = new Workers(counted, 1, ticker);
		this.parts.add(parts);
		return new PostgresChannel(parts.sessions, parts.opener, this.starving::get, parts.timer, subscribers, () -> {
			throw new OutOfMemoryError("planned by test");
		});
	}

	@AfterEach
	void close() {
		this.parts.forEach(Workers::close);
	}

	private static StoreListener counting(AtomicInteger calls) {
		return new StoreListener() {

			@Override
			public void resumed() {
				calls.incrementAndGet();
			}

		};
	}

	private static void awaitMoreThan(int least, AtomicInteger number) {
		Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> number.get() > least);
	}

	@Test
	void connectionIsLeftToLocksThatHaveNoneAndTakenAgainDespiteALackOfMemory() {
		try (HikariDataSource pool = Database.POSTGRESQL.pool(1); PostgresChannel channel = channel(pool)) {
			channel.open();
			awaitMoreThan(0, this.resumed);
			this.starving.set(true);
			Awaitility.await("the connection is back")
				.atMost(Duration.ofSeconds(60))
				.until(() -> !channel.isAlive() && pool.getHikariPoolMXBean().getActiveConnections() == 0);
			this.starving.set(false);
			awaitMoreThan(1, this.resumed);
		}
	}

	@Test
	void connectionIsReplacedWithoutLosingAMessage() {
		try (HikariDataSource pool = Database.POSTGRESQL.pool(4); PostgresChannel channel = channel(pool)) {
			channel.open();
			awaitMoreThan(0, this.resumed);
			List<LockKey> sent = new ArrayList<>();
			Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(1)).until(() -> {
				LockKey key = LockKey.of("orders", sent.size());
				sent.add(key);
				Database.execute(pool, "notify " + channel.name() + ", '" + GrantMessage.revoked(key, "me") + "'");
				this.skipped.addAndGet(SessionSource.LIFETIME.toNanos() / 10);
				return this.opened.get() > 5;
			});
			Awaitility.await()
				.atMost(Duration.ofSeconds(60))
				.untilAsserted(() -> assertThat(this.revoked).containsAll(sent));
			assertThat(this.resumed).as("no interruption").hasValue(1);
		}
	}

	@Test
	void overdueConnectionStillReplacesAnExpiredOne() {
		CountDownLatch overdue = new CountDownLatch(1);
		List<Connection> connections = new CopyOnWriteArrayList<>();
		DataSource slow = new DriverManagerDataSource(Database.POSTGRESQL.url(), Database.POSTGRESQL.server().user(),
				"") {

			@Override
			public Connection getConnection() throws SQLException {
				// The second login misses its deadline, and the later ones fail.
				if (PostgresChannelTests.this.opened.get() == 2) {
					Database.await(overdue);
				}
				else if (!connections.isEmpty()) {
					overdue.countDown();
					throw new SQLException("Connection refused (planned by test)", "08001");
				}
				connections.add(super.getConnection());
				return connections.get(connections.size() - 1);
			}

		};
		try (PostgresChannel channel = channel(slow)) {
			channel.open();
			awaitMoreThan(0, this.resumed);
			this.skipped.addAndGet(SessionSource.LIFETIME.toNanos());
			Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> connections.get(0).isClosed());
			assertThat(channel.isAlive()).isTrue();
			assertThat(this.resumed).as("no interruption").hasValue(1);
		}
	}

	/** Any role of the database can send it. */
	@Test
	void payloadThatIsNotAMessageIsIgnored() throws SQLException {
		LockKey key = LockKey.of("orders", 42);
		try (HikariDataSource pool = Database.POSTGRESQL.pool(2); PostgresChannel channel = channel(pool)) {
			channel.open();
			awaitMoreThan(0, this.resumed);
			try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
				for (String text : List.of("revoked", "revoked\n?\nme", "revoked\nYQ==", "granted\nYQ==\nme\none\ntwo",
						GrantMessage.revoked(key, "me"))) {
					statement.execute("notify " + PostgresChannel.REVOCATIONS + ", '" + text + "'");
				}
			}
			Awaitility.await("the message").atMost(Duration.ofSeconds(60)).until(() -> this.revoked.contains(key));
		}
		assertThat(this.revoked).containsExactly(key);
		assertThat(this.opened).hasValue(1);
	}

	/** As in an application server whose driver has another class loader. */
	@Test
	void dataSourceWithoutASuitableConnectionIsRetriedWithBackoff() {
		try (PostgresChannel channel = channel(new DriverManagerDataSource("jdbc:h2:mem:channel"))) {
			long start = Ticker.system().nanos();
			channel.open();
			awaitMoreThan(3, this.opened);
			assertThat(Duration.ofNanos(Ticker.system().nanos() - start)).isGreaterThan(Duration.ofSeconds(1));
		}
	}

	@Test
	void channelListensOnceThreadsCanBeStartedAgain() {
		JdbcLockStoreOptions options = JdbcLockStoreOptions.builder().dialect("postgresql").build();
		AtomicInteger starts = new AtomicInteger();
		ThreadFactory threads = (task) -> {
			if (starts.incrementAndGet() < 3) {
				throw new OutOfMemoryError("unable to create native thread (planned by test)");
			}
			return new Thread(task);
		};
		TimerThread timer = new TimerThread("distributed-lock-jdbc-timer");
		try (HikariDataSource pool = Database.POSTGRESQL.pool(2);
				JdbcLockStore store = new JdbcLockStore(pool, options, timer, timer::close, threads)) {
			store.subscribe(counting(this.resumed));
			awaitMoreThan(0, this.resumed);
		}
	}

	/** The engine then subscribes again, and must receive each message once. */
	@Test
	void subscriptionThatFailsForLackOfThreadsLeavesNoListener() {
		// Without a purge, the timer has no thread yet.
		JdbcLockStoreOptions options = JdbcLockStoreOptions.builder()
			.dialect("postgresql")
			.purgeAfter(Duration.ZERO)
			.build();
		AtomicInteger left = new AtomicInteger();
		try (HikariDataSource pool = Database.POSTGRESQL.pool(2);
				JdbcLockStore store = new JdbcLockStore(pool, options)) {
			FutureTask<Subscription> first = new FutureTask<>(() -> store.subscribe(counting(left)));
			new Thread(first) {

				@Override
				public ClassLoader getContextClassLoader() {
					throw new OutOfMemoryError("unable to create native thread (planned by test)");
				}

			}.start();
			assertThatThrownBy(first::get).hasCauseInstanceOf(OutOfMemoryError.class);
			store.subscribe(counting(this.resumed));
			awaitMoreThan(0, this.resumed);
		}
		assertThat(left).hasValue(0);
	}

}
