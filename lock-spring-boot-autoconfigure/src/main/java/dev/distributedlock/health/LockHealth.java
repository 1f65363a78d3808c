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
package dev.distributedlock.health;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * The health check of the store that holds the locks, independent of the health API,
 * which differs between Spring Boot 3 and 4.
 * <p>
 * Reports {@code UP} if the store responds to a probe in time, {@code DOWN} if the probe
 * fails or times out, and {@code UNKNOWN} if the store cannot be probed or is still
 * waking up. Contention, waiting callers and lost locks do not affect health. Each call
 * probes the store; {@code management.endpoint.health.cache.time-to-live} caches the
 * result.
 */
public final class LockHealth {

	private final LockStore store;

	private final LockMonitor monitor;

	private final Supplier<? extends Map<String, ?>> details;

	private final Duration timeout;

	/**
	 * Creates a health check.
	 * @param store the store; probed if it {@linkplain StoreFeature#PROBE supports
	 * probing}
	 * @param monitor provides the held locks and the pending acquisitions
	 * @param details provides further details
	 * @param timeout how long a call waits for the store
	 */
	public LockHealth(LockStore store, LockMonitor monitor, Supplier<? extends Map<String, ?>> details,
			Duration timeout) {
		this.store = Objects.requireNonNull(store, "'store' must not be null");
		this.monitor = Objects.requireNonNull(monitor, "'monitor' must not be null");
		this.details = Objects.requireNonNull(details, "'details' must not be null");
		this.timeout = Objects.requireNonNull(timeout, "'timeout' must not be null");
	}

	/**
	 * Probes the store and waits up to the timeout for its response.
	 * @return the result
	 * @throws InterruptedException if the thread is interrupted while it waits
	 */
	public Result check() throws InterruptedException {
		Map<String, Object> all = new LinkedHashMap<>();
		all.put("store", this.store.name());
		all.put("held", this.monitor.held().size());
		all.put("waiting", this.monitor.waiting().size());
		all.putAll(this.details.get());
		if (!this.store.traits().has(StoreFeature.PROBE)) {
			return new Result("UNKNOWN", all, null);
		}
		boolean waking = !this.store.sleepState().wake().isDone();
		try {
			all.putAll(this.store.probe().toCompletableFuture().get(this.timeout.toNanos(), TimeUnit.NANOSECONDS));
			return new Result("UP", all, null);
		}
		catch (TimeoutException ex) {
			if (waking) {
				all.put("state", "waking up");
				return new Result("UNKNOWN", all, null);
			}
			String load = this.store.describeLoad();
			all.put("error", "No response within " + this.timeout.toMillis() + " ms"
					+ (StringUtils.hasLength(load) ? " (" + load + ")" : ""));
			return new Result("DOWN", all, null);
		}
		catch (ExecutionException ex) {
			return new Result("DOWN", all, Objects.requireNonNullElse(ex.getCause(), ex));
		}
	}

	/**
	 * The result of a health check.
	 *
	 * @param status the code of Spring Boot's health status
	 * @param details the details to show
	 * @param failure the exception with which the probe failed, if any
	 */
	public record Result(String status, Map<String, Object> details, @Nullable Throwable failure) {
	}

}
