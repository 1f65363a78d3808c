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
package dev.distributedlock.store.log;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs entries of random histories, a million of them in the profile {@code proof}.
 * {@link PlantedBugsInTheLogTests} shows what this finds.
 */
@Tag("merge")
class LockStateMachineHistoryTests {

	@Test
	void decisionsMatchTheModelAndAreUnaffectedByRestarts() {
		assertThat(HistoryCheck.firstDifference(1, 200)).isNull();
	}

	@Test
	@Tag("proof")
	void decisionsMatchTheModelForAMillionEntries() {
		assertThat(HistoryCheck.records(2_000)).isGreaterThanOrEqualTo(1_000_000);
		assertThat(HistoryCheck.firstDifference(201, 2_000)).isNull();
	}

}
