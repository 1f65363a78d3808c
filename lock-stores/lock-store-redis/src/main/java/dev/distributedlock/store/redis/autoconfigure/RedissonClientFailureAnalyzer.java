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

import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Causes;
import dev.distributedlock.store.redis.RedissonVersion;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.util.ClassUtils;

/**
 * Reports why a Redisson client defined by the application or another starter could not
 * be created, and reports incompatible Redisson versions. Redisson may also be absent, so
 * its exceptions are matched by name.
 */
// Before Spring Boot's analyzers, one of which reports every missing method.
@Order(Ordered.HIGHEST_PRECEDENCE)
final class RedissonClientFailureAnalyzer implements FailureAnalyzer {

	@Override
	public @Nullable FailureAnalysis analyze(Throwable failure) {
		// Checked first, because the diagnosis of a failed probe would blame the server.
		String mismatch = RedissonVersion.mismatch(failure);
		if (mismatch != null) {
			return new FailureAnalysis(mismatch + ".", RedissonVersion.ADVICE + "." + System.lineSeparator()
					+ "An application with a LettuceConnectionFactory can also keep its Redisson and set 'distributed-lock.redis.client' to lettuce.",
					failure);
		}
		boolean creation = false;
		for (Throwable t : Causes.of(failure)) {
			if (t instanceof StoreStartupException) {
				return null;
			}
			if (lacksJCache(t) && ClassUtils.isPresent("org.redisson.Redisson", null)) {
				return new FailureAnalysis(
						"The application needs JCache, but Redisson's provider is only used on request: "
								+ t.getMessage(),
						RedissonCachingProviderInitializer.REMEDY, t);
			}
			creation |= t instanceof BeanCreationException;
			if (creation && t.getClass().getName().startsWith("org.redisson.client.Redis")) {
				return RedisDiagnosis.clientFailed(t);
			}
		}
		return null;
	}

	private static boolean lacksJCache(Throwable failure) {
		return String.valueOf(failure.getMessage()).startsWith("No CachingProviders")
				|| (failure instanceof NoSuchBeanDefinitionException missing && missing.getNumberOfBeansFound() == 0
						&& String.valueOf(missing.getResolvableType()).equals("javax.cache.CacheManager"));
	}

}
