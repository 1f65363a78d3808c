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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.interceptor.TypeHierarchy;
import dev.distributedlock.interceptor.call.NestedProxies;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.store.LockStore;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/**
 * Keeps locks working while beans are destroyed. An executor may wait for its tasks only
 * then, and Spring does not know that these tasks depend on the registry.
 */
final class DestructionOrder {

	/*-
	 * It would be simpler to destroy all other beans first. But Spring does not know all
	 * dependencies of the store either, such as a data source or an embedded server. Such
	 * resources therefore keep their place. Any other bean that Spring would destroy before a
	 * worker moves with it, because it may use that worker through an event or a lookup.
	 */

	/** Types whose destruction may wait for work, apart from executors. */
	private static final Set<String> WORKERS = Set.of("org.springframework.scheduling.TaskScheduler",
			"org.springframework.scheduling.quartz.SchedulerFactoryBean", "org.quartz.Scheduler",
			"org.springframework.jms.config.JmsListenerEndpointRegistry",
			"org.springframework.jms.listener.MessageListenerContainer");

	/** Occurs in the packages of the stores, of their clients and of embedded servers. */
	private static final Pattern STORE_LIBRARIES = Pattern.compile(
			"redis|lettuce|postgres|mysql|mariadb|org.h2|mongo|zookeeper|curator|etcd|consul|kubernetes|kafka|rabbit|"
					+ "cassandra|datastax|testcontainers|distributedlock.(store|autoconfigure)");

	private DestructionOrder() {
	}

	/**
	 * Makes the beans that run or contain locked code depend on the registry and on the
	 * leader elections. Their own dependents are then destroyed earlier as well.
	 */
	static void workersFirst(ConfigurableListableBeanFactory beans) {
		List<String> names = new ArrayList<>(List.of(beans.getSingletonNames()));
		// Preserves the usual order, which is the reverse of the creation.
		Collections.reverse(names);
		List<String> packages = AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of();
		List<String> lockSources = select(names, beans,
				(bean) -> bean instanceof LockRegistry || bean instanceof LeaderElection);
		Set<String> needed = reachable(lockSources, beans::getDependenciesForBean);
		needed.addAll(reachable(select(names, beans, LockStore.class::isInstance), beans::getDependenciesForBean));
		names.removeAll(needed);
		Set<String> workers = reachable(select(names, beans, (bean) -> isWorker(bean, packages)),
				beans::getDependentBeans);
		Set<String> resources = reachable(select(names, beans, (bean) -> isResource(bean, packages)).stream()
			.filter((name) -> !workers.contains(name))
			.toList(), beans::getDependenciesForBean);
		// Spring keeps a bean without callbacks available until the end, unless it is a
		// dependent.
		names.removeIf((name) -> resources.contains(name) || !hasDestructionCallback(name, beans));
		int last = IntStream.range(0, names.size()).filter((i) -> workers.contains(names.get(i))).max().orElse(-1);
		for (String name : names.subList(0, last + 1)) {
			lockSources.forEach((source) -> beans.registerDependentBean(source, name));
		}
	}

	private static List<String> select(List<String> names, ConfigurableListableBeanFactory beans,
			Predicate<Object> condition) {
		return names.stream()
			.filter((name) -> Stream.ofNullable(beans.getSingleton(name)).anyMatch(condition))
			.toList();
	}

	private static Set<String> reachable(List<String> names, Function<String, String[]> edges) {
		Set<String> found = new HashSet<>();
		for (Deque<String> pending = new ArrayDeque<>(names); !pending.isEmpty();) {
			String name = pending.remove();
			if (found.add(name)) {
				Collections.addAll(pending, edges.apply(name));
			}
		}
		return found;
	}

	private static boolean hasDestructionCallback(String name, ConfigurableListableBeanFactory beans) {
		Object bean = beans.getSingleton(name);
		if (bean == null || !beans.containsBeanDefinition(name)
				|| !(beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)) {
			return false;
		}
		Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
		RootBeanDefinition resolved = new RootBeanDefinition(definition);
		resolved.setTargetType(ResolvableType.forClass(type));
		resolved.resolveDestroyMethodIfNecessary();
		return DisposableBean.class.isAssignableFrom(type) || StringUtils.hasText(resolved.getDestroyMethodName())
				|| !definition.getExternallyManagedDestroyMethods().isEmpty();
	}

	/**
	 * Returns whether a bean may be a client, a pool or a server that the store needs.
	 */
	private static boolean isResource(Object bean, List<String> packages) {
		return TypeHierarchy.of(bean.getClass())
			.stream()
			.anyMatch((type) -> type.getName().equals("javax.sql.DataSource") || (!type.isInterface()
					&& !isOwn(type, packages) && STORE_LIBRARIES.matcher(type.getPackageName()).find()
					&& !AnnotatedElementUtils.hasAnnotation(type, Component.class)));
	}

	private static boolean isOwn(Class<?> type, List<String> packages) {
		return packages.stream().anyMatch(type.getName()::startsWith);
	}

	private static boolean isWorker(Object bean, List<String> packages) {
		Class<?> product = (bean instanceof FactoryBean<?> factory) ? factory.getObjectType() : null;
		if (bean instanceof Executor || (product != null && Executor.class.isAssignableFrom(product))
				|| NestedProxies.isLocking(bean)) {
			return true;
		}
		return TypeHierarchy.of(bean.getClass())
			.stream()
			.anyMatch((type) -> WORKERS.contains(type.getName()) || (isOwn(type, packages) && hasThreads(type)));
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
