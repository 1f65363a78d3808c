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
package dev.distributedlock;

import java.lang.reflect.Proxy;
import java.util.List;

import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.LeaseReports;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests of the scopes of {@link LockContext}.
 */
class LockContextScopeTests {

	@Test
	void closingAScopeTwiceDoesNotAffectOtherScopes() {
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(new InMemoryLockStore()).build()) {
			try (LockLease lease = registry.acquire(LockRequest.of("orders", 42))) {
				LockContext.Scope scope = LockContext.attach(lease);
				scope.close();
				scope.close();
				assertThat(LockContext.find()).contains(lease);
			}
			assertThat(LockContext.find()).isEmpty();
		}
	}

	@Test
	void allLeasesAreAttachedOrNone() {
		LockLease broken = (LockLease) Proxy.newProxyInstance(LockLease.class.getClassLoader(),
				new Class<?>[] { LockLease.class, LeaseReports.class }, (proxy, method, arguments) -> {
					throw new IllegalStateException("planned by test");
				});
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(new InMemoryLockStore()).build()) {
			LockLease lease = registry.acquire(LockRequest.of("orders", 42)).detach();
			assertThatIllegalStateException().isThrownBy(() -> CallContext.attachAll(List.of(broken, lease)));
			assertThat(LockContext.leases()).isEmpty();
			lease.close();
		}
	}

	@Test
	void closingAllLeasesRestoresTheEnclosingLeaseInTheMdc() {
		try (DefaultLockRegistry shown = DefaultLockRegistry.builder(new InMemoryLockStore()).mdc(true).build();
				DefaultLockRegistry hidden = DefaultLockRegistry.builder(new InMemoryLockStore()).build()) {
			LockLease middle = shown.acquire(LockRequest.of("orders", 42)).detach();
			LockLease inner = hidden.acquire(LockRequest.of("orders", 42)).detach();
			try (LockLease outer = shown.acquire(LockRequest.of("stock", 7))) {
				CallContext.attachAll(List.of(inner, middle)).close();
				assertThat(MDC.get("lock.name")).isEqualTo(outer.name());
			}
			inner.close();
			middle.close();
		}
	}

}
