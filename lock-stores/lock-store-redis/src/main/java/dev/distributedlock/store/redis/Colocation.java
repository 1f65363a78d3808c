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

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.internal.UniqueIds;
import dev.distributedlock.internal.concurrent.Timeline;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines which locks may be batched in one script. Thread-safe.
 */
final class Colocation {

	/*-
	 * A sharding proxy such as Envoy or Twemproxy looks like one server, and sends a script
	 * to the shard of its first key without an error. The other locks of that script would be
	 * granted on the wrong shard, and again on the right one.
	 *
	 * The check has one script create a key in each bucket, and then looks for each key with
	 * a separate script. Nothing is batched until it has passed. It is repeated
	 * periodically while batches are in use, because a second shard can be added to a
	 * proxy.
	 */

	private static final Logger logger = LoggerFactory.getLogger(Colocation.class);

	private static final String KEY_MILLIS = "30000";

	private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

	private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final RedisKeys keys;

	private final RedisTransport transport;

	private final Timeline time;

	/** A check may begin on an event loop, which must not block. */
	private final UniqueIds ids = new UniqueIds();

	private volatile Scope scope = Scope.UNKNOWN;

	private @Nullable CompletableFuture<Scope> check;

	/** The same check, for those who wait only briefly. */
	private CompletableFuture<Scope> brief = CompletableFuture.completedFuture(Scope.UNKNOWN);

	private long dueAt;

	Colocation(RedisKeys keys, RedisTransport transport, Timeline time) {
		this.keys = keys;
		this.transport = transport;
		this.time = time;
	}

	/** Returns the known scope without contacting the server. */
	Scope known() {
		return this.scope;
	}

	/**
	 * Returns the scope, and verifies it if a check is due. The stage waits for a check
	 * only briefly, and only while the scope is unknown. It never fails.
	 */
	CompletableFuture<Scope> scope() {
		if (this.transport.isCluster()) {
			return CompletableFuture.completedFuture(Scope.BUCKET);
		}
		if (isDue()) {
			CompletionStage<?> ignored = verify();
		}
		Scope known = this.scope;
		synchronized (this) {
			return (known != Scope.UNKNOWN) ? CompletableFuture.completedFuture(known) : this.brief;
		}
	}

	private synchronized boolean isDue() {
		return this.check == null || this.time.nanos() - this.dueAt >= 0;
	}

	/**
	 * Checks the scope now, unless a check is in progress. The stage fails if the server
	 * is unavailable. If it is available but the check is inconclusive, the scope stays
	 * as it was.
	 */
	CompletionStage<Scope> verify() {
		CompletableFuture<Scope> result = new CompletableFuture<>();
		synchronized (this) {
			if (this.check != null && !this.check.isDone()) {
				return this.check;
			}
			this.check = result;
			// Sending commands one by one is better than making them wait for a slow
			// check.
			this.brief = this.time.completeOnTimeout(result.exceptionally((failure) -> this.scope), Scope.UNKNOWN,
					TimeUnit.SECONDS.toNanos(1));
			this.dueAt = this.time.nanos() + REPEAT_NANOS;
		}
		CompletionStage<?> ignored = check()
			.thenCompose((found) -> (found != Scope.UNKNOWN) ? CompletableFuture.completedStage(found) : check())
			.whenComplete((found, failure) -> conclude(result, (found != null) ? found : Scope.UNKNOWN, failure));
		return result;
	}

	private void conclude(CompletableFuture<Scope> result, Scope found, @Nullable Throwable failure) {
		if (found != Scope.UNKNOWN) {
			found(found);
		}
		else if (failure != null && RedisErrors.isCrossSlot(failure)) {
			found(Scope.BUCKET);
		}
		else if (this.scope == Scope.UNKNOWN) {
			retrySoon();
		}
		if (failure != null && isUnavailable(failure)) {
			result.completeExceptionally(failure);
		}
		else {
			result.complete(this.scope);
		}
	}

	private static boolean isUnavailable(Throwable failure) {
		return (RedisErrors.isRetryable(failure) && !RedisErrors.mayBePermanent(failure))
				|| RedisErrors.isShutDown(RedisErrors.unwrapped(failure));
	}

	private CompletionStage<Scope> check() {
		return CompletableFuture.completedStage(this.ids)
			.thenApply(this.keys::samples)
			.thenCompose((samples) -> this.transport.test(LockScript.COLOCATION, samples, KEY_MILLIS)
				.thenCompose((created) -> find(samples).exceptionally((failure) -> Scope.UNKNOWN)));
	}

	private synchronized void retrySoon() {
		this.dueAt = this.time.nanos() + RETRY_NANOS;
	}

	/**
	 * A key that belongs to another shard is still beside the first one. If none is, a
	 * failover, a restart or an eviction has lost the missing keys.
	 */
	private CompletionStage<Scope> find(List<String> samples) {
		CompletionStage<Boolean> all = CompletableFuture.completedStage(true);
		for (String sample : samples.subList(1, samples.size())) {
			all = all.thenCombine(this.transport.test(LockScript.COLOCATION, List.of(sample)), Boolean::logicalAnd);
		}
		return all.thenCompose((together) -> this.transport
			.list(LockScript.COLOCATION, together ? samples.subList(0, 1) : samples)
			.thenApply((deleted) -> together ? Scope.ALL : ((Long) deleted.get(0) > 1) ? Scope.LOCK : Scope.UNKNOWN));
	}

	/** Records the result of a check, or that the server has rejected a batch. */
	void found(Scope found) {
		if (found == Scope.LOCK && this.scope != Scope.LOCK) {
			// Not on a client thread, which must not block on logging.
			CompletionStage<?> ignored = CompletableFuture.runAsync(() -> logger
				.info("The Redis address leads to several shards, so each lock is sent in a separate script"));
		}
		this.scope = found;
	}

	/** The locks that one script may contain. */
	enum Scope {

		/** One lock, until a check has succeeded. */
		UNKNOWN,

		/** One lock: a proxy routes by the first key, and perhaps ignores hash tags. */
		LOCK,

		/** The locks of one bucket: the server rejects keys from different slots. */
		BUCKET,

		/** Any locks. */
		ALL

	}

}
