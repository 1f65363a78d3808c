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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

import javax.sql.DataSource;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class GroupCommitTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private final AtomicLong now = new AtomicLong();

	@Test
	void attemptThatExpiredWhileTheConnectionWasOpenedDoesNotTakeTheLockFromTheNextOne() {
		DataSource database = new DriverManagerDataSource(Database.H2.url());
		String table = Database.newTable();
		Database.execute(database, SchemaScript.statement(JdbcDialect.H2, table));
		CountDownLatch connected = new CountDownLatch(1);
		DataSource slow = new DelegatingDataSource(database) {

			@Override
			public Connection getConnection() throws SQLException {
				Database.await(connected);
				return super.getConnection();
			}

		};
		try (Workers parts = new Workers(slow, 1, this.now::get)) {
			ConnectionWorkers workers = parts.workers;
			LockTable lockTable = new LockTable(JdbcDialect.H2, table, TIMEOUT);
			LockRows rows = new LockRows(lockTable, LockTable.NOWHERE);
			GroupCommit attempts = new GroupCommit(parts.queues, rows, new BatchRows(lockTable, rows), workers,
					new LockTableCheck(lockTable, table));
			CompletableFuture<AcquireResult> first = deadline().applyTo(() -> acquire(attempts, "first"));
			CompletableFuture<Boolean> other = deadline()
				.applyTo(() -> workers.call(Urgency.RELEASE, (connection) -> true).toCompletableFuture());
			this.now.addAndGet(TIMEOUT.plusSeconds(1).toNanos());
			CompletableFuture<AcquireResult> next = deadline().applyTo(() -> acquire(attempts, "next"));
			connected.countDown();
			assertThat(next.join()).isInstanceOf(Acquired.class);
			assertThat(other).as("any other call after its deadline").isCompletedExceptionally();
			assertThatExceptionOfType(CompletionException.class).isThrownBy(first::join)
				.havingCause()
				.isInstanceOfSatisfying(LockStoreException.class, (ex) -> assertThat(ex.isRetryable()).isTrue());
		}
	}

	private CommandDeadline deadline() {
		long end = this.now.get() + TIMEOUT.toNanos();
		return new CommandDeadline() {

			@Override
			public boolean hasPassed() {
				return GroupCommitTests.this.now.get() >= end;
			}

		};
	}

	private static CompletableFuture<AcquireResult> acquire(GroupCommit attempts, String owner) {
		AcquireCommand command = new AcquireCommand(LockKey.of("orders"), owner, "instance", Duration.ofMinutes(1),
				false);
		return attempts.submit(new Attempt(command, /* again= */ false)).toCompletableFuture();
	}

}
