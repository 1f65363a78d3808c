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
package dev.distributedlock.benchmarks.interfaces;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import dev.distributedlock.testsupport.RespClient;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Reads the locks on the servers through connections of its own, so that it does not
 * depend on what a library reports about itself.
 */
final class ServerLocks {

	/** An uncommitted insert holds the lock of its transaction ID. */
	private static final String INSERTS = "select transactionid::text from pg_locks where locktype = 'transactionid'";

	private static final String ADVISORY = "select classid || '/' || objid from pg_locks where locktype = 'advisory' and granted";

	private static final String JOBS = "select id from distributed_lock where owner is not null "
			+ "and held_until > extract(epoch from now()) * 1000000 "
			+ "union select name from shedlock where lock_until > timezone('utc', now())";

	private final Addresses addresses;

	ServerLocks(Addresses addresses) {
		this.addresses = addresses;
	}

	/** Returns the entries of the server among which the locks of an interface appear. */
	Set<String> read(Api api) {
		return switch (api) {
			case IN_TRANSACTION -> query(ADVISORY);
			case IDEMPOTENT -> query(INSERTS);
			case JOB -> query(JOBS);
			default -> redisKeys();
		};
	}

	private Set<String> query(String sql) {
		return toStrings(new JdbcTemplate(this.addresses.dataSource()).queryForList(sql, String.class));
	}

	private Set<String> redisKeys() {
		URI redis = URI.create(this.addresses.redis());
		try (RespClient client = new RespClient(redis.getHost(), redis.getPort())) {
			return toStrings((List<?>) Objects.requireNonNull(client.send("KEYS", "*")));
		}
	}

	private static Set<String> toStrings(List<?> values) {
		return values.stream().map(String::valueOf).collect(Collectors.toSet());
	}

}
