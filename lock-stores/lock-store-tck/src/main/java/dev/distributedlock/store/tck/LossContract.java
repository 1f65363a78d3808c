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

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a lock store that reports grants that have ended without a release.
 */
public interface LossContract extends StoreSubject {

	/**
	 * Takes a lock away from its holder without using the lock store, as an operator
	 * would.
	 * @param key the lock
	 */
	void evict(LockKey key);

	@Test
	default void lossIsReportedToTheInstanceOfTheOwner() {
		LockKey key = newKey();
		LockKey released = newKey();
		List<String> lost = new CopyOnWriteArrayList<>();
		StoreListener listener = new StoreListener() {

			@Override
			public void lost(LockKey which, String owner) {
				lost.add(which.value() + " of " + owner);
			}

		};
		try (Subscription subscription = store().subscribe(listener)) {
			String owner = newOwner();
			String other = newOwner();
			acquire(key, owner, LONG);
			acquire(released, other, LONG);
			await(store().release(released, other));
			evict(key);
			Awaitility.await("the message").atMost(awaitTimeout()).until(() -> !lost.isEmpty());
			assertThat(lost).as("and none that were released").containsOnly(key.value() + " of " + owner);
			assertThat(await(store().release(key, owner))).isFalse();
		}
	}

}
