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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The locks in a {@link StoredSample}. Their holders never release them, as if they had
 * been killed.
 */
public enum SampleLock {

	/** A lock with one holder. */
	HELD(1, "holder"),

	/** A lock with one holder, for which another owner waits. */
	CONTENDED(1, "holder"),

	/** A lock that is only kept for a minimum hold time, as the claim of a job is. */
	MINIMUM_HOLD(1, "holder"),

	/** A read lock with two holders. */
	SHARED(LockRequest.SHARED, "first", "second"),

	/** A semaphore whose permits are all used. */
	PERMITS(2, "first", "second");

	/** The times in a sample are absolute, so its leases must outlast the project. */
	private static final Duration LEASE = Duration.ofDays(50 * 365);

	private static final Duration SHORT = Duration.ofSeconds(1);

	private static final String INSTANCE = "pod ä";

	private static final String WAITER = "waiter";

	private final int maxHolders;

	@SuppressWarnings("ImmutableEnumChecker")
	private final List<String> owners;

	SampleLock(int maxHolders, String... owners) {
		this.maxHolders = maxHolders;
		this.owners = List.of(owners);
	}

	/**
	 * Returns whether a store has this kind of lock.
	 * @param store the store
	 * @return whether it has the required feature
	 */
	public boolean isSupportedBy(LockStore store) {
		return this != PERMITS || store.traits().has(StoreFeature.PERMITS);
	}

	/**
	 * Brings a lock into this state.
	 * @param store the store of the earlier commit
	 * @param key the lock
	 * @return the token of each holder
	 */
	public Map<String, String> leaveIn(LockStore store, LockKey key) {
		Map<String, String> tokens = new TreeMap<>();
		for (String owner : this.owners) {
			Acquired grant = (Acquired) attempt(store, key, owner, LEASE, this.maxHolders);
			tokens.put(owner, Long.toString(grant.token()));
			// Until its second write, the tokens of a record depend on the server's
			// version of it, which a sample cannot restore.
			assertThat(join(store.renew(key, owner, LockStore.ANY_GRANT, LEASE))).isTrue();
			if (this == MINIMUM_HOLD) {
				assertThat(join(store.shorten(key, owner, LEASE.dividedBy(10).multipliedBy(9)))).isTrue();
			}
		}
		if (this == CONTENDED) {
			assertThat(join(store.acquire(new AcquireCommand(key, WAITER, INSTANCE, SHORT, true))))
				.isInstanceOf(Denied.class);
		}
		return tokens;
	}

	/**
	 * Asserts that a lock is still in this state, and that its next token is larger.
	 * @param store the store that has opened the sample
	 * @param key the lock
	 * @param tokens what {@link #leaveIn} has returned. A holder that is missing may have
	 * any token
	 */
	public void assertIsKeptIn(LockStore store, LockKey key, Map<String, String> tokens) {
		assertIsKeptIn(store, key, tokens, (owner, token) -> join(store.release(key, owner, token)));
	}

	void assertIsKeptIn(LockStore store, LockKey key, Map<String, String> tokens, BiPredicate<String, Long> endLease) {
		assertThat(attempt(store, key, "rival", SHORT, (this == PERMITS) ? this.maxHolders : 1))
			.as("%s. %s", this, StoredSample.DATA_OUTLIVES_A_RELEASE)
			.isInstanceOf(Denied.class);
		LockHolder holder = join(store.holder(key)).orElseThrow();
		assertThat(holder.instance()).isEqualTo(INSTANCE);
		assertThat(holder.remaining()).as("the lease of %s", this).isBetween(Duration.ofDays(365), LEASE);
		join(store.release(key, WAITER));
		long last = holder.token();
		for (String owner : this.owners) {
			long token = Long.parseLong(tokens.getOrDefault(owner, Long.toString(LockStore.ANY_GRANT)));
			assertThat(endLease.test(owner, token)).as("%s has the token %d of %s", owner, token, this).isTrue();
			last = Math.max(last, token);
		}
		AcquireResult next = Awaitility.await("the next grant")
			.pollDelay(Duration.ZERO)
			.atMost(Duration.ofMinutes(1))
			.until(() -> attempt(store, key, "next", Duration.ofMinutes(1), 1), Acquired.class::isInstance);
		assertThat(((Acquired) Objects.requireNonNull(next)).token()).as("the next token of %s", this)
			.isGreaterThan(last);
		join(store.release(key, "next"));
	}

	/**
	 * Returns a key of its own, for a sample that has all locks at the same time.
	 * @param group distinguishes several locks in this state
	 * @return the key
	 */
	public LockKey key(String group) {
		return LockKey.of(name(), group, "ä/1");
	}

	private static AcquireResult attempt(LockStore store, LockKey key, String owner, Duration lease, int maxHolders) {
		return join(store.acquire(new AcquireCommand(key, owner, INSTANCE, lease, false, 1, maxHolders)));
	}

	private static <T> T join(CompletionStage<T> stage) {
		return stage.toCompletableFuture().orTimeout(2, TimeUnit.MINUTES).join();
	}

}
