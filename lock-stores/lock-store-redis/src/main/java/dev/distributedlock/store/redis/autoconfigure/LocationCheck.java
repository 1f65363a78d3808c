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
package dev.distributedlock.store.redis.autoconfigure;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import dev.distributedlock.autoconfigure.store.StartupRetry;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.internal.concurrent.Futures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies at startup that the locks are stored with the application's data: writes a key
 * through the lock client, and deletes it through the application's own client.
 */
final class LocationCheck {

	private static final Logger logger = LoggerFactory.getLogger(LocationCheck.class);

	/** The application's client may be connecting for the first time. */
	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final Duration KEY_LIFETIME = TIMEOUT.multipliedBy(3);

	/** A failover or a resent command can hide one key. */
	private static final int ATTEMPTS = 3;

	private LocationCheck() {
	}

	/**
	 * Runs the check. If it cannot run, that is logged.
	 * @param locks the lock client
	 * @param failFast whether to wait for the result; if not, a mismatch is only logged
	 * @throws StoreStartupException if one of the application's clients uses another
	 * server or database
	 */
	static void run(LockRedisClient locks, boolean failFast) {
		for (ApplicationClient peer : locks.origin().peers()) {
			if (!failFast) {
				Object ignored = start(locks, peer).orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
					.exceptionally((ex) -> skip(ex, locks, peer))
					.thenAccept((mismatch) -> log(mismatch, locks, peer));
			}
			else if (await(locks, peer)) {
				throw RedisDiagnosis.mismatch(locks, peer);
			}
		}
	}

	private static CompletableFuture<Boolean> start(LockRedisClient locks, ApplicationClient peer) {
		return CompletableFuture.supplyAsync(() -> differs(locks, peer), LocationCheck::startThread);
	}

	private static boolean await(LockRedisClient locks, ApplicationClient peer) {
		AtomicReference<CompletableFuture<Boolean>> running = new AtomicReference<>();
		try {
			return new StartupRetry().run(() -> {
				CompletableFuture<Boolean> check = running.get();
				// A second check would only block another thread in the same client.
				if (check == null || check.isCompletedExceptionally()) {
					check = start(locks, peer);
					running.set(check);
				}
				return check.copy().orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
			}, /* attempts= */ 1, RedisDiagnosis::isMistake,
					(failure) -> RedisDiagnosis.unavailable(locks.target(), locks.origin(), failure));
		}
		catch (StoreStartupException ex) {
			return skip(Objects.requireNonNull(ex.getCause()), locks, peer);
		}
	}

	private static boolean skip(Throwable failure, LockRedisClient locks, ApplicationClient peer) {
		logger.warn(
				"Could not verify that distributed locks at {} use the same server and database as the "
						+ "application's {}: {}",
				locks.target(), peer.name(), RedisDiagnosis.reason(Futures.unwrap(failure)));
		return false;
	}

	private static boolean differs(LockRedisClient locks, ApplicationClient peer) {
		for (int i = 0; i < ATTEMPTS; i++) {
			if (peer.delete(locks.managedStore().mark(KEY_LIFETIME).toCompletableFuture().join())) {
				return false;
			}
		}
		return true;
	}

	private static void log(boolean mismatch, LockRedisClient locks, ApplicationClient peer) {
		if (mismatch) {
			StoreStartupException problem = RedisDiagnosis.mismatch(locks, peer);
			logger.error("{} {}", problem.getMessage(), problem.action());
		}
	}

	/**
	 * The application's client may block for a minute. Like the threads that renew locks,
	 * this one has no tenant.
	 */
	private static void startThread(Runnable task) {
		new DaemonThreads("distributed-lock-redis-check").newThread(task).start();
	}

}
