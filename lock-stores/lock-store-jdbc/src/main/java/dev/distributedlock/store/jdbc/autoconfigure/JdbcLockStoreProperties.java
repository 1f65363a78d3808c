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

import java.time.Duration;

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.settings.DatabaseSchema;
import dev.distributedlock.store.jdbc.JdbcLockStoreOptions;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.boot.sql.init.DatabaseInitializationMode;

/**
 * Configuration properties for the JDBC lock store. By default, locks are stored in the
 * database of the application's data source.
 *
 * @param failFast whether the application fails to start if the database cannot be used.
 * When disabled, it starts and reports the store as down, and locks work as soon as the
 * database is available. Startup waits up to 30 seconds for the database, or 5 seconds
 * when disabled. Also applies to the tables of fencing guards, idempotent methods and
 * transaction-scoped locks.
 * @param dataSource name of the DataSource bean, for an application that has several
 * @param url JDBC URL of a separate database for the store, or of the database of an
 * application that has no DataSource bean, for example because it uses R2DBC
 * @param username login username for that URL
 * @param password login password for that URL
 * @param connections source of the store's connections
 * @param schema database schema for all of the library's tables (in MySQL and MariaDB,
 * the database). Defaults to the connection's schema.
 * @param table name of the lock table. A schema in this name takes precedence.
 * @param initializeSchema whether the lock table is created at startup: never, in
 * embedded databases only, or always
 * @param dialect type of the database: postgresql, mysql, mariadb, h2, sqlserver or
 * oracle. Detected from the database if not set. SQL Server and Oracle are untested.
 * @param workers maximum number of batches that run at the same time, each on its own
 * connection
 * @param pollInterval usual interval between polls for new grants, in databases that
 * cannot send notifications between instances; shorter for the next waiter in a queue,
 * and up to 500 ms behind a holder that stays for seconds
 * @param notifications whether instances notify each other of grants through the
 * database, if it supports notifications (PostgreSQL)
 * @param purgeAfter time after which the row of an unused lock is deleted, zero for
 * never. The database clock must not be set back by that much.
 */
@ConfigurationProperties("distributed-lock.jdbc")
public record JdbcLockStoreProperties(@DefaultValue("true") boolean failFast, @Nullable String dataSource,
		@Nullable String url, @Nullable String username, @Nullable String password,
		@DefaultValue("own") Connections connections, @Nullable String schema,
		@DefaultValue(JdbcLockStoreOptions.DEFAULT_TABLE) String table,
		@DefaultValue("embedded") DatabaseInitializationMode initializeSchema, @Nullable String dialect,
		@DefaultValue("6") int workers, @DefaultValue("25ms") Duration pollInterval,
		@DefaultValue("true") boolean notifications, @DefaultValue("5m") Duration purgeAfter) {

	/**
	 * Returns whether tables are created at startup in a database.
	 * @param database the database
	 * @return {@code true} if tables are created
	 */
	public boolean createsTables(DataSource database) {
		return this.initializeSchema == DatabaseInitializationMode.ALWAYS
				|| (this.initializeSchema == DatabaseInitializationMode.EMBEDDED
						&& EmbeddedDatabaseConnection.isEmbedded(database));
	}

	/**
	 * Returns the name by which statements refer to a table.
	 * @param name the name of the table
	 * @return the name, with the configured schema
	 */
	public String qualified(String name) {
		return DatabaseSchema.qualify(this.schema, name);
	}

	/** Omits the URL and the credentials. */
	@Override
	public String toString() {
		return "JdbcLockStoreProperties[table=" + this.table + "]";
	}

	/** The source of the store's connections. */
	public enum Connections {

		/**
		 * The store opens its own connections in the same way as the application's pool,
		 * so that an exhausted pool cannot delay a release.
		 */
		OWN,

		/**
		 * The store borrows up to a third of the connections in the application's pool.
		 */
		APPLICATION

	}

}
