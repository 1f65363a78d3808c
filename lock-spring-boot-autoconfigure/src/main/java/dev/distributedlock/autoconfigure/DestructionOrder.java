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
package dev.distributedlock.autoconfigure;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.interceptor.TypeHierarchy;
import dev.distributedlock.interceptor.call.DistributedLockAdvisor;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.store.LockStore;

import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;

/**
 * Keeps locks working while beans are destroyed. An executor may wait for its tasks only
 * then, and Spring does not know that these tasks depend on the registry.
 */
final class DestructionOrder {

	/*-
	 * It would be simpler to destroy all other beans first. But Spring does not know all
	 * dependencies of the store either, such as a data source or an embedded server.
	 */

	/** Types whose destruction may wait for work, apart from executors. */
	private static final Set<String> WORKERS = Set.of("org.springframework.scheduling.TaskScheduler",
			"org.springframework.scheduling.quartz.SchedulerFactoryBean", "org.quartz.Scheduler",
			"org.springframework.jms.config.JmsListenerEndpointRegistry",
			"org.springframework.jms.listener.MessageListenerContainer");

	private DestructionOrder() {
	}

	/**
	 * Makes the beans that run or contain locked code depend on the registry and on the
	 * leader elections. Their own dependents are then destroyed earlier as well.
	 */
	static void workersFirst(ConfigurableListableBeanFactory beans) {
		List<String> names = Arrays.asList(beans.getSingletonNames());
		// Preserves the usual order, which is the reverse of the creation.
		Collections.reverse(names);
		List<String> packages = AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of();
		Set<String> needed = new HashSet<>();
		List<String> lockSources = new ArrayList<>();
		for (String name : names) {
			Object bean = beans.getSingleton(name);
			if (bean instanceof LockRegistry || bean instanceof LeaderElection) {
				lockSources.add(name);
			}
			if (bean instanceof LockStore || lockSources.contains(name)) {
				addWithDependencies(name, beans, needed);
			}
		}
		for (String name : names) {
			Object bean = beans.getSingleton(name);
			if (bean != null && !needed.contains(name) && isWorker(bean, packages)) {
				lockSources.forEach((source) -> beans.registerDependentBean(source, name));
			}
		}
	}

	private static void addWithDependencies(String name, ConfigurableListableBeanFactory beans, Set<String> found) {
		if (found.add(name)) {
			Arrays.stream(beans.getDependenciesForBean(name))
				.forEach((other) -> addWithDependencies(other, beans, found));
		}
	}

	private static boolean isWorker(Object bean, List<String> packages) {
		Class<?> product = (bean instanceof FactoryBean<?> factory) ? factory.getObjectType() : null;
		if (bean instanceof Executor || (product != null && Executor.class.isAssignableFrom(product))
				|| (bean instanceof Advised proxy
						&& Arrays.stream(proxy.getAdvisors()).anyMatch(DistributedLockAdvisor.class::isInstance))) {
			return true;
		}
		return TypeHierarchy.of(bean.getClass())
			.stream()
			.anyMatch((type) -> WORKERS.contains(type.getName())
					|| (packages.stream().anyMatch(type.getName()::startsWith) && hasThreads(type)));
	}

	private static boolean hasThreads(Class<?> type) {
		try {
			return Arrays.stream(type.getDeclaredFields())
				.map(Field::getType)
				.anyMatch((field) -> Executor.class.isAssignableFrom(field) || Thread.class.isAssignableFrom(field));
		}
		catch (LinkageError ex) {
			// A field has a type from an optional dependency.
			return false;
		}
	}

}
