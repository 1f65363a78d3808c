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

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import com.alibaba.druid.pool.DruidDataSource;
import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The store on the connections of a Druid pool with its SQL firewall.
 */
@Tag("proof")
@ExtendWith(OutputCaptureExtension.class)
class SqlFirewallIntegrationTests {

	private static final String FALLBACK = "Locks use single statements from now on";

	@ParameterizedTest
	@CsvSource({ "POSTGRESQL, false", "MYSQL, false", "MARIADB, true" })
	void locksNeedFewConnectionsAndTheirRowsArePurged(Database database, boolean rejectsBatches, CapturedOutput output)
			throws SQLException {
		String table = Database.newTable();
		try (HikariDataSource operator = database.pool(1); DruidDataSource pool = new DruidDataSource()) {
			Database.execute(operator, SchemaScript.statement(JdbcDialect.of(database.name()), table));
			pool.setUrl(database.url());
			pool.setUsername(database.server().user());
			pool.setMaxActive(20);
			pool.setFilters("stat,wall");
			try (JdbcLockStore store = new JdbcLockStore(pool,
					JdbcLockStoreOptions.builder()
						.table(table)
						.purgeAfter(Duration.ofSeconds(1))
						.commandTimeout(Duration.ofSeconds(2))
						.build())) {
				new Bursts(/* faults= */ false, store).run(10);
				acquireSharedLock(store);
				waitForLock(store);
				Awaitility.await("the purge")
					.atMost(Duration.ofMinutes(1))
					.until(() -> new JdbcTemplate(operator).queryForList("select id from " + table).isEmpty());
			}
			assertThat(pool.getCreateCount()).isLessThan(30);
		}
		assertThat(output.getAll().split(FALLBACK, -1)).hasSize(rejectsBatches ? 2 : 1);
	}

	/** Reads its row from the primary, with a statement of its own. */
	private static void acquireSharedLock(JdbcLockStore store) {
		LockKey key = LockKey.of("catalog");
		AcquireCommand command = new AcquireCommand(key, "reader", "here", Duration.ofMinutes(1), false, 1,
				LockRequest.SHARED);
		assertThat(Database.await(store.acquire(command))).isInstanceOf(Acquired.class);
		assertThat(Database.await(store.release(key, "reader"))).isTrue();
	}

	private static void waitForLock(JdbcLockStore store) {
		LockKey key = LockKey.of("orders");
		for (String owner : List.of("first", "second", "third")) {
			Database.await(store.acquire(new AcquireCommand(key, owner, "here", Duration.ofMinutes(1), true)));
		}
		assertThat(Database.await(store.release(key, "third"))).isFalse();
		assertThat(Database.await(store.release(key, "first"))).isTrue();
		Database.await(store.release(key, "second"));
	}

}
