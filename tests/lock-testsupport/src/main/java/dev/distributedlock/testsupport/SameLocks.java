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
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

/**
 * Checks that an auto-configured store and one that is built in code exclude each other,
 * with the lock {@code moved:42}.
 */
public final class SameLocks {

	private static final Duration PATIENCE = Duration.ofSeconds(60);

	private static final LockRequest REQUEST = LockRequest.of("moved", 42);

	private SameLocks() {
	}

	/** Sets a key prefix other than the default, which a store must have by itself. */
	public static LockStore prefixed(LockStore store, String keyPrefix) {
		return keyPrefix.equals("lock") ? store : store.withKeyPrefix(keyPrefix);
	}

	/** Checks and closes a store that receives the key prefix as a part of each key. */
	public static void verify(ApplicationContext application, LockStore inCode, String storedKey) {
		verify(application, inCode,
				() -> assertThat(application.getBean(LockStore.class)
					.holder(LockKey.parse(storedKey))
					.toCompletableFuture()
					.get(PATIENCE.toSeconds(), TimeUnit.SECONDS)).as("the holder of %s", storedKey).isPresent());
	}

	/**
	 * Checks and closes a store.
	 * @param application has the auto-configured store
	 * @param inCode the other store
	 * @param storedKey asserts the key on the server while the application holds the
	 * lock. If that key changed, a rolling upgrade would have two holders
	 */
	public static void verify(ApplicationContext application, LockStore inCode, ThrowingCallable storedKey) {
		LockRegistry configured = application.getBean(LockRegistry.class);
		try (inCode; DefaultLockRegistry built = DefaultLockRegistry.builder(inCode).commandTimeout(PATIENCE).build()) {
			// The first connection can take longer than the store's default timeout.
			await().atMost(PATIENCE).untilAsserted(() -> assertThat(inCode.probe()).succeedsWithin(PATIENCE));
			try (LockLease lease = configured.acquire(REQUEST.waitTime(PATIENCE))) {
				assertThatNoException().isThrownBy(storedKey);
				assertExcludes(lease, built);
			}
			try (LockLease lease = built.acquire(REQUEST.waitTime(PATIENCE))) {
				assertExcludes(lease, configured);
			}
		}
	}

	private static void assertExcludes(LockLease lease, LockRegistry other) {
		Optional<LockLease> second = other.tryAcquire(REQUEST.waitTime(Duration.ZERO));
		second.ifPresent(LockLease::close);
		assertThat(second).as("a second holder beside %s", lease).isEmpty();
	}

}
