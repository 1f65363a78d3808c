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

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.tck.SilentWaitersContract;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The contract on Redis 6.
 */
class RedissonLockStoreIntegrationTests extends RedissonLockStoreContract implements SilentWaitersContract {

	private static RedisStand stand;

	RedissonLockStoreIntegrationTests() {
		super(stand);
	}

	@BeforeAll
	static void connect() {
		stand = RedisStand.on(RedisServer.shared(), () -> {
		});
	}

	@Test
	void ownersWithoutAChannelInTheirRecordAreNotifiedOfARevocation() {
		List<String> told = new CopyOnWriteArrayList<>();
		AtomicBoolean subscribed = new AtomicBoolean();
		try (Subscription subscription = store().subscribe(new StoreListener() {

			@Override
			public void revoked(LockKey key, String owner) {
				told.add(owner);
			}

			@Override
			public void resumed() {
				subscribed.set(true);
			}

		})) {
			Awaitility.await("the subscription").atMost(awaitTimeout()).untilTrue(subscribed);
			for (int maxHolders : new int[] { 1, 2 }) {
				LockKey key = newKey();
				String owner = newOwner();
				Acquired grant = (Acquired) await(store().acquire(
						new AcquireCommand(key, owner, "instance", LONG, /* waiting= */ false, 1, maxHolders)));
				assertThat(await(otherInstance().revoke(key, grant.token()))).isTrue();
				Awaitility.await("the message").atMost(awaitTimeout()).until(() -> told.contains(owner));
			}
		}
	}

	@AfterAll
	static void disconnect() throws Exception {
		if (stand != null) {
			stand.close();
		}
	}

}
