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
package dev.distributedlock.store.cassandra;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;

/**
 * Sessions as an application has them, in a keyspace for locks.
 */
final class Sessions {

	static final String KEYSPACE = "locks";

	private Sessions() {
	}

	/**
	 * Opens a session in the keyspace of the tests, which it creates with a replica on
	 * each server.
	 */
	static CqlSession open(List<String> urls) {
		try (CqlSession session = connect(urls, null)) {
			session.execute("CREATE KEYSPACE IF NOT EXISTS " + KEYSPACE
					+ " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': " + urls.size() + "}");
		}
		return connect(urls, KEYSPACE);
	}

	static CqlSession connect(List<String> urls, String keyspace) {
		return CqlSession.builder()
			.addContactPoints(urls.stream().map(Sessions::address).toList())
			.withLocalDatacenter("datacenter1")
			.withKeyspace(keyspace)
			// Schema changes are slow on a loaded machine. A server that does not know
			// the table yet would reject locks, so a change waits until all of them
			// agree.
			.withConfigLoader(DriverConfigLoader.programmaticBuilder()
				.withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(60))
				.withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, Duration.ofSeconds(20))
				.withDuration(DefaultDriverOption.CONTROL_CONNECTION_AGREEMENT_TIMEOUT, Duration.ofSeconds(40))
				.withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, Duration.ofSeconds(20))
				.withDuration(DefaultDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT, Duration.ofSeconds(20))
				// By default each session takes four seconds to close.
				.withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
				.withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
				.build())
			.build();
	}

	private static InetSocketAddress address(String url) {
		int colon = url.lastIndexOf(':');
		return new InetSocketAddress(url.substring(0, colon), Integer.parseInt(url.substring(colon + 1)));
	}

}
