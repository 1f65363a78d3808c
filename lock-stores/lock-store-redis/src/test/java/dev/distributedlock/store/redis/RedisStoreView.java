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
package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.tck.StoreView;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RespClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Looks at the keys in Redis with raw commands.
 */
final class RedisStoreView implements StoreView {

	private final List<RedisServer> servers;

	private final String prefix;

	RedisStoreView(RedisServer server, String prefix) {
		this(List.of(server), prefix);
	}

	RedisStoreView(List<RedisServer> servers, String prefix) {
		this.servers = servers;
		this.prefix = prefix;
	}

	@Override
	public Optional<Duration> remaining(LockKey key) {
		long millis = -2;
		for (RedisServer server : this.servers) {
			millis = Math.max(millis, remaining(server, new RedisKeys(this.prefix).lock(key)));
		}
		if (millis == -1) {
			throw new AssertionError(key + " is in Redis without expiry");
		}
		return (millis == -2) ? Optional.empty() : Optional.of(Duration.ofMillis(millis));
	}

	@Override
	public Set<String> entries() {
		Set<String> names = all();
		names.removeIf(
				(name) -> name.matches(".*:\\{b[0-6][0-9]}:(token|gate|gate:backup|gate:copy|roster|roster:version)")
						|| isNotes(name) || isWithoutValidCopies(name));
		return names;
	}

	/** Such a hash stays, and keeps the copies of expired locks until a later grant. */
	private boolean isWithoutValidCopies(String name) {
		return name.matches(".*:\\{b[0-6][0-9]}:copies") && this.servers.stream()
			.filter((server) -> remaining(server, name) != -2)
			.allMatch((server) -> List.of().equals(server.send("EVAL", LockScript.COPIED.text(), "1", name, "", "1")));
	}

	/** They may remain for three seconds. */
	private boolean isNotes(String name) {
		if (!name.matches(".*:\\{b[0-6][0-9]}:asked:.*")) {
			return false;
		}
		assertThat(this.servers.stream().map((server) -> remaining(server, name))).as(name)
			.allMatch((millis) -> millis == -2 || millis >= 0 && millis <= 3000);
		return true;
	}

	private static long remaining(RedisServer server, String name) {
		try {
			return (Long) Objects.requireNonNull(server.send("PTTL", name));
		}
		catch (RespClient.RedisError ex) {
			assertThat(ex).as("of another node of the cluster").hasMessageStartingWith("MOVED");
			return -2;
		}
	}

	Set<String> all() {
		Set<String> names = new TreeSet<>();
		for (RedisServer server : this.servers) {
			names.addAll(new dev.distributedlock.testsupport.RedisKeys(this.prefix).on(server));
		}
		return names;
	}

}
