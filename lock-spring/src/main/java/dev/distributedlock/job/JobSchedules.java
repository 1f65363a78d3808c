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

import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.LockOptions;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.TypeHierarchy;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds what Spring has scheduled for the method of a job.
 *
 * @param tasks provides what Spring has scheduled
 * @param clock the clock used for the schedules
 * @param pause the delay between attempts to reach the store
 * @param maxLease provides the longest lease that the store allows
 */
public record JobSchedules(Supplier<? extends Stream<ScheduledTask>> tasks, InstantSource clock, Duration pause,
		Supplier<Duration> maxLease) {

	/** Returns the schedule of a run that the scheduler starts now. */
	Schedule of(DeclarationSite job) {
		return new Schedule(tasksOf(job).toList(), this.clock.instant());
	}

	/** Limits a duration to the store's maximum lease time. */
	Duration allowed(Duration time) {
		return Collections.min(List.of(time, this.maxLease.get(), LockOptions.MAX_LEASE));
	}

	private Stream<Task> tasksOf(DeclarationSite job) {
		// The tasks do not reveal their method, but their string form names it.
		Set<String> names = TypeHierarchy.of(job.type())
			.stream()
			.map((type) -> type.getName() + "." + job.method().getName())
			.collect(Collectors.toSet());
		return this.tasks.get()
			.filter((task) -> names.contains(task.toString()))
			.map(ScheduledTask::getTask)
			.filter((task) -> !isOfAnotherBean(task.getRunnable(), job.type()));
	}

	/**
	 * Distinguishes the jobs of beans that implement or override the same method. Spring
	 * wraps the runnable that knows the bean, and has no accessor for it.
	 */
	private static boolean isOfAnotherBean(@Nullable Object runnable, Class<?> type) {
		if (runnable instanceof ScheduledMethodRunnable method) {
			return !Proxy.isProxyClass(type)
					&& ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(method.getTarget())) != type;
		}
		Field wrapped = (runnable != null) ? ReflectionUtils.findField(runnable.getClass(), null, Runnable.class)
				: null;
		return wrapped != null && wrapped.trySetAccessible()
				&& isOfAnotherBean(ReflectionUtils.getField(wrapped, runnable), type);
	}

}
