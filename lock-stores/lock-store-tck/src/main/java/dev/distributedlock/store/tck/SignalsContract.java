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

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a lock store that signals when a lock becomes available.
 */
public interface SignalsContract extends StoreSubject {

	@Test
	default void waitingInstanceIsNotifiedOfARelease() {
		LockKey key = newKey();
		Set<LockKey> free = ConcurrentHashMap.newKeySet();
		StoreListener listener = new StoreListener() {

			@Override
			public void mayBeFree(LockKey which) {
				free.add(which);
			}

		};
		try (Subscription subscription = otherInstance().subscribe(listener)) {
			String owner = newOwner();
			acquire(key, owner, LONG);
			AcquireCommand waiter = new AcquireCommand(key, newOwner(), "instance-2", LONG,
					/* waiting= */ true);
			assertThat(await(otherInstance().acquire(waiter))).isInstanceOf(Denied.class);
			assertThat(free).doesNotContain(key);
			await(store().release(key, owner));
			eventually("the message").until(() -> free.contains(key));
			await(otherInstance().release(key, waiter.owner()));
		}
	}

}
