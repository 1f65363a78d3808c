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
import java.util.Objects;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Denied;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a lock store that can look up the holder of a lock.
 */
public interface HolderLookupContract extends DeadlockContract {

	@Test
	default void freeLockHasNoHolder() {
		assertThat(await(store().holder(newKey()))).isEmpty();
	}

	@Test
	default void holderIsReportedToEveryInstance() {
		LockKey key = newKey();
		String owner = newOwner();
		long token = acquire(key, owner, LONG);
		LockHolder holder = await(otherInstance().holder(key)).orElseThrow();
		assertThat(holder.instance()).isEqualTo("instance-1");
		assertThat(holder.token()).isEqualTo(token);
		if (holder.heldFor() != null) {
			assertThat(holder.heldFor()).isBetween(Duration.ZERO, Duration.ofSeconds(20));
		}
		if (holder.remaining() != null) {
			assertThat(holder.remaining()).isBetween(Duration.ofMillis(1), LONG);
		}
		await(store().release(key, owner));
		assertThat(await(otherInstance().holder(key))).isEmpty();
	}

	@Test
	default void timeOfHoldingGrowsIfItIsKnown() {
		LockKey key = newKey();
		String owner = newOwner();
		acquire(key, owner, LONG);
		eventually("held for longer than a moment").until(() -> {
			Duration heldFor = await(store().holder(key)).orElseThrow().heldFor();
			return heldFor == null || heldFor.toMillis() >= 50;
		});
		await(store().release(key, owner));
	}

	@Test
	default void renewalKeepsTheNameOfTheHolder() {
		LockKey key = newKey();
		String owner = newOwner();
		long token = acquire(key, owner, LONG);
		AcquireCommand another = new AcquireCommand(newKey(), newOwner(), "instance-2", LONG, false);
		await(store().acquire(another));
		assertThat(await(store().renew(key, owner, token, LONG.multipliedBy(2)))).isTrue();
		assertThat(await(store().holder(key)).orElseThrow().instance()).isEqualTo("instance-1");
		acquire(key, owner, LONG.multipliedBy(3));
		assertThat(await(store().holder(key)).orElseThrow().instance()).isEqualTo("instance-1");
		await(store().release(another.key(), another.owner()));
		await(store().release(key, owner));
	}

	@Test
	default void deniedAttemptReportsTheHolder() {
		LockKey key = newKey();
		String owner = newOwner();
		long token = acquire(key, owner, LONG);
		Denied denied = (Denied) attempt(key, newOwner(), LONG);
		LockHolder holder = Objects.requireNonNull(denied.holder());
		assertThat(holder.instance()).isEqualTo("instance-1");
		assertThat(holder.token()).isEqualTo(token);
		if (holder.remaining() != null) {
			assertThat(holder.remaining()).isBetween(Duration.ofMillis(1), LONG);
		}
		await(store().release(key, owner));
	}

}
