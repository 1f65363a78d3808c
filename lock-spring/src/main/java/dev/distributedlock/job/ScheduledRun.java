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

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.util.Iterator;

import dev.distributedlock.interceptor.DeclarationSite;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.SpringProxy;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils;

/**
 * A call to a job by its scheduler, as opposed to a manual call. Thread-safe.
 */
public final class ScheduledRun {

	private final Thread scheduler = Thread.currentThread();

	/** Read immediately, because an asynchronous run may outlive its task. */
	private final Schedule schedule;

	private volatile boolean claimed;

	private ScheduledRun(Schedule schedule) {
		this.schedule = schedule;
	}

	/**
	 * Returns the run that the current thread is starting.
	 * @param site the method of the job, whose proxy is being called
	 * @param schedules provides its schedule
	 * @return a new run, or {@code null} if code other than the scheduler calls the job.
	 * If the method is not scheduled by Spring, every call counts as a run
	 */
	// Spring passes nothing from the scheduler to the bean. The alternatives to reading
	// the stack would replace the scheduler or the observation registry of the
	// application.
	static @Nullable ScheduledRun onCurrentThread(DeclarationSite site, JobSchedules schedules) {
		Method job = site.method();
		boolean run = !isScheduled(job) || StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
			.walk((frames) -> isCalledByScheduler(job, frames.iterator()));
		return run ? new ScheduledRun(schedules.of(site)) : null;
	}

	private static boolean isCalledByScheduler(Method job, Iterator<StackFrame> frames) {
		String callee = "";
		while (frames.hasNext()) {
			StackFrame frame = frames.next();
			if (frame.getDeclaringClass() == ScheduledMethodRunnable.class) {
				return callee.equals(job.getName());
			}
			if (isBodyOfAnotherJob(frame, job)) {
				return false;
			}
			callee = frame.getMethodName();
		}
		return false;
	}

	/** Needed for jobs whose methods have the same name, such as {@code run}. */
	private static boolean isBodyOfAnotherJob(StackFrame frame, Method job) {
		Class<?> type = frame.getDeclaringClass();
		if (!frame.getMethodName().equals(job.getName()) || SpringProxy.class.isAssignableFrom(type)) {
			return false;
		}
		Method method = ReflectionUtils.findMethod(type, job.getName());
		return method != null && isScheduled(method);
	}

	private static boolean isScheduled(Method method) {
		return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).isPresent(Scheduled.class);
	}

	Schedule schedule() {
		return this.schedule;
	}

	boolean isOnSchedulerThread() {
		return this.scheduler.equals(Thread.currentThread());
	}

	boolean isClaimed() {
		return this.claimed;
	}

	void markClaimed() {
		this.claimed = true;
	}

}
