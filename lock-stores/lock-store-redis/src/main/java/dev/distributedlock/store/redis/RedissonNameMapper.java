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

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.redisson.config.BaseConfig;

/**
 * A Redisson {@code NameMapper}. That interface is in {@code org.redisson.api} in version
 * 3 and in {@code org.redisson.config} in version 4, so no class can refer to it
 * directly.
 */
final class RedissonNameMapper {

	static final Class<?> TYPE = RedissonApi.method(BaseConfig.class, "getNameMapper").getReturnType();

	/** The default, which leaves names as they are. */
	static final RedissonNameMapper DIRECT = new RedissonNameMapper(
			Objects.requireNonNull(RedissonApi.invoke(RedissonApi.method(TYPE, "direct"), null)));

	private static final Method MAP = RedissonApi.method(TYPE, "map", String.class);

	private final Object target;

	/**
	 * Creates an instance.
	 * @param target the implementation of the interface
	 */
	RedissonNameMapper(Object target) {
		this.target = target;
	}

	Object target() {
		return this.target;
	}

	static RedissonNameMapper of(RedissonFrozenNameMapper frozen) {
		return frozen.map("").isEmpty() ? DIRECT : new RedissonNameMapper(
				Proxy.newProxyInstance(TYPE.getClassLoader(), new Class<?>[] { TYPE }, new Frozen(frozen)));
	}

	String map(String name) {
		return (String) Objects.requireNonNull(RedissonApi.invoke(MAP, this.target, name), "It returned null");
	}

	boolean isDirect() {
		return this.target.getClass() == DIRECT.target.getClass();
	}

	/** Returns whether the mapper is known to return the same name on every thread. */
	boolean isConstant() {
		return isDirect() || (Proxy.isProxyClass(this.target.getClass())
				&& Proxy.getInvocationHandler(this.target) instanceof Frozen);
	}

	/** Returns the name of the implementing class, for messages. */
	String name() {
		return this.target.getClass().getName();
	}

	private static final class Frozen implements InvocationHandler {

		private final RedissonFrozenNameMapper mapper;

		Frozen(RedissonFrozenNameMapper mapper) {
			this.mapper = mapper;
		}

		@Override
		public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) {
			return switch (method.getName()) {
				case "map" -> this.mapper.map((String) arguments[0]);
				case "unmap" -> this.mapper.unmap((String) arguments[0]);
				case "equals" -> proxy == arguments[0];
				default -> RedissonApi.invoke(method, this, arguments);
			};
		}

	}

}
