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

import java.time.InstantSource;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.autoconfigure.actuate.endpoint.LocksEndpointProperties;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.settings.InstanceName;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfiguration Auto-configuration} for the {@link LockEventsEndpoint}. Events
 * are recorded only if it is available.
 */
@AutoConfiguration(afterName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
@ConditionalOnBean(LockRegistry.class)
@ConditionalOnAvailableEndpoint(LockEventsEndpoint.class)
@EnableConfigurationProperties({ DistributedLockProperties.class, LocksEndpointProperties.class })
public final class LockEventsEndpointAutoConfiguration {

	@Bean("dev.distributedlock.eventRing")
	@ConditionalOnMissingBean
	LockEventRing distributedLockEventRing() {
		return new LockEventRing(InstantSource.system());
	}

	@Bean("dev.distributedlock.eventsEndpoint")
	@ConditionalOnMissingBean
	LockEventsEndpoint distributedLockEventsEndpoint(LockEventRing ring, DistributedLockProperties lockProperties,
			LocksEndpointProperties properties, Environment environment) {
		return new LockEventsEndpoint(ring, InstanceName.of(lockProperties, environment), properties.showValues());
	}

	@Bean("dev.distributedlock.eventsEndpointWebExtension")
	@ConditionalOnMissingBean
	@ConditionalOnBean(LockEventsEndpoint.class)
	@ConditionalOnAvailableEndpoint(exposure = EndpointExposure.WEB)
	LockEventsEndpointWebExtension distributedLockEventsEndpointWebExtension(LockEventsEndpoint endpoint,
			LocksEndpointProperties properties) {
		return new LockEventsEndpointWebExtension(endpoint, properties.showValues(), properties.roles());
	}

}
