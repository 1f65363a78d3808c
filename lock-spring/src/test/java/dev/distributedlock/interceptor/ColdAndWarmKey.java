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
package dev.distributedlock.interceptor;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.Arrays;

import dev.distributedlock.LockKey;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.core.env.StandardEnvironment;

/**
 * The key of a locked method on a long-running instance and on one that has just started.
 * Both instances must create the same key.
 */
final class ColdAndWarmKey {

	/**
	 * By default, SpEL compiles an expression that has been interpreted more often than
	 * this.
	 */
	private static final int WARM = 200;

	private final Object bean;

	private final Method method;

	private final LockedMethod warm;

	ColdAndWarmKey(Object bean, String method) {
		this.bean = bean;
		this.method = Arrays.stream(bean.getClass().getMethods())
			.filter((candidate) -> candidate.getName().equals(method))
			.findFirst()
			.orElseThrow();
		this.warm = started();
	}

	private LockedMethod started() {
		return new LockedMethodSource(new StandardEnvironment(), new StaticListableBeanFactory())
			.find(this.method, this.bean.getClass())
			.orElseThrow();
	}

	LockKey warm(@Nullable Object... arguments) {
		return key(this.warm, arguments);
	}

	LockKey cold(@Nullable Object... arguments) {
		return key(started(), arguments);
	}

	private LockKey key(LockedMethod operation, @Nullable Object... arguments) {
		return operation.requestsFor(new Call(this.bean, this.method, arguments)).get(0).key();
	}

	ColdAndWarmKey warmUp(@Nullable Object... arguments) {
		for (int i = 0; i < WARM; i++) {
			warm(arguments);
		}
		return this;
	}

	/** A call as created by a proxy. */
	private record Call(Object bean, Method method, @Nullable Object[] arguments) implements MethodInvocation {

		@Override
		public Method getMethod() {
			return this.method;
		}

		@Override
		public @Nullable Object[] getArguments() {
			return this.arguments;
		}

		@Override
		public @Nullable Object proceed() {
			throw new UnsupportedOperationException();
		}

		@Override
		public Object getThis() {
			return this.bean;
		}

		@Override
		public AccessibleObject getStaticPart() {
			return this.method;
		}

	}

}
