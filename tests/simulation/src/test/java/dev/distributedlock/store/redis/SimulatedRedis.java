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

import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.engine.HistoryChecks;
import dev.distributedlock.engine.SimulatedNetwork;
import dev.distributedlock.engine.SimulatedNode;
import dev.distributedlock.engine.StoreUnderTest;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.redis.RecoveryLimits.Limit;

/**
 * The masters of a simulated Redis deployment, and its clients.
 */
final class SimulatedRedis implements StoreUnderTest {

	static final RedisKeys KEYS = new RedisKeys("lock");

	/** Prints each script call and each fault. */
	private static final boolean TRACE = Boolean.getBoolean("simulation.trace");

	/** The position of the server's time in the reply to a heartbeat. */
	private static final int TIME = 3;

	final Topology topology;

	final HistoryChecks checks;

	final Map<String, SimulatedClient> clients = new LinkedHashMap<>();

	/** The limits that this history has reached. */
	final Set<Limit> reached = EnumSet.noneOf(Limit.class);

	final VirtualTime time;

	final Evictions evictions;

	private final RedisModel[] masters;

	private final List<RecoveryLimits> rosters;

	/** The buckets that may lose locks until all instances have reclaimed theirs. */
	private final Set<Integer> exposed = new HashSet<>();

	private final long[] lastFaults = new long[RedisKeys.BUCKETS];

	/** The holders of each lock on each server, after the last script for it. */
	private final Map<List<Object>, List<String>> lastHolders = new HashMap<>();

	BiFunction<RedisModel, ScriptCall, Object> interpreter = (server, call) -> LuaScripts.eval(server::execute, call);

	private long digest;

	SimulatedRedis(VirtualTime time, Topology topology) {
		this.time = time;
		this.topology = topology;
		this.checks = new HistoryChecks(time, this, /* errors= */ false);
		this.evictions = new Evictions(time, this.checks, (bucket) -> this.lastFaults[bucket] = time.now());
		this.masters = Stream.generate(() -> new RedisModel(time)).limit(topology.shards()).toArray(RedisModel[]::new);
		Stream.of(this.masters).forEach(RedisModel::start);
		this.rosters = IntStream.range(0, topology.rosters())
			.mapToObj((bucket) -> new RecoveryLimits(time, topology, KEYS.roster(bucket).get(0), master(bucket)))
			.toList();
	}

	static int bucket(ScriptCall call) {
		return KEYS.bucketOf(call.keys().get(0));
	}

	/** Returns the master of a bucket. A shard has the number of its first bucket. */
	RedisModel master(int bucket) {
		return this.masters[bucket % this.masters.length];
	}

	private RecoveryLimits roster(int bucket) {
		return this.rosters.get(bucket % this.rosters.size());
	}

	/** Starts a new master. It neither stops the old one, nor moves the clients. */
	void promote(int shard, RedisModel next) {
		trace("shard " + shard + " gets a master: " + next.origin + " of " + next.copiedAt / VirtualTime.MS);
		next.start();
		this.masters[shard] = next;
		for (int i = shard; i < this.rosters.size(); i += this.masters.length) {
			roster(i).replaced(next);
		}

	}

	@Override
	public LockStore connect(SimulatedNode node, HistoryChecks ignored) {
		SimulatedClient client = new SimulatedClient(this, node,
				new SimulatedNetwork(this.time, node, /* ordered= */ false), this.masters);
		this.clients.put(client.name, client);
		return client.store;
	}

	void disconnect(SimulatedClient client) {
		trace(client.name + " ends");
		client.disconnect();
		this.clients.remove(client.name);
		this.rosters.forEach((roster) -> roster.remove(client));
	}

	/**
	 * Runs a script.
	 * @param timeout the time at which its sender stops waiting for the reply
	 */
	Object execute(SimulatedClient client, RedisModel server, ScriptCall call, long timeout) {
		RecoveryLimits roster = roster(bucket(call));
		List<String> locks = call.keys()
			.stream()
			.filter((key) -> isLock(key) && call.script() != LockScript.POLICY)
			.toList();
		boolean hadGate = roster.hasGate();
		locks.forEach((lock) -> checkLimits(server, lock));
		Object reply = this.evictions.run(client, server, call, locks, () -> this.interpreter.apply(server, call));
		record(client, server, call, reply);
		for (String lock : locks) {
			this.lastHolders.put(List.of(server, lock), server.holders(lock));
			this.checks.changed(KEYS.key(lock));
			if (this.time.now() > timeout) {
				// Both releases of an owner may have overtaken this command.
				server.holders(lock)
					.stream()
					.filter(List.of(call.arguments())::contains)
					.forEach((owner) -> this.checks.allowUntilExpiry(owner,
							server.expected(lock).timeToLive(lock) * VirtualTime.MS));
			}
		}
		if (call.script() == LockScript.HEARTBEAT && reply instanceof List<?> parts
				&& this.clients.containsKey(client.name)) {
			roster.executed(client, server, call, parts.get(TIME), hadGate);
			this.exposed.forEach((bucket) -> this.lastFaults[bucket] = this.time.now());
			this.exposed.removeIf((bucket) -> !roster(bucket).isAwaitingInstances());
		}
		if (call.script() == LockScript.RECLAIM && roster.hasStartedWithAGate() && reply instanceof List<?> results) {
			// The last grants in a snapshot cannot be told from those in its window.
			IntStream.range(0, results.size())
				.filter((i) -> results.get(i).equals(0L))
				.forEach((i) -> this.exposed.add(KEYS.bucketOf(locks.get(i))));
		}
		if (reply instanceof ErrorReply error && !error.text().contains("RECOVERING")) {
			unexpected(error);
		}
		return reply;
	}

	private void checkLimits(RedisModel server, String lock) {
		int bucket = KEYS.bucketOf(lock);
		Limit limit = roster(bucket).hasGivenUpWaiting(server) ? Limit.GRACE_PERIOD : roster(bucket).exceeded();
		if (server != master(bucket)
				&& !server.holders(lock).containsAll(this.lastHolders.getOrDefault(List.of(server, lock), List.of()))) {
			limit = Limit.EXPIRY_ON_OLD_MASTER;
		}
		if (limit != null && this.exposed.add(bucket)) {
			trace("bucket " + bucket + " may lose locks: " + limit);
			this.reached.add(limit);
		}
	}

	/** Called after a process has handled a reply. */
	void delivered(SimulatedClient client, ScriptCall call, Object reply) {
		if (call.script() == LockScript.HEARTBEAT && reply instanceof List<?> parts) {
			roster(bucket(call)).delivered(client, parts.get(TIME));
		}
		if (call.script() == LockScript.RECLAIM && reply instanceof List<?> results) {
			IntStream.range(0, results.size())
				.filter((i) -> results.get(i).equals(0L))
				.forEach((i) -> this.checks.knowsOfLoss(call.arguments()[7 * i],
						Long.parseLong(call.arguments()[7 * i + 1])));
		}
	}

	boolean unexpected(Throwable failure) {
		this.checks.violation("unexpected " + failure);
		return false;
	}

	private void record(SimulatedClient client, RedisModel server, ScriptCall call, Object reply) {
		// The keys of that script are random.
		if (call.script() != LockScript.COLOCATION) {
			Object outcome = (reply instanceof ErrorReply error) ? error.text() : reply;
			List<Object> event = List.of(client.name, call.script().name(), call.keys().get(0),
					List.of(call.arguments()), outcome);
			this.digest = 31 * this.digest + this.time.now() + event.hashCode();
			trace((server == master(bucket(call))) ? event : List.of("old master", event));
		}
	}

	void trace(Object event) {
		if (TRACE) {
			System.out.println(this.time.now() / VirtualTime.MS + " " + event.toString().replace('\n', '|'));
		}
	}

	/** Returns a hash of all script calls so far, with their times and replies. */
	long digest() {
		return this.digest;
	}

	boolean isSettled() {
		return this.rosters.stream().allMatch(RecoveryLimits::isSettled);
	}

	private boolean isSettled(LockKey key) {
		return roster(RedisKeys.bucket(key)).isSettled();
	}

	private static boolean isLock(String name) {
		return name.contains("}:lock:");
	}

	List<String> holders(LockKey key) {
		return master(RedisKeys.bucket(key)).holders(KEYS.lock(key));
	}

	@Override
	public long lastFault(LockKey key) {
		int bucket = RedisKeys.bucket(key);
		return this.exposed.contains(bucket) ? this.time.now() : this.lastFaults[bucket];
	}

	/** Nobody reclaims the grants of a process that has ended. */
	@Override
	public boolean holds(LockKey key, String owner) {
		return !isSettled(key) || holders(key).contains(owner)
				|| !this.clients.containsKey(owner.substring(0, owner.indexOf('-')));
	}

	@Override
	public long remaining(LockKey key) {
		String lock = KEYS.lock(key);
		return isSettled(key) ? master(RedisKeys.bucket(key)).expected(lock).timeToLive(lock) * VirtualTime.MS
				: Long.MAX_VALUE / 2;
	}

	@Override
	public boolean isFree(LockKey key) {
		return holders(key).isEmpty();
	}

	@Override
	public void forEachHeld(BiConsumer<LockKey, String> action) {
		names().filter(SimulatedRedis::isLock)
			.map(KEYS::key)
			.filter(this::isSettled)
			.forEach((key) -> holders(key).forEach((owner) -> action.accept(key, owner)));
	}

	@Override
	public int size() {
		return (int) names().filter((name) -> name.matches(".*}:(lock|queue|asked):.*")).count();
	}

	private Stream<String> names() {
		return Stream.of(this.masters).flatMap((master) -> master.data.keys().stream());
	}

}
