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

import java.util.List;
import java.util.stream.Stream;

import dev.distributedlock.autoconfigure.store.KnownStores;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Causes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the advice for a missing store fits the modules on the class path. */
class MissingStoreAdviceTests {

	@ParameterizedTest
	@MethodSource("otherModules")
	void storeOnTheClassPathIsNamedFirst(String store) {
		assertThat(action(List.of(store), "org.redisson")).startsWith("Set distributed-lock.store=" + store + ".");
	}

	@Test
	void severalStoresAreAllNamedEvenIfTheApplicationUsesJedis() {
		assertThat(action(List.of("jdbc", "kafka"), "org.redisson io.lettuce"))
			.startsWith("Set distributed-lock.store=jdbc or distributed-lock.store=kafka.");
	}

	@ParameterizedTest
	@ValueSource(strings = { "redis", "etcd" })
	void selectedStoreNeedsItsDependency(String store) {
		assertThat(action(List.of("jdbc"), "org.redisson", "distributed-lock.store=" + store))
			.startsWith("Add the dependency dev.distributedlock:lock-");
	}

	@Test
	void lettuceNeedsSpringDataRedis() {
		assertThat(action(List.of("redis", "jdbc"), "org.redisson org.springframework.data.redis"))
			.startsWith("Add the dependency org.springframework.boot:spring-boot-starter-data-redis")
			.contains("distributed-lock.store=jdbc");
	}

	@Test
	void selectedClientIsNamedIfItIsMissing() {
		assertThat(action(List.of("redis"), "io.lettuce", "distributed-lock.redis.client=lettuce"))
			.contains("spring-boot-starter-data-redis", "remove distributed-lock.redis.client");
		assertThat(action(List.of("redis"), "org.redisson", "distributed-lock.redis.client=redisson"))
			.contains("includes Redisson");
	}

	static Stream<String> otherModules() {
		return KnownStores.names().stream().filter((name) -> !List.of("redis", "in-memory", "none").contains(name));
	}

	private static String action(List<String> modules, String hiddenPackages, String... properties) {
		Stream<String> absent = KnownStores.names()
			.stream()
			.filter((name) -> !modules.contains(name))
			.map((name) -> "dev.distributedlock.store." + name);
		String[] hidden = Stream.concat(absent, Stream.of(hiddenPackages.split(" "))).toArray(String[]::new);
		StringBuilder action = new StringBuilder();
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(DistributedLockAutoConfiguration.class))
			.withClassLoader(new FilteredClassLoader(hidden))
			.withPropertyValues(properties)
			.run((context) -> action
				.append(Causes.find(context.getStartupFailure(), StoreStartupException.class).action()));
		return action.toString();
	}

}
