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
package dev.distributedlock.boot3;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.autoconfigure.health.LockHealthIndicatorProperties;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.store.LockStore;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.health.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/**
 * {@link AutoConfiguration Auto-configuration} for the lock store health indicator on
 * Spring Boot 3.
 */
@AutoConfiguration(afterName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration",
		beforeName = "org.springframework.boot.actuate.autoconfigure.health.HealthContributorAutoConfiguration")
@ConditionalOnClass({ HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class })
@ConditionalOnBean({ LockStore.class, LockMonitor.class })
@ConditionalOnEnabledHealthIndicator("distributedlock")
@EnableConfigurationProperties(LockHealthIndicatorProperties.class)
public final class Boot3HealthAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = { "distributedLockHealthIndicator", "distributedLockHealthContributor" })
	Boot3HealthIndicator distributedLockHealthIndicator(LockStore store, LockMonitor monitor,
			LockHealthIndicatorProperties properties, ObjectProvider<LeaderElection> elections) {
		return new Boot3HealthIndicator(properties.health(store, monitor, elections));
	}

}
