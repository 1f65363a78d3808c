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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;

/**
 * Checks that an application without faults is no worse off than with ShedLock, which
 * never waits and logs no warnings.
 */
final class ShedLockComparison {

	/** The wait time of a manual call, the end of a claim, and the round trips. */
	private static final Duration MAX_WAIT_FOR_A_RUN = Duration.ofMillis(6_500);

	/** The end of a claim, and the round trips. */
	private static final Duration MAX_OTHER_WAIT = Duration.ofMillis(1_500);

	private final List<String> violations = new ArrayList<>();

	private final JobScenario scenario;

	private final JobSimulation ours;

	private final JobSimulation shedLock;

	ShedLockComparison(JobScenario scenario) {
		this.scenario = scenario;
		this.ours = JobSimulation.run(scenario);
		this.shedLock = JobSimulation.runWithShedLock(scenario);
	}

	/** Returns the violated rules, including those for safety. */
	List<String> violations() {
		this.violations.addAll(this.ours.violations());
		checkBlockedThreads();
		checkLog();
		this.shedLock.calls().stream().map((call) -> call.job).distinct().forEach(this::checkLostRuns);
		return this.violations;
	}

	private void checkBlockedThreads() {
		for (SimulatedCall call : this.ours.calls()) {
			if (call.blocked().compareTo(MAX_WAIT_FOR_A_RUN) > 0
					|| (call.blocked().compareTo(MAX_OTHER_WAIT) > 0 && earlierRun(call).isEmpty())) {
				this.violations.add("blocked: for " + call.blocked() + " in " + call);
			}
		}
	}

	/**
	 * An instance may warn once for each run that prevents later ones, and mention once
	 * that a job has a backlog.
	 */
	private void checkLog() {
		Set<List<?>> subjects = new HashSet<>();
		for (SimulatedCall call : this.ours.calls()) {
			for (ILoggingEvent event : call.log) {
				if (event.getLevel().isGreaterOrEqual(Level.INFO)) {
					Optional<?> subject = (event.getLevel() == Level.INFO) ? Optional.of(call.job) : earlierRun(call);
					if (subject.isEmpty() || !subjects.add(List.of(call.instance, subject.get()))) {
						this.violations.add("logged: " + event + " in " + call);
					}
				}
			}
		}
	}

	private Optional<SimulatedCall> earlierRun(SimulatedCall call) {
		return this.ours.calls().stream().filter((other) -> other.ranDuring(call)).findFirst();
	}

	private void checkLostRuns(int job) {
		double ours = servedPeriods(this.ours, job);
		double theirs = servedPeriods(this.shedLock, job);
		// With several instances, chance decides which jobs end up on the same thread.
		double share = this.scenario.hasOneInstanceAtATime() ? 0.98 : 0.9;
		// The first run of an interval after a restart is skipped on purpose.
		if (ours < share * theirs - 1) {
			this.violations.add("lost runs: job %d has %.1f instead of %.1f".formatted(job, ours, theirs));
		}
	}

	/**
	 * Counts runs, but one that follows another within its period counts only in part.
	 */
	private static double servedPeriods(JobSimulation simulation, int job) {
		List<SimulatedCall> runs = simulation.runs().stream().filter((run) -> run.job == job).toList();
		double served = runs.isEmpty() ? 0 : 1;
		for (int i = 1; i < runs.size(); i++) {
			double gap = runs.get(i).started - runs.get(i - 1).started;
			served += Math.min(1, gap / runs.get(i).plan.period().toNanos());
		}
		return served;
	}

}
