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
package dev.distributedlock.store.redis.autoconfigure;

import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.util.ClassUtils;

/**
 * The hints for the parts of Redisson and Spring Boot that are used by name, because they
 * differ between versions. Registered in {@code aot.factories}, since the Redlock store
 * needs them too.
 */
final class RedisRuntimeHints implements RuntimeHintsRegistrar {

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classes) {
		hints.resources().registerPattern("META-INF/maven/org.redisson/redisson/pom.properties");
		Stream
			.of("Config", "BaseConfig", "SingleServerConfig", "SentinelServersConfig", "ClusterServersConfig",
					"MasterSlaveServersConfig", "ReplicatedServersConfig")
			.forEach((type) -> hints.reflection()
				.registerTypeIfPresent(classes, "org.redisson.config." + type, MemberCategory.INVOKE_PUBLIC_METHODS));
		hints.reflection()
			.registerTypeIfPresent(classes, getClass().getPackageName() + ".RedissonLockConfig",
					MemberCategory.INVOKE_PUBLIC_METHODS);
		hints.reflection()
			.registerTypeIfPresent(classes, "org.redisson.connection.SentinelConnectionManager",
					(type) -> type.withField("sentinelHosts"));
		Stream.of("org.redisson.config.NameMapper", "org.redisson.api.NameMapper")
			.filter((type) -> ClassUtils.isPresent(type, classes))
			.map(TypeReference::of)
			.forEach((mapper) -> {
				hints.reflection().registerType(mapper, MemberCategory.INVOKE_PUBLIC_METHODS);
				hints.proxies().registerJdkProxy(mapper);
			});
		if (ClassUtils.isPresent("org.springframework.data.redis.connection.RedisConnectionFactory", classes)) {
			ApplicationFactories.CUSTOMIZERS.forEach((type) -> hints.reflection().registerTypeIfPresent(classes, type));
		}
	}

}
