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

import java.util.List;

import dev.distributedlock.interceptor.DeclarationSite;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.config.Task;

/**
 * Provides the schedules of jobs.
 */
@FunctionalInterface
public interface JobSchedules {

	/**
	 * Returns the current schedules of a job.
	 * @param job the method of the job
	 * @return its schedules
	 */
	Declared of(DeclarationSite job);

	/**
	 * Returns the schedules that Spring would give a job now.
	 * @param job the method of the job
	 * @return its schedules; none if their values are random or cannot be resolved
	 */
	default List<Task> expected(DeclarationSite job) {
		return List.of();
	}

	/**
	 * Discards the schedules of a job's previous bean.
	 * @param job the method of the job
	 */
	default void forget(DeclarationSite job) {
	}

	/**
	 * Includes the jobs of a child context, which uses the advice of its parent.
	 * @param child the context, which has started
	 */
	default void include(ConfigurableApplicationContext child) {
	}

	/**
	 * Returns whether the application has changed how Spring calls scheduled methods.
	 * @return {@code true} if a scheduled call may look like any other call
	 */
	default boolean isCustomized() {
		return false;
	}

	/**
	 * The schedules that a method declares.
	 *
	 * @param tasks one for each active {@code @Scheduled}; none if scheduling is disabled
	 * @param confirmed whether Spring follows them, which it does not if their values are
	 * random
	 */
	record Declared(List<Task> tasks, boolean confirmed) {
	}

}
