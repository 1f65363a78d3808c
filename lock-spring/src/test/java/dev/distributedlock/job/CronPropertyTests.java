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
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.distributedlock.job.Schedule.Claim;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Property tests over generated cron expressions and time zones. Most schedules begin
 * shortly before a daylight saving time change. Set {@code test.cron.seeds} for more of
 * them.
 */
class CronPropertyTests {

	private static final int SEEDS = Integer.getInteger("test.cron.seeds", 1000);

	private static final int RUNS = 20;

	/** Includes changes at midnight, by 30 minutes and by two hours. */
	private static final List<String> ZONES = List.of("UTC", "Europe/Berlin", "America/New_York", "America/Santiago",
			"America/Havana", "Australia/Lord_Howe", "Antarctica/Troll", "Pacific/Chatham", "Asia/Kathmandu",
			"Africa/Cairo");

	/**
	 * When the clocks change in these zones, Spring's next time may be in the past, or
	 * depend on when it is asked. Only lateness is checked there.
	 */
	private static final Set<String> IRREGULAR = Set.of("Australia/Lord_Howe", "Pacific/Chatham");

	@Test
	void noPunctualRunIsSkippedAndNoLateRunIsRepeated() {
		assertThat(violations(SEEDS, Schedule::claims)).isEmpty();
	}

	@Test
	void claimsWithoutTheScheduledTimeAreDetected() {
		assertThat(violations(100, withId((schedule) -> "same")))
			.anyMatch((violation) -> violation.contains("is blocked"));
	}

	@Test
	void claimsOfTheActualTimeAreDetected() {
		assertThat(violations(100, withId((schedule) -> schedule.triggered().toString())))
			.anyMatch((violation) -> violation.contains("is repeated"));
	}

	private static Function<Schedule, List<Claim>> withId(Function<Schedule, String> id) {
		return (schedule) -> schedule.claims()
			.stream()
			.map((it) -> new Claim(id.apply(schedule), it.kind(), it.end()))
			.toList();
	}

	private static List<String> violations(int seeds, Function<Schedule, List<Claim>> claims) {
		List<String> violations = new ArrayList<>();
		for (int seed = 0; seed < seeds; seed++) {
			Random random = new Random(seed * 0x9E3779B97F4A7C15L);
			ZoneId zone = ZoneId.of(ZONES.get(random.nextInt(ZONES.size())));
			CronTask task = new CronTask(() -> {
			}, new CronTrigger(expression(random), zone));
			String violation = check(task, zone, random, claims);
			if (violation != null) {
				violations.add("seed " + seed + ", '" + task.getExpression() + "' in " + zone + ": " + violation);
			}
		}
		return violations;
	}

	private static @Nullable String check(CronTask task, ZoneId zone, Random random,
			Function<Schedule, List<Claim>> claims) {
		Map<String, Instant> taken = new HashMap<>();
		Instant due = next(task, start(zone, random));
		for (int run = 0; run < RUNS && due != null; run++) {
			Instant called = due.plusMillis(random.nextInt(-40, 300));
			Schedule punctual = new Schedule(List.of(task), called);
			if (punctual.isTooLate(called)) {
				return "the run of " + due + " counts as late at " + called;
			}
			Instant next = next(task, called.isAfter(due) ? called : due);
			if (next == null) {
				return null;
			}
			if (!IRREGULAR.contains(zone.getId())) {
				if (isTaken(claims.apply(punctual), taken, called)) {
					return "the run of " + due + " is blocked";
				}
				claims.apply(punctual).forEach((claim) -> taken.put(claim.id(), claim.end().apply(called, called)));
				// Another instance is called at any time before the next run, and may
				// then wait for the store.
				long interval = Duration.between(due, next).toMillis();
				Instant late = due.plusMillis(random.nextLong(interval * 9 / 10));
				Instant granted = late.plusMillis(random.nextLong(interval));
				Schedule other = new Schedule(List.of(task), late);
				if (!other.isTooLate(granted) && !isTaken(claims.apply(other), taken, granted)) {
					return "the run of " + due + " is repeated at " + granted;
				}
			}
			due = next;
		}
		return null;
	}

	private static boolean isTaken(List<Claim> claims, Map<String, Instant> taken, Instant now) {
		return claims.stream().anyMatch((claim) -> taken.getOrDefault(claim.id(), Instant.MIN).isAfter(now));
	}

	private static Instant start(ZoneId zone, Random random) {
		Instant some = Instant.parse("2026-01-01T00:00:00Z").plusSeconds(random.nextInt(3 * 365 * 86_400));
		ZoneOffsetTransition change = zone.getRules().nextTransition(some);
		return (change == null || random.nextInt(4) == 0) ? some
				: change.getInstant().minusSeconds(random.nextInt(2 << random.nextInt(19)));
	}

	private static String expression(Random random) {
		String seconds = random.nextBoolean() ? "0" : field(random, 0, 59);
		String days = List.of("*", "*", "*", "*", "L", "1,2", "LW", "15W", "*/3").get(random.nextInt(9));
		String weekdays = days.equals("*")
				? List.of("*", "*", "MON-FRI", "SUN", "SAT,SUN", "SUN#2", "7L").get(random.nextInt(7)) : "*";
		return String.join(" ", seconds, field(random, 0, 59), field(random, 0, random.nextBoolean() ? 4 : 23), days,
				(random.nextInt(8) == 0) ? field(random, 1, 12) : "*", weekdays);
	}

	private static String field(Random random, int first, int last) {
		int one = random.nextInt(first, last + 1);
		int other = random.nextInt(one, last + 1);
		return switch (random.nextInt(7)) {
			case 0, 1 -> "*";
			case 2 -> Integer.toString(one);
			case 3 -> one + "-" + other;
			case 4 -> "*/" + random.nextInt(1, last + 1);
			case 5 -> one + "," + Math.min(one + 1, last) + "," + other;
			default -> IntStream.range(0, 4)
				.mapToObj((i) -> Integer.toString(random.nextInt(first, last + 1)))
				.collect(Collectors.joining(","));
		};
	}

	private static @Nullable Instant next(CronTask task, Instant from) {
		return task.getTrigger().nextExecution(new SimpleTriggerContext(from, from, from));
	}

}
