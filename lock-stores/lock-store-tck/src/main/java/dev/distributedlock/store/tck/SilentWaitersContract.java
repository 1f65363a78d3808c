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
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore.Subscription;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a lock store that detects a dead instance by its inactivity.
 */
public interface SilentWaitersContract extends WaitQueueContract {

	@Test
	default void instanceThatNoLongerAsksHasAtMostOneTurnForAllItsWaiters() {
		LockKey key = newKey();
		String owner = newOwner();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			acquire(key, owner, LONG);
			List<AcquireCommand> dead = Stream.generate(() -> waiter(key, "dead")).limit(4).toList();
			dead.forEach((waiter) -> assertThat(await(otherInstance().acquire(waiter))).isInstanceOf(Denied.class));
			AcquireCommand living = waiter(key, "living");
			assertThat(await(store().acquire(living))).isInstanceOf(Denied.class);
			await(store().release(key, owner));
			eventually("its turn").pollInterval(Duration.ofMillis(300))
				.until(() -> await(store().acquire(living)) instanceof Acquired);
			List<String> granted = new ArrayList<>(dead.stream().map(AcquireCommand::owner).toList());
			granted.removeIf((waiter) -> !recorder.isGranted(waiter));
			assertThat(granted).hasSizeLessThan(2);
			await(store().release(key, living.owner()));
			assertThat(storeView().entries()).isEmpty();
		}
	}

	private AcquireCommand waiter(LockKey key, String instance) {
		return new AcquireCommand(key, newOwner(), instance, LONG, /* waiting= */ true);
	}

}
