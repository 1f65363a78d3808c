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
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import org.redisson.api.RedissonClient;

/**
 * Keeps keys independent of the sending thread if the store uses an application's client,
 * whose mapper cannot be {@linkplain RedissonFrozenNameMapper replaced}. If the mapper
 * returns a different name on the current thread than on a thread without thread-local
 * values, the command is sent from such a thread.
 */
final class RedissonNameMapping {

	private static final ThreadFactory THREADS = new DaemonThreads("distributed-lock-redis-names");

	private final RedissonNameMapper mapper;

	private final boolean constant;

	private final String sample;

	private final String expected;

	/** Its thread only hands commands to Redisson, and ends when it is idle. */
	private final Executor sender = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
			THREADS);

	RedissonNameMapping(RedissonClient client, RedisKeys keys) {
		this.mapper = RedissonApi.nameMapper(client.getConfig());
		this.constant = this.mapper.isConstant();
		this.sample = keys.probe().get(0);
		this.expected = this.constant ? this.sample : mapWithoutThreadLocals(this.mapper, this.sample);
	}

	/** Sends a command whose keys Redisson maps before it returns the stage. */
	<T> CompletionStage<T> send(Supplier<CompletionStage<T>> command) {
		return isNeutralThread() ? command.get()
				: CompletableFuture.supplyAsync(() -> checked(command), this.sender).thenCompose(Function.identity());
	}

	/** Runs an action that maps names and may block, and waits for it. */
	<T> T call(Supplier<T> action) {
		return isNeutralThread() ? action.get() : withoutThreadLocals(() -> checked(action));
	}

	private <T> T checked(Supplier<T> action) {
		if (!isNeutralThread()) {
			throw LockStoreException
				.nonRetryable("The NameMapper " + this.mapper.name() + " no longer maps '" + this.sample + "' to '"
						+ this.expected + "'. Next step: give the store a RedissonClient with a constant mapping");
		}
		return action.get();
	}

	private boolean isNeutralThread() {
		try {
			return this.constant || this.expected.equals(this.mapper.map(this.sample));
		}
		catch (RuntimeException ex) {
			return false;
		}
	}

	static String mapWithoutThreadLocals(RedissonNameMapper mapper, String name) {
		try {
			return withoutThreadLocals(() -> mapper.map(name));
		}
		catch (CompletionException ex) {
			throw new IllegalStateException("The NameMapper " + mapper.name()
					+ " fails on a thread without thread-local values, such as the one that renews locks: it must "
					+ "return a name there", ex.getCause());
		}
	}

	private static <T> T withoutThreadLocals(Supplier<T> action) {
		return CompletableFuture.supplyAsync(action, (task) -> THREADS.newThread(task).start()).join();
	}

}
