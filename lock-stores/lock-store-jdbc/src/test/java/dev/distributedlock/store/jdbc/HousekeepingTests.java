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
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

import dev.distributedlock.internal.concurrent.Timeline;
import org.awaitility.Awaitility;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("merge")
class HousekeepingTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private final Time time = new Time();

	/** The scan does not rest while it finds much to delete. */
	@ParameterizedTest
	@CsvSource({ "100,PT10M", "2,PT92S" })
	void rowsAreDeletedWhereverTheyAreInALargeTable(int nth, Duration within) throws SQLException {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:mem:housekeeping" + nth);
		try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
			statement.execute(SchemaScript.statement(JdbcDialect.H2, "locks"));
			// Every nth of them was last used in 1970.
			String usedAt = "case when mod(x," + nth + ")=0 then 1 else " + JdbcDialect.H2.now() + " end";
			statement.execute("insert into locks(id,lock_name,version,first_token,last_token,held_since,held_until)"
					+ " select lpad(x,64,'0'),'orders:'||x,1,1," + usedAt + ",0," + usedAt
					+ " from system_range(1,10000)");
			try (Workers parts = new Workers(database, 1, this.time)) {
				start(parts.workers);
				this.time.advance(within, parts.workers);
			}
			try (ResultSet left = statement.executeQuery("select count(*) from locks")) {
				left.next();
				assertThat(left.getInt(1)).isEqualTo(10_000 - 10_000 / nth);
			}
		}
	}

	/** Each pass over a small table ends with an empty range, which does not fail. */
	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void purgeThatKeepsFailingIsReportedOnce(CapturedOutput output) throws SQLException {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:mem:housekeeping");
		try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
			statement.execute(SchemaScript.statement(JdbcDialect.H2, "locks"));
			statement.execute("insert into locks(id,lock_name,version,first_token,last_token,held_since,held_until)"
					+ " values('1','orders',1,1,1,0,0)");
			statement.execute("create user shop password ''");
			statement.execute("grant select, insert, update on locks to shop");
			database.setUser("shop");
			try (Workers parts = new Workers(database, 1, this.time)) {
				start(parts.workers);
				this.time.advance(Duration.ofMinutes(30), parts.workers);
			}
		}
		assertThat(output).containsOnlyOnce("Rows of unused locks cannot be deleted");
	}

	private void start(ConnectionWorkers workers) {
		LockTable table = new LockTable(JdbcDialect.H2, "locks", TIMEOUT);
		BatchRows rows = new BatchRows(table, new LockRows(table, LockTable.NOWHERE));
		new Housekeeping(this.time, workers, table, rows, JdbcLockStoreOptions.defaults().purgeAfter()).start();
	}

	private static final class Time implements Timeline {

		private final ConcurrentNavigableMap<Long, Runnable> tasks = new ConcurrentSkipListMap<>();

		private volatile long now;

		@Override
		public long nanos() {
			return this.now;
		}

		@Override
		public Runnable after(long delayNanos, Runnable task) {
			long due = this.now + delayNanos;
			while (this.tasks.putIfAbsent(due, task) != null) {
				due++;
			}
			return NO_TASK;
		}

		private void advance(Duration duration, ConnectionWorkers workers) {
			long end = this.now + duration.toNanos();
			Map.Entry<Long, Runnable> next = this.tasks.firstEntry();
			while (next != null && next.getKey() <= end) {
				this.tasks.remove(next.getKey());
				this.now = next.getKey();
				next.getValue().run();
				// Runs after what the task has begun.
				workers.call(Urgency.ATTEMPT, (connection) -> true).toCompletableFuture().join();
				// A worker that is being replaced may still be running the purge.
				next = Awaitility.await("the next purge")
					.pollInterval(Duration.ofMillis(1))
					.until(this.tasks::firstEntry, Objects::nonNull);
			}
		}

	}

}
