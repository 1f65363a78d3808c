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
package dev.distributedlock.job;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Backlog}.
 */
class BacklogTests {

	private static final Duration RATE = Duration.ofMinutes(1);

	/** The scheduler is busy from the second run until after the fifth time. */
	@ParameterizedTest
	@ValueSource(ints = { 0, -600, 600 })
	void missedTimesAreDroppedWhateverTheWallClockShows(int step) {
		VirtualScheduler time = new VirtualScheduler();
		SteppedClock clock = new SteppedClock(time, ZoneOffset.UTC);
		Backlog backlog = new Backlog(clock);
		List<Integer> runs = new ArrayList<>();
		for (int second : List.of(0, 60, 250, 250, 250, 300)) {
			time.start(Duration.ofSeconds(second), () -> {
				Instant due = backlog.recordCall(RATE, JobScenario.START);
				if (backlog.admit(due, RATE)) {
					backlog.turnUsed();
					runs.add(second);
				}
			});
		}
		time.start(Duration.ofSeconds(100), () -> clock.step(Duration.ofSeconds(step)));
		time.run();
		assertThat(runs).containsExactly(0, 60, 250, 300);
	}

}
