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
package dev.distributedlock.interceptor;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the lock in the log's context (MDC).
 */
class LoggedLocksTests {

	private final ApplicationContextRunner contexts = LockedBeans.engine().withBean(Bean.class);

	private final ApplicationContextRunner logging = this.contexts
		.withPropertyValues("distributed-lock.logging.mdc=true");

	@AfterEach
	void clear() {
		MDC.clear();
	}

	@Test
	void logNamesTheInnermostLockOfTheThread() {
		this.logging.run((context) -> {
			MDC.put("request", "7");
			LockRegistry registry = context.getBean(LockRegistry.class);
			try (LockLease outer = registry.acquire(LockRequest.of("stock", "tea"))) {
				assertThat(context.getBean(Bean.class).blocking("alice"))
					// printf %s orders:alice | sha256sum
					.containsEntry("lock.key", "sha256/8314733e")
					.containsEntry("lock.name", "orders")
					.containsEntry("request", "7")
					.hasEntrySatisfying("lock.token", (token) -> assertThat(token).isNotEqualTo(text(outer)));
				assertThat(MDC.getCopyOfContextMap()).containsEntry("lock.name", "stock")
					.containsEntry("lock.token", text(outer));
			}
			assertThat(MDC.getCopyOfContextMap()).isEqualTo(Map.of("request", "7"));
		});
	}

	@Test
	void logOfAnotherThreadNamesTheLockForWhichItWorks() {
		this.logging.run((context) -> {
			assertThat(context.getBean(Bean.class).stage("alice")).succeedsWithin(Duration.ofMinutes(1))
				.satisfies((seen) -> assertThat(seen).containsEntry("lock.name", "orders"));
			assertThat(MDC.get("lock.name")).isNull();
			LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("stock")).detach();
			assertThat(MDC.get("lock.name")).isNull();
			assertThat(CompletableFuture.supplyAsync(() -> {
				try (LockContext.Scope scope = LockContext.attach(lease)) {
					assertThat(MDC.get("lock.name")).isEqualTo("stock");
				}
				return Objects.requireNonNullElse(MDC.get("lock.name"), "none");
			})).succeedsWithin(Duration.ofMinutes(1)).isEqualTo("none");
			lease.close();
		});
	}

	@Test
	void logNamesNoLockByDefault() {
		this.contexts.run((context) -> assertThat(context.getBean(Bean.class).blocking("alice")).isEmpty());
	}

	private static String text(LockLease lease) {
		return Long.toString(lease.token());
	}

	static class Bean {

		@DistributedLock(name = "orders", key = "#p0")
		public Map<String, String> blocking(String customer) {
			return Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of());
		}

		@DistributedLock(name = "orders", key = "#p0")
		public CompletableFuture<Map<String, String>> stage(String customer) {
			return CompletableFuture.completedFuture(blocking(customer));
		}

	}

}
