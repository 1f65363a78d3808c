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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.core.Ordered;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/**
 * Runs methods with {@link Idempotent} once for each key. When this advice runs, the
 * transaction has begun and the key's lock is held.
 */
// Has the same order as the advice for the transaction and for the lock. Among advisors
// with equal order, the one defined first runs first, and this one is defined last.
final class IdempotencyAdvisor extends StaticMethodMatcherPointcutAdvisor {

	private static final long serialVersionUID = 1L;

	/**
	 * The error codes of MariaDB, SQL Server and Oracle for a row that was changed after
	 * the snapshot.
	 */
	private static final Set<Integer> CHANGED = Set.of(1020, 3960, 8177);

	private final transient LockedMethodSource operations;

	private final transient Map<LockedMethod, Optional<IdempotentMethod>> parsed = new ConcurrentHashMap<>();

	private final transient Supplier<IdempotentCalls> calls;

	IdempotencyAdvisor(LockedMethodSource operations, Supplier<IdempotentCalls> calls) {
		this.operations = operations;
		this.calls = calls;
		setOrder(Ordered.LOWEST_PRECEDENCE);
		setClassFilter(this::check);
		setAdvice((MethodInterceptor) this::invoke);
	}

	/**
	 * Checks all methods before the proxy is generated, where Spring would hide the
	 * message.
	 */
	private boolean check(Class<?> type) {
		List<IdempotentMethod> methods = this.operations.of(type)
			.values()
			.stream()
			.map(this::idempotent)
			.flatMap(Optional::stream)
			.toList();
		methods.forEach(IdempotentMethod::checkResultType);
		return !methods.isEmpty();
	}

	@Override
	public boolean matches(Method method, Class<?> targetClass) {
		return this.operations.find(method, targetClass).flatMap(this::idempotent).isPresent();
	}

	private Optional<IdempotentMethod> idempotent(LockedMethod operation) {
		// Not computeIfAbsent: an expression may create a bean, which is then checked
		// too.
		Optional<IdempotentMethod> method = this.parsed.get(operation);
		if (method == null) {
			method = IdempotentMethod.of(operation, this.operations.strings());
			this.parsed.put(operation, method);
		}
		return method;
	}

	private @Nullable Object invoke(MethodInvocation call) throws Throwable {
		IdempotentMethod method = idempotent(this.operations.of(call)).orElseThrow();
		TransactionStatus transaction = TransactionAspectSupport.currentTransactionStatus();
		if (transaction.isRollbackOnly()) {
			// Spring would roll back silently, and the caller would get a result.
			throw new UnexpectedRollbackException("The call to '" + method.name()
					+ "' did not run, because its transaction can only be "
					+ "rolled back. If it is a retry, give the retry advice a lower order than the transaction advice");
		}
		IdempotentCalls calls = this.calls.get();
		calls.results().checkIncludedIn(transaction);
		List<LockKey> keys = new ArrayList<>(method.lock().keys().of(call));
		if (keys.size() > 1 && !method.lock().keys().areOrdered(call)) {
			keys.sort(Comparator.comparing(LockKey::value));
		}
		return calls.result(keys, method, call, transaction);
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
				if (!isOvertaken(ex)) {
					throw ex;
				}
				String name = idempotent(this.operations.of(call)).orElseThrow().name();
				throw new LockBusyException("A call to '" + name + "' was rolled back because another "
						+ "transaction finished first. Call again to get the result", name, Duration.ZERO, null)
					.initCause(ex);
			}
		});
		around.setOrder(order);
		return around;
	}

	/** Deadlocks and lock timeouts are the application's own, and reach it unchanged. */
	private static boolean isOvertaken(DataAccessException failure) {
		// Other databases than PostgreSQL, which has no error codes, use this state for
		// deadlocks.
		return failure.getCause() instanceof DuplicateKeyException
				|| (failure.getRootCause() instanceof SQLException sql && (CHANGED.contains(sql.getErrorCode())
						|| ("40001".equals(sql.getSQLState()) && sql.getErrorCode() == 0)));
	}

}
