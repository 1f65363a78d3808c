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
package dev.distributedlock.autoconfigure.health;

import java.util.concurrent.CompletableFuture;

import dev.distributedlock.health.LockHealthIndicator;
import dev.distributedlock.testsupport.FixedLocks;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockHealthContributorAutoConfiguration}.
 */
class LockHealthContributorAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LockHealthContributorAutoConfiguration.class,
				HealthContributorAutoConfiguration.class, HealthContributorRegistryAutoConfiguration.class));

	private final ApplicationContextRunner withLocks = this.runner.withBean(FixedLocks.class);

	@Test
	void componentIsCalledDistributedLock() {
		this.withLocks.run((context) -> {
			assertThat(context).hasBean("distributedLockHealthIndicator").hasSingleBean(LockHealthIndicator.class);
			assertThat(context.getBean(HealthContributorRegistry.class).getContributor("distributedLock"))
				.isSameAs(context.getBean(LockHealthIndicator.class));
		});
	}

	@Test
	void userBeanWins() {
		this.withLocks
			.withBean("distributedLockHealthIndicator", HealthIndicator.class,
					() -> () -> Health.outOfService().build())
			.run((context) -> assertThat(context).doesNotHaveBean(LockHealthIndicator.class).hasNotFailed());
	}

	@Test
	void propertyDisablesIndicator() {
		this.withLocks.withPropertyValues("management.health.distributedlock.enabled=false")
			.run((context) -> assertThat(context).doesNotHaveBean(LockHealthIndicator.class));
	}

	@Test
	void withoutLocksThereIsNoIndicator() {
		this.runner.run((context) -> assertThat(context).doesNotHaveBean(LockHealthIndicator.class));
	}

	@Test
	void withoutHealthModuleThereIsNoIndicator() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(LockHealthContributorAutoConfiguration.class))
			.withClassLoader(new FilteredClassLoader(HealthIndicator.class))
			.withBean(FixedLocks.class)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean("distributedLockHealthIndicator"));
	}

	@Test
	void timeoutIsConfigured() {
		this.withLocks.withPropertyValues("management.health.distributedlock.timeout=30ms").run((context) -> {
			context.getBean(FixedLocks.class).answer = CompletableFuture::new;
			assertThat(context.getBean(LockHealthIndicator.class).health().getDetails()).containsEntry("error",
					"No response within 30 ms");
		});
	}

}
