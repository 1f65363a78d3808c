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
package dev.distributedlock.interceptor.call;

import java.lang.reflect.Method;

import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.interceptor.declaration.ReturnStyle;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.core.Ordered;

/**
 * Keeps a locked Kotlin function part of its call, although the transaction advice runs
 * between the two. That advice collects a {@code Flow} in a new coroutine, and starts a
 * suspending function on another thread.
 */
// Has the same order as the transaction advice. Among advisors with equal order, the one
// defined first runs first, and this one is defined after the transaction advisor.
public final class CoroutineAdvisor extends StaticMethodMatcherPointcutAdvisor {

	private static final long serialVersionUID = 1L;

	private final transient LockedMethodSource operations;

	/**
	 * Creates an advisor.
	 * @param operations which methods are locked
	 */
	public CoroutineAdvisor(LockedMethodSource operations) {
		this.operations = operations;
		setOrder(Ordered.LOWEST_PRECEDENCE);
		setClassFilter((type) -> !operations.of(type).isEmpty());
		setAdvice((MethodInterceptor) this::invoke);
	}

	@Override
	public boolean matches(Method method, Class<?> targetClass) {
		return this.operations.find(method, targetClass)
			.filter((locked) -> locked.returns() == ReturnStyle.FLOW || locked.returns() == ReturnStyle.COROUTINE)
			.isPresent();
	}

	private @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Object result = invocation.proceed();
		@Nullable Object[] arguments = invocation.getArguments();
		return (this.operations.of(invocation).returns() != ReturnStyle.FLOW)
				? CoroutineCall.guardStart(result, arguments[arguments.length - 1]) : LockedFlows.rejoin(result);
	}

}
