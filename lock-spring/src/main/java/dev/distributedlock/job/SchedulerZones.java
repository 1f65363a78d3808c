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
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskSchedulerRouter;

/**
 * Finds the time zone of the scheduler that runs a job, which is that of a cron
 * expression without one. Thread-safe.
 */
public final class SchedulerZones implements SchedulingConfigurer {

	/*-
	 * The scheduler may be no bean, and Spring's router does not report the clock of the one
	 * that it selects. But a trigger is given that clock. The scheduler is therefore offered a
	 * task with the job's qualifier, whose trigger notes the clock and has no execution time.
	 */

	private final Map<Route, ZoneId> zones = new ConcurrentHashMap<>();

	private volatile @Nullable ScheduledTaskRegistrar registrar;

	/** Changes nothing. A later configurer may still replace the scheduler. */
	@Override
	public void configureTasks(ScheduledTaskRegistrar registrar) {
		this.registrar = registrar;
	}

	/**
	 * Returns the zone of a scheduler, or the system's until scheduling has started.
	 * @param qualifier the {@code scheduler} of {@code @Scheduled}
	 */
	ZoneId of(String qualifier) {
		ScheduledTaskRegistrar registrar = this.registrar;
		TaskScheduler scheduler = (registrar != null) ? registrar.getScheduler() : null;
		if (scheduler == null) {
			return ZoneId.systemDefault();
		}
		Route route = new Route(scheduler, qualifier);
		ZoneId zone = this.zones.get(route);
		if (zone == null) {
			// Outside the map's lock, because the scheduler may be a lazy bean.
			zone = ask(scheduler, qualifier);
			this.zones.put(route, zone);
		}
		return zone;
	}

	/**
	 * Looks up the zone of a scheduler bean of a child context, which does not call the
	 * configurers of its parent.
	 */
	static ZoneId ofChild(BeanFactory child, String qualifier) {
		TaskSchedulerRouter router = new TaskSchedulerRouter();
		router.setBeanFactory(child);
		try {
			return ask(router, qualifier);
		}
		finally {
			router.destroy();
		}
	}

	/** Asks a scheduler, which runs nothing as a result. */
	private static ZoneId ask(TaskScheduler scheduler, String qualifier) {
		AtomicReference<@Nullable Clock> given = new AtomicReference<>();
		try {
			var ignored = scheduler.schedule(new Question(qualifier), (context) -> {
				given.set(context.getClock());
				return null;
			});
		}
		catch (RuntimeException ex) {
			// A custom scheduler may accept only some tasks or triggers.
			Job.logger.debug("The scheduler has rejected a task without an execution time", ex);
		}
		// A mock has no clock at all.
		return Optional.ofNullable(given.get())
			.or(() -> Optional.ofNullable(scheduler.getClock()))
			.map(Clock::getZone)
			.orElseGet(ZoneId::systemDefault);
	}

	private record Route(TaskScheduler scheduler, String qualifier) {
	}

	private static final class Question implements SchedulingAwareRunnable {

		private final String qualifier;

		Question(String qualifier) {
			this.qualifier = qualifier;
		}

		@Override
		public String getQualifier() {
			return this.qualifier;
		}

		@Override
		public void run() {
		}

	}

}
