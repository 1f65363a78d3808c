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
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.stream.Stream;

import javax.cache.Caching;
import javax.cache.spi.CachingProvider;

import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Safeguard;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.util.ClassUtils;

/**
 * Hides the JCache provider in Redisson's jar where it would change the application's
 * caches: beside another provider, because Spring Boot and Hibernate only use a unique
 * one, and when Spring Boot detects the cache type, because it prefers JCache to Caffeine
 * and Redis.
 * <p>
 * The provider stays visible if the application has Redisson's own starter or a
 * configuration file for these caches. It can always be requested by its name.
 */
final class RedissonCachingProviderInitializer
		implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	static final String REMEDY = "Set spring.cache.type: to 'jcache' if the caches are in Redisson, and otherwise to the type that the application uses.";

	private static final Logger logger = LoggerFactory.getLogger(RedissonCachingProviderInitializer.class);

	private static final String PROVIDER = "org.redisson.jcache.JCachingProvider";

	private static final List<String> JCACHE_BEANS = List.of("javax.cache.configuration.Configuration",
			"org.springframework.boot.cache.autoconfigure.JCacheManagerCustomizer",
			"org.springframework.boot.autoconfigure.cache.JCacheManagerCustomizer");

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		boolean used = Stream
			.of("org/redisson/spring/starter/RedissonAutoConfiguration.class", "redisson-jcache.yaml",
					"redisson-jcache.json")
			.anyMatch((file) -> context.getResource("classpath:" + file).exists());
		if (!used && ClassUtils.isPresent("javax.cache.Caching", context.getClassLoader())
				&& ClassUtils.isPresent(PROVIDER, context.getClassLoader())
				&& System.getProperty(Caching.JAVAX_CACHE_CACHING_PROVIDER) == null) {
			try {
				hide(context);
			}
			catch (ServiceConfigurationError ex) {
				// An application that uses caches runs into this failure on its own.
			}
		}
	}

	private static void hide(ConfigurableApplicationContext context) {
		// This is the registry itself, which all contexts of the class loader share.
		if (!(Caching.getCachingProviders() instanceof Collection<CachingProvider> providers)) {
			new Safeguard("Redisson's JCache provider cannot be hidden, and may replace the caches").failed(null);
			return;
		}
		if (providers.stream().anyMatch((provider) -> !isRedisson(provider))) {
			providers.removeIf(RedissonCachingProviderInitializer::isRedisson);
			logger.info(
					"Redisson's JCache provider is hidden, because the application has another one. To use it, set spring.cache.jcache.provider={}",
					PROVIDER);
		}
		else if (Stream.of("spring.cache.type", "spring.cache.jcache.config", "spring.cache.jcache.provider")
			.anyMatch(context.getEnvironment()::containsProperty)) {
			Caching.getCachingProvider(PROVIDER);
		}
		else {
			providers.clear();
			context.addBeanFactoryPostProcessor((beans) -> afterDetection(context, beans));
		}
	}

	private static boolean isRedisson(CachingProvider provider) {
		return provider.getClass().getName().equals(PROVIDER);
	}

	private static void afterDetection(ConfigurableApplicationContext context, ConfigurableListableBeanFactory beans) {
		boolean detected = names(beans, "org.springframework.cache.CacheManager").filter(beans::containsBeanDefinition)
			.map((name) -> String.valueOf(beans.getBeanDefinition(name).getFactoryBeanName()))
			.anyMatch((origin) -> origin.startsWith("org.springframework.boot."));
		if (!detected || names(beans, "javax.cache.CacheManager").findAny().isPresent()) {
			// Adds it to the registry again.
			Caching.getCachingProvider(PROVIDER);
			return;
		}
		rejectAny("beans", JCACHE_BEANS.stream().flatMap((type) -> names(beans, type)).toList());
		// Code that requests the provider by name adds it to the registry again.
		context.addApplicationListener(new ApplicationListener<ContextRefreshedEvent>() {
			@Override
			public void onApplicationEvent(ContextRefreshedEvent event) {
				Caching.getCachingProviders()
					.forEach((provider) -> rejectAny("caches", provider.getCacheManager().getCacheNames()));
			}
		});
		logger.info("Redisson's JCache provider is hidden, so that it does not replace the application's caches. {}",
				REMEDY);
	}

	private static void rejectAny(String kind, Iterable<String> names) {
		if (names.iterator().hasNext()) {
			throw new StoreStartupException(
					"The application has the JCache " + kind + " " + names + ", but Redisson's provider is not used "
							+ "without spring.cache.type=jcache, so each instance could have its own caches.",
					REMEDY, null);
		}
	}

	private static Stream<String> names(ConfigurableListableBeanFactory beans, String type) {
		ClassLoader classes = beans.getBeanClassLoader();
		return ClassUtils.isPresent(type, classes)
				? Stream.of(beans.getBeanNamesForType(ClassUtils.resolveClassName(type, classes), true,
						/* allowEagerInit= */ false))
				: Stream.empty();
	}

}
