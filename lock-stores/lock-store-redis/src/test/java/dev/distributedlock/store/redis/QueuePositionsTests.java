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

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the tracking of queue positions.
 */
class QueuePositionsTests {

	private final AtomicLong now = new AtomicLong(42);

	private final QueuePositions places = new QueuePositions(this.now::get);

	@Test
	void recordedPositionIsKeptForAtLeastTenSeconds() {
		for (int i = 0; i < 20; i++) {
			this.places.seen("owner-" + i, "place-" + i);
			this.now.addAndGet(Duration.ofSeconds(1).toNanos());
			for (int j = Math.max(0, i - 9); j <= i; j++) {
				assertThat(this.places.of("owner-" + j)).isEqualTo("place-" + j);
			}
		}
	}

	@Test
	void positionOfAnInactiveOwnerIsDiscardedWhenOthersRetry() {
		this.places.seen("silent", "place");
		for (int i = 0; i < 3; i++) {
			this.now.addAndGet(Duration.ofSeconds(11).toNanos());
			this.places.seen("other-" + i, "other");
		}
		assertThat(this.places.of("silent")).isEmpty();
		assertThat(this.places.of("other-1")).isEqualTo("other");
	}

	@Test
	void unknownOwnerHasNoPosition() {
		assertThat(this.places.of("stranger")).isEmpty();
	}

}
