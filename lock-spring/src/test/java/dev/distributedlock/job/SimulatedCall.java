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
import java.util.ArrayList;
import java.util.List;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.distributedlock.job.JobScenario.JobPlan;

/**
 * What has happened in one call by a scheduler. Times are nanoseconds of the simulation.
 */
final class SimulatedCall {

	/** The call that the current thread makes. */
	static final ThreadLocal<SimulatedCall> current = new ThreadLocal<>();

	final int instance;

	/** The position of the job in its release. */
	final int job;

	final JobPlan plan;

	/** The latest time of the instance's schedule when the call began. */
	final Instant due;

	final long began;

	/** What the library has logged. */
	final List<ILoggingEvent> log = new ArrayList<>();

	boolean ran;

	/** When the method was entered. */
	long started;

	/** How long the method took. */
	long worked;

	long ended;

	/**
	 * Whether the call threw an exception, which Spring logs, or its instance crashed.
	 */
	boolean aborted;

	SimulatedCall(int instance, int job, JobPlan plan, Instant due, long began) {
		this.instance = instance;
		this.job = job;
		this.plan = plan;
		this.due = due;
		this.began = began;
	}

	/** Returns how long the lock library has occupied the scheduler's thread. */
	Duration blocked() {
		return Duration.ofNanos(this.ended - this.began - this.worked);
	}

	/** Returns whether this call was running the job during another call. */
	boolean ranDuring(SimulatedCall other) {
		return this != other && this.ran && this.job == other.job && this.started <= other.ended
				&& this.ended >= other.began;
	}

	long lines(Level level, String prefix) {
		return this.log.stream()
			.filter((event) -> event.getLevel() == level && event.getMessage().startsWith(prefix))
			.count();
	}

	@Override
	public String toString() {
		return "job " + this.job + " with " + this.plan.schedule() + " on instance " + this.instance + " after "
				+ Duration.ofNanos(this.began);
	}

}
