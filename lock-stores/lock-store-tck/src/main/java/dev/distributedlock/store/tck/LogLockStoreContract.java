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
package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.internal.Internal;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The contract for lock stores on a replicated log. The log cannot be inspected without
 * an instance, so the state is read through another instance, which reads the whole log
 * itself.
 *
 * @hidden
 */
@Internal
public abstract class LogLockStoreContract extends LockStoreContract implements SharedQueueContract,
		SilentWaitersContract, LossContract, HolderLookupContract, AdministrationContract, StoreProbeContract {

	private final List<LockKey> keys = new ArrayList<>();

	private final AtomicLong messages = new AtomicLong();

	private Subscription first = () -> {
	};

	private Subscription second = () -> {
	};

	/**
	 * Returns an instance that the tests do not use.
	 * @return the lock store, the same instance throughout a test
	 */
	protected abstract LockStore witness();

	/**
	 * Revokes the locks that a test has left to expire, for a log that all tests share.
	 */
	protected final void revokeWhatIsLeft() {
		eventually("nothing is left").untilAsserted(() -> {
			if (!storeView().entries().isEmpty()) {
				this.keys.forEach((key) -> await(witness().holder(key))
					.ifPresent((holder) -> await(witness().revoke(key, holder.token()))));
			}
			assertThat(storeView().entries()).isEmpty();
		});
	}

	@Override
	public LockKey newKey() {
		LockKey key = super.newKey();
		this.keys.add(key);
		return key;
	}

	@Override
	public void evict(LockKey key) {
		await(witness().revoke(key, await(witness().holder(key)).orElseThrow().token()));
	}

	@BeforeEach
	void countMessages() {
		StoreListener counter = new StoreListener() {

			@Override
			public void granted(Grant grant) {
				LogLockStoreContract.this.messages.incrementAndGet();
			}

		};
		this.first = store().subscribe(counter);
		this.second = otherInstance().subscribe(counter);
		await(store().probe());
		await(otherInstance().probe());
	}

	@AfterEach
	void stopCounting() {
		this.first.close();
		this.second.close();
	}

	/**
	 * {@inheritDoc} Each instance responds only after it has received all earlier
	 * messages.
	 */
	@Override
	public long messagesSent() {
		await(store().probe());
		await(otherInstance().probe());
		return this.messages.get();
	}

	@Override
	public StoreView storeView() {
		return new StoreView() {

			@Override
			public Optional<Duration> remaining(LockKey key) {
				return await(witness().holder(key)).map(LockHolder::remaining);
			}

			@Override
			public Set<String> entries() {
				int locks = (Integer) await(witness().probe()).getOrDefault("locks", 0);
				return IntStream.range(0, locks).mapToObj((number) -> "lock " + number).collect(Collectors.toSet());
			}

		};
	}

}
