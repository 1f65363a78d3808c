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

import java.util.List;

import dev.distributedlock.engine.ChangedEngine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests that the simulated scenarios and histories find bugs in the Redis store and its
 * scripts.
 */
@Tag("merge")
class RedisPlantedBugsTests {

	private static final List<Class<?>> TESTS = List.of(SimulatedReclaimTests.class, SimulatedHeartbeatTests.class,
			SimulatedLossTests.class, SimulatedEvictionTests.class, SimulatedLargeFleetTests.class,
			RedisSimulatorTests.class);

	@Tag("proof")
	@ParameterizedTest(name = "{0}")
	@CsvFileSource(resources = "planted-bugs.tsv", delimiter = '\t', numLinesToSkip = 1)
	void bugIsFound(String name, String file, String original, String replacement) throws Exception {
		ChangedEngine changed = ChangedEngine.ofRedis(file, original, replacement);
		assertThat(TESTS.stream().anyMatch((tests) -> !failures(changed, tests).isEmpty())).as(name).isTrue();
	}

	/** Fails when the store changes, and not only in the next run of the proofs. */
	@ParameterizedTest(name = "{0}")
	@CsvFileSource(resources = "planted-bugs.tsv", delimiter = '\t', numLinesToSkip = 1)
	void bugStillAppliesToTheSource(String name, String file, String original, String replacement) {
		assertThatNoException().as(name).isThrownBy(() -> ChangedEngine.ofRedis(file, original, replacement));
	}

	@Test
	@Tag("proof")
	void changeWithoutABugFailsNoTest() throws Exception {
		ChangedEngine changed = ChangedEngine.ofRedis("Claims.java", "final class Claims", "class Claims");
		assertThat(TESTS).allSatisfy((tests) -> assertThat(failures(changed, tests)).isEmpty());
	}

	/** Runs the tests of a class that each merge runs. */
	static List<TestExecutionSummary.Failure> failures(ChangedEngine changed, Class<?> tests) {
		SummaryGeneratingListener results = new SummaryGeneratingListener();
		LauncherFactory.create()
			.execute(LauncherDiscoveryRequestBuilder.request()
				.selectors(DiscoverySelectors.selectClass(ClassUtils.resolveClassName(tests.getName(), changed)))
				.filters(TagFilter.excludeTags("proof"))
				.build(), results);
		assertThat(results.getSummary().getTestsStartedCount()).isPositive();
		return results.getSummary().getFailures();
	}

}
