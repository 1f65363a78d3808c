package dev.distributedlock.store.memory;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockBackend;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.Ticker;
import dev.distributedlock.store.tck.AdministrationContract;
import dev.distributedlock.store.tck.BackendProbeContract;
import dev.distributedlock.store.tck.HolderLookupContract;
import dev.distributedlock.store.tck.LockBackendContract;
import dev.distributedlock.store.tck.SharedQueueContract;
import dev.distributedlock.store.tck.SilentWaitersContract;
import dev.distributedlock.store.tck.StoreView;

/**
 * The contract on the store in memory, which both instances share as registries of one
 * JVM do.
 */
class InMemoryLockBackendTests extends LockBackendContract implements SharedQueueContract, SilentWaitersContract,
		HolderLookupContract, AdministrationContract, BackendProbeContract {

	private final InMemoryLockBackend backend = new InMemoryLockBackend();

	private final AtomicLong messages = new AtomicLong();

	InMemoryLockBackendTests() {
		this.backend.subscribe(new StoreListener() {

			@Override
			public void granted(StoreListener.Grant grant) {
				InMemoryLockBackendTests.this.messages.incrementAndGet();
			}

			@Override
			public void resumed() {
			}

		}, Ticker.system());
	}

	@Override
	public LockBackend backend() {
		return this.backend;
	}

	@Override
	public LockBackend otherInstance() {
		return this.backend;
	}

	@Override
	public long messagesSent() {
		return this.messages.get();
	}

	@Override
	public LockBackend unreachable() {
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
	public StoreView store() {
		return new StoreView() {

			@Override
			public Optional<Duration> remaining(LockKey key) {
				return InMemoryLockBackendTests.this.backend.holder(key)
					.toCompletableFuture()
					.join()
					.map(LockHolder::remaining);
			}

			@Override
			public Set<String> entries() {
				return IntStream.range(0, InMemoryLockBackendTests.this.backend.size())
					.mapToObj((number) -> "lock or waiter " + number)
					.collect(Collectors.toSet());
			}

		};
	}

}
