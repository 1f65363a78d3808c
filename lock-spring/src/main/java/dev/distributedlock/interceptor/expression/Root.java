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
package dev.distributedlock.interceptor.expression;

import java.lang.reflect.Method;
import java.util.List;

import dev.distributedlock.LockKey;
import dev.distributedlock.interceptor.KotlinFunctions;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/** The object that expressions access as {@code #root}, as in cache expressions. */
public final class Root {

	static final List<String> PROPERTIES = List.of("method", "methodName", "target", "targetClass", "args");

	private final MethodInvocation invocation;

	private final @Nullable Object[] arguments;

	Root(MethodInvocation invocation, @Nullable Object[] arguments) {
		this.invocation = invocation;
		this.arguments = arguments;
	}

	/**
	 * Shortens a key that would be too long: {@code digest(#url)}.
	 * @param first the first part
	 * @param more further parts
	 * @return the digest of all parts
	 */
	public String digest(Object first, Object... more) {
		return LockKey.digest(first, more);
	}

	/**
	 * Returns the called method.
	 * @return the called method
	 */
	public Method getMethod() {
		return this.invocation.getMethod();
	}

	/**
	 * Returns the name of the called method, as declared in the source.
	 * @return the name of the called method, as declared in the source
	 */
	public String getMethodName() {
		return KotlinFunctions.sourceName(this.invocation.getMethod());
	}

	/**
	 * Returns the bean, or {@code null} if the proxy has no target.
	 * @return the bean, or {@code null} if the proxy has no target
	 */
	public @Nullable Object getTarget() {
		return this.invocation.getThis();
	}

	/**
	 * Returns the class of the bean.
	 * @return the class of the bean
	 */
	public @Nullable Class<?> getTargetClass() {
		Object target = this.invocation.getThis();
		return (target != null) ? ClassUtils.getUserClass(target) : null;
	}

	/**
	 * Returns the arguments of the call.
	 * @return the arguments of the call
	 */
	public @Nullable Object[] getArgs() {
		return this.arguments;
	}

}
