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
package dev.distributedlock.testsupport;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.log.LogLockStore;
import dev.distributedlock.store.log.ReplicatedLog;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The promise that two versions never grant locks from one log. Each test needs an empty
 * log.
 */
public interface LogVersionContract {

	/**
	 * Opens the log of the current test. Instances 0 and 1 must be a majority.
	 * @param instance 0, 1 or 2
	 * @return the log, which the test closes
	 */
	ReplicatedLog openLog(int instance);

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	default void versionThatComesSecondRefusesAndLeavesTheFirstAlone(boolean laterComesFirst) {
		LockKey key = LockKey.of("orders", 42);
		Duration lease = Duration.ofHours(1);
		try (LockStore first = open(0, laterComesFirst); LockStore second = open(1, !laterComesFirst)) {
			assertThat(outcome(() -> first.acquire(new AcquireCommand(key, "one", "first", lease, false))))
				.isInstanceOf(Acquired.class);
			AcquireCommand attempt = new AcquireCommand(key, "two", "second", lease, true);
			isRefused(() -> second.acquire(attempt));
			// It may start from a snapshot.
			try (LockStore third = open(2, !laterComesFirst)) {
				isRefused(() -> third.acquire(attempt));
			}
			assertThat(outcome(() -> first.renew(key, "one", LockStore.ANY_GRANT, lease))).isEqualTo(true);
		}
	}

	private LockStore open(int instance, boolean later) {
		ReplicatedLog log = openLog(instance);
		return new LogLockStore("log", later ? new LogOfLaterVersion(log) : log, Duration.ofSeconds(20));
	}

	private static void isRefused(Supplier<CompletionStage<AcquireResult>> attempt) {
		assertThat(outcome(attempt)).isInstanceOfSatisfying(LockStoreException.class, (ex) -> assertThat(ex)
			.hasMessageFindingMatch("of version (\\d+), but this instance only supports version (?!\\1)\\d+"));
	}

	/** Returns the result or the permanent failure. A new log may not be ready yet. */
	private static Object outcome(Supplier<? extends CompletionStage<?>> command) {
		Callable<Object> once = () -> command.get()
			.<Object>handle(
					(result, ex) -> (ex instanceof CompletionException) ? ex.getCause() : (ex != null) ? ex : result)
			.toCompletableFuture()
			.get(1, TimeUnit.MINUTES);
		return Awaitility.await()
			.atMost(Duration.ofMinutes(3))
			.until(once, (outcome) -> !(outcome instanceof LockStoreException ex && ex.isRetryable()));
	}

}
