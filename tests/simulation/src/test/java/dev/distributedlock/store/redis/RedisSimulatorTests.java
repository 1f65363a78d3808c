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
import java.util.function.LongFunction;
import java.util.stream.LongStream;

import dev.distributedlock.engine.ChangedEngine;
import dev.distributedlock.store.redis.RecoveryLimits.Limit;
import dev.distributedlock.store.redis.RedisHistory.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random histories of the Redis store. To see one, run {@link #guaranteesHold} with
 * {@code -Dsimulation.seed=7 -Dsimulation.trace=true}.
 */
class RedisSimulatorTests extends RecoveryScenario {

	@Test
	void guaranteesHold() {
		Long seed = Long.getLong("simulation.seed");
		simulate((seed != null) ? LongStream.of(seed) : LongStream.range(0, 24));
	}

	@Test
	@Tag("proof")
	void guaranteesHoldInALongRun() {
		List<Verdict> verdicts = simulate(LongStream.range(0, 1_500));
		int sections = verdicts.stream().mapToInt(Verdict::sections).sum();
		assertThat(sections).isGreaterThan(200_000);
		assertThat(verdicts.stream().mapToInt(Verdict::excused).sum()).isLessThan(sections / 10);
		assertThat(verdicts).flatMap(Verdict::limits).contains(Limit.values());
	}

	@Test
	void guaranteesHoldWithEvictions() {
		Long seed = Long.getLong("simulation.seed");
		simulate((seed != null) ? LongStream.of(seed) : LongStream.range(0, 12), RedisSimulatorTests::withEvictions);
	}

	@Test
	@Tag("proof")
	void guaranteesHoldWithEvictionsInALongRun() {
		List<Verdict> verdicts = simulate(LongStream.range(0, 300), RedisSimulatorTests::withEvictions);
		assertThat(verdicts.stream().mapToInt(Verdict::excused).sum())
			.isLessThan(verdicts.stream().mapToInt(Verdict::sections).sum() / 4);
	}

	private static Verdict withEvictions(long seed) {
		return new RedisHistory(seed).withEvictions().run();
	}

	@Test
	void guaranteesHoldWhileTheFleetCrossesTheLimitOfTheList() throws Exception {
		simulateWithLimit(3, 8);
	}

	@Tag("proof")
	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3 })
	void guaranteesHoldWithALowLimitOfTheListInALongRun(int limit) throws Exception {
		simulateWithLimit(limit, 150);
	}

	private static void simulateWithLimit(int limit, int histories) throws Exception {
		Class<?> changed = ChangedEngine.ofRedis("heartbeat.lua", "MAX_LISTED = '64'", "MAX_LISTED = '" + limit + "'")
			.loadClass(RedisSimulatorTests.class.getName());
		ReflectionTestUtils.invokeMethod(changed, "simulate",
				LongStream.range(0, histories).map((i) -> 10_000L * limit + i));
	}

	/** For 40 s after the last failover of this history, some instance is paused. */
	@Test
	void overlappingPausesAreNotTakenForAnEndlessRecovery() {
		simulate(LongStream.of(83));
	}

	@Test
	void seedReproducesAHistory() {
		assertThat(RedisHistory.run(3)).isEqualTo(RedisHistory.run(3));
		assertThat(RedisHistory.run(5)).isEqualTo(RedisHistory.run(5));
	}

	static List<Verdict> simulate(LongStream seeds) {
		return simulate(seeds, RedisHistory::run);
	}

	private static List<Verdict> simulate(LongStream seeds, LongFunction<Verdict> history) {
		return seeds.parallel().mapToObj((seed) -> {
			Verdict verdict = history.apply(seed);
			assertThat(verdict.violations()).as("seed %d", seed).isEmpty();
			return verdict;
		}).toList();
	}

}
