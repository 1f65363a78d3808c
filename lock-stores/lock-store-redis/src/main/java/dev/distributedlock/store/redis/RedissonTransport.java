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

import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.Ticker;
import dev.distributedlock.store.BlockingCalls;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import org.redisson.api.RKeys;
import org.redisson.api.RScript;
import org.redisson.api.RScript.Mode;
import org.redisson.api.RScriptAsync;
import org.redisson.api.RedissonClient;
import org.redisson.api.options.KeysOptions;
import org.redisson.api.options.KeysScanOptions;
import org.redisson.api.options.OptionalOptions;
import org.redisson.client.codec.StringCodec;

/**
 * Runs scripts and receives messages through Redisson. Scripts run by their SHA-1, and by
 * their source if the server has not cached them. All of them run on the master, because
 * a replica does not know who holds a lock.
 * <p>
 * A command is sent once. Redisson would retry it for many seconds, long after the engine
 * has given up and cleaned up; the engine decides when to retry.
 */
final class RedissonTransport implements RedisTransport {

	private final RedissonClient client;

	private final boolean cluster;

	private final boolean single;

	private final RedissonNameMapping mapping;

	private final RedissonNameMapper mapper;

	private final RedissonLazyConnector contact;

	private final RScript scripts;

	private final RedissonReplicatedScripts replicated;

	private final GrantListeners listeners;

	private final RedissonGrantChannel grants;

	private final RKeys names;

	/**
	 * Redisson's asynchronous scan ends too early, at the first step without a match.
	 */
	private final BlockingCalls searches = new BlockingCalls("distributed-lock-redis-search", 1, MAX_SEARCHES,
			(ex) -> RedissonFailure.of(LockScript.DESCRIBE.action(), ex));

	/** The limit of a client with only one master. */
	private final RedissonInFlightLimit limit = newLimit();

	/**
	 * The limit for each master of a cluster. Redisson discards masters that have left
	 * the cluster.
	 */
	private final Map<Object, RedissonInFlightLimit> limits = Collections.synchronizedMap(new WeakHashMap<>());

	RedissonTransport(RedissonClient client, RedisKeys keys, int replicas) {
		this.client = client;
		this.cluster = client.getConfig().isClusterConfig();
		this.single = client.getConfig().isSingleConfig();
		this.mapping = new RedissonNameMapping(client, keys);
		this.mapper = RedissonApi.nameMapper(client.getConfig());
		this.contact = new RedissonLazyConnector(client);
		this.scripts = client.getScript(OptionalOptions.defaults().codec(StringCodec.INSTANCE).retryAttempts(0));
		this.replicated = new RedissonReplicatedScripts(client, this.mapping, replicas);
		this.listeners = new GrantListeners(replicas > 0);
		this.grants = this.mapping.call(() -> new RedissonGrantChannel(client, this.contact,
				keys.channel(UUID.randomUUID().toString()), this.listeners));
		this.names = client.getKeys(KeysOptions.defaults().retryAttempts(0));
	}

	@Override
	public void send(ScriptCall call) {
		if (this.contact.isMade()) {
			limit(call).send(call);
			return;
		}
		this.contact.make().whenComplete((made, ex) -> {
			if (ex != null) {
				failed(call, ex);
			}
			else {
				limit(call).send(call);
			}
		});
	}

	private RedissonInFlightLimit limit(ScriptCall call) {
		return (this.cluster && !call.keys().isEmpty()) ? this.limits.computeIfAbsent(
				RedissonDemotedMaster.masterOf(this.client, this.mapper, call.keys().get(0)), (master) -> newLimit())
				: this.limit;
	}

	private RedissonInFlightLimit newLimit() {
		return new RedissonInFlightLimit((call) -> run(call, /* bySha1= */ true), this::poolHasWaiters,
				Ticker.system());
	}

	private boolean poolHasWaiters(ScriptCall call) {
		return RedissonDemotedMaster.smallPoolHasWaiters(this.client, this.mapper,
				call.keys().isEmpty() ? "" : call.keys().get(0));
	}

	private void run(ScriptCall call, boolean bySha1) {
		boolean alone = !this.replicated.has(call.script());
		CompletionStage<Object> response;
		try {
			response = this.mapping.send(() -> alone ? eval(this.scripts, call, bySha1) : this.replicated.run(call));
		}
		catch (Throwable ex) {
			failed(call, ex);
			return;
		}
		response.whenComplete((value, ex) -> {
			if (ex == null) {
				onResponse(call, value);
			}
			else if (alone && bySha1 && RedissonFailure.isNoScript(ex)) {
				run(call, /* bySha1= */ false);
			}
			else {
				failed(call, ex);
			}
		});
	}

	/** Runs a script by its SHA-1, which the server may not know, or by its source. */
	@SuppressWarnings("unchecked")
	static CompletionStage<Object> eval(RScriptAsync scripts, ScriptCall call, boolean bySha1) {
		List<Object> keys = (List<Object>) (List<?>) call.keys();
		Object[] arguments = call.arguments();
		return bySha1 ? scripts.evalShaAsync(Mode.READ_WRITE, call.script().sha1(), RedissonApi.LIST, keys, arguments)
				: scripts.evalAsync(Mode.READ_WRITE, call.script().text(), RedissonApi.LIST, keys, arguments);
	}

	@SuppressWarnings("unchecked")
	private void onResponse(ScriptCall call, Object value) {
		if (RedisErrors.mayBeOldMaster(call.script(), value)) {
			leaveOldMaster(call);
		}
		// Redisson does not wrap a single value in a list.
		call.response()
			.accept((value instanceof List<?> parts) ? (List<Object>) parts : Collections.singletonList(value), null);
	}

	private void failed(ScriptCall call, Throwable ex) {
		if (RedissonFailure.mayBeOldMaster(ex)) {
			leaveOldMaster(call);
		}
		call.response().fail(RedissonFailure.of(call.script().action(), ex));
	}

	private void leaveOldMaster(ScriptCall call) {
		reconnect(call.keys().isEmpty() ? "" : call.keys().get(0));
	}

	@Override
	public void reconnect(String key) {
		if (!this.cluster) {
			RedissonDemotedMaster.leave(this.client, key);
		}
	}

	@Override
	public CompletionStage<Set<String>> keys(String pattern, int limit) {
		return this.searches.call(() -> this.mapping.call(() -> {
			Set<String> found = new LinkedHashSet<>();
			Iterator<String> matches = this.names
				.getKeys(KeysScanOptions.defaults().pattern(pattern).chunkSize(SEARCH_STEP))
				.iterator();
			while (found.size() < limit && matches.hasNext()) {
				found.add(matches.next());
			}
			return found;
		}));
	}

	@Override
	public boolean batches() {
		return !this.cluster && !this.replicated.has(LockScript.TAKE);
	}

	@Override
	public boolean isCluster() {
		return this.cluster;
	}

	@Override
	public String countsListeners() {
		// Otherwise subscribers may be connected to a different node than the one that
		// counts them.
		return this.single ? "1" : "0";
	}

	@Override
	public String channel() {
		this.grants.ensure();
		return this.grants.name();
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		Subscription subscription = this.listeners.add(listener);
		this.grants.join(listener);
		return () -> {
			subscription.close();
			CompletionStage<Void> ignored = this.grants.settle();
		};
	}

	@Override
	public CompletionStage<Void> close() {
		this.searches.close();
		this.listeners.clear();
		return this.grants.settle();
	}

}
