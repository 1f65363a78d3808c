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
package dev.distributedlock.transaction;

import javax.sql.DataSource;

import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HeldConnections}.
 */
class HeldConnectionsTests {

	private final HeldConnections connections = new HeldConnections((source) -> 10);

	@Test
	void lazyConnectionCountsFromItsFirstStatement() {
		DataSource lazy = new LazyConnectionDataSourceProxy(new DriverManagerDataSource("jdbc:h2:mem:"));
		new TransactionTemplate(new JdbcTransactionManager(lazy)).executeWithoutResult((status) -> {
			assertThat(this.connections.ofCurrentThread()).isNull();
			assertThat(this.connections.ofCurrentThread()).as("asking fetches nothing").isNull();
			new JdbcTemplate(lazy).execute("select 1");
			assertThat(this.connections.ofCurrentThread()).isNotNull();
		});
	}

}
