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
import java.util.Optional;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.call.LeaseGroup;

/**
 * Acquires the lock of a job's name, which prevents overlaps. The result is empty if the
 * lock stays busy.
 */
final class RunLock {

	private final Job job;

	private final JobCall call;

	private final StoreRetry retry;

	RunLock(Job job, JobCall call, StoreRetry retry) {
		this.job = job;
		this.call = call;
		this.retry = retry;
	}

	// A manual call does not throw either: a call from a startup listener would otherwise
	// fail every instance that starts while another one runs the job.
	Optional<LeaseGroup> acquireManually() {
		try {
			return Optional.of(this.call.acquire(request()));
		}
		catch (LockBusyException ex) {
			warn("a manual call", ex, "");
			return Optional.empty();
		}
	}

	/**
	 * Waiting long for an earlier run, or for the lease of a crashed one, would block the
	 * schedulers of all instances, but jobs that share a name must take turns. The
	 * registry replaces either time with a wait time that is configured for the job's
	 * name.
	 * @param interval the time until the next run
	 */
	Optional<LeaseGroup> acquireForSchedule(Duration interval) {
		Duration wait = this.job.sharesName() ? interval
				: Schedule.shorter(Schedule.maxWait(interval), this.job.options().waitTime());
		try {
			return Optional.of(acquire(wait));
		}
		catch (LockBusyException ex) {
			if (ex.holder().map((holder) -> this.job.activity().markReported("busy", holder.token())).orElse(true)) {
				warn("a run", ex, ". Further runs that this holder prevents are logged at DEBUG");
			}
			else {
				Job.logger.debug("Skipped another run of job {} for the same holder", this.job.site().label());
			}
			return Optional.empty();
		}
	}

	private LeaseGroup acquire(Duration wait) {
		for (;;) {
			try {
				return this.call.acquire(request().waitTime(wait));
			}
			catch (LockShutdownException | LockInterruptedException ex) {
				Job.logger.warn(
						"Skipped a run of job {}, because this instance was stopped while the run waited for its lock",
						this.job.site().label());
				throw ex;
			}
			catch (LockStoreException ex) {
				// The time in the queue was no outage.
				this.retry.restart();
				this.retry.pauseOrThrow(ex);
			}
		}
	}

	private LockRequest request() {
		return this.job.options().lock(this.call.key(), this.job.declaredSchedule(), this.job.schedule());
	}

	private void warn(String kind, LockBusyException busy, String note) {
		Job.logger.warn(
				"Skipped {} of job {}, because an earlier run or another holder of its lock has not ended, or its instance "
						+ "has crashed and the lease has not expired. The holder is {}{}. See " + Guides.URL
						+ "production/troubleshooting.md#a-job-did-not-run",
				kind, this.job.site().label(), busy.holder().map(LockHolder::instance).orElse("unknown"), note);
	}

}
