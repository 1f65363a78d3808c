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

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.autoconfigure.store.StoreStartupException;

import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Fails at startup if properties that select beans have changed since the application was
 * processed ahead of time. Spring would ignore them.
 */
final class AheadOfTimeCheck implements BeanFactoryPostProcessor {

	private static final String PREFIX = "distributed-lock.";

	private static final String FENCING = "fencing.jdbc.initialize-schema";

	private final Map<String, String> processed;

	/**
	 * Creates an instance.
	 * @param processed the values when the bean definitions were registered
	 */
	AheadOfTimeCheck(Map<String, String> processed) {
		this.processed = processed;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		if (!AotDetector.useGeneratedArtifacts()) {
			return;
		}
		List<String> changes = new ArrayList<>();
		selection(beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class))
			.forEach((name, value) -> {
				// A missing value follows from another change.
				String before = this.processed.getOrDefault(name, value);
				// An initializer that exists reads its mode at run time.
				if (!before.equals(value) && (!name.equals(FENCING) || before.equals("never"))) {
					changes.add(PREFIX + name + " is '" + value + "', but was '" + before + "'");
				}
			});
		if (!changes.isEmpty()) {
			throw new StoreStartupException(
					"These properties cannot change after the application was processed ahead of time: "
							+ String.join("; ", changes) + ".",
					"Run process-aot with the same values or profiles, or start without spring.aot.enabled.", null);
		}
	}

	private static Map<String, String> selection(Environment environment) {
		Map<String, String> values = new TreeMap<>();
		BiConsumer<String, String> read = (name, otherwise) -> values.put(name,
				environment.getProperty(PREFIX + name, otherwise).trim().toLowerCase(Locale.ROOT));
		Stream.of("enabled", "events.enabled", "web.problem-details.enabled")
			.forEach((name) -> read.accept(name, "true"));
		read.accept(FENCING, "never");
		// An empty mode is bound as the default.
		values.replace(FENCING, "", "never");
		if ("true".equals(values.get("enabled"))) {
			read.accept("store", ConditionalOnLockStore.DEFAULT);
		}
		if ("redis".equals(values.get("store"))) {
			read.accept("redis.client", "");
		}
		values.put("leader.elections",
				String.join(",",
						new TreeSet<>(Binder.get(environment)
							.bind(PREFIX + "leader.elections", Bindable.listOf(String.class))
							.orElseGet(List::of))));
		return values;
	}

	/**
	 * Puts the values into a bean definition, from which they get into the generated
	 * code.
	 */
	static final class Registrar implements ImportBeanDefinitionRegistrar {

		private final Environment environment;

		Registrar(Environment environment) {
			this.environment = environment;
		}

		@Override
		public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
			registry.registerBeanDefinition("dev.distributedlock.aheadOfTimeCheck",
					BeanDefinitionBuilder.rootBeanDefinition(AheadOfTimeCheck.class)
						.addConstructorArgValue(selection(this.environment))
						.setRole(BeanDefinition.ROLE_INFRASTRUCTURE)
						.getBeanDefinition());
		}

	}

}
