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
package dev.distributedlock.store.redis;

import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import net.bytebuddy.ByteBuddy;
import org.redisson.config.Config;

import org.springframework.test.util.ReflectionTestUtils;

/**
 * Puts the environment and the tenant of the current thread before each name. A generated
 * subclass implements the {@code NameMapper} of the Redisson on the class path.
 */
public class TenantMapper {

	private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

	private final UnaryOperator<String> mapping;

	public TenantMapper(UnaryOperator<String> mapping) {
		this.mapping = mapping;
	}

	public static <T> T as(String tenant, Supplier<T> action) {
		TENANT.set(tenant);
		try {
			return action.get();
		}
		finally {
			TENANT.remove();
		}
	}

	/** Gives a configuration this mapper, which fails without a required tenant. */
	public static Config set(Config config, boolean required) {
		return set(config, (name) -> map(name, required));
	}

	/** Uses the server-level setting, which is deprecated in Redisson 4. */
	public static void setOnServers(Config config) {
		set(servers(config), (name) -> map(name, false));
	}

	static <T> T set(T settings, UnaryOperator<String> mapping) {
		try {
			Object mapper = new ByteBuddy().subclass(TenantMapper.class)
				.implement(RedissonNameMapper.TYPE)
				.make()
				.load(TenantMapper.class.getClassLoader())
				.getLoaded()
				.getConstructor(UnaryOperator.class)
				.newInstance(mapping);
			boolean version3 = RedissonNameMapper.TYPE.getPackageName().equals("org.redisson.api");
			Object target = (version3 && settings instanceof Config config) ? servers(config) : settings;
			ReflectionTestUtils.invokeMethod(target, "setNameMapper", mapper);
			return settings;
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static Object servers(Config config) {
		return config.isSentinelConfig() ? config.useSentinelServers()
				: config.isClusterConfig() ? config.useClusterServers() : config.useSingleServer();
	}

	private static String map(String name, boolean required) {
		String tenant = TENANT.get();
		if (tenant == null && required) {
			throw new IllegalStateException("No tenant");
		}
		return "staging:" + ((tenant != null) ? "tenant-" + tenant + ":" : "") + name;
	}

	public String map(String name) {
		return this.mapping.apply(name);
	}

	public String unmap(String name) {
		return name.replaceFirst("^staging:(tenant-\\w+:)?", "");
	}

}
