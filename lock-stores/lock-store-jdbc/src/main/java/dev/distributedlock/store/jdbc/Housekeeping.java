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
import java.util.concurrent.ThreadLocalRandom;

import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.jdbc.ConnectionWorkers.Urgency;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the rows of unused locks. Each instance scans the whole table about once an
 * hour, a few rows at a time.
 */
final class Housekeeping {

	private static final Logger logger = LoggerFactory.getLogger(Housekeeping.class);

	private static final int ROWS = 2_000;

	private static final long PAUSE_NANOS = Duration.ofMillis(200).toNanos();

	private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

	private final Timeline timeline;

	private final ConnectionWorkers workers;

	private final LockTable table;

	private final Duration purgeAfter;

	/** The last row that was examined. A failed scan resumes from there. */
	private volatile String place = LockTable.BEGIN;

	private volatile boolean failed;

	Housekeeping(Timeline timeline, ConnectionWorkers workers, LockTable table, Duration purgeAfter) {
		this.timeline = timeline;
		this.workers = workers;
		this.table = table;
		this.purgeAfter = purgeAfter;
	}

	void start() {
		if (!this.purgeAfter.isZero()) {
			startLater();
		}
	}

	/**
	 * Starts after a random delay, which spreads out the scans of different instances.
	 */
	private void startLater() {
		this.timeline.after(ThreadLocalRandom.current().nextLong(2 * HOUR_NANOS), this::purge);
	}

	private void purge() {
		this.workers
			.call(Urgency.ATTEMPT, (connection) -> this.table.purge(connection, this.purgeAfter, this.place, ROWS))
			.whenComplete((last, ex) -> {
				if (ex != null && this.failed) {
					logger.warn(
							"Rows of unused locks were not deleted, so the table keeps growing. Retrying within 2 hours",
							ex);
				}
				this.failed = ex != null;
				this.place = (ex != null) ? this.place : last;
				if (ex == null && !last.equals(LockTable.BEGIN)) {
					this.timeline.after(PAUSE_NANOS, this::purge);
				}
				else {
					startLater();
				}
			});
	}

}
