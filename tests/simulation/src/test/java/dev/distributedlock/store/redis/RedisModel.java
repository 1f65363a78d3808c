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
import java.util.function.Consumer;

import dev.distributedlock.engine.VirtualTime;
import org.jspecify.annotations.Nullable;

/**
 * A Redis server in virtual time: its data, identity, clock and subscribers.
 * {@code RedisModelIntegrationTests} compares it with a real one.
 */
final class RedisModel {

	private static final long EPOCH_MICROS = 1_800_000_000_000_000L;

	final Keyspace data;

	final Map<String, Consumer<String>> subscribers = new LinkedHashMap<>();

	final Origin origin;

	/** When its data was copied from its predecessor. */
	final long copiedAt;

	/** What replicas have instead of the values that were not replicated. */
	private final Keyspace replicated = new Keyspace(this::millis);

	/** The keys that were evicted, until a script should have restored them. */
	private final Keyspace evicted = new Keyspace(this::millis);

	private final VirtualTime time;

	private final String id;

	private final String previousId;

	/** By how many microseconds its clock is ahead. */
	long skew;

	boolean allowsInfo = true;

	String policy = "noeviction";

	private boolean running;

	private long startedAt;

	private long work;

	RedisModel(VirtualTime time) {
		this(time, Origin.EMPTY, new Keyspace(() -> 0), "0");
	}

	private RedisModel(VirtualTime time, Origin origin, Keyspace source, String previousId) {
		this.time = time;
		this.origin = origin;
		this.copiedAt = (origin != Origin.EMPTY) ? time.now() : 0;
		this.data = source.copy(this::millis);
		this.id = Long.toHexString(time.random.nextLong());
		this.previousId = previousId;
	}

	/** Returns a server that can replace this one later, with the data as it is now. */
	RedisModel successor(Origin from) {
		RedisModel next = (from == Origin.EMPTY) ? new RedisModel(this.time)
				: new RedisModel(this.time, from, this.data, this.id);
		if (from != Origin.EMPTY) {
			this.evicted.keys().forEach((key) -> next.evicted.copyFrom(this.evicted, key));
		}
		if (from == Origin.REPLICA) {
			this.replicated.keys().forEach((key) -> next.expected(key).copyFrom(this.replicated, key));
		}
		next.policy = this.policy;
		next.allowsInfo = this.allowsInfo;
		return next;
	}

	void start() {
		this.running = true;
		this.startedAt = this.origin.isPromotion() ? 0 : this.time.now();
	}

	void stop() {
		this.running = false;
	}

	boolean isRunning() {
		return this.running;
	}

	long micros() {
		return EPOCH_MICROS + this.time.now() / 1000 + this.skew;
	}

	private long millis() {
		return micros() / 1000;
	}

	/** Evicts a key if it has an expiry, as the volatile policies do. */
	void evict(String key) {
		if (this.data.timeToLive(key) >= 0) {
			this.evicted.copyFrom(this.data, key);
			this.data.remove(key);
		}
	}

	boolean isEvicted(String key) {
		return this.data.value(key) == null && this.evicted.value(key) != null;
	}

	/** From now on, an evicted key counts as lost unless the server has it again. */
	void expectRestored(String key) {
		this.evicted.remove(key);
	}

	/** Returns the data in which a key is, or would be without an eviction. */
	Keyspace expected(String key) {
		return isEvicted(key) ? this.evicted : this.data;
	}

	/** Returns the number of commands so far, plus the elements of their replies. */
	long work() {
		return this.work;
	}

	/** Executes a command of a script. */
	@Nullable Object execute(List<String> command, boolean replicates) {
		if (!replicates && command.get(0).equals("SET")) {
			this.replicated.copyFrom(this.data, command.get(1));
		}
		Object reply = switch (command.get(0)) {
			case "TIME" -> List.of(Long.toString(micros() / 1_000_000), Long.toString(micros() % 1_000_000));
			case "INFO" -> info();
			case "PUBSUB" -> channels(command.get(1), command.get(2));
			case "PUBLISH" -> publish(command.get(1), command.get(2));
			default -> this.data.execute(command);
		};
		this.work += 1 + ((reply instanceof List<?> elements) ? elements.size() : 0);
		return reply;
	}

	private String info() {
		if (!this.allowsInfo) {
			throw new ErrorReply("NOPERM this user has no permissions to run the 'info' command");
		}
		return "master_replid:" + this.id + "\nmaster_replid2:" + this.previousId + "\nsecond_repl_offset:"
				+ (this.origin.isPromotion() ? 1 : -1) + "\nuptime_in_seconds:"
				+ (this.time.now() / 1_000_000_000 - this.startedAt / 1_000_000_000) + "\nmaxmemory_policy:"
				+ this.policy;
	}

	private List<?> channels(String subcommand, String channel) {
		return switch (subcommand) {
			case "NUMSUB" -> List.of(channel, this.subscribers.containsKey(channel) ? 1L : 0L);
			case "CHANNELS" -> List.copyOf(this.subscribers.keySet());
			default -> List.of();
		};
	}

	private long publish(String channel, String message) {
		Consumer<String> subscriber = this.subscribers.get(channel);
		if (subscriber == null) {
			return 0;
		}
		subscriber.accept(message);
		return 1;
	}

	/** Returns the owners that hold a lock. */
	List<String> holders(String lock) {
		Object value = expected(lock).value(lock);
		if (value instanceof Keyspace.Hash hash) {
			return hash.fields()
				.entrySet()
				.stream()
				.filter((field) -> !field.getKey().isEmpty() && Long.parseLong(firstLine(field.getValue())) > micros())
				.map(Map.Entry::getKey)
				.toList();
		}
		return (value instanceof String record) ? List.of(firstLine(record)) : List.of();
	}

	private static String firstLine(String record) {
		return record.substring(0, record.indexOf('\n'));
	}

	/** Where a master has got its data from. */
	enum Origin {

		/** A restart without persistence. */
		EMPTY,

		/** A restart from a snapshot, which has the keys that are not replicated. */
		SNAPSHOT,

		/** The promotion of a replica. */
		REPLICA,

		/** The promotion of a replica that has just loaded a snapshot of its master. */
		RESYNCHRONIZED_REPLICA;

		boolean isPromotion() {
			return this == REPLICA || this == RESYNCHRONIZED_REPLICA;
		}

	}

}
