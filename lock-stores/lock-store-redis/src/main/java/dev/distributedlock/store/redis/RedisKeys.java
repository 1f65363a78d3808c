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

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.Padding;
import dev.distributedlock.internal.UniqueIds;
import org.jspecify.annotations.Nullable;

/**
 * The names of all keys and channels in Redis. They are part of the wire format:
 * instances that compute them differently do not exclude each other.
 */
final class RedisKeys {

	static final int BUCKETS = 64;

	private static final int RECENT = 128;

	/**
	 * Lets a release use the names of its attempt. Races are harmless, because the
	 * entries are immutable.
	 */
	private final @Nullable Recent[] recent = new Recent[RECENT];

	private final String prefix;

	/** The name prefixes of each bucket, precomputed because every lock needs them. */
	private final String[][] names = new String[BUCKETS][];

	/**
	 * Creates names.
	 * @param prefix the prefix of all names
	 */
	RedisKeys(String prefix) {
		Objects.requireNonNull(prefix, "'keyPrefix' must not be null");
		if (prefix.isBlank() || prefix.chars().anyMatch((c) -> c == '{' || c == '}' || Character.isISOControl(c))) {
			// a brace would move the hash tag, and the lock could end up on a different
			// node than its counter
			throw new IllegalArgumentException(
					"'keyPrefix' must not be blank or contain braces or control characters but was '" + prefix + "'");
		}
		Padding.reject("keyPrefix", prefix);
		this.prefix = prefix;
		for (int i = 0; i < BUCKETS; i++) {
			String bucket = bucket(i);
			this.names[i] = new String[] { bucket + ":lock:", bucket + ":token", bucket + ":queue:", bucket + ":asked:",
					bucket + ":copies" };
		}
	}

	/** Returns the keys of a lock, in the order in which scripts expect them. */
	@SuppressWarnings("ReferenceEquality")
	List<String> all(LockKey key) {
		int slot = key.hashCode() & (RECENT - 1);
		Recent known = this.recent[slot];
		if (known != null && known.key == key) {
			return known.names;
		}
		String[] begin = this.names[bucket(key)];
		String end = key.value();
		List<String> all = List.of(begin[0].concat(end), begin[1], begin[2].concat(end), begin[3].concat(end));
		this.recent[slot] = new Recent(key, all);
		return all;
	}

	String lock(LockKey key) {
		return this.names[bucket(key)][0].concat(key.value());
	}

	/**
	 * Returns the glob pattern for lock names.
	 * @param within only locks whose key extends this one, {@code null} for all
	 */
	String locks(@Nullable LockKey within) {
		return literal(this.prefix) + ":{b??}:lock:" + ((within != null) ? literal(within.value() + ':') : "") + '*';
	}

	private static String literal(String text) {
		return text.replaceAll("[*?\\[\\]\\\\]", "\\\\$0");
	}

	/** Returns the key of the lock that has the given Redis name. */
	LockKey key(String lock) {
		return LockKey.parse(lock.substring(bucket(0).length() + ":lock:".length()));
	}

	String token(LockKey key) {
		return all(key).get(1);
	}

	String queue(LockKey key) {
		return all(key).get(2);
	}

	String asked(LockKey key) {
		return all(key).get(3);
	}

	boolean isLock(String name) {
		return name.startsWith(":lock:", bucketLength());
	}

	boolean isGate(String name) {
		return name.length() == bucketLength() + ":gate".length() && name.endsWith(":gate");
	}

	private int bucketLength() {
		return this.prefix.length() + ":{b00}".length();
	}

	String counter(int bucket) {
		return this.names[bucket][1];
	}

	/** Returns the hash with the copies of the locks in a bucket. */
	String copies(int bucket) {
		return this.names[bucket][4];
	}

	static String copyOfGate(String gate) {
		return gate + ":copy";
	}

	/** Returns the keys of a lock that only a probe acquires. */
	List<String> probe() {
		String lock = bucket(0) + ":probe";
		return List.of(lock, lock + ":token", lock + ":queue", lock + ":asked");
	}

	/** Returns the gate, the roster, its version and the gate's backup in a bucket. */
	List<String> roster(int bucket) {
		String name = bucket(bucket);
		return List.of(name + ":gate", name + ":roster", name + ":roster:version", name + ":gate:backup");
	}

	/** Returns the bucket of a Redis name. */
	int bucketOf(String name) {
		int digits = this.prefix.length() + ":{b".length();
		return Integer.parseInt(name, digits, digits + 2, 10);
	}

	/** Returns a new key in each bucket. */
	List<String> samples(UniqueIds ids) {
		return IntStream.range(0, BUCKETS).mapToObj((i) -> bucket(i) + ":probe:" + ids.next()).toList();
	}

	String channel(String id) {
		return this.prefix + ":grants:" + id;
	}

	static int bucket(LockKey key) {
		CRC32 hash = new CRC32();
		hash.update(key.value().getBytes(StandardCharsets.UTF_8));
		return (int) (hash.getValue() % BUCKETS);
	}

	private String bucket(int number) {
		return this.prefix + ":{b" + number / 10 + number % 10 + "}";
	}

	private record Recent(LockKey key, List<String> names) {
	}

}
