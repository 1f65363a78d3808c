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
package dev.distributedlock.live;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.actuate.endpoint.LocksEndpointWebExtension;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;

/**
 * {@link AutoConfiguration Auto-configuration} for the {@link LocksPageEndpoint}.
 */
@AutoConfiguration(afterName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
@ConditionalOnBean(LockMonitor.class)
@ConditionalOnAvailableEndpoint(endpoint = LocksPageEndpoint.class, exposure = EndpointExposure.WEB)
@EnableConfigurationProperties(LocksPageProperties.class)
@ImportRuntimeHints(LocksPageEndpointAutoConfiguration.PageHints.class)
public final class LocksPageEndpointAutoConfiguration {

	@Bean("dev.distributedlock.locksPageEndpoint")
	@ConditionalOnMissingBean
	LocksPageEndpoint distributedLocksPageEndpoint(LocksPageProperties properties, ObjectProvider<LockStore> store,
			ObjectProvider<LocksEndpointWebExtension> locks, ObjectProvider<EndpointAccessResolver> access) {
		return new LocksPageEndpoint(properties,
				(user) -> revocationObstacle(user, store.getIfUnique(), locks.getIfUnique(), access.getIfUnique()));
	}

	private static @Nullable String revocationObstacle(SecurityContext user, @Nullable LockStore store,
			@Nullable LocksEndpointWebExtension locks, @Nullable EndpointAccessResolver access) {
		if (store != null && !store.traits().has(StoreFeature.ADMINISTRATION)) {
			return "This store cannot revoke locks";
		}
		if (locks == null) {
			return "Revoking a lock requires 'locks' in management.endpoints.web.exposure.include";
		}
		String obstacle = locks.revocationObstacle(user);
		if (obstacle == null && access != null
				&& access.accessFor(EndpointId.of("locks"), Access.READ_ONLY) != Access.UNRESTRICTED) {
			return "Revoking a lock requires management.endpoint.locks.access=unrestricted";
		}
		return obstacle;
	}

	/** Includes the page in native images. */
	static final class PageHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.resources().registerPattern(LocksPageEndpoint.LOCATION);
		}

	}

}
