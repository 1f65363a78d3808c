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
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import ch.qos.logback.classic.Level;
import dev.distributedlock.job.ApplicationScenario.Event;
import dev.distributedlock.job.SimulatedTaskScheduler.Cause;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.scheduling.support.CronExpression;

/**
 * Judges an {@link ApplicationSimulation} by the executions of the job's body, and
 * compares the meters with them.
 *
 * @param scenario what was simulated
 * @param calls the calls of all schedulers, in the order in which they began
 * @param meters the meters of each instance
 */
record ApplicationRules(ApplicationScenario scenario, List<Call> calls, List<MeterRegistry> meters) {

	private static final String RUNS = "distributed.lock.job.runs";

	/** The time within which a run makes one at startup unnecessary. */
	private static final Duration DEPLOYMENT = Duration.ofMinutes(10);

	List<String> violations() {
		List<String> violations = new ArrayList<>();
		for (int instance = 0; instance < this.meters.size(); instance++) {
			checkMeters(instance, violations);
		}
		cronTimes().forEach((time, calls) -> checkCronTime(time, calls, violations));
		checkSpacing(violations);
		for (Call call : this.calls) {
			if (call.cause != Cause.CRON && !isServed(call)) {
				violations.add("missing: " + call);
			}
			// A late call or one at startup may count as a cron time that has run.
			boolean mayWarn = this.scenario.event().affectsStore() || (hasCallsThatShareATime()
					&& (this.scenario.event() == Event.BUSY_SCHEDULER || call.cause == Cause.ONCE));
			if (call.isReported() && !mayWarn) {
				violations.add("warning: " + call + ": " + call.made.log);
			}
		}
		return violations;
	}

	/** Returns the calls for each cron time. */
	Map<Instant, List<Call>> cronTimes() {
		return this.calls.stream()
			.filter((call) -> call.cause == Cause.CRON)
			.collect(Collectors.groupingBy(this::cronTime, TreeMap::new, Collectors.toList()));
	}

	/** A call that is late by a whole interval stands for the latest time. */
	private Instant cronTime(Call call) {
		CronExpression cron = CronExpression.parse(hasInterval() ? "0 0 * * * *" : this.scenario.pace().cron);
		ZonedDateTime latest = call.made.due.atZone(this.scenario.zone());
		while (!cron.next(latest).toInstant().isAfter(call.wallClock.plusMillis(50))) {
			latest = cron.next(latest);
		}
		return latest.toInstant();
	}

	private void checkMeters(int instance, List<String> violations) {
		List<Call> own = this.calls.stream().filter((call) -> call.made.instance == instance).toList();
		MeterRegistry meters = this.meters.get(instance);
		long succeeded = (long) meters.get(RUNS).tag("outcome", "succeeded").functionCounter().count();
		long all = (long) meters.get(RUNS).functionCounters().stream().mapToDouble(FunctionCounter::count).sum();
		if (succeeded != executions(own) || all != own.size()) {
			violations.add("meters: %d of %d calls have succeeded on instance %d, but the body ran in %d of %d"
				.formatted(succeeded, all, instance, executions(own), own.size()));
		}
		own.stream()
			.limit(1)
			.filter((first) -> first.cause == Cause.CRON && !first.announced.equals(first.made.due))
			.forEach((first) -> violations.add("meters: " + first.announced + " was announced for " + first));
	}

	private void checkCronTime(Instant time, List<Call> calls, List<String> violations) {
		// Beside an interval, a late call counts as one for that interval.
		if (executions(calls.stream().filter((call) -> !hasInterval() || !call.isLate()).toList()) > 1) {
			violations.add("twice: " + time + " in " + calls);
		}
		boolean reported = calls.stream().anyMatch(Call::isReported);
		// A job that also has another kind of schedule claims the time until its next
		// run.
		boolean mixed = this.calls.stream().anyMatch((call) -> call.cause != Cause.CRON);
		if (executions(calls) == 0 && !reported && !(mixed && isServed(calls.get(0)))) {
			violations.add("missing: " + time + " in " + calls);
		}
	}

	/** Only an instance that returns to its own fixed rate may run within an interval. */
	private void checkSpacing(List<String> violations) {
		List<Call> runs = this.calls.stream().filter((call) -> !call.executions.isEmpty()).toList();
		long claimed = this.scenario.pace().interval.minusSeconds(1).toNanos() / 10 * 9;
		for (int i = 1; i < runs.size() && this.scenario.bean() != ScheduledBean.CronAndRate.class; i++) {
			Call previous = runs.get(i - 1);
			Call run = runs.get(i);
			if (previous.cause == Cause.INTERVAL && run.cause == Cause.INTERVAL
					&& previous.made.instance != run.made.instance
					&& run.executions.get(0) - previous.made.began < claimed) {
				violations.add("twice: " + List.of(previous, run));
			}
		}
	}

	/** Returns whether a run, or a warning, is as near to a call as its schedule asks. */
	private boolean isServed(Call call) {
		long near = ((call.cause == Cause.ONCE) ? DEPLOYMENT : this.scenario.pace().interval).plusSeconds(1).toNanos();
		return this.calls.stream()
			.anyMatch((other) -> (!other.executions.isEmpty() || other.isReported())
					&& other.made.ended >= call.made.began - near && other.made.began <= call.made.ended);
	}

	private boolean hasCallsThatShareATime() {
		return List.of(ScheduledBean.TwoCrons.class, ScheduledBean.CronAndStartup.class).contains(this.scenario.bean());
	}

	private boolean hasInterval() {
		return this.calls.stream().anyMatch((call) -> call.cause == Cause.INTERVAL);
	}

	private static long executions(List<Call> calls) {
		return calls.stream().mapToLong((call) -> call.executions.size()).sum();
	}

	/**
	 * A call by a scheduler.
	 *
	 * @param made its times and its log
	 * @param cause the schedule for which it was made
	 * @param wallClock what the clock of its instance showed
	 * @param announced the next time that the meters showed at startup
	 * @param executions when the body of the job began, in nanoseconds of the simulation
	 */
	record Call(SimulatedCall made, Cause cause, Instant wallClock, Instant announced, List<Long> executions) {

		boolean isReported() {
			return this.made.aborted || this.made.lines(Level.WARN, "Skipped") > 0
					|| this.made.lines(Level.DEBUG, "Skipped another run") > 0;
		}

		boolean isLate() {
			return this.wallClock.isAfter(this.made.due.plusSeconds(4));
		}

		@Override
		public String toString() {
			return this.cause + " call for " + this.made.due + " at " + this.wallClock + " on instance "
					+ this.made.instance;
		}

	}

}
