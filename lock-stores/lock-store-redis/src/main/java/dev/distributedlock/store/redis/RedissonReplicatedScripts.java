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

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockStoreException;
import org.redisson.api.BatchOptions;
import org.redisson.api.BatchResult;
import org.redisson.api.RBatch;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;

/**
 * Runs the scripts whose effect callers rely on, and completes when enough replicas have
 * acknowledged the writes (the {@code WAIT} command). If the replicas do not confirm in
 * time, the outcome is unknown and the engine releases the grant.
 */
final class RedissonReplicatedScripts {

	private static final Set<LockScript> RELIED_ON = EnumSet.of(LockScript.TAKE, LockScript.ACQUIRE, LockScript.RENEW,
			LockScript.PROBE);

	private final RedissonClient client;

	private final RedissonNameMapping mapping;

	private final int replicas;

	private final BatchOptions options;

	/**
	 * Creates a runner.
	 * @param client the client
	 * @param mapping keeps the keys independent of the sending thread
	 * @param replicas how many replicas must have a grant, zero for none
	 */
	RedissonReplicatedScripts(RedissonClient client, RedissonNameMapping mapping, int replicas) {
		if (replicas < 0) {
			throw new IllegalArgumentException("'replicas' must not be negative but was " + replicas);
		}
		this.client = client;
		this.mapping = mapping;
		this.replicas = replicas;
		this.options = BatchOptions.defaults()
			.retryAttempts(0)
			.sync(replicas, Duration.ofMillis(client.getConfig().getSlavesSyncTimeout()));
	}

	/** Returns whether a script must be run here. */
	boolean has(LockScript script) {
		return this.replicas > 0 && RELIED_ON.contains(script);
	}

	/**
	 * Runs a script. Loads it first if the server did not know it: Redisson itself loads
	 * a script only once into each server, even if the server has since lost it.
	 */
	CompletionStage<Object> run(ScriptCall call) {
		return run(call, this.client.createBatch(this.options))
			.exceptionallyCompose((ex) -> RedissonFailure.isNoScript(ex) ? this.mapping.send(() -> loadAndRun(call))
					: CompletableFuture.failedStage(ex));
	}

	private CompletionStage<Object> loadAndRun(ScriptCall call) {
		RBatch batch = this.client.createBatch(this.options);
		CompletionStage<String> ignored = batch.getScript(StringCodec.INSTANCE)
			.scriptLoadAsync(call.keys().get(0), call.script().text());
		return run(call, batch);
	}

	private CompletionStage<Object> run(ScriptCall call, RBatch batch) {
		CompletionStage<Object> reply = RedissonTransport.eval(batch.getScript(StringCodec.INSTANCE), call,
				/* bySha1= */ true);
		CompletionStage<BatchResult<?>> written = batch.executeAsync();
		return written.thenCompose((result) -> {
			int synced = result.getSyncedSlaves();
			return (synced >= this.replicas) ? reply
					: CompletableFuture
						.failedStage(LockStoreException.retryable("Redis could not " + call.script().action()
								+ ": only " + synced + " of " + this.replicas + " replicas confirmed it in time"));
		});
	}

}
