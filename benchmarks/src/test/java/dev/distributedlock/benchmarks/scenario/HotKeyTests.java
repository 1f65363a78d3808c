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
package dev.distributedlock.benchmarks.scenario;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.rival.OurApplication;
import dev.distributedlock.benchmarks.store.StoreUnderTest;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link HotKey}.
 */
@Tag("merge")
class HotKeyTests {

	@Test
	void instancesThatDoNotExcludeEachOtherEndTheRun() throws Exception {
		try (StoreUnderTest store = new SeparateStores()) {
			HotKey hotKey = new HotKey(store, Duration.ZERO);
			hotKey.growTo(2);
			// The JVM may be paused for a whole turn, which then shows nothing.
			Awaitility.await()
				.atMost(1, TimeUnit.MINUTES)
				.untilAsserted(() -> assertThatIllegalStateException()
					.isThrownBy(() -> hotKey.measure(Row.HOT_KEY, 1, Duration.ofMillis(100)))
					.withMessageContaining("'ours' had two holders"));
		}
	}

	@Test
	void instancesWithDistinctKeysMayHoldTheirLocksAtTheSameTime() throws Exception {
		try (StoreUnderTest store = new SeparateStores()) {
			HotKey hotKey = new HotKey(store, Duration.ZERO);
			hotKey.growTo(2);
			assertThat(hotKey.measure(Row.DISTINCT_KEYS, 1, Duration.ofMillis(100)))
				.extracting((row) -> row.text(Row.Column.SCENARIO))
				.containsExactly(Row.DISTINCT_KEYS);
		}
	}

	/** Gives each instance a store of its own. */
	private static final class SeparateStores extends StoreUnderTest {

		@Override
		public String url() {
			return "";
		}

		@Override
		public List<String> peers() {
			return List.of();
		}

		@Override
		protected Lock open(String rival, String url) {
			throw new UnsupportedOperationException();
		}

		@Override
		public OurApplication startApplication(String url) {
			throw new UnsupportedOperationException();
		}

		@Override
		protected LockStore openStore(String url) {
			return new InMemoryLockStore();
		}

	}

}
