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
package dev.distributedlock.autoconfigure.actuate.endpoint;

import java.util.Map;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockSettings;
import dev.distributedlock.actuate.endpoint.LockRevocation;
import dev.distributedlock.actuate.endpoint.LocksEndpoint;
import dev.distributedlock.actuate.endpoint.LocksEndpointWebExtension;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.settings.InstanceName;
import dev.distributedlock.definition.LockDefinitions;
import dev.distributedlock.job.JobLocks;
import dev.distributedlock.store.LockStore;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfiguration Auto-configuration} for the {@link LocksEndpoint}.
 */
@AutoConfiguration(afterName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
@ConditionalOnBean({ LockStore.class, LockMonitor.class })
@ConditionalOnAvailableEndpoint(LocksEndpoint.class)
@EnableConfigurationProperties({ DistributedLockProperties.class, LocksEndpointProperties.class,
		LockRevocationProperties.class })
public final class LocksEndpointAutoConfiguration {

	@Bean("dev.distributedlock.revocation")
	@ConditionalOnMissingBean
	LockRevocation distributedLockRevocation(LockRevocationProperties properties, LockMonitor monitor,
			DistributedLockProperties lockProperties, ApplicationEventPublisher events) {
		return new LockRevocation(properties.enabled(), monitor, lockProperties.logging().keys(),
				(event) -> events.publishEvent(new AuditApplicationEvent(event)));
	}

	@Bean("dev.distributedlock.locksEndpoint")
	@ConditionalOnMissingBean
	LocksEndpoint distributedLocksEndpoint(LockStore store, LockMonitor monitor, ObjectProvider<LockSettings> settings,
			ObjectProvider<LockDefinitions> definitions, ObjectProvider<JobLocks> jobs,
			DistributedLockProperties lockProperties, LocksEndpointProperties properties, LockRevocation revocation,
			Environment environment) {
		return new LocksEndpoint(store, monitor,
				settings.getIfAvailable(() -> new LockSettings(LockOptions.NONE, Map.of())),
				() -> definitions.orderedStream().flatMap((some) -> some.all().stream()).toList(),
				() -> jobs.stream().flatMap((some) -> some.all().stream()).toList(),
				InstanceName.of(lockProperties, environment), properties.showValues(), revocation);
	}

	@Bean("dev.distributedlock.locksEndpointWebExtension")
	@ConditionalOnMissingBean
	@ConditionalOnBean(LocksEndpoint.class)
	@ConditionalOnAvailableEndpoint(exposure = EndpointExposure.WEB)
	LocksEndpointWebExtension distributedLocksEndpointWebExtension(LocksEndpoint locksEndpoint,
			LocksEndpointProperties properties) {
		return new LocksEndpointWebExtension(locksEndpoint, properties.showValues(), properties.roles());
	}

}
