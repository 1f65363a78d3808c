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
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import dev.distributedlock.job.JobScenario.JobPlan;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * ShedLock's executor, with its table in memory and in virtual time. With several
 * instances, each job has the {@code lockAtLeastFor} that makes it run once in each
 * period.
 */
final class SimulatedShedLock {

	private final Map<String, Instant> lockedUntil = new HashMap<>();

	private final LockingTaskExecutor executor = new DefaultLockingTaskExecutor(this::lock);

	private final boolean singleInstance;

	private final SimulatedClock databaseClock;

	SimulatedShedLock(VirtualScheduler time, boolean singleInstance) {
		this.singleInstance = singleInstance;
		this.databaseClock = new SimulatedClock(time, JobScenario.START);
	}

	/** Returns the scheduled task of one instance. */
	Runnable task(JobPlan job, Runnable work) {
		Duration atLeast = this.singleInstance ? Duration.ZERO
				: job.isCron() ? Duration.ofSeconds(5) : job.period().minusSeconds(1);
		return () -> this.executor.executeWithLock(work,
				new LockConfiguration(this.databaseClock.now(), job.name(), Duration.ofDays(7), atLeast));
	}

	private Optional<SimpleLock> lock(LockConfiguration lock) {
		if (this.lockedUntil.getOrDefault(lock.getName(), Instant.MIN).isAfter(this.databaseClock.now())) {
			return Optional.empty();
		}
		this.lockedUntil.put(lock.getName(), lock.getLockAtMostUntil());
		return Optional.of(() -> this.lockedUntil.put(lock.getName(), lock.getLockAtLeastUntil()));
	}

}
