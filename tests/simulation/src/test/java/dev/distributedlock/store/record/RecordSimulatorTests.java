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
package dev.distributedlock.store.record;

import java.util.List;
import java.util.stream.LongStream;

import dev.distributedlock.engine.StoreHistory;
import dev.distributedlock.engine.StoreHistory.Verdict;
import dev.distributedlock.engine.Traffic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random histories of {@link RecordLockStore}. To repeat one, run {@link #guaranteesHold}
 * with {@code -Dsimulation.seed=7 -Dsimulation.trace=true}.
 */
@Tag("merge")
class RecordSimulatorTests {

	private static final LoggingSystem LOGGING = LoggingSystem.get(StoreHistory.class.getClassLoader());

	@BeforeAll
	static void saysNothingOfFaults() {
		LOGGING.setLogLevel("dev.distributedlock", LogLevel.OFF);
	}

	@AfterAll
	static void usualLevel() {
		LOGGING.setLogLevel("dev.distributedlock", null);
	}

	@Test
	void guaranteesHold() {
		StoreHistory.simulate(LongStream.range(0, 8), RecordServers::new);
	}

	@Test
	@Tag("proof")
	void guaranteesHoldInALongRun() {
		List<Verdict> verdicts = StoreHistory.simulate(LongStream.range(0, 600), RecordServers::new);
		int sections = verdicts.stream().mapToInt(Verdict::sections).sum();
		assertThat(sections).isGreaterThan(200_000);
		assertThat(verdicts.stream().mapToInt(Verdict::excused).sum()).isLessThan(sections / 100);
		assertThat(verdicts.stream().mapToInt(Verdict::runs).sum()).isGreaterThan(2_000);
	}

	@Test
	void guaranteesHoldWithManyPermits() {
		StoreHistory.simulate(LongStream.range(0, 3), RecordServers::new, Traffic.MANY_PERMITS);
	}

	@Test
	@Tag("proof")
	void guaranteesHoldWithManyPermitsInALongRun() {
		StoreHistory.simulate(LongStream.range(0, 150), RecordServers::new, Traffic.MANY_PERMITS);
	}

	@Test
	void seedReproducesAHistory() {
		assertThat(StoreHistory.run(3, RecordServers::new)).isEqualTo(StoreHistory.run(3, RecordServers::new));
	}

}
