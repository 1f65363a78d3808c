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

import java.time.Duration;
import java.util.Map;

import dev.distributedlock.benchmarks.rival.Rivals;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link Settings} and the names of {@link Rivals}.
 */
@Tag("merge")
class SettingsTests {

	@AfterEach
	void clear() {
		System.clearProperty("rivals");
		System.clearProperty("threads");
		System.clearProperty("rounds");
		System.clearProperty("rtt");
		System.clearProperty("ours.handover.max-passes");
	}

	@Test
	void settingsAreReadFromSystemProperties() {
		System.setProperty("threads", "4, 8");
		System.setProperty("rtt", "600us");
		assertThat(Settings.numbers("threads", "16")).containsExactly(4, 8);
		assertThat(Settings.duration("rtt", "0")).isEqualTo(Duration.ofNanos(600_000));
		assertThat(Settings.number("rounds", 9)).isEqualTo(9);
		assertThat(Settings.duration("window", "0")).isZero();
	}

	@Test
	void settingsOfOursBecomePropertiesOfTheLibraryAndReachChildren() {
		System.setProperty("ours.handover.max-passes", "0");
		System.setProperty("rounds", "4");
		assertThat(Settings.ofOurs()).containsExactly(Map.entry("distributed-lock.handover.max-passes", "0"));
		assertThat(Settings.forChild()).containsExactlyInAnyOrder("-Dours.handover.max-passes=0", "-Drounds=4");
	}

	@Test
	void everyRivalCanBeNamed() {
		System.setProperty("rivals", Rivals.NAMES);
		assertThat(Rivals.unopened("").all()).extracting(Rival::name).containsExactly(Rivals.NAMES.split(", "));
	}

	@Test
	void unknownRivalIsRefusedWithTheNamesThereAre() {
		System.setProperty("rivals", "ours,Jedis");
		assertThatIllegalArgumentException().isThrownBy(() -> Rivals.unopened(""))
			.withMessageContaining("'Jedis'")
			.withMessageContaining(Rivals.NAMES);
	}

	@Test
	void floorIsOnTheClientOfTheRival() {
		Rivals rivals = Rivals.unopened("ours,RLock,Lettuce,PINGs,PINGs-small");
		assertThat(rivals.all()).extracting(rivals::floor)
			.extracting((floor) -> (floor != null) ? floor.name() : "-")
			.containsExactly("PINGs-small", "PINGs", "-", "PINGs", "PINGs-small");
	}

}
