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
package dev.distributedlock.store.redis.autoconfigure;

import java.util.List;

import dev.distributedlock.autoconfigure.store.StoreStartupException;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.util.ClassUtils;

/**
 * Finds the application's connection factory. Looks for the interface, which is what most
 * applications declare.
 */
final class ApplicationFactories {

	/** The customizer types in Spring Boot 4 and 3. */
	static final List<String> CUSTOMIZERS = List.of(
			"org.springframework.boot.data.redis.autoconfigure.LettuceClientConfigurationBuilderCustomizer",
			"org.springframework.boot.data.redis.autoconfigure.LettuceClientOptionsBuilderCustomizer",
			"org.springframework.boot.autoconfigure.data.redis.LettuceClientConfigurationBuilderCustomizer",
			"org.springframework.boot.autoconfigure.data.redis.LettuceClientOptionsBuilderCustomizer");

	private final ObjectProvider<RedisConnectionFactory> factories;

	private final ConfigurableListableBeanFactory beans;

	ApplicationFactories(ObjectProvider<RedisConnectionFactory> factories, ConfigurableListableBeanFactory beans) {
		this.factories = factories;
		this.beans = beans;
	}

	/** Returns the only or primary factory; fails if there are several without one. */
	@Nullable ApplicationFactory primary() {
		try {
			RedisConnectionFactory factory = this.factories.getIfAvailable();
			return (factory != null) ? describe(factory) : null;
		}
		catch (NoUniqueBeanDefinitionException ex) {
			throw StoreStartupException.ambiguous(ex);
		}
	}

	/** Returns the only or primary factory, {@code null} if there is none. */
	@Nullable ApplicationFactory unique() {
		RedisConnectionFactory factory = this.factories.getIfUnique();
		return (factory != null) ? describe(factory) : null;
	}

	/**
	 * Returns the only Lettuce factory, or else the primary one if it uses Lettuce.
	 */
	@Nullable ApplicationFactory lettuce() {
		List<ApplicationFactory> found = this.factories.stream()
			.map(this::describe)
			.filter(ApplicationFactory::isLettuce)
			.toList();
		if (found.size() <= 1) {
			return found.isEmpty() ? null : found.get(0);
		}
		ApplicationFactory primary = primary();
		return (primary != null && primary.isLettuce()) ? primary : null;
	}

	private ApplicationFactory describe(RedisConnectionFactory factory) {
		String name = BeanNames.of(factory, RedisConnectionFactory.class, this.beans);
		String origin = this.beans.containsBeanDefinition(name)
				? this.beans.getBeanDefinition(name).getFactoryBeanName() : null;
		boolean ofSpringBoot = origin != null && origin.startsWith("org.springframework.boot.");
		return new ApplicationFactory(name, factory,
				ofSpringBoot && !(factory instanceof LettuceConnectionFactory && hasCustomizers()));
	}

	private boolean hasCustomizers() {
		ClassLoader classes = this.beans.getBeanClassLoader();
		return CUSTOMIZERS.stream()
			.filter((name) -> ClassUtils.isPresent(name, classes))
			.map((name) -> ClassUtils.resolveClassName(name, classes))
			.anyMatch((type) -> this.beans.getBeanNamesForType(type, true, false).length > 0);
	}

}
