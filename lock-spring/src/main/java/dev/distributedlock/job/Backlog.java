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

import org.jspecify.annotations.Nullable;

/**
 * Recognizes the calls with which Spring makes up for the missed times of a fixed rate. A
 * run stands for all times up to its start. Thread-safe.
 */
final class Backlog {

	/*-
	 * Spring does not say which time a call is for. But it makes one call for each time, and none
	 * is early, so a call was due at the latest one interval after the previous one was. An
	 * estimate that is too late only leaves the decision to the claims.
	 *
	 * That does not show whether the first call was late. The initial delay does, but it may be
	 * random, so it is used only for the calls that follow the first run.
	 */

	/**
	 * A run also stands for a time that comes this soon, or within a tenth of the
	 * interval.
	 */
	private static final Duration IMMINENT = Duration.ofSeconds(5);

	private final JobClock clock;

	/** When the latest call was due, by the calls so far. All times are monotonic. */
	private @Nullable Instant observed;

	/** The same, by the initial delay. */
	private @Nullable Instant declared;

	private @Nullable Instant lastTurn;

	Backlog(JobClock clock) {
		this.clock = clock;
	}

	/**
	 * Records a call by the scheduler, and returns when it was due.
	 * @param firstTime when the first call was expected, by the wall clock
	 */
	synchronized Instant recordCall(Duration interval, Instant firstTime) {
		Instant now = this.clock.monotonic();
		if (this.observed == null) {
			this.observed = now;
			this.declared = now.minus(Duration.between(firstTime, this.clock.now()));
		}
		else {
			this.observed = earlier(now, this.observed.plus(interval));
			this.declared = (this.declared != null) ? this.declared.plus(interval) : null;
		}
		return (this.declared != null) ? earlier(this.observed, this.declared) : this.observed;
	}

	/** Records that a call begins its run, or has left it to others. */
	synchronized void turnUsed() {
		this.lastTurn = this.clock.monotonic();
	}

	/** Returns whether a call goes on to claim its run, and is thus no backlog. */
	synchronized boolean admit(Instant due, Duration interval) {
		if (this.lastTurn == null) {
			return true;
		}
		Duration tenth = interval.dividedBy(10);
		if (this.clock.monotonic().isBefore(this.lastTurn.plus(interval).minus(tenth))
				&& !due.isAfter(this.lastTurn.plus(Schedule.shorter(tenth, IMMINENT)))) {
			return false;
		}
		this.declared = null;
		return true;
	}

	/** Forgets the calls of a previous bean. */
	synchronized void reset() {
		this.observed = null;
		this.lastTurn = null;
	}

	private static Instant earlier(Instant one, Instant other) {
		return one.isBefore(other) ? one : other;
	}

}
