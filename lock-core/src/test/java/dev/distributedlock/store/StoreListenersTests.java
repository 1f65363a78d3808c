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
package dev.distributedlock.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireResult.Acquired;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StoreListeners}.
 */
class StoreListenersTests {

	private final StoreListeners listeners = new StoreListeners();

	private final List<StoreListener.Grant> grants = new ArrayList<>();

	private final StoreListener recorder = new StoreListener() {

		@Override
		public void granted(Grant grant) {
			StoreListenersTests.this.grants.add(grant);
		}

	};

	@Test
	void errorOfOneListenerDoesNotAffectTheOthers() {
		this.listeners.add(new StoreListener() {

			@Override
			public void granted(Grant grant) {
				throw new OutOfMemoryError("planned by test");
			}

		});
		this.listeners.add(this.recorder);
		grant();
		assertThat(this.grants).hasSize(1);
	}

	@Test
	void listenerThatSubscribedTwiceKeepsTheOtherSubscription() {
		this.listeners.add(this.recorder);
		this.listeners.add(this.recorder).close();
		grant();
		assertThat(this.grants).hasSize(1);
	}

	private void grant() {
		this.listeners.publish((listener) -> listener.granted(
				new StoreListener.Grant(LockKey.of("orders", 42), "owner", new Acquired(1, 1), Duration.ofSeconds(3))));
	}

}
