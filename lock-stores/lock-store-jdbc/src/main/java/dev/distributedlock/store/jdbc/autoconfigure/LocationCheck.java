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

import java.sql.SQLException;
import java.util.List;

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.settings.DatabaseSchema;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.store.jdbc.LocationProbe;
import dev.distributedlock.store.jdbc.LocationProbe.Location;
import dev.distributedlock.store.jdbc.LocationProbe.Outcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.util.StringUtils;

/**
 * Checks at startup that locks are stored with the application's data. The store copies
 * the settings of the application's data source, and cannot know all of them.
 */
final class LocationCheck {

	private static final Logger logger = LoggerFactory.getLogger(LocationCheck.class);

	/**
	 * If one of these properties is set, the data is in a schema that the connections do
	 * not know about.
	 */
	private static final List<String> SCHEMA_PROPERTIES = List.of("spring.jpa.properties.hibernate.default_schema",
			"spring.flyway.default-schema", "spring.flyway.schemas", "spring.flyway.schemas[0]",
			"spring.liquibase.default-schema");

	private final LockDataSource connections;

	private final String table;

	private final boolean failFast;

	private final Environment environment;

	/**
	 * Creates an instance.
	 * @param connections the store's connections
	 * @param table the lock table
	 * @param failFast whether a mismatch fails startup; otherwise it is logged
	 * @param environment provides the Hibernate and migration tool settings
	 */
	LocationCheck(LockDataSource connections, String table, boolean failFast, Environment environment) {
		this.connections = connections;
		this.table = table;
		this.failFast = failFast;
		this.environment = environment;
	}

	/**
	 * Runs the check. The current thread must have no tenant, like those of the store.
	 * @throws StoreStartupException if the locks are elsewhere
	 */
	void run() {
		warnIfEmbedded();
		DataSource application = this.connections.application();
		if (application == null) {
			return;
		}
		// Without a pool, each connection is expensive, and leads to the same place.
		boolean mayAlternate = !(application instanceof AbstractDriverBasedDataSource);
		LocationProbe probe;
		try {
			probe = LocationProbe.run(this.connections.source(), application, mayAlternate, this.table);
		}
		catch (SQLException | RuntimeException ex) {
			skip(ex.toString());
			return;
		}
		if (probe.outcome() == Outcome.SAME) {
			warnOfOtherSchema(probe.locks());
		}
		else if (probe.outcome() == Outcome.REPLICA) {
			skip("the application's data source leads to a replica, " + describe(probe.application()));
		}
		else if (probe.outcome() == Outcome.OTHER_SERVER) {
			logger.warn("A row that the lock store has written to {} is not visible through the application's data "
					+ "source at the same address. Unless that is a lagging replica, the address leads to several "
					+ "servers, and locks do not exclude each other. Next step: set 'distributed-lock.jdbc.url' to the "
					+ "address of the primary", describe(probe.locks()));
		}
		else if (probe.outcome() == Outcome.ALTERNATING) {
			report(JdbcDiagnosis.alternating(describe(probe.locks()), describe(probe.application())));
		}
		else {
			report(JdbcDiagnosis.elsewhere(this.table, describe(probe.locks()), describe(probe.application())));
		}
	}

	/** Logs that the check cannot run. */
	void skip(String reason) {
		if (this.connections.application() != null) {
			logger.info("Could not verify that locks are stored in the application's database: {}", reason);
		}
	}

	private void report(StoreStartupException mismatch) {
		if (this.failFast) {
			throw mismatch;
		}
		logger.warn("{} {}", mismatch.getMessage(), mismatch.action());
	}

	/** Spring Boot falls back to such a database if no URL is configured. */
	private void warnIfEmbedded() {
		String url = this.connections.url();
		if (url != null && url.matches("(?i)jdbc:h2:(?!tcp:|ssl:|.*AUTO_SERVER=TRUE).*")) {
			logger.warn("Locks are stored in the embedded database {}, so they do not exclude other instances. "
					+ "Outside of tests, set 'spring.datasource.url' or 'distributed-lock.jdbc.url' to a database server",
					this.connections.description());
		}
	}

	private void warnOfOtherSchema(Location locks) {
		if (this.table.contains(".")) {
			return;
		}
		String actual = (locks.schema() != null) ? locks.schema() : locks.catalog();
		for (String property : SCHEMA_PROPERTIES) {
			String schema = this.environment.getProperty(property, "").replaceAll(",.*|[\"`]", "").strip();
			if (StringUtils.hasText(schema)) {
				if (!schema.equalsIgnoreCase(actual)) {
					logger.warn(
							"'{}' is '{}', but locks are stored in the schema '{}', which other environments in this "
									+ "database may share. Next step: set '{}' to the schema that is meant for locks",
							property, schema, actual, DatabaseSchema.PROPERTY);
				}
				return;
			}
		}
	}

	private static String describe(Location location) {
		return LockDataSource.withoutSecrets(String.valueOf(location.url())) + " (database '" + location.catalog() + "'"
				+ ((location.schema() != null) ? ", schema '" + location.schema() + "')" : ")");
	}

}
