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

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.ClassUtils;

/**
 * Rejects jobs with the same name, and the same job on several beans: each would skip the
 * runs of the others. Reports jobs that are never scheduled.
 */
record JobsCheck(LockedMethodSource operations, ListableBeanFactory beans) implements StartupCheck {

	private static final Logger logger = LoggerFactory.getLogger(JobsCheck.class);

	@Override
	public void check(DeclarationErrors mistakes) {
		Map<String, Set<String>> methods = new TreeMap<>();
		Map<String, DeclarationSite> sites = new HashMap<>();
		this.operations
			.forEachClass((type, locked) -> locked.values().stream().filter(LockedMethod::job).forEach((operation) -> {
				DeclaredLock job = operation.locks().get(0);
				sites.put(job.definition().name(), job.declaration());
				methods.computeIfAbsent(job.definition().name(), (name) -> new TreeSet<>())
					.addAll(beansOf(type).map((bean) -> bean + "." + job.declaration().method().getName() + "()")
						.toList());
			}));
		// Some applications schedule jobs on some of their instances only. The name of
		// this bean differs between Spring Framework 6 and 7.
		if (!methods.isEmpty() && this.beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true,
				false).length == 0) {
			logger.info("These jobs never run on this instance, because no configuration has @EnableScheduling: {}",
					methods.keySet());
		}
		methods.values().removeIf((sharing) -> sharing.size() < 2);
		methods.forEach((name, sharing) -> mistakes.add(Objects.requireNonNull(sites.get(name))
			.invalid("the job '" + name + "'", "is the same for " + sharing + ", which would skip each other's runs",
					"Give each method a unique name. If several beans share the method, call it on all of them "
							+ "from a single job.")));
	}

	/** Returns the names of the beans of exactly this class. */
	private Stream<String> beansOf(Class<?> type) {
		return Arrays.stream(this.beans.getBeanNamesForType(type, true, false))
			.filter((name) -> !ScopedProxyUtils.isScopedTarget(name))
			.filter((name) -> Stream.ofNullable(this.beans.getType(name, false))
				.anyMatch((found) -> ClassUtils.getUserClass(found) == type));
	}

}
