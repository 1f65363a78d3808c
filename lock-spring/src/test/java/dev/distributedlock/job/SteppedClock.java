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

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

/**
 * The clocks of one instance in virtual time. Its wall clock can be set, which does not
 * affect the monotonic one.
 */
final class SteppedClock extends Clock implements JobClock {

	private final VirtualScheduler time;

	private final ZoneId zone;

	private Duration ahead = Duration.ZERO;

	SteppedClock(VirtualScheduler time, ZoneId zone) {
		this.time = time;
		this.zone = zone;
	}

	void step(Duration forward) {
		this.ahead = this.ahead.plus(forward);
	}

	@Override
	public Instant now() {
		return JobScenario.START.plus(this.ahead).plusNanos(this.time.nanos());
	}

	@Override
	public Instant monotonic() {
		return Instant.EPOCH.plusNanos(this.time.nanos());
	}

	@Override
	public boolean pause(Duration duration) {
		this.time.pass(duration);
		return true;
	}

	@Override
	public Instant instant() {
		return now();
	}

	@Override
	public ZoneId getZone() {
		return this.zone;
	}

	@Override
	public Clock withZone(ZoneId zone) {
		throw new UnsupportedOperationException();
	}

}
