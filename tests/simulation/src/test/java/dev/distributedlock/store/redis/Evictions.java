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

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

import dev.distributedlock.engine.HistoryChecks;
import dev.distributedlock.engine.VirtualTime;

/**
 * Evicts keys just before a script runs, as a full server does, and decides when the
 * Redis reference allows that to cost a lock.
 */
final class Evictions {

	/** For how long a grant of an outdated instance matters: the longest lease. */
	private static final long DOUBT = 30_000 * VirtualTime.MS;

	/** When an outdated instance has last granted a lock in each bucket. */
	private final Map<Integer, Long> outdatedGrants = new HashMap<>();

	/** The token of the last exclusive grant that each server has made for each lock. */
	private final Map<List<Object>, Long> lastTokens = new HashMap<>();

	private final Set<String> outdated = new HashSet<>();

	private final VirtualTime time;

	private final HistoryChecks checks;

	private final IntConsumer excuse;

	/** The chance that a script misses a key that expires. At 1, memory stays full. */
	double pressure;

	/** Outdated instances need their gate, and let the roster expire. */
	boolean sparesRecovery;

	/**
	 * Creates an instance.
	 * @param excuse receives the buckets that may have lost a lock just now
	 */
	Evictions(VirtualTime time, HistoryChecks checks, IntConsumer excuse) {
		this.time = time;
		this.checks = checks;
		this.excuse = excuse;
	}

	Object run(SimulatedClient client, RedisModel server, ScriptCall call, List<String> locks,
			Supplier<Object> script) {
		if (server.policy.equals("noeviction")) {
			return script.get();
		}
		call.keys().stream().filter(this::isChosen).forEach(server::evict);
		if (client.outdated) {
			this.outdated.add(client.name);
		}
		List<String> unprotected = locks.stream()
			.filter((lock) -> server.isEvicted(lock)
					&& (client.outdated || isInDoubt(lock) || hasOutdatedHolder(server, lock)))
			.toList();
		Object reply = client.outdated ? runOutdated(server, locks, script) : script.get();
		if (!(reply instanceof ErrorReply)) {
			unprotected.stream().mapToInt(SimulatedRedis.KEYS::bucketOf).forEach(this.excuse);
			locks.forEach(server::expectRestored);
			locks.forEach((lock) -> checkOrder(server, call, lock));
		}
		return reply;
	}

	/** A server that stays full rejects the samples of the check for shards anyway. */
	private boolean isChosen(String key) {
		return this.pressure > 0 && this.time.random.nextDouble() < this.pressure
				&& !(this.sparesRecovery && key.matches(".*}:(gate|roster).*")) && !key.contains("}:probe");
	}

	/** An instance that is told of no such policy sends what earlier versions send. */
	private Object runOutdated(RedisModel server, List<String> locks, Supplier<Object> script) {
		Map<String, String> counters = new HashMap<>();
		locks.forEach((lock) -> counters.put(lock, counter(server, lock)));
		String policy = server.policy;
		server.policy = "noeviction";
		Object reply = script.get();
		server.policy = policy;
		counters.forEach((lock, before) -> {
			if (!before.equals(counter(server, lock))) {
				this.outdatedGrants.put(SimulatedRedis.KEYS.bucketOf(lock), this.time.now());
			}
		});
		return reply;
	}

	private static String counter(RedisModel server, String lock) {
		return Objects.toString(server.data.value(SimulatedRedis.KEYS.token(SimulatedRedis.KEYS.key(lock))));
	}

	private boolean isInDoubt(String lock) {
		return this.time.now() - this.outdatedGrants.getOrDefault(SimulatedRedis.KEYS.bucketOf(lock), -DOUBT) < DOUBT;
	}

	private boolean hasOutdatedHolder(RedisModel server, String lock) {
		return server.holders(lock).stream().map((owner) -> owner.split("-", -1)[0]).anyMatch(this.outdated::contains);
	}

	/** Nothing excuses this: the first holder would never detect the second. */
	private void checkOrder(RedisModel server, ScriptCall call, String lock) {
		List<Object> id = List.of(server, lock);
		if (call.script() == LockScript.RECLAIM) {
			this.lastTokens.remove(id);
		}
		else if (server.data.value(lock) instanceof String record) {
			long token = Long.parseLong(record.split("\n", -1)[1]);
			if (token >= server.micros()) {
				this.lastTokens.put(id, token);
			}
			else if (token < this.lastTokens.getOrDefault(id, 0L)) {
				this.checks.violation("a grant of " + lock + " has returned after a later one");
			}
		}
	}

}
