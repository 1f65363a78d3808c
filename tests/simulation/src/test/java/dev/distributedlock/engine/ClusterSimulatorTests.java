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

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

import dev.distributedlock.engine.ClusterHistory.Verdict;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Histories of whole clusters. A failed history can be reproduced with its seed.
 */
@Tag("merge")
class ClusterSimulatorTests {

	private static final LoggingSystem LOGGING = LoggingSystem.get(ClusterHistory.class.getClassLoader());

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
		assertThat(simulate(1_000_000, 200)).isGreaterThan(5_000);
	}

	@Test
	void retryAfterAnExpiredGrantIsNotMistakenForAPause() {
		simulate(2337, 1);
	}

	@Test
	void errorsAffectOnlyTheirOwnCalls() throws Exception {
		simulateErrors(LongStream.range(1_000_000, 1_000_060));
	}

	@Test
	void errorDuringAHandOverDoesNotStrandTheGrant() throws Exception {
		simulateErrors(LongStream.of(89, 2605, 4966));
	}

	@Test
	void errorAfterAnEndedOfferDoesNotReuseTheOwner() throws Exception {
		simulateErrors(LongStream.of(4979));
	}

	@Test
	void guaranteesHoldWhileCommandsWaitForAdmission() throws Exception {
		simulateAdmission(1_000_000, 60);
	}

	@Test
	@Tag("proof")
	void guaranteesHoldWhileCommandsWaitForAdmissionInALongRun() throws Exception {
		simulateAdmission(0, 3_000);
	}

	/** A simulated node has too few callers to reach the real limits. */
	private static void simulateAdmission(long first, int histories) throws Exception {
		ChangedEngine engine = ChangedEngine.of("AdmissionControl",
				"INITIAL_LIMIT = 128; private static final int MIN_LIMIT = 8;",
				"INITIAL_LIMIT = 1; private static final int MIN_LIMIT = 1;");
		assertNoViolations(engine, LongStream.range(first, first + histories),
				/* errors= */ false);
	}

	@Test
	@Tag("proof")
	void guaranteesHoldInALongRun() {
		assertThat(simulate(0, 20_000)).isGreaterThan(1_000_000);
	}

	@Test
	@Tag("proof")
	void errorsAffectOnlyTheirOwnCallsInALongRun() throws Exception {
		simulateErrors(LongStream.range(0, 5_000));
	}

	private static int simulate(long first, int histories) {
		Map<Long, List<?>> violations = new ConcurrentSkipListMap<>();
		int sections = LongStream.range(first, first + histories).parallel().mapToInt((seed) -> {
			Verdict verdict = ClusterHistory.run(seed, /* errors= */ false);
			violations.put(seed, verdict.violations());
			return verdict.sections();
		}).sum();
		violations.values().removeIf(List::isEmpty);
		assertThat(violations).as("violations by seed").isEmpty();
		return sections;
	}

	/**
	 * Also plants Errors where an event adds an effect, for which the sources are
	 * changed.
	 */
	private static void simulateErrors(LongStream seeds) throws Exception {
		Map<String, UnaryOperator<String>> changes = new HashMap<>();
		for (String type : List.of("LocalLock", "Bid", "Grant", "CriticalSection", "LeaseRenewer", "PendingReleases")) {
			changes.put(type, (source) -> source.replace("effects.add(", "Faults.at(effects).add("));
		}
		assertNoViolations(ChangedEngine.of(changes), seeds, /* errors= */ true);
	}

	/** Reports all failing seeds, because a long run takes minutes. */
	private static void assertNoViolations(ChangedEngine engine, LongStream seeds, boolean errors) throws Exception {
		Map<Long, List<?>> violations = new TreeMap<>();
		for (long seed : seeds.toArray()) {
			violations.put(seed, engine.run(seed, errors));
		}
		violations.values().removeIf(List::isEmpty);
		assertThat(violations).as("violations by seed").isEmpty();
	}

}
