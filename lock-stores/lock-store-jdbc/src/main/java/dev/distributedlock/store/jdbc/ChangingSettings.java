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

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

import javax.sql.DataSource;

import dev.distributedlock.internal.Internal;

/**
 * A data source whose address or credentials can change while the application runs.
 * {@link JdbcLockStore} replaces its connections when they do.
 *
 * @hidden
 */
@Internal
public interface ChangingSettings {

	/** The timeout for the first response from a database, which may have to wake up. */
	Duration WAKE_UP_TIMEOUT = Duration.ofSeconds(30);

	/**
	 * Returns the settings with which a connection would be opened now. Called about once
	 * a second, on any thread of the store.
	 * @return a value that is only compared with earlier ones, and never logged
	 */
	Object settings();

	/**
	 * Returns the address that the last call of {@link #settings} has found.
	 * @return the address, without credentials
	 */
	String address();

	/**
	 * Returns the pool whose settings these are. The store borrows a connection from it
	 * while the database has none left.
	 * @return the pool, if there is one that is large enough
	 */
	Optional<DataSource> pool();

	/**
	 * Returns how long the store keeps its connections while it is not used.
	 * @return the time, or empty if it always keeps them
	 */
	Optional<Duration> idleTimeout();

	/**
	 * Returns whether the application's pool is known to have no connection. Called about
	 * once a second while the store is not used.
	 * @return whether the store may sleep now
	 */
	boolean isPoolEmpty();

	/**
	 * Opens a connection with the settings that {@link #settings} has last found.
	 * @param timeout the driver's timeout for each response during the login, unless the
	 * application has set one
	 * @return the connection
	 * @throws SQLException if the login fails or times out
	 */
	Connection getConnection(Duration timeout) throws SQLException;

}
