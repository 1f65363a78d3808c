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

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.BooleanSupplier;

import javax.sql.DataSource;

import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

class DataSourceTransactionsTests {

	private static final DataSource DATABASE = new DriverManagerDataSource("jdbc:h2:mem:");

	@Test
	void connectionWithAutoCommitOffIsNotYetInATransaction() {
		DataSource pool = withAutoCommit(() -> false);
		assertThat(isTransactional(pool, new DataSourceTransactionManager(pool))).isTrue();
		assertThat(isTransactional(pool, new DataSourceTransactionManager(DATABASE))).isFalse();
		assertThat(isTransactional(pool, new OtherManager())).isFalse();
	}

	private static boolean isTransactional(DataSource pool, PlatformTransactionManager manager) {
		DataSourceTransactions transactions = new DataSourceTransactions(pool);
		ConnectionCallback<Boolean> question = transactions::include;
		return Boolean.TRUE
			.equals(new TransactionTemplate(manager).execute((status) -> new JdbcTemplate(pool).execute(question)));
	}

	private static DataSource withAutoCommit(BooleanSupplier autoCommit) {
		return new DelegatingDataSource(DATABASE) {

			@Override
			public Connection getConnection() throws SQLException {
				Connection connection = super.getConnection();
				connection.setAutoCommit(autoCommit.getAsBoolean());
				return connection;
			}

		};
	}

	private static final class OtherManager extends AbstractPlatformTransactionManager {

		private static final long serialVersionUID = 1L;

		@Override
		protected Object doGetTransaction() {
			return this;
		}

		@Override
		protected void doBegin(Object transaction, TransactionDefinition definition) {
		}

		@Override
		protected void doCommit(DefaultTransactionStatus status) {
		}

		@Override
		protected void doRollback(DefaultTransactionStatus status) {
		}

	}

}
