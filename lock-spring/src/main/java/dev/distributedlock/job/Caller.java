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
import java.util.Set;

import dev.distributedlock.interceptor.DeclarationSite;

import org.springframework.aop.SpringProxy;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils;

/**
 * What has called a job.
 */
enum Caller {

	/**
	 * The job's scheduler. If the method has no {@code @Scheduled}, that is any caller.
	 */
	SCHEDULER,

	/** Another method with {@code @Scheduled}. */
	SCHEDULED_METHOD,

	/** A repeating task whose schedule is not known. */
	REPEATING_TASK,

	/** Any other code. */
	APPLICATION;

	/** The frames through which Spring and the JDK run repeating tasks. */
	private static final Set<String> REPEATING = Set.of(
			"org.springframework.scheduling.config.Task$OutcomeTrackingRunnable.run",
			"org.springframework.scheduling.concurrent.ReschedulingRunnable.run",
			"java.util.concurrent.FutureTask.runAndReset");

	/** Returns the caller of a job whose proxy the current thread has just entered. */
	// Spring passes nothing from the scheduler to the bean. The alternatives to reading
	// the stack would replace the scheduler or the observation registry of the
	// application.
	static Caller of(Method job) {
		return !DeclarationSite.isScheduled(job) ? SCHEDULER
				: StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
					.walk((frames) -> of(job, frames.iterator()));
	}

	private static Caller of(Method job, Iterator<StackFrame> frames) {
		String callee = "";
		while (frames.hasNext()) {
			StackFrame frame = frames.next();
			if (ScheduledMethodRunnable.class.isAssignableFrom(frame.getDeclaringClass())
					&& callee.equals(job.getName())) {
				return SCHEDULER;
			}
			if (frame.getDeclaringClass() == ScheduledMethodRunnable.class || isBodyOfAnotherJob(frame, job)) {
				return SCHEDULED_METHOD;
			}
			callee = frame.getMethodName();
			if (REPEATING.contains(frame.getClassName() + "." + callee)) {
				return REPEATING_TASK;
			}
		}
		return APPLICATION;
	}

	/** Needed for jobs whose methods have the same name, such as {@code run}. */
	private static boolean isBodyOfAnotherJob(StackFrame frame, Method job) {
		Class<?> type = frame.getDeclaringClass();
		if (!frame.getMethodName().equals(job.getName()) || SpringProxy.class.isAssignableFrom(type)) {
			return false;
		}
		Method method = ReflectionUtils.findMethod(type, job.getName());
		return method != null && DeclarationSite.isScheduled(method);
	}

}
