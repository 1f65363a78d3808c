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
package dev.distributedlock.idempotency;

import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import dev.distributedlock.interceptor.DeclarationSite;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Warns if several beans have the same idempotent method, so that one returns the result
 * of another. That is not an error, because two gateways for one payment may intend it.
 */
final class SharedResultsReport {

	private static final Logger logger = LoggerFactory.getLogger(SharedResultsReport.class);

	private static final Pattern READS_BEAN = rootProperty("target|getTarget|#root(?![?.])");

	private static final Pattern READS_CLASS = rootProperty("targetClass|getTargetClass");

	private final ConfigurableListableBeanFactory beans;

	SharedResultsReport(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	/** Does not match a parameter, its property or a constant with such a name. */
	private static Pattern rootProperty(String names) {
		return Pattern.compile("(#root\\??\\.|^|[{(,+\\s])(" + names + ")\\s*($|[?.(),}+])");
	}

	/** Logs one warning for each group of beans that share results. */
	void log(Map<Class<?>, List<IdempotentMethod>> methodsByClass) {
		Map<Results, Set<String>> sharing = new HashMap<>();
		for (String bean : this.beans.getBeanNamesForType(Object.class, true, false)) {
			// A scoped proxy and its target count as one bean.
			String name = ScopedProxyUtils.isScopedTarget(bean) ? ScopedProxyUtils.getOriginalBeanName(bean) : bean;
			for (IdempotentMethod method : methodsByClass.getOrDefault(classOf(bean), List.of())) {
				String key = method.lock().definition().key();
				DeclarationSite site = method.lock().declaration();
				if (!READS_BEAN.matcher(key).find()) {
					Class<?> owner = READS_CLASS.matcher(key).find() ? site.type() : null;
					sharing
						.computeIfAbsent(new Results(method.name(), site.location(), owner),
								(results) -> new TreeSet<>())
						.add(name);
				}
			}
		}
		sharing.forEach((results, names) -> {
			if (countObjects(names) > 1) {
				logger
					.warn("The beans {} share the results of the @Idempotent method {} (name '{}'): after one of them has "
							+ "handled a key, the others return its result without running. If each must run, add a constant "
							+ "that differs between the beans to the key, as in key = \"#{#root.target.consumerName()}/#{#id}\". "
							+ "Results that were stored with the old key are then no longer found. If sharing is intended, "
							+ "set 'logging.level.{}=error'", names, results.location(), results.name(),
							logger.getName());
			}
		});
	}

	/** A {@code @Bean} method may return another bean. */
	private int countObjects(Set<String> names) {
		Set<Object> objects = Collections.newSetFromMap(new IdentityHashMap<>());
		for (String name : names) {
			Object target = name;
			for (Object next = this.beans.getSingleton(name); next != null; next = AopProxyUtils
				.getSingletonTarget(next)) {
				target = next;
			}
			objects.add(target);
		}
		return objects.size();
	}

	/** A lookup by class would miss a bean behind an interface proxy. */
	private Class<?> classOf(String bean) {
		try {
			Class<?> type = AutoProxyUtils.determineTargetClass(this.beans, bean);
			return (type != null) ? ClassUtils.getUserClass(type) : Object.class;
		}
		// A lazy bean that cannot be created must not fail the startup.
		catch (BeansException | LinkageError ex) {
			return Object.class;
		}
	}

	private record Results(String name, String location, @Nullable Class<?> owner) {
	}

}
