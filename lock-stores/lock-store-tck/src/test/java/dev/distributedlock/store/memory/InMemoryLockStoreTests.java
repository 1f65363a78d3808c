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
package dev.distributedlock.store.memory;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.tck.AdministrationContract;
import dev.distributedlock.store.tck.HolderLookupContract;
import dev.distributedlock.store.tck.LockStoreContract;
import dev.distributedlock.store.tck.SharedQueueContract;
import dev.distributedlock.store.tck.SilentWaitersContract;
import dev.distributedlock.store.tck.StoreProbeContract;
import dev.distributedlock.store.tck.StoreView;

/**
 * The contract on the store in memory, which both instances share as registries of one
 * JVM do.
 */
class InMemoryLockStoreTests extends LockStoreContract implements SharedQueueContract, SilentWaitersContract,
		HolderLookupContract, AdministrationContract, StoreProbeContract {

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final AtomicLong messages = new AtomicLong();

	InMemoryLockStoreTests() {
		this.store.subscribe(new StoreListener() {

			@Override
			public void granted(StoreListener.Grant grant) {
				InMemoryLockStoreTests.this.messages.incrementAndGet();
			}

			@Override
			public void resumed() {
			}

		});
	}

	@Override
	public LockStore store() {
		return this.store;
	}

	@Override
	public LockStore otherInstance() {
		return this.store;
	}

	@Override
	public long messagesSent() {
		return this.messages.get();
	}

	@Override
	public LockStore unreachable() {
		throw new UnsupportedOperationException("The memory of this JVM cannot be away");
	}

	// Not a test: nothing to be gone.
	@Override
	public void probeFailsWhenTheStoreIsGone() {
	}

	// Not a test: nothing to be gone.
	@Override
	public void commandsFailWithoutBlockingTheCallerWhenTheStoreIsGone() {
	}

	@Override
	public StoreView storeView() {
		return new StoreView() {

			@Override
			public Optional<Duration> remaining(LockKey key) {
				return InMemoryLockStoreTests.this.store.holder(key)
					.toCompletableFuture()
					.join()
					.map(LockHolder::remaining);
			}

			@Override
			public Set<String> entries() {
				return IntStream.range(0, InMemoryLockStoreTests.this.store.size())
					.mapToObj((number) -> "lock or waiter " + number)
					.collect(Collectors.toSet());
			}

		};
	}

}
