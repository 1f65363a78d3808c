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
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.LockStore;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for a lock store that can check whether it is able to grant locks.
 */
public interface StoreProbeContract extends StoreSubject {

	/** Time during which the whole JVM is paused does not count as blocking. */
	Pauses PAUSES = new Pauses();

	/**
	 * Creates a lock store whose server is unreachable.
	 * @return the lock store, which the test closes
	 */
	LockStore unreachable();

	@Test
	default void probeOfAHealthyStoreSucceedsAndLeavesNothing() {
		assertThat(await(store().probe())).isNotNull();
		assertThat(storeView().entries()).isEmpty();
	}

	@Test
	default void probeFailsWhenTheStoreIsGone() {
		try (LockStore store = unreachable()) {
			assertThatThrownBy(() -> await(store.probe())).isInstanceOfSatisfying(LockStoreException.class,
					(ex) -> assertThat(ex.isRetryable()).as(ex.getMessage()).isTrue());
		}
	}

	@Test
	default void commandsFailWithoutBlockingTheCallerWhenTheStoreIsGone() {
		try (LockStore store = unreachable()) {
			// Loads the classes first, because class loading would distort the timing on
			// a slow machine.
			await(store().release(newKey(), newOwner()));
			await(store().renew(newKey(), newOwner(), LockStore.ANY_GRANT, LONG));
			long start = System.nanoTime();
			CompletionStage<Boolean> release = store.release(newKey(), newOwner());
			CompletionStage<Boolean> renewal = store.renew(newKey(), newOwner(), LockStore.ANY_GRANT, LONG);
			assertThat(PAUSES.timeWithout(start, System.nanoTime())).isLessThan(Duration.ofSeconds(1));
			assertThatThrownBy(() -> await(release)).isInstanceOfSatisfying(LockStoreException.class,
					(ex) -> assertThat(ex.isRetryable()).as(ex.getMessage()).isTrue());
			assertThatThrownBy(() -> await(renewal)).isInstanceOf(LockStoreException.class);
		}
	}

}
