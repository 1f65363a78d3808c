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
package dev.distributedlock.idempotency;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;

import dev.distributedlock.interceptor.declaration.LockedMethod;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.core.Ordered;
import org.springframework.core.env.PropertyResolver;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/**
 * Runs methods with {@link Idempotent} once for each key. When this advice runs, the
 * transaction has begun and the key's lock is held.
 */
// Has the same order as the advice for the transaction and for the lock. Among advisors
// with equal order, the one defined first runs first, and this one is defined last.
final class IdempotencyAdvisor extends StaticMethodMatcherPointcutAdvisor {

	private static final long serialVersionUID = 1L;

	/** A row that was changed after the transaction's snapshot. */
	private static final int MARIADB_CHANGED = 1020;

	private final transient LockedMethodSource operations;

	private final transient PropertyResolver properties;

	private final transient Supplier<IdempotentCalls> calls;

	IdempotencyAdvisor(LockedMethodSource operations, PropertyResolver properties, Supplier<IdempotentCalls> calls) {
		this.operations = operations;
		this.properties = properties;
		this.calls = calls;
		setOrder(Ordered.LOWEST_PRECEDENCE);
		setAdvice((MethodInterceptor) this::invoke);
	}

	@Override
	public boolean matches(Method method, Class<?> targetClass) {
		Optional<IdempotentMethod> found = this.operations.find(method, targetClass).flatMap(this::idempotent);
		found.ifPresent(IdempotentMethod::checkResultType);
		return found.isPresent();
	}

	private Optional<IdempotentMethod> idempotent(LockedMethod operation) {
		return IdempotentMethod.of(operation, this.properties);
	}

	private @Nullable Object invoke(MethodInvocation call) throws Throwable {
		IdempotentMethod method = idempotent(this.operations.of(call)).orElseThrow();
		TransactionStatus transaction = TransactionAspectSupport.currentTransactionStatus();
		IdempotentCalls calls = this.calls.get();
		calls.results().checkIncludedIn(transaction);
		return calls.result(method.lock().keys().of(call), method, call, transaction);
	}

	/**
	 * Returns the advice around the transaction. At higher isolation levels, databases
	 * roll back one of two identical calls, at any statement or at commit.
	 * @param order the order of the lock advice
	 */
	Advisor aroundTransaction(int order) {
		DefaultPointcutAdvisor around = new DefaultPointcutAdvisor(getPointcut(), (MethodInterceptor) (call) -> {
			try {
				Object result = call.proceed();
				this.calls.get().purgeAfterCall();
				return result;
			}
			catch (PessimisticLockingFailureException | UncategorizedSQLException ex) {
				if (ex instanceof UncategorizedSQLException
						&& !(ex.getCause() instanceof SQLException cause && cause.getErrorCode() == MARIADB_CHANGED)) {
					throw ex;
				}
				throw IdempotentCalls.overtaken(idempotent(this.operations.of(call)).orElseThrow().name(), ex);
			}
		});
		around.setOrder(order);
		return around;
	}

}
