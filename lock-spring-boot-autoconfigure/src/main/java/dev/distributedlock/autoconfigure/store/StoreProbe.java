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
package dev.distributedlock.autoconfigure.store;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.Futures;
import dev.distributedlock.store.LockStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks at startup whether a store can grant locks. All checks tolerate a
 * {@linkplain StartupRetry slow JVM}.
 */
public final class StoreProbe {

	/**
	 * The number of attempts for a store that reads a log before it first responds, so
	 * that the first response may take longer than later ones.
	 */
	public static final int REPLAY_ATTEMPTS = 3;

	private static final Logger logger = LoggerFactory.getLogger(StoreProbe.class);

	private StoreProbe() {
	}

	/**
	 * Checks whether a new store can grant locks. If it cannot, startup fails and the
	 * store is closed.
	 * @param store the store
	 * @param target the address of the store, without secrets
	 * @param failFast whether the store must respond; if not, this method does not wait,
	 * and a failure is only logged
	 * @param budget how long to wait for the response
	 * @param diagnosis converts the address and the failure to the exception to throw
	 */
	public static void check(LockStore store, String target, boolean failFast, Duration budget,
			BiFunction<String, Throwable, StoreStartupException> diagnosis) {
		check(store, target, failFast, budget, 1, diagnosis);
	}

	/**
	 * Checks a new store like
	 * {@link #check(LockStore, String, boolean, Duration, BiFunction)}, with retries.
	 * @param store the store
	 * @param target the address of the store, without secrets
	 * @param failFast whether the store must respond
	 * @param budget how long to wait for each response
	 * @param attempts the number of attempts if the JVM is not loading classes
	 * @param diagnosis converts the address and the failure to the exception to throw
	 */
	public static void check(LockStore store, String target, boolean failFast, Duration budget, long attempts,
			BiFunction<String, Throwable, StoreStartupException> diagnosis) {
		check(store, target, failFast, budget, attempts, List.of(), diagnosis);
	}

	/**
	 * Checks a new store whose client reports a refused connection as a timeout.
	 * @param store the store
	 * @param target the address of the store, without secrets
	 * @param failFast whether the store must respond
	 * @param budget how long to wait for each response
	 * @param attempts the number of attempts if the JVM is not loading classes, or if all
	 * servers refuse connections
	 * @param servers the servers, empty if they are not known
	 * @param diagnosis converts the address and the failure to the exception to throw
	 */
	public static void check(LockStore store, String target, boolean failFast, Duration budget, long attempts,
			List<InetSocketAddress> servers, BiFunction<String, Throwable, StoreStartupException> diagnosis) {
		if (!failFast) {
			warn(store, target);
			return;
		}
		require(store, () -> {
			Throwable problem = problem(store, budget);
			if (problem != null) {
				throw problem;
			}
			return store;
		}, attempts, servers, (failure) -> diagnosis.apply(target, failure));
	}

	/**
	 * Creates what a new store needs, such as its table, before the store is checked. If
	 * that fails, startup fails and the store is closed.
	 * @param store the store
	 * @param creation creates what the store needs
	 * @param target the address of the store, without secrets
	 * @param failFast whether startup fails; if not, the check reports what is missing
	 * @param diagnosis converts the address and the failure to the exception to throw
	 */
	public static void prepare(LockStore store, Runnable creation, String target, boolean failFast,
			BiFunction<String, Throwable, StoreStartupException> diagnosis) {
		if (failFast) {
			require(store, () -> {
				creation.run();
				return store;
			}, /* attempts= */ 1, List.of(), (failure) -> diagnosis.apply(target, failure));
			return;
		}
		try {
			creation.run();
		}
		catch (Throwable ex) {
			logger.debug("The lock table was not created", ex);
		}
	}

	private static void require(LockStore store, StartupRetry.Step<?> step, long attempts,
			List<InetSocketAddress> servers, Function<Throwable, StoreStartupException> diagnosis) {
		new StartupRetry(servers).run(step, attempts, StoreProbe::isPermanent, (failure) -> {
			store.close();
			return diagnosis.apply(failure);
		});
	}

	/**
	 * Returns why a store cannot grant locks now.
	 * @param store the store
	 * @param budget how long to wait for the response
	 * @return the failure, {@code null} if the store can grant locks
	 */
	public static @Nullable Throwable problem(LockStore store, Duration budget) {
		try {
			probe(store).toCompletableFuture().get(budget.toMillis(), TimeUnit.MILLISECONDS);
			return null;
		}
		catch (ExecutionException ex) {
			return (ex.getCause() != null) ? ex.getCause() : ex;
		}
		catch (TimeoutException ex) {
			return new TimeoutException("The servers did not respond within " + budget.toMillis() + "ms");
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return new InterruptedException("Interrupted while waiting for the servers");
		}
	}

	/**
	 * Returns whether a failure is permanent, so that waiting does not resolve it.
	 * @param failure the failure of a store, {@code null} if there was none
	 * @return {@code true} if the failure is permanent
	 */
	public static boolean isPermanent(@Nullable Throwable failure) {
		return failure instanceof LockStoreException rejection && !rejection.isRetryable();
	}

	private static CompletionStage<Map<String, Object>> probe(LockStore store) {
		try {
			return store.probe();
		}
		// The store must be closed even after an Error, such as a missing client class.
		catch (Throwable ex) {
			return CompletableFuture.failedStage(ex);
		}
	}

	private static void warn(LockStore store, String target) {
		CompletionStage<?> ignored = probe(store).exceptionally((ex) -> {
			Throwable cause = Futures.unwrap(ex);
			logger.warn("{}. Locks cannot be acquired until this store is available: {}", cause.getMessage(), target);
			return Map.of();
		});
	}

}
