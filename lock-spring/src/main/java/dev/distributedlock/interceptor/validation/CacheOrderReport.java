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

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import dev.distributedlock.interceptor.call.DistributedLockAdvisor;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.internal.Guides;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.support.AbstractPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.config.CacheManagementConfigUtils;
import org.springframework.core.Ordered;

/**
 * Warns about locked methods whose cache advice runs outside the lock.
 */
final class CacheOrderReport implements StartupCheck {

	private static final Logger logger = LoggerFactory.getLogger(CacheOrderReport.class);

	private static final List<String> ADVISORS = List.of(CacheManagementConfigUtils.CACHE_ADVISOR_BEAN_NAME,
			CacheManagementConfigUtils.JCACHE_ADVISOR_BEAN_NAME);

	private final LockedMethodSource operations;

	private final BeanFactory beans;

	CacheOrderReport(LockedMethodSource operations, BeanFactory beans) {
		this.operations = operations;
		this.beans = beans;
	}

	@Override
	public void check(DeclarationErrors mistakes) {
		for (String name : ADVISORS) {
			if (this.beans.containsBean(name) && this.beans.getBean(name) instanceof AbstractPointcutAdvisor caches) {
				this.beans.getBeanProvider(DistributedLockAdvisor.class)
					.stream()
					.mapToInt(Ordered::getOrder)
					.filter((locks) -> caches.getOrder() < locks)
					.findFirst()
					.ifPresent((locks) -> report(caches, locks));
			}
		}
	}

	private void report(AbstractPointcutAdvisor caches, int locks) {
		Set<String> methods = new TreeSet<>();
		this.operations.forEachClass((type, locked) -> locked.forEach((method, operation) -> {
			if (!operation.leased().isEmpty() && caches.getPointcut().getMethodMatcher().matches(method, type)) {
				methods.add(operation.location());
			}
		}));
		if (!methods.isEmpty()) {
			logger.warn("Cache advice has order {} and lock advice has order {}: these methods read their cache before "
					+ "the lock is acquired, and update it after the release, so the next holder can see stale entries: "
					+ "{}. Unless this is intended, remove the order from @EnableCaching, or make it greater than that of "
					+ "the lock. See {}", caches.getOrder(), locks, methods,
					Guides.URL + "guides/other-libraries.md#advice-order");
		}
	}

}
