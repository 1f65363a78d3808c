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

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.internal.concurrent.Timeline;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the rows of unused locks, one range of the table at a time, so that each
 * statement finishes within its timeout regardless of the table size.
 */
final class Housekeeping {

	/*-
	 * Ids are hashes, so a range is a sample of the table. The scan continues while it finds
	 * enough to delete, and otherwise rests. Its cost thus follows the rate of new keys, and not
	 * the number of instances that scan.
	 */

	private static final Logger logger = LoggerFactory.getLogger(Housekeeping.class);

	private static final int ROWS = 2_000;

	private static final int WORTHWHILE = ROWS / 5;

	private static final int FAILURES_BEFORE_WARNING = 5;

	private static final Duration PAUSE = Duration.ofMillis(100);

	private static final Duration MAX_REST = Duration.ofMinutes(1);

	private final Timeline timeline;

	private final ConnectionWorkers workers;

	private final LockTable table;

	private final BatchRows batchRows;

	private final Duration purgeAfter;

	/** The last row that was examined. */
	private volatile String place = LockTable.BEGIN;

	private final AtomicInteger failures = new AtomicInteger();

	/** The current or the last scan. */
	@GuardedBy("this")
	private @Nullable CompletableFuture<Boolean> scan;

	Housekeeping(Timeline timeline, ConnectionWorkers workers, LockTable table, BatchRows batchRows,
			Duration purgeAfter) {
		this.timeline = timeline;
		this.workers = workers;
		this.table = table;
		this.batchRows = batchRows;
		this.purgeAfter = purgeAfter;
	}

	void start() {
		if (!this.purgeAfter.isZero()) {
			rest();
		}
	}

	/** Continues after a random delay, which spreads out the scans of the instances. */
	private void rest() {
		long mean = Collections.min(List.of(this.purgeAfter.dividedBy(5).plus(PAUSE), MAX_REST)).toNanos();
		this.timeline.after(mean / 2 + ThreadLocalRandom.current().nextLong(mean), () -> purge().thenRun(this::rest));
	}

	/** Starts the first scan early, because the instance may not live for long. */
	synchronized void purgeOnce() {
		if (this.scan == null) {
			purge();
		}
	}

	/** Starts a scan unless one is running, and returns a stage for its end. */
	synchronized CompletionStage<Boolean> purge() {
		CompletableFuture<Boolean> current = this.scan;
		if (current == null || current.isDone()) {
			current = new CompletableFuture<>();
			this.scan = current;
			continueScan(current);
		}
		return current;
	}

	private void continueScan(CompletableFuture<Boolean> scan) {
		if (this.purgeAfter.isZero() || this.workers.isSuspended()) {
			scan.complete(true);
			return;
		}
		// Read here, so that a worker that retries does not go on to the next range.
		String after = this.place;
		this.workers.callInBackground(Urgency.ATTEMPT, (connection) -> purgeRange(connection, after))
			.whenComplete((more, ex) -> {
				if (ex != null && this.failures.incrementAndGet() == FAILURES_BEFORE_WARNING) {
					logger.warn("Rows of unused locks cannot be deleted. The table grows until a retry succeeds", ex);
				}
				if (ex == null && more) {
					this.timeline.after(PAUSE.toNanos(), () -> continueScan(scan));
				}
				else {
					scan.complete(true);
				}
			});
	}

	/** Returns whether the next range should follow immediately. */
	private boolean purgeRange(Connection connection, String after) throws SQLException {
		String last = this.table.rangeEnd(connection, after, ROWS);
		// Also moves past a range that fails, so that one row cannot stop the scan.
		this.place = (last != null) ? last : LockTable.BEGIN;
		boolean first = after.equals(LockTable.BEGIN);
		int deleted = (last != null) ? this.batchRows.purge(connection, this.purgeAfter, after, last) : 0;
		// The last range has few rows or none, so its success proves nothing.
		if (first || deleted > 0) {
			this.failures.set(0);
		}
		return (last != null) ? deleted >= WORTHWHILE : !first;
	}

}
