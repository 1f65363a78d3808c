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
package dev.distributedlock.store.zookeeper;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LostListings}.
 */
class LostListingsTests {

	@Test
	void listingOfUnknownSizeIsRepeatedOnceAfterAnHour() {
		assertThat(minutesOfLostListings(1)).containsExactly(0, 60);
	}

	@Test
	void listingThatShouldFitIsAlsoRepeatedAtOnce() {
		assertThat(minutesOfLostListings(0.5)).containsExactly(0, 1, 61);
		assertThat(minutesOfLostListings(0.1)).containsExactly(0, 1, 2, 3, 63);
	}

	@Test
	void listingsResumeWhenAQuarterOfTheNodesAreGone() {
		LostListings lost = LostListings.NONE.plusOne(16_000, 0).plusOne(16_000, 0).plusOne(16_000, 0);
		assertThat(lost.allowAnother(12_001, 1, 0)).isFalse();
		assertThat(lost.allowAnother(12_000, 1, 0)).isTrue();
		assertThat(lost.plusOne(12_000, 0).allowAnother(12_000, 1, 0)).isFalse();
	}

	private static List<Integer> minutesOfLostListings(double share) {
		List<Integer> minutes = new ArrayList<>();
		LostListings lost = LostListings.NONE;
		for (int minute = 0; minute < 10_000; minute++) {
			long now = TimeUnit.MINUTES.toNanos(minute);
			if (lost.allowAnother(16_000, share, now)) {
				minutes.add(minute);
				lost = lost.plusOne(16_000, now);
			}
		}
		return minutes;
	}

}
