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

import java.util.Collection;
import java.util.ServiceConfigurationError;
import java.util.stream.Stream;

import javax.cache.Caching;
import javax.cache.spi.CachingProvider;

import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Hides the JCache provider in Redisson's jar, so that the application keeps its caches.
 * Spring Boot and Hibernate use a provider if it is the only one.
 * <p>
 * An application that uses this provider keeps it. That is assumed if it has Redisson's
 * own starter, has a configuration file for these caches, or requests JCache and has no
 * other provider. A provider that is requested by its name need not be visible.
 */
final class RedissonCachingProviderInitializer
		implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		boolean used = Stream
			.of("org/redisson/spring/starter/RedissonAutoConfiguration.class", "redisson-jcache.yaml",
					"redisson-jcache.json")
			.anyMatch((file) -> context.getResource("classpath:" + file).exists());
		if (!used && ClassUtils.isPresent("javax.cache.Caching", context.getClassLoader())) {
			hide("jcache".equalsIgnoreCase(context.getEnvironment().getProperty("spring.cache.type")));
		}
	}

	private static void hide(boolean requested) {
		try {
			// This is the registry itself, not a copy.
			if (Caching.getCachingProviders() instanceof Collection<CachingProvider> providers
					&& (providers.size() > 1 || !requested)) {
				providers.removeIf((provider) -> provider.getClass().getName().startsWith("org.redisson."));
			}
		}
		catch (ServiceConfigurationError ex) {
			// An application that uses caches runs into this failure on its own.
		}
	}

}
