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

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.distributedlock.engine.SimulatedNetwork;
import dev.distributedlock.engine.SimulatedNode;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import org.jspecify.annotations.Nullable;

/**
 * The Redis client of a simulated process, and the real store on top of it. It stays with
 * a master until the simulation moves it.
 */
final class SimulatedClient implements RedisTransport {

	private static final ErrorReply DOWN = new ErrorReply("MASTERDOWN");

	/** A failed heartbeat is repeated after this time. */
	private static final long RETRY = 250 * VirtualTime.MS;

	final SimulatedNode node;

	final String name;

	final RedisLockStore store;

	private final GrantListeners listeners = new GrantListeners(/* replicated= */ false);

	private final SimulatedRedis redis;

	private final SimulatedNetwork network;

	private final RedisModel[] masters;

	/** Lets a test change a call, or keep it from being sent. */
	Function<ScriptCall, @Nullable ScriptCall> interceptor = (call) -> call;

	/** Whether it acts like a version that does nothing about evictions. */
	boolean outdated;

	/** Whether its subscription becomes active, which needs a user with channels. */
	boolean maySubscribe = true;

	SimulatedClient(SimulatedRedis redis, SimulatedNode node, SimulatedNetwork network, RedisModel[] masters) {
		this.redis = redis;
		this.node = node;
		this.name = node.prefix();
		this.network = network;
		this.masters = masters.clone();
		this.store = new RedissonLockStore(this, SimulatedRedis.KEYS,
				new RecoveryOptions(true, RecoveryOptions.DEFAULTS.gracePeriod(), this.name), node);
	}

	void follow(int shard, RedisModel master) {
		if (this.masters[shard] != master) {
			disconnect();
			this.masters[shard] = master;
			listen();
		}
	}

	void disconnect() {
		Stream.of(this.masters).forEach((master) -> master.subscribers.remove(channel()));
	}

	private void listen() {
		if (this.maySubscribe && !this.listeners.isEmpty()) {
			for (RedisModel master : this.masters) {
				master.subscribers.put(channel(),
						(message) -> this.network.deliver(() -> this.listeners.onMessage(message)));
			}
			this.network.deliver(() -> this.listeners.resumed(channel()));
		}
	}

	@Override
	public void send(ScriptCall original) {
		ScriptCall call = this.interceptor.apply(original);
		if (call == null) {
			return;
		}
		if (call.script() == LockScript.HEARTBEAT) {
			// Replaces the random part of the member's name.
			Arrays.setAll(call.arguments(),
					(i) -> call.arguments()[i].replace(this.store.recovery().member(), "0 " + this.name));
		}
		RedisModel master = this.masters[SimulatedRedis.bucket(call) % this.masters.length];
		long timeout = this.redis.time.now() + SimulatedNetwork.TIMEOUT;
		Supplier<Object> command = () -> master.isRunning() ? this.redis.execute(this, master, call, timeout) : DOWN;
		if (call.script() == LockScript.COLOCATION && call.keys().size() == 1) {
			// Single lost samples would look like a proxy with a failed shard, for which
			// recovery is off.
			Runnable ignored = this.node.after(VirtualTime.MS, () -> respond(call, command.get()));
			return;
		}
		if (call.script() == LockScript.POLICY && master.policy.equals("noeviction")) {
			// Uses no random numbers, so the seeds that tests name keep their histories.
			Runnable ignored = this.node.after(VirtualTime.MS, () -> respond(call, command.get()));
			return;
		}
		CompletionStage<?> ignored = this.network
			.send(command, command, (reply) -> this.redis.delivered(this, call, reply))
			.handle((reply, failure) -> respond(call, (reply != null) ? reply : DOWN))
			.exceptionally(this.redis::unexpected);
	}

	@SuppressWarnings("unchecked")
	private boolean respond(ScriptCall call, Object reply) {
		if (reply instanceof ErrorReply error) {
			this.node.disturb((error == DOWN) ? RETRY : 4 * VirtualTime.MAX_ROUND_TRIP);
			call.response().fail(RedisErrors.exception("", RedisErrors.code(error.text()), error.text(), null));
		}
		else {
			call.response().accept((reply instanceof List) ? (List<Object>) reply : List.of(reply), null);
		}
		return true;
	}

	@Override
	public CompletionStage<Set<String>> keys(String pattern, int limit) {
		throw new UnsupportedOperationException();
	}

	@Override
	public boolean batches() {
		return !isCluster();
	}

	@Override
	public boolean isCluster() {
		return this.redis.topology == Topology.CLUSTER;
	}

	@Override
	public String countsListeners() {
		return (this.redis.topology == Topology.STANDALONE) ? "1" : "0";
	}

	@Override
	public String channel() {
		return SimulatedRedis.KEYS.channel(this.name);
	}

	@Override
	public LockStore.Subscription subscribe(StoreListener listener) {
		boolean first = this.listeners.isEmpty();
		LockStore.Subscription subscription = this.listeners.add(listener);
		if (first) {
			listen();
		}
		return subscription;
	}

	@Override
	public void reconnect(String key) {
		// All connections lead to the same server.
	}

	@Override
	public CompletionStage<Void> close() {
		return CompletableFuture.allOf();
	}

}
