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
package dev.distributedlock.benchmarks.harness;

import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Tally}.
 */
@Tag("merge")
class TallyTests {

	private final Tally one = new Tally(new long[] { 10, 40 }, new long[] { 1000, 3000 }, 52, 0);

	private final Tally two = new Tally(new long[] { 30 }, new long[] { 2000 }, 31, 2);

	@Test
	void mergedIsTheSumOfItsParts() {
		Tally merged = Tally.merge(List.of(this.one, this.two));
		assertThat(merged.acquisitions()).isEqualTo(80);
		assertThat(merged.waits()).containsExactly(1000, 3000, 2000);
		assertThat(merged.finished()).isEqualTo(83);
		assertThat(merged.overlaps()).isEqualTo(2);
	}

	@Test
	void percentileIsInMicrosecondsAndNoneWithoutSamples() {
		assertThat(Tally.percentileMicros(this.one.waits(), 0.5)).isEqualTo(1);
		assertThat(Tally.percentileMicros(this.one.waits(), 0.99)).isEqualTo(3);
		assertThat(Tally.percentileMicros(new long[0], 0.5)).isNaN();
	}

}
