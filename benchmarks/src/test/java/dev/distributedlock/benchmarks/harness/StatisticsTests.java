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

import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Statistics}.
 */
@Tag("merge")
class StatisticsTests {

	@Test
	void percentileIsTheNearestRank() {
		long[] sorted = LongStream.rangeClosed(1, 200).toArray();
		assertThat(Statistics.percentile(sorted, 0.1)).isEqualTo(20);
		assertThat(Statistics.percentile(sorted, 0.5)).isEqualTo(100);
		assertThat(Statistics.percentile(sorted, 0.99)).isEqualTo(198);
		assertThat(Statistics.percentile(sorted, 1)).isEqualTo(200);
	}

	@Test
	void percentileOfOneSampleIsThatSample() {
		assertThat(Statistics.percentile(new long[] { 7 }, 0.01)).isEqualTo(7);
	}

	@Test
	void medianIsTheMiddleOneOrTheMeanOfTwo() {
		assertThat(Statistics.median(new double[] { 9, 1, 5 })).isEqualTo(5);
		assertThat(Statistics.median(new double[] { 9, 1, 5, 2 })).isEqualTo(3.5);
	}

	@Test
	void medianLeavesTheValuesInTheirOrder() {
		double[] values = { 9, 1, 5 };
		Statistics.median(values);
		assertThat(values).containsExactly(9, 1, 5);
	}

}
