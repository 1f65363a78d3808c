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

import java.lang.reflect.Method;
import java.util.stream.Stream;

import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.definition.LockDefinitions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.util.ReflectionUtils;

/**
 * Warns if an application with locks has a Redis cache that does not wait for its writes,
 * which is the default since Spring Data Redis 4. That applies to locks in any store.
 */
final class AsynchronousCacheReport implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(AsynchronousCacheReport.class);

	private final ConfigurableListableBeanFactory beans;

	AsynchronousCacheReport(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public void afterSingletonsInstantiated() {
		// Caching advice has created its manager by now, even with lazy initialization.
		Stream.of(this.beans.getBeanNamesForType(CacheManager.class, false,
				/* allowEagerInit= */ false))
			.filter((name) -> writesAsynchronously(this.beans.getSingleton(name)) && hasLocks())
			.findFirst()
			.ifPresent((name) -> logger
				.warn("The Redis cache manager '{}' writes asynchronously, so a put or an eviction under a "
						+ "lock may take effect after the release, and the next holder may read stale data. If locked code uses this cache, "
						+ "give the manager RedisCacheWriter.create(connectionFactory, (writer) -> writer.immediateWrites())",
						name));
	}

	private boolean hasLocks() {
		return this.beans.getBeanProvider(LockDefinitions.class).stream().anyMatch((locks) -> !locks.all().isEmpty())
				|| Stream.of(LockOperations.class, LockRegistry.class)
					.flatMap((type) -> Stream.of(this.beans.getBeanNamesForType(type, false, /*
																								 * allowEagerInit=
																								 */ false)))
					.flatMap((name) -> Stream.of(this.beans.getDependentBeans(name)))
					.anyMatch((user) -> !user.startsWith("dev.distributedlock."));
	}

	/** The writer has no public method for this. */
	private static boolean writesAsynchronously(@Nullable Object manager) {
		try {
			return Boolean.TRUE.equals(call(call(manager, "getCacheWriter"), "writeAsynchronously"));
		}
		catch (RuntimeException | LinkageError ex) {
			logger.debug("A cache manager could not be inspected", ex);
			return false;
		}
	}

	private static @Nullable Object call(@Nullable Object target, String name) {
		Method method = (target != null) ? ReflectionUtils.findMethod(target.getClass(), name) : null;
		return (method != null && method.trySetAccessible()) ? ReflectionUtils.invokeMethod(method, target) : null;
	}

}
