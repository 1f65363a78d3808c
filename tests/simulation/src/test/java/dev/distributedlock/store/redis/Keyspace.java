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

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The data of a Redis server, with the commands on keys that the scripts use. Replies are
 * those of the protocol: strings, numbers, lists and {@code null}.
 */
final class Keyspace {

	private static final long NEVER = Long.MAX_VALUE;

	private final Map<String, Entry> entries = new LinkedHashMap<>();

	private final LongSupplier millis;

	Keyspace(LongSupplier millis) {
		this.millis = millis;
	}

	/** Returns a copy whose keys expire by another clock. */
	Keyspace copy(LongSupplier clock) {
		Keyspace copy = new Keyspace(clock);
		keys().forEach((key) -> copy.copyFrom(this, key));
		return copy;
	}

	void copyFrom(Keyspace other, String key) {
		Entry entry = other.entry(key);
		this.entries.compute(key, (name, old) -> (entry != null) ? entry.copy() : null);
	}

	void remove(String key) {
		this.entries.remove(key);
	}

	List<String> keys() {
		return List.copyOf(this.entries.keySet()).stream().filter((key) -> entry(key) != null).toList();
	}

	/** Returns a string, a {@link Hash} or a {@link ScoredSet}. */
	@Nullable Object value(String key) {
		Entry entry = entry(key);
		return (entry != null) ? entry.value : null;
	}

	long timeToLive(String key) {
		Entry entry = entry(key);
		if (entry == null) {
			return -2;
		}
		return (entry.expiry != NEVER) ? entry.expiry - this.millis.getAsLong() : -1;
	}

	private @Nullable Entry entry(String key) {
		return this.entries.computeIfPresent(key,
				(name, entry) -> (entry.expiry < this.millis.getAsLong() || entry.isEmpty()) ? null : entry);
	}

	@Nullable Object execute(List<String> command) {
		String key = command.get(1);
		List<String> arguments = command.subList(2, command.size());
		return switch (command.get(0)) {
			case "EXISTS" -> command.stream().skip(1).filter((one) -> entry(one) != null).count();
			case "DEL" -> expire(key, 0);
			case "PEXPIRE" -> expire(key, Long.parseLong(arguments.get(0)));
			case "PERSIST" -> persist(key);
			case "PTTL" -> timeToLive(key);
			case "GET" -> get(key, String.class);
			case "SET" -> set(key, arguments, "OK");
			case "GETSET" -> set(key, arguments, get(key, String.class));
			case "HGET" -> hash(key).get(arguments.get(0));
			case "HDEL" -> (hash(key).remove(arguments.get(0)) != null) ? 1L : 0L;
			case "HSET" -> setFields(hash(key), arguments);
			case "HGETALL" -> fields(hash(key));
			case "HRANDFIELD" -> fields(hash(key)).stream().limit(2 * Long.parseLong(arguments.get(0))).toList();
			case "ZADD" -> add(scored(key), arguments);
			case "ZREM" -> scored(key).remove(arguments.get(0)) ? 1L : 0L;
			case "ZPOPMIN" -> pop(scored(key));
			case "ZRANGE" -> scored(key).range(Integer.parseInt(arguments.get(0)), Integer.parseInt(arguments.get(1)),
					arguments.contains("WITHSCORES"));
			default -> throw new AssertionError("The model lacks " + command);
		};
	}

	private <T> @Nullable T get(String key, Class<T> type) {
		Object value = value(key);
		if (value != null && !type.isInstance(value)) {
			throw new ErrorReply("WRONGTYPE Operation against a key holding the wrong kind of value");
		}
		return type.cast(value);
	}

	private <T> T getOrCreate(String key, Class<T> type, Supplier<T> empty) {
		T value = get(key, type);
		if (value == null) {
			value = empty.get();
			this.entries.put(key, new Entry(value, NEVER));
		}
		return value;
	}

	private Map<String, String> hash(String key) {
		return getOrCreate(key, Hash.class, () -> new Hash(new LinkedHashMap<>())).fields();
	}

	private ScoredSet scored(String key) {
		return getOrCreate(key, ScoredSet.class, ScoredSet::new);
	}

	private @Nullable String set(String key, List<String> arguments, @Nullable String reply) {
		this.entries.put(key, new Entry(arguments.get(0),
				(arguments.size() > 1) ? this.millis.getAsLong() + Long.parseLong(arguments.get(2)) : NEVER));
		return reply;
	}

	private long expire(String key, long ttl) {
		Object value = value(key);
		if (value == null) {
			return 0;
		}
		this.entries.put(key, new Entry(value, (ttl > 0) ? this.millis.getAsLong() + ttl : 0));
		return 1;
	}

	private long persist(String key) {
		long changed = (timeToLive(key) >= 0) ? 1 : 0;
		this.entries.computeIfPresent(key, (name, entry) -> new Entry(entry.value, NEVER));
		return changed;
	}

	private static long setFields(Map<String, String> hash, List<String> arguments) {
		long size = hash.size();
		for (int i = 0; i < arguments.size(); i += 2) {
			hash.put(arguments.get(i), arguments.get(i + 1));
		}
		return hash.size() - size;
	}

	private static List<String> fields(Map<String, String> hash) {
		return hash.entrySet().stream().flatMap((field) -> Stream.of(field.getKey(), field.getValue())).toList();
	}

	private static @Nullable Object add(ScoredSet set, List<String> arguments) {
		List<String> options = arguments.subList(0, arguments.size() - 2);
		long score = Long.parseLong(arguments.get(options.size()));
		String member = arguments.get(options.size() + 1);
		Long old = set.score(member);
		boolean increments = options.contains("INCR");
		if (options.contains((old != null) ? "NX" : "XX")) {
			return increments ? null : 0L;
		}
		set.put(member, (increments && old != null) ? old + score : score);
		return increments ? String.valueOf(set.score(member)) : Long.valueOf((old != null) ? 0 : 1);
	}

	private static List<String> pop(ScoredSet set) {
		List<String> first = set.range(0, 0, /* withScores= */ true);
		first.stream().findFirst().ifPresent(set::remove);
		return first;
	}

	record Hash(Map<String, String> fields) {

	}

	private record Entry(Object value, long expiry) {

		boolean isEmpty() {
			return (this.value instanceof Hash hash && hash.fields.isEmpty())
					|| (this.value instanceof ScoredSet set && set.isEmpty());
		}

		Entry copy() {
			return new Entry((this.value instanceof Hash hash) ? new Hash(new LinkedHashMap<>(hash.fields))
					: (this.value instanceof ScoredSet set) ? set.copy() : this.value, this.expiry);
		}

	}

}
