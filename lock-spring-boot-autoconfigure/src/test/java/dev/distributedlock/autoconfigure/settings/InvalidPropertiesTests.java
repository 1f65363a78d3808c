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

import java.util.stream.Stream;

import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.engine.LockRegistryBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Values that cannot work fail at startup, and those at the limits do not.
 */
class InvalidPropertiesTests {

	@ParameterizedTest
	@CsvSource({ "events.enabled=yes, must be true or false", "enabled=on, must be true or false",
			"locks.orders.permits=0, distributed-lock.locks.orders", "defaults.permits=2, Set it for one lock",
			"defaults.hold-at-least=2m defaults.max-hold=1m, distributed-lock.defaults.hold-at-least",
			"locks.orders.hold-at-least=2m defaults.max-hold=1m, distributed-lock.locks.orders.hold-at-least" })
	void invalidValueIsRejected(String properties, String message) {
		application(properties).run((context) -> assertThat(context).getFailure().hasStackTraceContaining(message));
	}

	@ParameterizedTest
	@ValueSource(strings = { "hand-over.max-passes=0 locks.orders.permits=1",
			"hand-over.max-passes=" + LockRegistryBuilder.MAX_PASSES })
	void valueAtItsLimitIsAccepted(String properties) {
		application(properties).run((context) -> assertThat(context).hasNotFailed());
	}

	private static ApplicationContextRunner application(String properties) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class))
			.withPropertyValues("distributed-lock.store=in-memory")
			.withPropertyValues(
					Stream.of(properties.split(" ")).map("distributed-lock."::concat).toArray(String[]::new));
	}

}
