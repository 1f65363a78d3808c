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

import dev.distributedlock.autoconfigure.store.DatabaseWait;
import dev.distributedlock.autoconfigure.store.StartupDatabase;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.store.jdbc.JdbcLockStore;
import dev.distributedlock.store.jdbc.JdbcLockStoreOptions;

import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.core.env.Environment;

/**
 * Creates the table of a new store, and checks the store and its location. If startup
 * fails, the store is closed.
 */
final class JdbcStoreStartup {

	private static final String FEATURE = "locks";

	private final JdbcLockStore store;

	private final JdbcLockStoreOptions options;

	private final LockDataSource connections;

	private final JdbcLockStoreProperties properties;

	private final LocationCheck location;

	private final DatabaseWait wait;

	JdbcStoreStartup(JdbcLockStore store, JdbcLockStoreOptions options, LockDataSource connections,
			JdbcLockStoreProperties properties, DatabaseWait wait, Environment environment) {
		this.store = store;
		this.options = options;
		this.connections = connections;
		this.properties = properties;
		this.location = new LocationCheck(connections, options.table(), properties.failFast(), environment);
		this.wait = wait;
	}

	void run() {
		Duration budget = LockDataSource.FIRST_RESPONSE_TIMEOUT.plus(this.options.commandTimeout());
		DataSource application = this.connections.application();
		if (application != null) {
			this.wait.prepare(application, this.properties.failFast());
		}
		if (this.properties.failFast()) {
			this.wait.run(this.connections.source(), FEATURE, true, this::createTable, this::fail);
			probe(budget);
			this.wait.run(this.connections.source(), FEATURE, true, this.location::run, this::reportLocation);
			return;
		}
		// Even without fail-fast, the first call should find an open connection.
		this.wait.run(this.connections.source(), FEATURE, false, () -> {
			createTable();
			probe(budget);
			Throwable problem = StoreProbe.problem(this.store, budget);
			if (problem != null) {
				throw new IllegalStateException("the store is not available yet", problem);
			}
			this.location.run();
		}, this::reportLocation);
	}

	private void createTable() {
		StoreProbe.prepare(this.store, () -> {
			if (createsTable()) {
				this.store.createTable();
			}
		}, this.connections.description(), this.properties.failFast(), this::diagnose);
	}

	/** A server is not asked whether it is embedded, which would add a second wait. */
	private boolean createsTable() {
		DatabaseDriver driver = DatabaseDriver.fromJdbcUrl(this.connections.url());
		return (driver == DatabaseDriver.H2 || driver == DatabaseDriver.UNKNOWN)
				? this.properties.createsTables(this.connections.source())
				: this.properties.initializeSchema() == DatabaseInitializationMode.ALWAYS;
	}

	private void probe(Duration budget) {
		StoreProbe.check(this.store, this.connections.description(), this.properties.failFast(), budget,
				this::diagnose);
	}

	private StoreStartupException diagnose(String address, Throwable failure) {
		return JdbcDiagnosis.unavailable(this.connections, failure);
	}

	private StartupDatabase fail(Throwable failure) {
		this.store.close();
		throw (failure instanceof StoreStartupException known) ? known
				: JdbcDiagnosis.unavailable(this.connections, failure);
	}

	/** Only a mismatch fails startup, not a check that cannot run. */
	private StartupDatabase reportLocation(Throwable failure) {
		if (failure instanceof StoreStartupException) {
			return fail(failure);
		}
		this.location.skip(String.valueOf(failure.getMessage()));
		return StartupDatabase.UNAVAILABLE;
	}

}
