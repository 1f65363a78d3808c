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

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link StoreHistory} finds bugs in the record, log and Redlock stores.
 */
@Tag("merge")
class StorePlantedBugsTests {

	private static final LoggingSystem LOGGING = LoggingSystem.get(StoreHistory.class.getClassLoader());

	@BeforeAll
	static void saysNothingOfFaults() {
		LOGGING.setLogLevel("dev.distributedlock", LogLevel.OFF);
	}

	@AfterAll
	static void usualLevel() {
		LOGGING.setLogLevel("dev.distributedlock", null);
	}

	@ParameterizedTest
	@EnumSource(names = { "RENEWALS_STARVE", "DOWNTIME_DOES_NOT_COUNT" })
	void harmToTheUserIsFound(Bug bug) throws IOException {
		bugIsFound(bug);
	}

	@Tag("proof")
	@ParameterizedTest
	@EnumSource
	void bugIsFound(Bug bug) throws IOException {
		Class<?> changed = ClassUtils.resolveClassName(getClass().getName(),
				ChangedEngine.ofStore(bug.file, bug.original, bug.replacement));
		String servers = switch (bug.file.substring(0, bug.file.indexOf('/'))) {
			case "log" -> "log.LogServers";
			case "redlock" -> "redlock.SimulatedQuorum";
			default -> "record.RecordServers";
		};
		assertThat(LongStream.range(0, 400).anyMatch((seed) -> {
			List<String> violations = ReflectionTestUtils.invokeMethod(changed, "violations", servers, seed,
					bug.file.contains("OwnGroups"));
			return Objects.requireNonNull(violations).stream().anyMatch((found) -> found.matches(bug.violation + ".*"));
		})).isTrue();
	}

	/** Runs in the class loader of the changed store. */
	static List<String> violations(String servers, long seed, boolean manyPermits) throws ReflectiveOperationException {
		Constructor<?> constructor = Class.forName("dev.distributedlock.store." + servers)
			.getDeclaredConstructor(VirtualTime.class);
		Function<VirtualTime, SimulatedServers> factory = (
				time) -> (SimulatedServers) BeanUtils.instantiateClass(constructor, time);
		return (manyPermits ? StoreHistory.run(seed, factory, Traffic.MANY_PERMITS) : StoreHistory.run(seed, factory))
			.violations();
	}

	enum Bug {

		RENEWALS_STARVE("record/RecordWriter.java", "&& patience() > 0", "&& false", "lost after only 0 ms"),

		WALL_CLOCK_ENDS_LEASES("record/RecordSnapshot.java", "Math.max(0, SKEW - lease / 100)", "0",
				"believes in what the store has not|\\d+ holders"),

		LEASE_IS_CONFIRMED_WITHOUT_A_WRITE("record/RecordWriter.java", "!lock.isChanged() && confirmed.isEmpty()",
				"!lock.isChanged()", "relies on more time|a job that is due is skipped"),

		CLAIM_COUNTS_FROM_A_RESTART("record/RecordSnapshot.java", "elapsed = stamp.age();", "",
				"a job that is due is skipped"),

		GROUP_COUNTS_TOO_FEW_PERMITS("record/OwnGroups.java", "oldest.maxHolders(), members.size()",
				"oldest.maxHolders(), 2", "\\d+ holders of at most"),

		GROUP_FORGETS_ITS_LIMIT("record/OwnGroups.java", "oldest.maxHolders(), members.size()",
				"LockRequest.SHARED, members.size()", "\\d+ holders of at most 36"),

		MEMBERS_GET_THE_TOKEN_OF_THEIR_GROUP("record/OwnGroups.java", "member.first() + by", "stored.first()",
				"lost after only|two holders with one token"),

		GROUP_OF_A_DEAD_INSTANCE_STAYS("record/OwnGroups.java", "oldest.since(), until,",
				"oldest.since(), until + 60_000_000,", "held for a dead process"),

		RESTARTED_SERVER_VOTES_AGAINST_A_HOLDER("redlock/Quorum.java",
				".filter((store) -> this.members.get(store).mayVote()).count()", ".count()", "lost after only"),

		DOWNTIME_DOES_NOT_COUNT("log/LockStateMachine.java", "if (newLeader)", "if (false)",
				"a job that is due is skipped"),

		CLOCK_OF_A_NEW_LEADER_ENDS_LEASES("log/LogTime.java", "this.shift = this.now - millis;", "",
				"believes in what the store has not");

		private final String file;

		private final String original;

		private final String replacement;

		/** A pattern for the start of the expected message. */
		private final String violation;

		Bug(String file, String original, String replacement, String violation) {
			this.file = file;
			this.original = original;
			this.replacement = replacement;
			this.violation = "(" + violation + ")";
		}

	}

}
