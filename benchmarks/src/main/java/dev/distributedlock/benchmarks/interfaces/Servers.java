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
package dev.distributedlock.benchmarks.interfaces;

import java.time.Duration;
import java.util.List;

import dev.distributedlock.benchmarks.harness.ProxyProcess;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.benchmarks.store.RedisUnderTest;
import dev.distributedlock.testsupport.DatabaseServer;
import org.jspecify.annotations.Nullable;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/**
 * The Redis and the PostgreSQL of a run, each behind a proxy if {@code -Drtt} is set.
 */
final class Servers implements AutoCloseable {

	/** The scripts that the library ships, so that the tables match its version. */
	private static final List<String> SCRIPTS = List.of("store/jdbc", "fencing/jdbc", "idempotency");

	private final RedisUnderTest redis;

	private final @Nullable ProxyProcess proxy;

	private final Addresses addresses;

	Servers() {
		// This server stops with the JVM.
		DatabaseServer database = DatabaseServer.POSTGRESQL.another();
		this.redis = RedisUnderTest.open();
		Duration roundTrip = Settings.duration("rtt", "0");
		this.proxy = roundTrip.isZero() ? null : new ProxyProcess(database.url(), roundTrip);
		this.addresses = new Addresses(this.redis.url(), (this.proxy != null) ? this.proxy.url() : database.url(),
				database.user());
		createTables(this.addresses.dataSource());
	}

	private static void createTables(DriverManagerDataSource source) {
		ResourceDatabasePopulator scripts = new ResourceDatabasePopulator();
		SCRIPTS.forEach((name) -> scripts
			.addScript(new ClassPathResource("dev/distributedlock/" + name + "/schema-postgresql.sql")));
		scripts.execute(source);
		JdbcTemplate jdbc = new JdbcTemplate(source);
		// As the library recommends at startup.
		jdbc.execute("alter role current_user set idle_in_transaction_session_timeout = '5min'");
		jdbc.execute("create table account (id bigint primary key, cents bigint not null)");
		jdbc.update("insert into account select generate_series(0, ?), 0", Work.ACCOUNTS - 1);
		jdbc.execute("create table payment (id varchar(200) primary key, request text not null, result text)");
		jdbc.execute("create table shedlock (name varchar(64) primary key, lock_until timestamp not null, "
				+ "locked_at timestamp not null, locked_by varchar(255) not null)");
	}

	Addresses addresses() {
		return this.addresses;
	}

	String describe() {
		return this.redis.describe() + ", PostgreSQL "
				+ new JdbcTemplate(this.addresses.dataSource()).queryForObject("show server_version", String.class);
	}

	@Override
	public void close() {
		if (this.proxy != null) {
			this.proxy.close();
		}
		this.redis.close();
	}

}
