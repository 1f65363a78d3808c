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
package dev.distributedlock.store.jdbc;

import java.time.Duration;

import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.jdbc.SessionSource.Opened;

/**
 * Decides whether a connection can take the next call. It is only tested if it has been
 * idle for a while, or if a call has failed on any connection. Thread-safe.
 */
final class ConnectionValidator {

	private static final long CHECK_AFTER_NANOS = Duration.ofSeconds(5).toNanos();

	private final SessionSource sessions;

	private final Timeline timeline;

	/**
	 * The time of the last failed call. Connections that have not been used since then
	 * must be validated.
	 */
	private volatile long failedAt;

	/**
	 * The time of the last failed validation. After a failover, validation would fail for
	 * all other connections too.
	 */
	private volatile long brokenAt;

	ConnectionValidator(SessionSource sessions, Timeline timeline) {
		this.sessions = sessions;
		this.timeline = timeline;
		this.failedAt = timeline.nanos();
		this.brokenAt = this.failedAt;
	}

	void callFailed() {
		this.failedAt = this.timeline.nanos();
	}

	/**
	 * Tests a connection if there is reason to doubt it, which blocks.
	 * @param usedAt when it was opened or last completed a call, in nanoseconds
	 * @return whether it can be used
	 */
	boolean validate(Opened opened, long usedAt) {
		long start = this.timeline.nanos();
		if (usedAt - this.brokenAt < 0 || this.sessions.isObsolete(opened)) {
			return false;
		}
		if ((start - usedAt < CHECK_AFTER_NANOS && usedAt - this.failedAt >= 0) || opened.session().isAlive()) {
			return true;
		}
		this.brokenAt = start;
		return false;
	}

}
