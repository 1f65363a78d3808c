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
package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.internal.concurrent.Timeline;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs and counts recoveries. The buckets of a cluster recover separately, but are
 * reported together. Thread-safe.
 */
final class RecoveryReport {

	private static final Logger logger = LoggerFactory.getLogger(Recovery.class);

	private final Timeline time;

	private final Duration gracePeriod;

	// This and the following fields are guarded by 'this'.
	private final Map<RecoveryOutcome, Long> counts = new EnumMap<>(RecoveryOutcome.class);

	private final Set<String> missing = new TreeSet<>();

	private boolean begun;

	private long begunAt;

	private long reclaimed;

	private long missed;

	RecoveryReport(Timeline time, Duration gracePeriod) {
		this.time = time;
		this.gracePeriod = gracePeriod;
	}

	/** Records the reply to a heartbeat. */
	synchronized void observed(HeartbeatReply before, HeartbeatReply next) {
		if (!this.begun && next.recovering()) {
			this.begun = true;
			this.begunAt = this.time.nanos();
			this.reclaimed = 0;
			log(() -> logger.info(
					"Redis has restarted or has a new master. It grants no locks until {} instances "
							+ "have reclaimed theirs, for at most {} ms",
					next.members().size(), this.gracePeriod.toMillis()));
		}
		if (before.recovering() && !next.recovering()
				&& next.micros() - before.sinceMicros() >= this.gracePeriod.toMillis() * 1_000) {
			Set<String> returned = Set.copyOf(next.members());
			before.members().stream().filter((member) -> !returned.contains(member)).forEach(this.missing::add);
		}
	}

	synchronized void reclaimed() {
		this.reclaimed++;
	}

	/** Records a lock that someone else may have had, also outside a recovery. */
	synchronized void missed() {
		this.begun = true;
		this.missed++;
	}

	synchronized boolean isInProgress() {
		return this.begun;
	}

	/** Reports the end of a recovery, and returns whether one was in progress. */
	synchronized boolean end() {
		if (!this.begun) {
			return false;
		}
		long millis = TimeUnit.NANOSECONDS.toMillis(this.time.nanos() - this.begunAt);
		long locks = this.reclaimed;
		long lost = this.missed;
		List<String> names = this.missing.stream().map(Recovery::instanceOf).toList();
		RecoveryOutcome outcome = (lost > 0) ? RecoveryOutcome.MISSED
				: names.isEmpty() ? RecoveryOutcome.COMPLETE : RecoveryOutcome.TIMEOUT;
		log(switch (outcome) {
			case COMPLETE -> () -> logger.info(
					"Recovery ended after {} ms: this instance reclaimed {} locks, and all instances returned", millis,
					locks);
			case TIMEOUT -> () -> logger.warn(
					"Recovery ended by timeout after {} ms: this instance reclaimed {} locks, and {} did not return. If "
							+ "they are still running, their locks may have a second holder",
					millis, locks, names);
			case MISSED ->
				() -> logger.warn("Redis granted locks before this instance arrived, which could not reclaim {} locks. "
						+ "They may have had a second holder, and count as lost. If reaching a new master takes longer than the grace period, "
						+ "increase distributed-lock.redis.recovery.grace-period", lost);
		});
		this.counts.merge(outcome, 1L, Long::sum);
		this.begun = false;
		this.missed = 0;
		this.missing.clear();
		return true;
	}

	synchronized long count(RecoveryOutcome outcome) {
		return this.counts.getOrDefault(outcome, 0L);
	}

	/** Not on a client thread, which must not block on logging. */
	private void log(Runnable line) {
		Runnable ignored = this.time.after(0, line);
	}

}
