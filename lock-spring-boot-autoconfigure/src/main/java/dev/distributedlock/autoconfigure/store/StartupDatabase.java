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
package dev.distributedlock.autoconfigure.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;

import javax.sql.DataSource;

import dev.distributedlock.internal.Causes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.env.PropertyResolver;

/**
 * What the application's data source leads to at startup, when tables are created and
 * checked.
 */
public enum StartupDatabase {

	/** A database that accepts connections. */
	AVAILABLE,

	/** A database that is unavailable, which the application tolerates. */
	UNAVAILABLE,

	/** No database, because a routing data source needs a tenant. */
	NONE;

	private static final Logger logger = LoggerFactory.getLogger(StartupDatabase.class);

	/**
	 * Connects to the database, and logs if that is not possible.
	 * @param source the data source
	 * @param feature what needs the database
	 * @param properties has {@code fail-fast} for JDBC, or else for the configured store
	 * @return the result
	 * @throws StoreStartupException if the database is unavailable, with
	 * {@code fail-fast}
	 */
	public static StartupDatabase probe(DataSource source, String feature, PropertyResolver properties) {
		try (Connection connection = source.getConnection()) {
			// A lazy connection chooses its target only now.
			connection.getMetaData();
			return AVAILABLE;
		}
		catch (SQLException | RuntimeException ex) {
			if (!isOfDatabase(ex)) {
				logger.info("The data source has no default database ({}), so tables for {} are neither created nor "
						+ "checked at startup", ex.getMessage(), feature);
				return NONE;
			}
			String store = properties.getProperty("distributed-lock.store", ConditionalOnLockStore.DEFAULT)
				.trim()
				.toLowerCase(Locale.ROOT);
			if (properties.getProperty("distributed-lock.jdbc.fail-fast", Boolean.class,
					properties.getProperty("distributed-lock." + store + ".fail-fast", Boolean.class, true))) {
				throw new StoreStartupException(
						"The application's database, which is needed for " + feature + ", is unavailable: "
								+ ex.getMessage(),
						"Check the data source. To start without the database, set 'distributed-lock.jdbc.fail-fast' to false.",
						ex);
			}
			logger.warn("The database is unavailable ({}), so tables for {} are not created before the next startup",
					ex.getMessage(), feature);
			return UNAVAILABLE;
		}
	}

	/** Drivers set an SQLSTATE, and pools use a subclass for their timeouts. */
	private static boolean isOfDatabase(Exception failure) {
		SQLException sql = Causes.find(failure, SQLException.class);
		return sql != null
				&& (sql.getSQLState() != null || sql.getCause() != null || sql.getClass() != SQLException.class);
	}

}
