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

import java.time.Duration;

import javax.sql.DataSource;

import dev.distributedlock.testsupport.PgpoolServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * The store behind Pgpool-II, with a streaming replica.
 */
@Tag("proof")
class PgpoolIntegrationTests extends LaggingReplicaContract {

	private JdbcTemplate primary;

	private JdbcTemplate replica;

	@Override
	DataSource proxy() {
		PgpoolServer.SHARED.assumePresent();
		this.replica = new JdbcTemplate(new DriverManagerDataSource(PgpoolServer.SHARED.replicaUrl(), "postgres", ""));
		this.replica.execute("select pg_wal_replay_resume()");
		DataSource proxy = new DriverManagerDataSource(PgpoolServer.SHARED.url(), "postgres", "");
		this.primary = new JdbcTemplate(proxy);
		return proxy;
	}

	@Override
	void freezeReplica() {
		String position = this.primary.queryForObject("/*NO LOAD BALANCE*/ select pg_current_wal_lsn()::text",
				String.class);
		this.replica.execute("select pg_wal_replay_resume()");
		awaitOnReplica("select pg_last_wal_replay_lsn() >= '" + position + "'");
		this.replica.execute("select pg_wal_replay_pause()");
		awaitOnReplica("select pg_is_wal_replay_paused()");
	}

	private void awaitOnReplica(String condition) {
		Awaitility.await(condition)
			.atMost(Duration.ofMinutes(1))
			.pollInterval(Duration.ofMillis(10))
			.until(() -> this.replica.queryForObject(condition, Boolean.class));
	}

}
