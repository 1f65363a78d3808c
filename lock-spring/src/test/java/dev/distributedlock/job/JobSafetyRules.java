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

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import ch.qos.logback.classic.Level;
import dev.distributedlock.job.JobScenario.Faults;

/**
 * Checks that no scheduled time or interval has run twice, and that each missing run was
 * reported.
 */
final class JobSafetyRules {

	private final List<String> violations = new ArrayList<>();

	/** The calls whose missing run the user can find out about. */
	private final Set<SimulatedCall> excused = new HashSet<>();

	private final List<SimulatedCall> calls;

	private final Faults faults;

	JobSafetyRules(List<SimulatedCall> calls, Faults faults) {
		this.calls = calls;
		this.faults = faults;
	}

	List<String> violations() {
		groups((call) -> true, (call) -> call.job + " on " + call.instance).forEach(this::findExcuses);
		groups((call) -> call.plan.isCron(), (call) -> call.job + " at " + call.due).forEach(this::checkCronTime);
		for (List<SimulatedCall> calls : groups((call) -> !call.plan.isCron(),
				(call) -> call.job + call.plan.schedule())) {
			checkSkippedIntervals(calls);
			checkSpacing(calls.stream().filter((call) -> call.ran).toList());
		}
		return this.violations;
	}

	private Collection<List<SimulatedCall>> groups(Predicate<SimulatedCall> filter,
			Function<SimulatedCall, String> key) {
		return this.calls.stream().filter(filter).collect(Collectors.groupingBy(key)).values();
	}

	/** Further runs that the same holder prevents need only the earlier warning. */
	private void findExcuses(List<SimulatedCall> callsOfAnInstance) {
		boolean warnedBefore = false;
		for (SimulatedCall call : callsOfAnInstance) {
			// An announced retry does not say that the run is missing.
			boolean warned = call.lines(Level.WARN, "Skipped") > 0;
			if (call.aborted || warned || (warnedBefore && call.lines(Level.DEBUG, "Skipped another run") > 0)) {
				this.excused.add(call);
			}
			warnedBefore |= warned;
		}
	}

	private void checkCronTime(List<SimulatedCall> calls) {
		long runs = calls.stream().filter((call) -> call.ran).count();
		if (runs > 1) {
			this.violations.add("twice: " + calls);
		}
		if (runs == 0 && calls.stream().noneMatch(this.excused::contains)) {
			this.violations.add("missing without a warning: " + calls);
		}
		else if (runs == 0 && this.faults == Faults.NONE && calls.stream().noneMatch(this::metALongRun)) {
			this.violations.add("missing without a fault: " + calls);
		}
	}

	private boolean metALongRun(SimulatedCall call) {
		return this.calls.stream()
			.anyMatch((other) -> other.ranDuring(call) && other.worked > TimeUnit.SECONDS.toNanos(1));
	}

	/** A call may be skipped only for a run of the same schedule within one interval. */
	private void checkSkippedIntervals(List<SimulatedCall> calls) {
		long near = calls.get(0).plan.period().plusSeconds(1).toNanos();
		List<SimulatedCall> reported = calls.stream()
			.filter((call) -> call.ran || this.excused.contains(call))
			.toList();
		int next = 0;
		for (SimulatedCall call : calls) {
			while (next < reported.size() && reported.get(next).ended < call.began - near) {
				next++;
			}
			if (next == reported.size() || reported.get(next).began > call.ended + near) {
				this.violations.add("missing without a warning: " + call);
			}
		}
	}

	/**
	 * No run begins within the interval of another, whether that one has failed or not.
	 * Only a scheduler that returns to its own fixed rate may do that. A claim may end a
	 * tenth of the interval early.
	 */
	private void checkSpacing(List<SimulatedCall> runs) {
		for (int i = 1; i < runs.size(); i++) {
			SimulatedCall previous = runs.get(i - 1);
			SimulatedCall run = runs.get(i);
			long claimed = run.plan.period().minusSeconds(1).toNanos() / 10 * 9;
			boolean catchesUp = previous.instance == run.instance && run.plan.schedule().startsWith("rate")
					&& run.due.isAfter(previous.due);
			if (run.started - previous.began < claimed && !catchesUp) {
				this.violations.add("twice: " + List.of(previous, run));
			}
		}
	}

}
