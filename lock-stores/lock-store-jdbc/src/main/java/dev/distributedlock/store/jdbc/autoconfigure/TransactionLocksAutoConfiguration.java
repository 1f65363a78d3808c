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
package dev.distributedlock.store.jdbc.autoconfigure;

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.StartupChecksConfiguration;
import dev.distributedlock.autoconfigure.store.TableChecks;
import dev.distributedlock.interceptor.call.TransactionLocking;
import dev.distributedlock.store.jdbc.TransactionLocks;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Auto-configuration for locks that are bound to the application's transactions,
 * independent of the store for other locks. Created only if the application has such a
 * lock.
 */
@AutoConfiguration(afterName = { "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
		"org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration" })
@ConditionalOnClass({ DistributedLockProperties.class, TransactionLocks.class, JdbcTemplate.class,
		EmbeddedDatabaseConnection.class, DependsOnDatabaseInitialization.class })
@ConditionalOnBean(DataSource.class)
@EnableConfigurationProperties(JdbcLockStoreProperties.class)
@Import(StartupChecksConfiguration.class)
public final class TransactionLocksAutoConfiguration {

	@Bean("dev.distributedlock.transactionDatabase")
	@Lazy
	@DependsOnDatabaseInitialization
	TransactionDatabase distributedLockTransactionDatabase(ObjectProvider<DataSource> dataSources,
			ListableBeanFactory beans, JdbcLockStoreProperties properties, TableChecks checks) {
		return new TransactionDatabase(ApplicationDataSource.ofTransactions(dataSources, beans, properties), checks);
	}

	@Bean("dev.distributedlock.transactionLocking")
	@Lazy
	@ConditionalOnMissingBean(TransactionLocking.class)
	JdbcTransactionLocking distributedLockTransactionLocking(TransactionDatabase database,
			JdbcLockStoreProperties properties) {
		JdbcTransactionLocking locking = new JdbcTransactionLocking(database,
				properties.qualified(TransactionLocks.DEFAULT_TABLE));
		database.prepare(() -> locking.checkDefaultDatabase(properties.createsTables(database.dataSource())));
		return locking;
	}

}
