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
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.testsupport.PgBouncerServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The store behind a pooler that passes the sessions of the store on to the application.
 */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class PgBouncerIntegrationTests {

	private static final String WARNING = "rejects advisory locks";

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private final String database = Database.newTable();

	private HikariDataSource operator;

	private HikariDataSource application;

	@BeforeEach
	void createDatabase() {
		PgBouncerServer.SHARED.assumePresent();
		this.operator = Database.POSTGRESQL.pool(1);
		Database.execute(this.operator, "create database " + this.database);
		Database.execute(this.operator,
				"alter database " + this.database + " set default_transaction_isolation = 'serializable'");
		String url = PgBouncerServer.SHARED.url().replace("/postgres", "/" + this.database);
		this.application = Database.POSTGRESQL.pool(20, (config) -> config.setJdbcUrl(url));
	}

	@AfterEach
	void dropDatabase() {
		if (this.operator != null) {
			this.application.close();
			Database.execute(this.operator, "drop database " + this.database + " with (force)");
			this.operator.close();
		}
	}

	@Test
	void applicationSessionsStayAsTheyAre() throws SQLException {
		try (JdbcLockStore one = new JdbcLockStore(this.application);
				JdbcLockStore other = new JdbcLockStore(this.application)) {
			one.createTable();
			new Bursts(/* faults= */ false, one, other).run(15);
			try (DefaultLockRegistry here = DefaultLockRegistry.builder(one).build();
					DefaultLockRegistry there = DefaultLockRegistry.builder(other).build()) {
				CompletableFuture
					.allOf(IntStream.range(0, 8)
						.mapToObj((thread) -> CompletableFuture.runAsync(() -> lock((thread % 2 == 0) ? here : there)))
						.toArray(CompletableFuture[]::new))
					.join();
				assertThat(sessions()).containsExactly("serializable, commits on, listening to nothing");
			}
		}
	}

	/** PgBouncer closes a connection that begins a transaction. */
	@Test
	void permitsWorkInStatementMode(CapturedOutput output) {
		String url = PgBouncerServer.SHARED.url().replace("/postgres", "/statements");
		String table = Database.newTable();
		JdbcLockStoreOptions options = JdbcLockStoreOptions.builder().table(table).build();
		try (HikariDataSource pool = Database.POSTGRESQL.pool(20, (config) -> config.setJdbcUrl(url));
				JdbcLockStore one = new JdbcLockStore(pool, options);
				JdbcLockStore other = new JdbcLockStore(pool, options);
				DefaultLockRegistry here = DefaultLockRegistry.builder(one).commandTimeout(PATIENCE).build();
				DefaultLockRegistry there = DefaultLockRegistry.builder(other).commandTimeout(PATIENCE).build()) {
			one.createTable();
			LockRequest permit = LockRequest.of("exports").permits(1000).waitTime(Duration.ZERO);
			Function<LockRegistry, CompletableFuture<?>> caller = (locks) -> CompletableFuture.runAsync(() -> {
				// Each instance warns once, after its first conflict.
				for (int i = 0; i < 50 || (i < 5000 && !output.getAll().contains(WARNING)); i++) {
					locks.acquire(permit).close();
				}
			}, (task) -> new Thread(task).start());
			try (LockLease lasting = here.acquire(permit).detach()) {
				assertThat(Stream.of(here, there, here, there).map(caller).toList())
					.allSatisfy((calls) -> assertThat(calls).succeedsWithin(Duration.ofMinutes(3)));
				lasting.ensureValid();
			}
			assertThat(output).contains(WARNING, "statement pooling");
		}
		finally {
			Database.execute(this.operator, "drop table if exists " + table);
		}
	}

	private static void lock(DefaultLockRegistry locks) {
		for (int i = 0; i < 50; i++) {
			locks.acquire(LockRequest.of("orders", i % 3).waitTime(Duration.ofSeconds(60))).close();
		}
	}

	/** Looks at all sessions at the same time, as each transaction keeps its own. */
	private Set<String> sessions() throws SQLException {
		Set<String> found = new TreeSet<>();
		look(5, found);
		return found;
	}

	private void look(int sessions, Set<String> found) throws SQLException {
		try (Connection connection = this.application.getConnection();
				Statement statement = connection.createStatement()) {
			connection.setAutoCommit(false);
			try (ResultSet row = statement.executeQuery("select current_setting('transaction_isolation') || "
					+ "', commits ' || current_setting('synchronous_commit') || "
					+ "', listening to ' || coalesce((select min(c) from pg_listening_channels() c), 'nothing')")) {
				row.next();
				found.add(row.getString(1));
			}
			if (sessions > 1) {
				look(sessions - 1, found);
			}
			connection.rollback();
		}
	}

}
