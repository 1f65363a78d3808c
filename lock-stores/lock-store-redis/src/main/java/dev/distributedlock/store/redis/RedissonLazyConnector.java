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

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

import dev.distributedlock.internal.concurrent.DaemonThreads;
import org.redisson.api.RScript.Mode;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;

/**
 * Connects a lazy Redisson client. Such a client connects within its first command and
 * blocks the calling thread while it does, and repeats this for every command until it
 * succeeds. Callers of a store must not be blocked, so a separate thread connects, and
 * all commands that arrive in the meantime share the outcome. The next command after a
 * failure starts the next attempt. A client that connected when it was created does not
 * need this.
 */
final class RedissonLazyConnector {

	private static final CompletionStage<Void> MADE = CompletableFuture.completedStage(null);

	private final RedissonClient client;

	private final AtomicReference<CompletableFuture<Void>> attempt = new AtomicReference<>();

	private volatile boolean made;

	RedissonLazyConnector(RedissonClient client) {
		this.client = client;
		this.made = !client.getConfig().isLazyInitialization();
	}

	boolean isMade() {
		return this.made;
	}

	/** Connects the client if it is not connected yet. */
	CompletionStage<Void> make() {
		if (this.made) {
			return MADE;
		}
		CompletableFuture<Void> mine = new CompletableFuture<>();
		CompletableFuture<Void> running = this.attempt.compareAndExchange(null, mine);
		if (running != null) {
			return running;
		}
		try {
			new DaemonThreads("distributed-lock-redis-connect").newThread(() -> connect(mine)).start();
		}
		catch (RuntimeException | Error ex) {
			this.attempt.set(null);
			mine.completeExceptionally(ex);
		}
		return mine;
	}

	private void connect(CompletableFuture<Void> outcome) {
		Throwable failure = null;
		try {
			if (!this.made) {
				this.client.getScript(StringCodec.INSTANCE).eval(Mode.READ_WRITE, "return 1", RedissonApi.LONG);
				this.made = true;
			}
		}
		catch (RuntimeException | Error ex) {
			failure = ex;
		}
		finally {
			// Reset first, regardless of the failure; otherwise there would never be a
			// retry.
			this.attempt.set(null);
			if (failure == null) {
				outcome.complete(null);
			}
			else {
				outcome.completeExceptionally(failure);
			}
		}
	}

}
