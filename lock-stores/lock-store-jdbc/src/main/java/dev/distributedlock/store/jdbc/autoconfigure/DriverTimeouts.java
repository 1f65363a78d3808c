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
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.jdbc.DatabaseDriver;

/**
 * Translates the timeout of a login into the properties of a driver. They end the thread
 * of a login that gets no response, and let a driver try its next host. The login timeout
 * of {@code DriverManager} would apply to all drivers in the JVM.
 */
final class DriverTimeouts {

	/** A database that is waking up still accepts the TCP connection. */
	private static final String POSTGRESQL_CONNECT_SECONDS = "5";

	private static final Map<String, DatabaseDriver> PACKAGES = Map.of("org.postgresql.", DatabaseDriver.POSTGRESQL,
			"com.mysql.", DatabaseDriver.MYSQL);

	private DriverTimeouts() {
	}

	/** Returns the properties for the driver of a URL, except those that it contains. */
	static Properties forUrl(@Nullable String url, Duration timeout) {
		Properties properties = new Properties();
		properties.putAll(of(DatabaseDriver.fromJdbcUrl(url), timeout, String.valueOf(url)));
		return properties;
	}

	/**
	 * Sets the properties on a new data source of a driver.
	 * @param configured what the application is about to set on it
	 */
	static void applyTo(DataSource source, Duration timeout, Properties configured) {
		DatabaseDriver driver = PACKAGES.keySet()
			.stream()
			.filter(source.getClass().getName()::startsWith)
			.map(PACKAGES::get)
			.findAny()
			.orElse(null);
		// MySQL ignores the standard timeout, and PostgreSQL leaves a thread behind.
		if (driver == null) {
			setLoginTimeout(source, timeout);
			return;
		}
		BeanWrapper bean = new BeanWrapperImpl(source);
		Map<String, String> properties = of(driver, timeout, configured.toString());
		properties.keySet().removeIf((name) -> !bean.isWritableProperty(name));
		bean.setPropertyValues(properties);
	}

	private static void setLoginTimeout(DataSource source, Duration timeout) {
		try {
			source.setLoginTimeout((int) timeout.toSeconds());
		}
		catch (SQLException | UnsupportedOperationException ex) {
			// Not every data source supports this; the deadline of the store remains.
		}
	}

	private static Map<String, String> of(DatabaseDriver driver, Duration timeout, String configured) {
		String seconds = Long.toString(timeout.toSeconds());
		String millis = Long.toString(timeout.toMillis());
		Map<String, String> properties = new HashMap<>(switch (driver) {
			case POSTGRESQL -> Map.of("connectTimeout", POSTGRESQL_CONNECT_SECONDS, "socketTimeout", seconds,
					"sslResponseTimeout", millis);
			// Without its cache, this driver spends most of its time parsing statements.
			case MYSQL -> Map.of("connectTimeout", millis, "socketTimeout", millis, "cachePrepStmts", "true",
					"prepStmtCacheSqlLimit", "2048");
			case MARIADB -> Map.of("connectTimeout", millis, "socketTimeout", millis);
			case SQLSERVER -> Map.of("loginTimeout", seconds);
			case ORACLE -> Map.of("oracle.net.CONNECT_TIMEOUT", millis, "oracle.jdbc.ReadTimeout", millis);
			default -> Map.<String, String>of();
		});
		// Some drivers prefer these properties to those of the URL.
		properties.keySet().removeIf(configured::contains);
		return properties;
	}

}
