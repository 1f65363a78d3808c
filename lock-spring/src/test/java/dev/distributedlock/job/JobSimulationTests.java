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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.distributedlock.LockOptions;
import dev.distributedlock.job.JobScenario.Faults;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that jobs never overlap, that no scheduled time or interval runs twice even if
 * runs fail, and that a missing run has a warning unless its instance has crashed.
 * Without faults, compares waiting, lost runs and warnings with ShedLock. Set
 * {@code test.job.seeds} for more simulations.
 */
@Tag("merge")
class JobSimulationTests {

	private static final int SEEDS = Integer.getInteger("test.job.seeds", 40);

	private final Logger library = (Logger) LoggerFactory.getLogger("dev.distributedlock");

	private final Logger jobs = (Logger) Job.logger;

	private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
		@Override
		protected void append(ILoggingEvent event) {
			Optional.ofNullable(SimulatedCall.current.get()).ifPresent((call) -> call.log.add(event));
		}
	};

	@BeforeEach
	void captureLog() {
		this.library.setAdditive(false);
		this.appender.start();
		this.jobs.setLevel(Level.DEBUG);
		this.library.addAppender(this.appender);
	}

	@AfterEach
	void restoreLogging() {
		this.library.detachAppender(this.appender);
		this.jobs.setLevel(null);
		this.library.setAdditive(true);
	}

	@ParameterizedTest(name = "faults: {0}")
	@EnumSource
	void eachScheduledRunHappensOnceOrIsReported(Faults faults) {
		List<String> violations = new ArrayList<>();
		long runs = 0;
		for (int seed = 0; seed < SEEDS; seed++) {
			JobSimulation simulation = JobSimulation.run(new RandomScenarios(seed).deployment(faults));
			for (String violation : simulation.violations()) {
				violations.add("seed " + seed + ": " + violation);
			}
			runs += simulation.runs().size();
			assertThat(simulation.keys()).as("keys of seed %d", seed).isLessThan(300);
		}
		assertThat(violations).isEmpty();
		assertThat(runs).isGreaterThan(SEEDS * ((faults == Faults.OUTAGE) ? 4L : 15L));
	}

	@ParameterizedTest
	@ValueSource(strings = { "lost", "overlap" })
	void leaseThatIsShorterThanTheOutageIsDetected(String violation) {
		assertThat(IntStream.range(0, 40)
			.mapToObj((seed) -> new RandomScenarios(seed).deployment(Faults.OUTAGE)
				.with("report", LockOptions.builder().leaseTime(Duration.ofSeconds(30))))
			.map((scenario) -> JobSimulation.run(scenario).violations())
			.anyMatch((found) -> found.stream().anyMatch((it) -> it.startsWith(violation)))).isTrue();
	}

	@Test
	void runThatIsSkippedWithoutAWarningIsDetected() {
		this.jobs.setLevel(Level.OFF);
		assertThat(IntStream.range(0, 40)
			.mapToObj((seed) -> JobSimulation.run(new RandomScenarios(seed).deployment(Faults.STALLS)).violations())
			.filter((found) -> !found.isEmpty())
			.findFirst()).hasValueSatisfying(
					(found) -> assertThat(found).allMatch((it) -> it.startsWith("missing without a warning")));
	}

}
