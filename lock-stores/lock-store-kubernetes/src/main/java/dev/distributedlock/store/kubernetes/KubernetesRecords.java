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
package dev.distributedlock.store.kubernetes;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.kubernetes.ApiServer.Call;
import dev.distributedlock.store.record.RecordStore;

/**
 * Keeps each record in a Lease. The version of a record is the {@code resourceVersion},
 * and its tag contains the {@code uid}. There is no waiting room, because the API server
 * has no multi-object transactions.
 */
final class KubernetesRecords implements RecordStore {

	private static final List<String> VERBS = List.of("get", "list", "watch", "create", "update", "delete");

	private static final int PAGE = 500;

	private final ApiServer server;

	private final Leases leases;

	private final LeaseWatch watch;

	/** Whether the verbs have been checked, and no request was forbidden since. */
	private volatile boolean permitted;

	/** The version of the last listing, which the sweep keeps up to date. */
	private volatile String listedVersion = "";

	KubernetesRecords(ApiServer server, Leases leases) {
		this.server = server;
		this.leases = leases;
		this.watch = new LeaseWatch(server, () -> LeaseWatch.path(leases));
	}

	@Override
	public CompletionStage<Outcome> swap(Swap swap) {
		boolean exists = swap.seen().exists();
		return this.server.call(/* urgent= */ exists, (call) -> {
			String body = this.leases.body(swap);
			ApiResponse response = exists
					? call.send((swap.next() != null) ? "PUT" : "DELETE", this.leases.path(swap.key()), body)
					: call.send("POST", this.leases.path(), body);
			// For a creation, 404 means that the namespace does not exist.
			if (response.is(ApiResponse.CONFLICT) || (exists && response.is(ApiResponse.NOT_FOUND))) {
				return Outcome.rejected(get(call, swap.key()));
			}
			Json lease = body(response);
			if (swap.next() != null) {
				return new Outcome(true, written(lease));
			}
			completeDeletion(call, swap, lease);
			return new Outcome(true, Stored.NONE);
		});
	}

	/**
	 * A finalizer would keep the Lease, which still names the holder that has released
	 * it. An update removes the finalizer, and with it the Lease.
	 */
	private void completeDeletion(Call call, Swap removal, Json deleted) {
		Json lease = deleted;
		while (!lease.at("metadata", "finalizers").elements().isEmpty()
				&& lease.text("metadata", "uid").equals(deleted.text("metadata", "uid"))) {
			String path = this.leases.path(removal.key());
			Swap update = new Swap(removal.key(), Leases.stored(lease), removal.seen().value());
			boolean changed = call.send("PUT", path, this.leases.body(update)).is(ApiResponse.CONFLICT);
			lease = changed ? call.send("GET", path, null).json() : Json.MISSING;
		}
	}

	/**
	 * If a finalizer delays the deletion of a Lease, the next PUT removes the finalizer
	 * and with it the Lease, but succeeds. Another instance can then create it again.
	 */
	private static Stored written(Json lease) {
		if (!lease.text("metadata", "deletionTimestamp").isEmpty()) {
			throw LockStoreException.retryable("The lock's Lease was being deleted");
		}
		return Leases.stored(lease);
	}

	@Override
	public CompletionStage<Stored> read(LockKey key) {
		return this.server.call(/* urgent= */ false, (call) -> get(call, key));
	}

	/** Without a resourceVersion in the request, the read is linearizable. */
	private Stored get(Call call, LockKey key) {
		ApiResponse response = call.send("GET", this.leases.path(key), null);
		return response.is(ApiResponse.NOT_FOUND) ? Stored.NONE : Leases.stored(body(response));
	}

	@Override
	public Subscription watch(LockKey key, Consumer<Stored> changed) {
		Subscription subscription = this.watch.add(this.leases.name(key), changed);
		CompletionStage<?> ignored = read(key).thenAccept(changed);
		return subscription;
	}

	@Override
	public CompletionStage<Map<String, Stored>> list(String start, int limit) {
		return this.server.call(/* urgent= */ false, (call) -> {
			Map<String, Stored> found = new HashMap<>();
			String next = "";
			do {
				Json page = body(call.send("GET", this.leases.selection() + "&limit=" + PAGE + "&continue="
						+ URLEncoder.encode(next, StandardCharsets.UTF_8), null));
				this.listedVersion = page.text("metadata", "resourceVersion");
				for (Json lease : page.at("items").elements()) {
					LockKey key = this.leases.key(lease);
					if (key != null && key.value().startsWith(start) && found.size() < limit) {
						found.put(key.value(), Leases.stored(lease));
					}
				}
				next = page.text("metadata", "continue");
			}
			while (!next.isEmpty() && found.size() < limit);
			return found;
		});
	}

	/** The dry run passes admission control and quotas, and stores nothing. */
	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return this.server.call(/* urgent= */ false, (call) -> {
			if (!this.permitted) {
				requireVerbs(call);
				this.permitted = true;
			}
			Swap creation = new Swap(LockKey.of("probe", UUID.randomUUID()), Stored.NONE, "");
			body(call.send("POST", this.leases.path() + "?dryRun=All", this.leases.body(creation)));
			return Map.of("namespace", this.leases.namespace());
		});
	}

	/** A dry run has no version, but even an empty listing has one. */
	@Override
	public CompletionStage<Long> recentVersion() {
		return this.server.call(/* urgent= */ false, (call) -> {
			if (this.listedVersion.isEmpty()) {
				ApiResponse response = call.send("GET", this.leases.selection() + "&limit=1", null);
				// Whether a missing verb fails the probe is decided by the access
				// reviews.
				if (response.is(ApiResponse.FORBIDDEN)) {
					return 0L;
				}
				this.listedVersion = response.body().text("metadata", "resourceVersion");
			}
			return Leases.version(this.listedVersion);
		});
	}

	private void requireVerbs(Call call) {
		List<String> missing = VERBS.stream().filter((verb) -> isDenied(call, verb)).toList();
		if (!missing.isEmpty()) {
			throw LockStoreException.nonRetryable("The account lacks the verbs " + missing
					+ " for leases.coordination.k8s.io in the namespace '" + this.leases.namespace() + "'");
		}
	}

	private boolean isDenied(Call call, String verb) {
		Map<String, String> request = Map.of("group", "coordination.k8s.io", "resource", "leases", "namespace",
				this.leases.namespace(), "verb", verb);
		ApiResponse review = call.send("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
				Json.write(Map.of("spec", Map.of("resourceAttributes", request))));
		// A cluster may forbid reviews, which says nothing about Leases.
		return !review.is(ApiResponse.FORBIDDEN) && !review.body().text("status", "allowed").equals("true");
	}

	private Json body(ApiResponse response) {
		if (response.is(ApiResponse.FORBIDDEN)) {
			this.permitted = false;
		}
		return response.body();
	}

	@Override
	public void close() {
		this.watch.close();
		this.server.close();
	}

}
