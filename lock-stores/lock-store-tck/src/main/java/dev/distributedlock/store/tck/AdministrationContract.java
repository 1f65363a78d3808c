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

import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreFeature;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a lock store that lists the locks of all instances and revokes grants.
 */
public interface AdministrationContract extends StoreSubject {

	@Test
	default void locksAreListedWithTheirHoldersToEveryInstance() {
		LockKey name = newKey();
		LockKey first = name.with(1);
		LockKey second = name.with(2);
		LockKey similar = LockKey.parse(name.value() + "0");
		String owner = newOwner();
		long token = acquire(first, owner, LONG);
		long other = acquire(second, owner, LONG);
		acquire(similar, owner, LONG);
		assertThat(await(otherInstance().list(name, 10))).hasSize(2).allSatisfy((lock) -> {
			assertThat(lock.waiters()).isEmpty();
			assertThat(lock.holders()).singleElement().satisfies((holder) -> {
				assertThat(holder.instance()).isEqualTo("instance-1");
				assertThat(holder.token()).isEqualTo(lock.key().equals(first) ? token : other);
				assertThat(holder.others()).isZero();
			});
		}).extracting(StoredLock::key).containsExactlyInAnyOrder(first, second);
		assertThat(await(store().list(first, 10))).extracting(StoredLock::key).containsExactly(first);
		assertThat(await(store().list(name, 1))).hasSize(1);
		assertThat(await(store().list(null, 1_000))).extracting(StoredLock::key).contains(first, second, similar);
		for (LockKey key : List.of(first, second, similar)) {
			assertThat(await(store().release(key, owner))).isTrue();
		}
		assertThat(await(otherInstance().list(name, 10))).as("released").isEmpty();
	}

	@Test
	default void holdersOfASharedLockAreListedTogether() {
		Assumptions.assumeTrue(store().traits().has(StoreFeature.SHARED), "the store lacks SHARED");
		LockKey key = newKey();
		List<String> owners = List.of(newOwner(), newOwner());
		List<Long> tokens = new ArrayList<>();
		for (String owner : owners) {
			tokens.add(((Acquired) await(store().acquire(
					new AcquireCommand(key, owner, "instance-1", LONG, /* waiting= */ false, 1, LockRequest.SHARED))))
				.token());
		}
		StoredLock lock = await(otherInstance().list(key, 10)).get(0);
		assertThat(lock.holders()).extracting(LockHolder::token).containsExactlyInAnyOrderElementsOf(tokens);
		assertThat(lock.holders()).extracting(LockHolder::mode).containsOnly("shared");
		owners.forEach((owner) -> await(store().release(key, owner)));
	}

	@Test
	default void waitersAreListedInTheOrderOfTheQueue() {
		Assumptions.assumeTrue(store().traits().has(StoreFeature.QUEUE), "the store lacks QUEUE");
		LockKey key = newKey();
		String holder = newOwner();
		acquire(key, holder, LONG);
		AcquireCommand second = new AcquireCommand(key, newOwner(), "instance-2", LONG,
				/* waiting= */ true);
		AcquireCommand third = new AcquireCommand(key, newOwner(), "instance-3", LONG,
				/* waiting= */ true);
		await(store().acquire(second));
		await(otherInstance().acquire(third));
		assertThat(await(store().list(key, 10))).singleElement()
			.satisfies((lock) -> assertThat(lock.waiters()).containsExactly("instance-2", "instance-3"));
		await(otherInstance().release(key, third.owner()));
		await(store().release(key, second.owner()));
		await(store().release(key, holder));
	}

	@Test
	default void revokedGrantIsOver() {
		LockKey key = newKey();
		String owner = newOwner();
		AcquireCommand command = new AcquireCommand(key, owner, "instance-1", LONG,
				/* waiting= */ false, 3, 1);
		Acquired grant = (Acquired) await(store().acquire(command));
		assertThat(await(otherInstance().revoke(key, grant.token() - 1))).as("another grant").isFalse();
		assertThat(await(otherInstance().revoke(newKey(), grant.token()))).as("another lock").isFalse();
		assertThat(attempt(key, newOwner(), LONG)).isInstanceOf(Denied.class);
		assertThat(await(otherInstance().revoke(key, grant.lastToken()))).isTrue();
		eventually("the end of the grant").until(() -> !await(store().renew(key, owner, LockStore.ANY_GRANT, LONG)));
		String next = newOwner();
		assertThat(acquire(key, next, LONG)).isGreaterThan(grant.lastToken());
		assertThat(await(otherInstance().revoke(key, grant.token()))).as("revoked already").isFalse();
		assertThat(await(store().release(key, next))).isTrue();
	}

	@Test
	default void ownerIsNotifiedOfARevocation() {
		Assumptions.assumeTrue(store().traits().has(StoreFeature.REVOCATION), "the store lacks REVOCATION");
		LockKey key = newKey();
		String owner = newOwner();
		WaitQueueContract.Recorder recorder = new WaitQueueContract.Recorder();
		try (Subscription subscription = subscribe(store(), recorder)) {
			Acquired grant = (Acquired) await(store()
				.acquire(new AcquireCommand(key, owner, "instance-1", LONG, /* waiting= */ false, 1, 1)));
			assertThat(await(otherInstance().revoke(key, grant.token()))).isTrue();
			Awaitility.await("the message").atMost(awaitTimeout()).until(() -> !recorder.ended.isEmpty());
			assertThat(recorder.ended).containsOnly(key.value() + " of " + owner + " revoked");
			assertThat(await(store().release(key, owner))).isFalse();
		}
	}

	@Test
	default void revocationGrantsToTheQueue() {
		Assumptions.assumeTrue(store().traits().has(StoreFeature.QUEUE), "the store lacks QUEUE");
		LockKey key = newKey();
		String holder = newOwner();
		long token = acquire(key, holder, LONG);
		AcquireCommand next = new AcquireCommand(key, newOwner(), "instance-2", LONG,
				/* waiting= */ true);
		assertThat(await(store().acquire(next))).isInstanceOf(Denied.class);
		assertThat(await(otherInstance().revoke(key, token))).isTrue();
		eventually("the grant")
			.until(() -> await(store().acquire(next)) instanceof Acquired acquired && acquired.token() > token);
		await(store().release(key, next.owner()));
	}

}
