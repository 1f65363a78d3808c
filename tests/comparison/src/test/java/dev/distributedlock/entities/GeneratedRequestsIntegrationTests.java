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
package dev.distributedlock.entities;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import dev.distributedlock.entities.RequestRun.Locks;
import dev.distributedlock.testsupport.DatabaseServer;
import org.hibernate.engine.spi.SelfDirtinessTracker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs generated requests that read, change, add and remove entities before and under
 * locks. {@code -Dtest.entity.seeds} sets their number.
 */
@Tag("merge")
class GeneratedRequestsIntegrationTests {

	private static final int SEEDS = Integer.getInteger("test.entity.seeds", 6 * Mappings.ALL.size());

	static Stream<Arguments> applications() {
		return Stream.of(Arguments.of(DatabaseServer.POSTGRESQL, false, 0),
				Arguments.of(DatabaseServer.POSTGRESQL, true, 20), Arguments.of(DatabaseServer.MYSQL, false, 20),
				Arguments.of(DatabaseServer.MYSQL, true, 0));
	}

	@ParameterizedTest(name = "{0}, enhanced: {1}, JDBC batch size: {2}")
	@MethodSource("applications")
	void noChangeIsLostAndARequestWithoutARivalStoresTheSame(DatabaseServer server, boolean enhanced, int batch) {
		try (Bank bank = new Bank(server, enhanced, "spring.jpa.properties.hibernate.jdbc.batch_size=" + batch)) {
			assertThat(bank.newRow("Plain").create() instanceof SelfDirtinessTracker).isEqualTo(enhanced);
			assertThat(lossesWithARival(bank, Locks.LIBRARY).toList()).isEmpty();
			assertThat(differencesWithoutARival(bank, Locks.LIBRARY).toList()).isEmpty();
		}
	}

	@Test
	void plantedBugsAreFound() {
		try (Bank bank = new Bank(DatabaseServer.POSTGRESQL, false)) {
			assertThat(lossesWithARival(bank, Locks.PLAIN).findFirst()).isPresent();
			assertThat(differencesWithoutARival(bank, Locks.REFRESHING).findFirst()).isPresent();
		}
	}

	private static Stream<String> lossesWithARival(Bank bank, Locks locks) {
		return seeds().flatMap((seed) -> {
			List<RequestRun.Change> lost = run(bank, seed, locks, true).lostChanges();
			return lost.isEmpty() ? Stream.empty() : Stream.of(describe(seed) + " has lost " + lost);
		});
	}

	private static Stream<String> differencesWithoutARival(Bank bank, Locks locks) {
		return seeds().flatMap((seed) -> {
			String expected = run(bank, seed, Locks.PLAIN, false).outcome();
			String actual = run(bank, seed, locks, false).outcome();
			return actual.equals(expected) ? Stream.empty()
					: Stream.of(describe(seed) + " ends with " + actual + " instead of " + expected);
		});
	}

	private static RequestRun run(Bank bank, long seed, Locks locks, boolean contested) {
		try {
			return new RequestRun(bank, Request.generate(seed), locks, contested);
		}
		catch (RuntimeException ex) {
			throw new AssertionError(describe(seed) + " has failed with " + locks, ex);
		}
	}

	private static Stream<Long> seeds() {
		return LongStream.range(0, SEEDS).boxed();
	}

	private static String describe(long seed) {
		return "\nSeed " + seed + ": " + Request.generate(seed);
	}

}
