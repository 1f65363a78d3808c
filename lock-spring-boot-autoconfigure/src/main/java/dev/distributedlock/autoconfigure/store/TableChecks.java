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
import java.util.concurrent.TimeoutException;

import javax.sql.DataSource;

import dev.distributedlock.internal.Causes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.env.PropertyResolver;
import org.springframework.util.ReflectionUtils;

/**
 * Creates and checks tables in the application's database at startup, within the
 * {@link DatabaseWait}, and decides by {@code fail-fast} whether an unavailable database
 * fails startup. A check may be skipped, so the first use of a table must repeat it.
 */
public final class TableChecks {

	private static final Logger logger = LoggerFactory.getLogger(TableChecks.class);

	private static final String FAIL_FAST = "distributed-lock.jdbc.fail-fast";

	private final DatabaseWait wait;

	private final PropertyResolver properties;

	TableChecks(DatabaseWait wait, PropertyResolver properties) {
		this.wait = wait;
		this.properties = properties;
	}

	/**
	 * Runs a check whose database is required, unless {@code fail-fast} is disabled for
	 * JDBC, or else for the configured store.
	 * @param source the data source
	 * @param feature what needs the database
	 * @param check runs, on any thread, if the data source provides a connection
	 * @return what the data source has led to
	 * @throws StoreStartupException if a required database is unavailable
	 */
	public StartupDatabase require(DataSource source, String feature, Runnable check) {
		String store = this.properties.getProperty("distributed-lock.store", ConditionalOnLockStore.DEFAULT)
			.trim()
			.toLowerCase(Locale.ROOT);
		boolean ofStore = this.properties.getProperty("distributed-lock." + store + ".fail-fast", Boolean.class, true);
		return run(source, feature, this.properties.getProperty(FAIL_FAST, Boolean.class, ofStore), check);
	}

	/**
	 * Runs a check like {@link #require}, for a feature that otherwise starts without its
	 * database. That is required only if {@code fail-fast} is set for JDBC.
	 * @param source the data source
	 * @param feature what uses the database
	 * @param check runs, on any thread, if the data source provides a connection
	 * @return what the data source has led to
	 */
	public StartupDatabase attempt(DataSource source, String feature, Runnable check) {
		return run(source, feature, this.properties.getProperty(FAIL_FAST, Boolean.class, false), check);
	}

	private StartupDatabase run(DataSource source, String feature, boolean failFast, Runnable check) {
		Runnable work = () -> {
			connect(source);
			check.run();
		};
		this.wait.prepare(source, failFast);
		return this.wait.run(source, feature, failFast, work, (failure) -> {
			if (!lacksTenant(failure)) {
				return report(failure, feature, failFast);
			}
			// The starting thread may have one.
			return this.wait.runHere(feature, failFast, work, (again) -> report(again, feature, failFast));
		});
	}

	static void connect(DataSource source) {
		try (Connection connection = source.getConnection()) {
			if (Thread.currentThread().isInterrupted()) {
				throw new SQLException("The connection has arrived too late", "08001");
			}
			// A lazy connection chooses its target only now.
			connection.getMetaData();
		}
		catch (SQLException | RuntimeException ex) {
			throw new NoConnectionException(ex);
		}
	}

	private static StartupDatabase report(Throwable failure, String feature, boolean failFast) {
		if (lacksTenant(failure)) {
			logger.info("The data source has no default database ({}), so tables for {} are neither created nor "
					+ "checked at startup", failure.getMessage(), feature);
			return StartupDatabase.NONE;
		}
		if (!(failure instanceof NoConnectionException || failure instanceof TimeoutException)) {
			ReflectionUtils.rethrowRuntimeException(failure);
		}
		if (failFast) {
			throw new StoreStartupException(
					"The application's database, which is needed for " + feature + ", is unavailable: "
							+ failure.getMessage(),
					"Check the data source" + ((failure instanceof TimeoutException)
							? ", and that no other session locks the tables" : "")
							+ ". To start without the database, set '" + FAIL_FAST + "' to false.",
					failure);
		}
		logger.warn("The database is unavailable ({}), so tables for {} are checked when they are first used, and are "
				+ "not created before the next startup", failure.getMessage(), feature);
		return StartupDatabase.UNAVAILABLE;
	}

	private static boolean lacksTenant(Throwable failure) {
		return failure instanceof NoConnectionException && !isOfDatabase(failure);
	}

	/** Drivers set an SQLSTATE, and pools use a subclass for their timeouts. */
	private static boolean isOfDatabase(Throwable failure) {
		SQLException sql = Causes.find(failure, SQLException.class);
		return sql != null
				&& (sql.getSQLState() != null || sql.getCause() != null || sql.getClass() != SQLException.class);
	}

	/** Tells the failures of the data source from those of a check. */
	private static final class NoConnectionException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		NoConnectionException(Exception cause) {
			super(cause.getMessage(), cause);
		}

	}

}
