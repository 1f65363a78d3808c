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
package dev.distributedlock.testsupport;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The keys of a test in Redis. As a registered extension, asserts after each test that
 * nothing is left of them in the {@linkplain RedisServer#shared() shared server}.
 */
public final class RedisKeys implements AfterEachCallback {

	private static final Pattern PROBE = Pattern.compile(".*:\\{b\\d\\d}:probe:[0-9a-f-]+");

	private final String prefix;

	/** Creates a prefix that no other test uses. */
	public RedisKeys() {
		this("t" + UUID.randomUUID().toString().substring(0, 8));
	}

	/**
	 * Uses a given prefix.
	 * @param prefix the prefix of all keys and channels
	 */
	public RedisKeys(String prefix) {
		this.prefix = prefix;
	}

	/**
	 * Returns the prefix.
	 * @return the prefix of all keys and channels
	 */
	public String prefix() {
		return this.prefix;
	}

	/**
	 * Returns the keys.
	 * @param redis the server
	 * @return the keys that are there now, without those of probes that expire
	 */
	public List<String> on(RedisServer redis) {
		List<?> keys = (List<?>) redis.send("KEYS", this.prefix + ":*");
		assertThat(keys).isNotNull();
		return keys.stream().map(String::valueOf).filter((key) -> !isExpiringProbe(redis, key)).toList();
	}

	/**
	 * The store probes for shards in the background. A test can see these keys at any
	 * time, and a cut connection leaves them in place until they expire.
	 */
	private static boolean isExpiringProbe(RedisServer redis, String key) {
		return PROBE.matcher(key).matches() && !Long.valueOf(-1).equals(redis.send("PTTL", key));
	}

	/**
	 * Returns whether a key exists even if no lock is held: a counter, a gate, a roster,
	 * or the hash for the copies of a bucket.
	 * @param key the name
	 * @return whether it belongs to no lock
	 */
	public static boolean isPermanent(String key) {
		return key.matches(".*:(token|gate|gate:backup|gate:copy|copies|roster|roster:version)");
	}

	/**
	 * Waits until only the last tokens are left.
	 * @param redis the server
	 */
	public void assertNoneLeft(RedisServer redis) {
		soon("nothing is left in Redis")
			.untilAsserted(() -> assertThat(on(redis)).filteredOn((key) -> !isPermanent(key)).isEmpty());
	}

	/**
	 * Waits until no channel has a subscriber.
	 * @param redis the server
	 */
	public void assertNoSubscription(RedisServer redis) {
		soon("no subscription is left")
			.untilAsserted(() -> assertThat((List<?>) redis.send("PUBSUB", "CHANNELS", this.prefix + "*")).isEmpty());
	}

	private static ConditionFactory soon(String condition) {
		return Awaitility.await(condition).pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(20));
	}

	@Override
	public void afterEach(ExtensionContext context) {
		assertNoneLeft(RedisServer.shared());
		assertNoSubscription(RedisServer.shared());
	}

	/**
	 * Reads all keys.
	 * @param redis the server
	 * @return the type and the time to live of each key, without the prefix. Its value,
	 * fields or members have the same name, followed by a tab and their own
	 */
	public Map<String, String> readFrom(RedisServer redis) {
		Map<String, String> content = new TreeMap<>();
		for (String key : on(redis)) {
			String name = key.substring(this.prefix.length());
			String type = String.valueOf(redis.send("TYPE", key));
			content.put(name, type + " " + redis.send("PTTL", key));
			List<?> pairs = (List<?>) Objects.requireNonNull(switch (type) {
				case "string" -> List.of("", String.valueOf(redis.send("GET", key)));
				case "hash" -> redis.send("HGETALL", key);
				default -> redis.send("ZRANGE", key, "0", "-1", "WITHSCORES");
			});
			for (int i = 0; i < pairs.size(); i += 2) {
				content.put(name + "\t" + pairs.get(i), String.valueOf(pairs.get(i + 1)));
			}
		}
		return content;
	}

	/**
	 * Writes keys.
	 * @param redis the server
	 * @param content what {@link #readFrom} has returned
	 */
	public void writeTo(RedisServer redis, Map<String, String> content) {
		content.forEach((name, value) -> {
			String[] parts = name.split("\t", 2);
			if (parts.length == 2) {
				String key = this.prefix + parts[0];
				String[] typeAndTime = Objects.requireNonNull(content.get(parts[0])).split(" ", 2);
				switch (typeAndTime[0]) {
					case "string" -> redis.send("SET", key, value);
					case "hash" -> redis.send("HSET", key, parts[1], value);
					default -> redis.send("ZADD", key, value, parts[1]);
				}
				if (!typeAndTime[1].equals("-1")) {
					redis.send("PEXPIRE", key, typeAndTime[1]);
				}
			}
		});
	}

	/**
	 * Marks all locks with the prefix as written in the next format.
	 * @param server the server
	 */
	public void raiseFormats(RedisServer server) {
		on(server).stream().filter((name) -> name.contains("}:lock:")).forEach((name) -> server.send("EVAL", """
				if redis.call('TYPE', KEYS[1]).ok == 'hash' then
					return redis.call('HSET', KEYS[1], '', string.sub(redis.call('HGET', KEYS[1], ''), 1, -2) .. '2')
				end
				return redis.call('SETRANGE', KEYS[1], redis.call('STRLEN', KEYS[1]) - 1, '2')""", "1", name));
	}

}
