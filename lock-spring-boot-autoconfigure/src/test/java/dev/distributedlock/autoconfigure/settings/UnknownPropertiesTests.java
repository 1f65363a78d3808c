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

import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for properties under the prefix that no module defines.
 */
@ExtendWith(OutputCaptureExtension.class)
class UnknownPropertiesTests {

	private static final String REPORT = "not used by this library";

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withPropertyValues("distributed-lock.store=in-memory", "distributed-lock.shutdown-timeout=100ms")
		.withConfiguration(
				AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class,
						DistributedLockAopAutoConfiguration.class, AopAutoConfiguration.class));

	@ParameterizedTest
	@CsvSource({ "distributed-lock.stor, distributed-lock.store",
			"distributed-lock.keyprefx, distributed-lock.key-prefix",
			"distributed-lock.enable, distributed-lock.enabled",
			"distributed-lock.defaults.wait-tme, distributed-lock.defaults.wait-time",
			"distributed-lock.hand-ovr.max-passes, distributed-lock.hand-over.max-passes",
			"distributed-lock.locks.orders.waittme, distributed-lock.locks.orders.wait-time" })
	void misspelledPropertyFailsAtStartupWithASuggestion(String property, String meant) {
		this.runner.withPropertyValues(property + "=1")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll(property, "did you mean '" + meant + "'"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "distributed-lock.wait-time=1s", "distributed-lock.nothing.like.it=1",
			"distributed-lock.locks.billing.invoice.wait-time=1s" })
	void unknownPropertyIsReported(String property, CapturedOutput output) {
		this.runner.withPropertyValues(property).run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(output).containsOnlyOnce(REPORT).contains(property.substring(0, property.indexOf('=')));
		});
	}

	@Test
	void propertiesInAllTheirFormsAreKnown(CapturedOutput output) {
		this.runner
			.withPropertyValues("distributed-lock.defaults.waitTime=1s", "distributed-lock.defaults.lease_time=20s",
					"distributed-lock.hand-over.maxPasses=3", "distributed-lock.leader.elections[0]=feed",
					"distributed-lock.events.enabled=false", "distributed-lock.locks[billing.invoice].wait-time=1s",
					"distributed-lock.locks.orders.renew=true")
			.run((context) -> {
				assertThat(context).hasNotFailed();
				assertThat(output).doesNotContain(REPORT);
			});
	}

}
