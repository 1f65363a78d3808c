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
package dev.distributedlock.internal.call;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ThreadLeases}, which must behave like a list with and without its
 * index.
 */
class ThreadLeasesTests {

	@Test
	void behavesLikeAListWhicheverScopeIsClosedByWhicheverThread() {
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(new InMemoryLockStore()).build()) {
			// Two leases for each key.
			List<LockLease> leases = IntStream.range(0, 12)
				.mapToObj((i) -> registry.acquire(LockRequest.of("orders", i / 2).shared()).detach())
				.toList();
			List<LockLease> expected = new ArrayList<>();
			List<LockContext.Scope> scopes = new ArrayList<>();
			Random random = new Random(1);
			for (int step = 0; step < 1_000; step++) {
				boolean growing = step % 200 < 100;
				if (scopes.isEmpty() || random.nextInt(3) < (growing ? 2 : 1)) {
					expected.add(0, leases.get(random.nextInt(leases.size())));
					scopes.add(0, LockContext.attach(expected.get(0)));
				}
				else {
					int index = random.nextInt(scopes.size());
					expected.remove(index);
					LockContext.Scope scope = scopes.remove(index);
					if (step % 10 == 0) {
						CompletableFuture.runAsync(scope::close, (task) -> new Thread(task).start()).join();
					}
					scope.close();
				}
				LockKey key = leases.get(step % leases.size()).key();
				assertThat(LockContext.leases()).isEqualTo(expected.stream().distinct().toList());
				if (!expected.isEmpty()) {
					assertThat(ThreadLeases.current().withKey(key)).noneMatch((entry) -> entry.removed);
				}
				assertThat(CallContext.leasesOf(key))
					.isEqualTo(expected.stream().filter((lease) -> lease.key().equals(key)).toList());
			}
			scopes.forEach(LockContext.Scope::close);
			leases.forEach(LockLease::close);
			assertThat(Call.blocking().holdsAny()).isFalse();
		}
	}

}
