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

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Sha256;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;

/**
 * Applies the secret for fingerprints, whether or not there is a store. As a
 * post-processor with priority, it is created before any bean that can have a lock
 * advice, even with lazy initialization.
 */
final class FingerprintSecret implements BeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {

	private static final String PROPERTY = "distributed-lock.secret";

	private final ObjectProvider<DistributedLockProperties> properties;

	FingerprintSecret(Environment environment, ObjectProvider<DistributedLockProperties> properties) {
		this.properties = properties;
		Binder.get(environment).bind(PROPERTY, String.class).ifBound(FingerprintSecret::use);
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		// Unlike the environment, these include the results of placeholder configurers
		// and of the application's converters.
		if (bean instanceof DistributedLockProperties bound) {
			String secret = bound.secret();
			if (secret != null && ConfiguredValues.isPlaceholder(secret)) {
				throw new StoreStartupException("The property '" + PROPERTY
						+ "' contains a placeholder without a value (the value is not shown), so anyone can guess the secret.",
						"Define the variable that it names. If @Idempotent has stored results with the unresolved text, also list that text in 'distributed-lock.idempotency.other-secrets', with a backslash before its '$'.",
						null);
			}
			use(secret);
		}
		return bean;
	}

	/**
	 * With lazy initialization, invalid properties would otherwise fail the first call.
	 */
	@Override
	public void afterSingletonsInstantiated() {
		this.properties.getIfAvailable();
	}

	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

	/** A context without a secret must not remove that of another context in the JVM. */
	private static void use(@Nullable String secret) {
		if (secret != null) {
			ConfiguredValues.useSecret(PROPERTY, () -> Sha256.useSecret(secret));
		}
	}

}
