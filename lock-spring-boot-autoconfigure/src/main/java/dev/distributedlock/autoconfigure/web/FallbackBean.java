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
package dev.distributedlock.autoconfigure.web;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;

/**
 * Moves the definition of a bean behind all others. Spring consults exception handlers
 * with the same order in definition order, and no order of auto-configurations comes
 * after all of the application's own.
 */
public final class FallbackBean implements BeanFactoryPostProcessor {

	private final String name;

	/**
	 * Creates an instance.
	 * @param name the name of the bean, which need not exist
	 */
	public FallbackBean(String name) {
		this.name = name;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		if (beans instanceof BeanDefinitionRegistry registry && registry.containsBeanDefinition(this.name)) {
			BeanDefinition definition = registry.getBeanDefinition(this.name);
			registry.removeBeanDefinition(this.name);
			registry.registerBeanDefinition(this.name, definition);
		}
	}

}
