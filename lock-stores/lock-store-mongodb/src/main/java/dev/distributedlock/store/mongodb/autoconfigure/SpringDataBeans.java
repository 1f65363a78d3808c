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
package dev.distributedlock.store.mongodb.autoconfigure;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Inspects the templates and database factories of Spring Data MongoDB.
 */
final class SpringDataBeans {

	private static final Set<String> DATABASE_METHODS = Set.of("getDb", "doGetDatabase", "getMongoDatabase",
			"doGetMongoDatabase");

	private static final Set<String> CLIENT_METHODS = Set.of("getMongoDatabaseFactory", "getSession");

	private SpringDataBeans() {
	}

	/** Returns the only or primary bean of a type, or else all of them. */
	static <T> List<T> candidates(BeanFactory beans, Class<T> type) {
		ObjectProvider<T> provider = beans.getBeanProvider(type);
		T unique = provider.getIfUnique();
		return (unique != null) ? List.of(unique) : provider.stream().toList();
	}

	/**
	 * Returns whether a bean chooses its database in application code. It may then depend
	 * on the tenant of the calling thread, and so differ between instances.
	 */
	static boolean choosesDatabase(Object bean) {
		return overrides(bean, DATABASE_METHODS);
	}

	/** Returns whether a bean chooses its client in application code. */
	static boolean choosesClient(Object bean) {
		return overrides(bean, CLIENT_METHODS);
	}

	private static boolean overrides(Object bean, Set<String> methods) {
		return Stream.of(ReflectionUtils.getAllDeclaredMethods(bean.getClass()))
			.filter((method) -> methods.contains(method.getName()))
			.map(Method::getDeclaringClass)
			// The second check covers the proxy of a scoped bean.
			.anyMatch((type) -> !type.getName().startsWith("org.springframework.data.")
					|| type != ClassUtils.getUserClass(type));
	}

}
