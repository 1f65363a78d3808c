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
package dev.distributedlock.store.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.tck.AdministrationContract;
import dev.distributedlock.store.tck.HolderLookupContract;
import dev.distributedlock.store.tck.LockStoreContract;
import dev.distributedlock.store.tck.SharedQueueContract;
import dev.distributedlock.store.tck.StoreProbeContract;
import dev.distributedlock.store.tck.StoreView;
import dev.distributedlock.testsupport.LaterFormatContract;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The contract on a real Redis.
 */
abstract class RedissonLockStoreContract extends LockStoreContract implements SharedQueueContract, HolderLookupContract,
		AdministrationContract, StoreProbeContract, LaterFormatContract {

	private final RedisStand stand;

	private final String prefix = "t-" + UUID.randomUUID();

	private final LockStore first;

	private final LockStore second;

	private final Function<String, LockStore> orphan;

	RedissonLockStoreContract(RedisStand stand) {
		this(stand, (prefix) -> new RedissonLockStore(stand.firstClient(), prefix),
				(prefix) -> new RedissonLockStore(stand.secondClient(), prefix),
				(prefix) -> new RedissonLockStore(stand.orphan(), prefix));
	}

	/** The same contract for stores by other clients, over keys with a prefix. */
	RedissonLockStoreContract(RedisStand stand, Function<String, LockStore> first, Function<String, LockStore> second,
			Function<String, LockStore> orphan) {
		this.stand = stand;
		this.first = first.apply(this.prefix);
		this.second = second.apply(this.prefix);
		this.orphan = orphan;
	}

	@AfterEach
	void closeStores() {
		this.first.close();
		this.second.close();
		Awaitility.await("no subscription is left")
			.atMost(awaitTimeout())
			.untilAsserted(() -> assertThat(subscriptions()).isEmpty());
	}

	String prefix() {
		return this.prefix;
	}

	/** The channels of this test that somebody listens to. */
	List<String> subscriptions() {
		return this.stand.channels(this.prefix + "*");
	}

	@Override
	public LockStore store() {
		return this.first;
	}

	@Override
	public LockStore otherInstance() {
		return this.second;
	}

	@Override
	public StoreView storeView() {
		return new RedisStoreView(this.stand.servers(), this.prefix);
	}

	@Override
	public LockStore unreachable() {
		return this.orphan.apply(this.prefix);
	}

	@Override
	public void rewriteInLaterFormat(LockKey key) {
		this.stand.servers().forEach(new dev.distributedlock.testsupport.RedisKeys(this.prefix)::raiseFormats);
	}

	@Test
	void namesWithWildcardsAreListed() {
		LockKey within = LockKey.of("[a-b]*?\\", "größe");
		LockKey key = within.with("1 {}");
		LockKey other = LockKey.of("a", "größe", 1);
		acquire(key, "owner", LONG);
		acquire(other, "owner", LONG);
		assertThat(await(this.first.list(within, 10))).extracting(StoredLock::key).containsExactly(key);
		assertThat(await(this.second.list(within, 10))).extracting(StoredLock::key).containsExactly(key);
		assertThat(await(this.first.release(key, "owner"))).isTrue();
		assertThat(await(this.first.release(other, "owner"))).isTrue();
	}

	@Test
	void revocationEndsOneOfSeveralGrants() {
		LockKey key = newKey();
		List<Long> tokens = new ArrayList<>();
		for (String owner : List.of("a", "b", "c")) {
			tokens.add(((Acquired) await(this.first
				.acquire(new AcquireCommand(key, owner, "instance", LONG, /* waiting= */ false, 2, 3)))).token());
		}
		assertThat(await(this.second.revoke(key, tokens.get(1) + 1))).isTrue();
		assertThat(await(this.second.revoke(key, tokens.get(1)))).isFalse();
		assertThat(await(this.second.list(key, 1))).singleElement()
			.satisfies((lock) -> assertThat(lock.holders()).extracting(LockHolder::token)
				.containsExactly(tokens.get(0), tokens.get(2)));
		assertThat(await(this.first.release(key, "b"))).isFalse();
		assertThat(await(this.first.release(key, "a"))).isTrue();
		assertThat(await(this.first.release(key, "c"))).isTrue();
	}

	@Override
	public long messagesSent() {
		return this.stand.messagesSent();
	}

}
