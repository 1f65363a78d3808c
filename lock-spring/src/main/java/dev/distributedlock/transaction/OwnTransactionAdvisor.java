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
package dev.distributedlock.transaction;

import java.lang.reflect.Method;

import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.core.Ordered;

/**
 * Runs inside the transaction advice of a locked method. Observes whether a method with
 * {@code REQUIRES_NEW} or {@code NOT_SUPPORTED} has suspended the caller's transaction,
 * which then does not keep its locks. Updates the entities that were read before the
 * locks.
 */
// Has the same order as the transaction advice. Among advisors with equal order, the one
// defined first runs first, and this one is defined after the transaction advisor.
public final class OwnTransactionAdvisor extends StaticMethodMatcherPointcutAdvisor {

	private static final long serialVersionUID = 1L;

	private final transient LockedMethodSource operations;

	private final transient OwnTransactions own = new OwnTransactions();

	/**
	 * Creates an advisor.
	 * @param operations which methods are locked
	 */
	public OwnTransactionAdvisor(LockedMethodSource operations) {
		this.operations = operations;
		setOrder(Ordered.LOWEST_PRECEDENCE);
		setClassFilter((type) -> !operations.of(type).isEmpty());
		setAdvice((MethodInterceptor) (invocation) -> {
			OwnTransactions.entered(invocation);
			return invocation.proceed();

		});
	}

	@Override
	public boolean matches(Method method, Class<?> targetClass) {
		return this.operations.find(method, targetClass)
			.filter((locked) -> this.own.areDeclared(method, targetClass)
					|| (HeldConnections.JPA && this.own.enclosing(method, targetClass) != null))
			.isPresent();
	}

}
