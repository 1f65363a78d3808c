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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import javax.sql.DataSource;

import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.leader.LeaderElection;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what an idle election costs the database.
 */
@Tag("proof")
class ElectionIntegrationTests {

	private static final int CANDIDATES = 20;

	private final Queue<String> statements = new ConcurrentLinkedQueue<>();

	private final List<LeaderElection> elections = new ArrayList<>();

	private final List<AutoCloseable> opened = new ArrayList<>();

	@AfterEach
	void close() throws Exception {
		this.elections.forEach(LeaderElection::close);
		for (AutoCloseable part : this.opened) {
			part.close();
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void candidatesOnlyReadARowThatNamesNoneOfThem(Database database) {
		String table = Database.newTable();
		DataSource source = new DriverManagerDataSource(database.url(), database.server().user(), "");
		Database.execute(source, SchemaScript.statement(JdbcDialect.of(database.name()), table));
		for (int i = 0; i < CANDIDATES; i++) {
			JdbcLockStore store = new JdbcLockStore(new ObservedDataSource(source, this.statements::add),
					JdbcLockStoreOptions.builder().table(table).purgeAfter(Duration.ZERO).notifications(false).build());
			DefaultLockRegistry registry = DefaultLockRegistry.builder(store).build();
			this.opened.addAll(List.of(registry, store));
			this.elections.add(new LeaderElection(registry, "feed"));
		}
		this.elections.forEach(LeaderElection::start);
		awaitStatements(6 * CANDIDATES);
		awaitStatements(2 * CANDIDATES);

		// The leader may renew its lease.
		assertThat(this.statements).filteredOn((sql) -> !sql.contains("select " + LockStatements.COLUMNS))
			.hasSizeLessThan(2);
		Map<String, Object> row = new JdbcTemplate(source).queryForMap("select owner, state from " + table);
		assertThat(row).containsEntry("state", null);

		this.elections.stream().filter(LeaderElection::isLeader).findAny().orElseThrow().close();
		Awaitility.await("the next leader").until(() -> this.elections.stream().anyMatch(LeaderElection::isLeader));
	}

	private void awaitStatements(int count) {
		this.statements.clear();
		Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> this.statements.size() >= count);
	}

}
