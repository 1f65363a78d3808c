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
package dev.distributedlock.internal;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link UniqueIds}. */
class UniqueIdsTests {

	private final UUID seed = UUID.randomUUID();

	@Test
	void instancesThatStartAtTheSameInstantHaveDifferentIds() {
		assertThat(at(this.seed, 0, 0).next()).isNotEqualTo(at(UUID.randomUUID(), 0, 0).next());
	}

	@Test
	void instancesFromOneSnapshotHaveDifferentIdsIfEitherClockDiffers() {
		assertThat(List.of(at(this.seed, 0, 0), at(this.seed, 1, 0), at(this.seed, 0, 1), at(this.seed, 1, 1),
				at(this.seed, 1_000_000_000, 0)))
			.extracting(UniqueIds::next)
			.doesNotHaveDuplicates();
	}

	@Test
	void idsDifferEvenIfTheClocksDoNotAdvance() {
		UniqueIds ids = at(this.seed, 0, 0);
		assertThat(List.of(ids.next(), ids.next())).doesNotHaveDuplicates()
			.allMatch((id) -> id.matches("[0-9a-f]{32}"));
	}

	private static UniqueIds at(UUID seed, long wallNanos, long tickerNanos) {
		return new UniqueIds(seed, InstantSource.fixed(Instant.EPOCH.plusNanos(wallNanos)), () -> tickerNanos);
	}

}
