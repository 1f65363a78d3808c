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
package dev.distributedlock.interceptor.validation;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.internal.Guides;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;

/**
 * Rejects the same job on several beans: each would skip the runs of the others. Reports
 * jobs that are never scheduled or seem to need a key, and cron methods whose lock is not
 * that of a job.
 */
final class JobsCheck implements StartupCheck {

	private static final Logger logger = LoggerFactory.getLogger(JobsCheck.class);

	private static final Pattern NO_KEY = Pattern.compile(
			"boolean|java\\.lang\\.Boolean|java\\.util\\.(Date|function\\..*)|java\\.time\\.(?!ZoneId).*|org\\.(quartz|springframework)\\..*");

	private final LockedMethodSource operations;

	private final ListableBeanFactory beans;

	JobsCheck(LockedMethodSource operations, ListableBeanFactory beans) {
		this.operations = operations;
		this.beans = beans;
	}

	@Override
	public void check(DeclarationErrors mistakes) {
		Set<String> jobs = new TreeSet<>();
		Set<String> repeated = new TreeSet<>();
		Set<String> keyless = new TreeSet<>();
		this.operations.forEachClass((type, locked) -> locked.forEach((method, operation) -> {
			DeclaredLock lock = operation.locks().get(0);
			if (operation.job()) {
				jobs.add(lock.definition().name());
				rejectSeveralBeans(type, lock, mistakes);
				if (mayNeedKey(method)) {
					keyless.add(operation.location());
				}
			}
			else if (hasCron(method)
					&& operation.locks().stream().allMatch((it) -> it.definition().options().holdAtLeast() == null)) {
				repeated.add(operation.location());
			}
		}));
		if (!repeated.isEmpty()) {
			logger.warn(
					"These methods have a cron schedule and a lock: {}. Their runs do not overlap, but each "
							+ "instance may run them in turn. To run them once per scheduled time, use @ScheduledLock.",
					repeated);
		}
		if (!keyless.isEmpty()) {
			logger.warn("These jobs have parameters, which are not part of their lock: {}. A call skips all others "
					+ "within its holdAtLeast, whatever their arguments. To run once for each argument, such as a tenant, "
					+ "use @DistributedLock with a key instead: see {}", keyless,
					Guides.URL + "guides/jobs.md#run-a-job-for-each-tenant");
		}
		// Some applications schedule jobs on some of their instances only. The name of
		// this bean differs between Spring Framework 6 and 7.
		if (!jobs.isEmpty() && this.beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true,
				false).length == 0) {
			logger.info("These jobs never run on this instance, because no configuration has @EnableScheduling: {}",
					jobs);
		}
	}

	private void rejectSeveralBeans(Class<?> type, DeclaredLock job, DeclarationErrors mistakes) {
		List<String> sharing = beansOf(type).sorted().toList();
		if (sharing.size() > 1) {
			mistakes.add(job.declaration()
				.invalid("the job '" + job.definition().name() + "'",
						"is the same for the beans " + sharing + ", which would skip each other's runs",
						"Call the method on all of them from a single job."));
		}
	}

	/**
	 * Events, flags, times, callbacks and what a framework passes do not identify
	 * separate work.
	 */
	private static boolean mayNeedKey(Method job) {
		return !MergedAnnotations.from(job, SearchStrategy.TYPE_HIERARCHY).isPresent(EventListener.class)
				&& Arrays.stream(job.getParameterTypes())
					.anyMatch((parameter) -> parameter != String[].class
							&& !ApplicationEvent.class.isAssignableFrom(parameter)
							&& !NO_KEY.matcher(parameter.getName()).matches());
	}

	private static boolean hasCron(Method method) {
		return AnnotatedElementUtils.findMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class)
			.stream()
			.anyMatch((schedule) -> !schedule.cron().isEmpty() && !schedule.cron().equals(Scheduled.CRON_DISABLED));
	}

	/** Returns the names of the beans of exactly this class. */
	private Stream<String> beansOf(Class<?> type) {
		return Arrays.stream(this.beans.getBeanNamesForType(type, true, false))
			.filter((name) -> !ScopedProxyUtils.isScopedTarget(name))
			.filter((name) -> Stream.ofNullable(this.beans.getType(name, false))
				.anyMatch((found) -> ClassUtils.getUserClass(found) == type));
	}

}
