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
package dev.distributedlock.idempotency;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.settings.DatabaseSchema;
import dev.distributedlock.autoconfigure.store.StartupDatabase;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.autoconfigure.store.TableCreation;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.jdbc.UniqueKey;
import dev.distributedlock.store.jdbc.ServerChecks;
import dev.distributedlock.store.jdbc.autoconfigure.JdbcLockStoreProperties;
import dev.distributedlock.store.jdbc.autoconfigure.TransactionDatabase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.boot.jdbc.init.PlatformPlaceholderDatabaseDriverResolver;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/**
 * Creates and checks the default table at startup.
 */
final class ResultTableSetup {

	private static final Logger logger = LoggerFactory.getLogger(ResultTableSetup.class);

	private final ResultTable results;

	private final TransactionDatabase database;

	private final JdbcLockStoreProperties properties;

	ResultTableSetup(ResultTable results, TransactionDatabase database, JdbcLockStoreProperties properties) {
		this.results = results;
		this.database = database;
		this.properties = properties;
	}

	/**
	 * Prepares the table.
	 * @return {@code false} if only tenants have one
	 */
	boolean prepare(Tenants tenants) {
		try {
			this.database.prepare(this::createAndCheck);
			return this.database.atStartup() != StartupDatabase.NONE;
		}
		catch (StoreStartupException ex) {
			if (!ServerChecks.lacksTable(ex) || this.results.name().contains(".") || !tenants.haveOwnTables()) {
				throw ex;
			}
			logger.info("The default schema has no table '{}', so each tenant's table is checked when it is used",
					this.results.name());
			return false;
		}
	}

	private void createAndCheck() {
		DataSource dataSource = this.database.dataSource();
		if (this.properties.createsTables(dataSource)) {
			String script = new PlatformPlaceholderDatabaseDriverResolver()
				.withDriverPlatform(DatabaseDriver.MARIADB, "mysql")
				.withDriverPlatform(DatabaseDriver.H2, "postgresql")
				.resolveAll(dataSource, "schema-@@platform@@.sql")
				.get(0);
			ResourceDatabasePopulator table = new ResourceDatabasePopulator(DatabaseSchema
				.rename(new ClassPathResource(script, getClass()), ResultTable.NAME, this.results.name()));
			// If this fails, either the table already exists or reading it will fail as
			// well.
			table.setContinueOnError(true);
			TableCreation.ifMissing(dataSource, this.results.name(), () -> table.execute(dataSource));
		}
		try (Connection connection = dataSource.getConnection()) {
			boolean before = connection.getAutoCommit();
			// The checks tolerate some failures, which would abort a transaction.
			connection.setAutoCommit(true);
			try {
				this.database.check(connection, this.results.name(), this.results::checkLocking);
				this.results.checkAccess(connection);
			}
			finally {
				connection.setAutoCommit(before);
			}
		}
		catch (SQLException ex) {
			if (UniqueKey.UNFIT_TABLE.equals(ex.getSQLState())) {
				throw new StoreStartupException("@Idempotent cannot recognize repeated calls. " + ex.getMessage(),
						"Repair the table; see " + UniqueKey.GUIDE, ex);
			}
			throw new StoreStartupException(
					"The results of idempotent calls cannot be stored in the application's database: "
							+ ex.getMessage(),
					"Create the table '" + this.results.name() + "' as shown in " + Guides.URL
							+ "guides/idempotency.md#2-create-the-table, or set "
							+ "'distributed-lock.jdbc.initialize-schema' to 'always'. "
							+ "If you have its predecessor 'idempotent_answer', rename that instead, and its column "
							+ "'answer' to 'result': with an empty table, retries run again. "
							+ "If each tenant has a schema, create it in each of them and in the "
							+ "default one, and name no schema. "
							+ "Otherwise, if the table has another schema or name, set '" + DatabaseSchema.PROPERTY
							+ "' or '" + IdempotencyProperties.TABLE + "'. Its columns must match those in the script. "
							+ "The user needs select, insert, update and delete on it.",
					ex);
		}
	}

}
