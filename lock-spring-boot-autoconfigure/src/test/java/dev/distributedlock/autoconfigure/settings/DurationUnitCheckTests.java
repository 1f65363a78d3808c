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
package dev.distributedlock.autoconfigure.settings;

import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for configured durations without a unit.
 */
class DurationUnitCheckTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withPropertyValues("distributed-lock.store=in-memory", "distributed-lock.shutdown-timeout=0", "patience=5")
		.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class));

	@ParameterizedTest
	@ValueSource(strings = { "defaults.wait-time=5", "defaults.waitTime=${patience}", "locks.orders.lease-time=5",
			"command-timeout=5", "hand-over.max-time=5" })
	void numberWithoutUnitFailsAtStartup(String property) {
		this.runner.withPropertyValues("distributed-lock." + property)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(InvalidConfigurationPropertyValueException.class)
				.hasMessageContainingAll("distributed-lock." + property.substring(0, property.indexOf('.') + 1),
						"Write 5s"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "distributed-lock.defaults.wait-time=0", "distributed-lock.defaults.wait-time=5ms",
			"distributed-lock.defaults.wait-time=PT5S", "spring.lifecycle.timeout-per-shutdown-phase=5" })
	void otherValuesAreAccepted(String property) {
		this.runner.withPropertyValues(property).run((context) -> assertThat(context).hasNotFailed());
	}

}
