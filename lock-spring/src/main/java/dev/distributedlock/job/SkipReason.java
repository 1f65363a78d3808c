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

import dev.distributedlock.internal.Guides;
import dev.distributedlock.job.ClaimOutcome.Skipped;
import org.slf4j.event.Level;

/**
 * Why a call has not claimed its run.
 */
enum SkipReason implements ClaimRules.Step {

	ELSEWHERE(Level.DEBUG, "another instance has claimed it"),

	BACKLOG(Level.INFO, "it was already called in this interval. Missed times are not made up for"),

	MINIMUM_HOLD(Level.INFO, "its previous run was more recent than holdAtLeast"),

	TOO_SOON(Level.WARN,
			"its previous run on this instance was too recent for its @Scheduled. For additional runs, "
					+ "call the method directly instead of through a ScheduledMethodRunnable"),

	TOO_LATE(Level.WARN, "it is so late that a later one is due"),

	IN_DOUBT(Level.WARN, "the store has failed, and it is not known whether another instance has run it"),

	CONTESTED(Level.WARN,
			"another instance has asked for it at the same time, and it is not known whether that one has run it");

	private static final String MESSAGE = "Skipped a run of job {}, because {}";

	private final Level level;

	private final String explanation;

	SkipReason(Level level, String explanation) {
		this.level = level;
		this.explanation = explanation;
	}

	/** Logs the skipped run, and returns its outcome. */
	Skipped report(Job job) {
		String label = job.site().label();
		if (this.level == Level.WARN) {
			Job.logger.warn(MESSAGE + ". See " + Guides.URL + "production/troubleshooting.md#a-job-did-not-run", label,
					this.explanation);
		}
		else if (this.level == Level.DEBUG) {
			Job.logger.debug(MESSAGE, label, this.explanation);
		}
		else if (job.activity().markReported(name(), true)) {
			Job.logger.info(MESSAGE + ". Further such runs are not logged", label, this.explanation);
		}
		return new Skipped((this == ELSEWHERE) ? JobOutcome.ELSEWHERE : JobOutcome.SKIPPED);
	}

}
