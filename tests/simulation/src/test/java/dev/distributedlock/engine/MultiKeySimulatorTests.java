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
package dev.distributedlock.engine;

import java.util.List;
import java.util.stream.Stream;

import dev.distributedlock.engine.MultiKeyHistory.Race;
import dev.distributedlock.engine.MultiKeyHistory.Verdict;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Histories of calls with overlapping keys. A failed history can be reproduced with its
 * seed.
 */
@Tag("merge")
class MultiKeySimulatorTests {

	private static final LoggingSystem LOGGING = LoggingSystem.get(MultiKeyHistory.class.getClassLoader());

	private static final int HISTORIES = Integer.getInteger("histories", 100);

	@BeforeAll
	static void saysNothingOfFaults() {
		LOGGING.setLogLevel("dev.distributedlock", LogLevel.OFF);
	}

	@AfterAll
	static void usualLevel() {
		LOGGING.setLogLevel("dev.distributedlock", null);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void callsWaitInOrderAndLeaveNothingBehind(boolean errors) {
		int successes = 0;
		for (long seed = 0; seed < HISTORIES; seed++) {
			Verdict verdict = MultiKeyHistory.run(seed, errors);
			assertThat(verdict.violations()).as("seed %d", seed).isEmpty();
			successes += verdict.successes();
		}
		assertThat(successes).isGreaterThan(20 * HISTORIES);
	}

	@Test
	void oneOfTheCallsThatTryOverlappingKeysOnceSucceeds() {
		for (long seed = 0; seed < 3 * HISTORIES; seed++) {
			assertThat(Race.run(seed, /* errors= */ false).violations()).as("seed %d", seed).isEmpty();
		}
	}

	static Stream<Bug> bugs() {
		Class<?> mixed = MultiKeyHistory.class;
		return Stream.of(new Bug(mixed, "Policy", "&& !waiter.tentative", "", "while it holds or wants"),
				new Bug(mixed, "Waiter", "new Waiter(call, startedAt, startedAt, responseDeadline)",
						"new Waiter(call, startedAt, responseDeadline)", "while it holds or wants"),
				new Bug(mixed, "Bid", "&& !waiter.tentative", "", "while it holds or wants"),
				new Bug(mixed, "LocalLock", "closed(unused, now, effects);", "", "has failed|left in"),
				new Bug(Race.class, "BatchPlanner", "REPETITIONS = 2", "REPETITIONS = 0", "all calls have failed"));
	}

	@ParameterizedTest
	@MethodSource("bugs")
	void plantedBugIsFound(Bug bug) throws Exception {
		ChangedEngine engine = ChangedEngine.of(bug.type(), bug.original(), bug.replacement());
		List<?> found = List.of();
		for (long seed = 0; seed < 3 * HISTORIES && found.isEmpty(); seed++) {
			found = engine.run(bug.history(), seed, /* errors= */ false);
		}
		assertThat(found.toString()).containsPattern(bug.violation());
	}

	@ParameterizedTest
	@CsvSource({ "2, 2", "2, 10", "5, 20", "20, 200" })
	void contendedCallsSendFewAdditionalCommands(int locks, int keys) {
		double alone = commandsPerCall(locks, keys, /* batches= */ false);
		assertThat(commandsPerCall(locks, keys, /* batches= */ true)).isLessThan(1.25 * alone);
	}

	private static double commandsPerCall(int locks, int keys, boolean batches) {
		int callsOfEach = 1000 / locks;
		Verdict verdict = new MultiKeyHistory(0, keys, batches, /* errors= */ false).contend(callsOfEach, locks);
		assertThat(verdict.violations()).isEmpty();
		assertThat(verdict.successes()).isEqualTo(6 * callsOfEach);
		return (double) verdict.commands() / verdict.successes();
	}

	record Bug(Class<?> history, String type, String original, String replacement, String violation) {
	}

}
