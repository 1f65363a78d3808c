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
import java.util.Set;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.transaction.TransactionSystemException;

/**
 * The advice around the transaction of a method with {@link Idempotent}. It begins
 * another transaction if the first one has ended while the call waited for its key.
 */
final class IdempotencyAdvisor extends StaticMethodMatcherPointcutAdvisor {

	private static final long serialVersionUID = 1L;

	/**
	 * The error codes of MariaDB, SQL Server and Oracle for a row that was changed after
	 * the snapshot.
	 */
	private static final Set<Integer> CHANGED = Set.of(1020, 3960, 8177);

	private final transient LockedMethodSource operations;

	private final transient IdempotentMethods methods;

	/**
	 * Creates an advisor.
	 * @param order the order of the lock advice, inside which this one runs
	 */
	IdempotencyAdvisor(LockedMethodSource operations, IdempotentMethods methods, int order) {
		this.operations = operations;
		this.methods = methods;
		setOrder(order);
		setClassFilter(methods::register);
		setAdvice((MethodInterceptor) this::invoke);
	}

	@Override
	public boolean matches(Method method, Class<?> targetClass) {
		return this.operations.find(method, targetClass).flatMap(this.methods::of).isPresent();
	}

	private @Nullable Object invoke(MethodInvocation call) throws Throwable {
		IdempotentCall.restartHere((ProxyMethodInvocation) call);
		while (true) {
			try {
				return runTransaction(((ProxyMethodInvocation) call).invocableClone());
			}
			catch (IdempotentCall.Restart ex) {
				// The method has not begun, and its wait time has not elapsed.
			}
		}
	}

	private @Nullable Object runTransaction(MethodInvocation call) throws Throwable {
		try {
			return call.proceed();
		}
		// A deadlock discards the savepoint of a nested transaction, and some pools close
		// a connection after a timeout.
		catch (TransactionSystemException ex) {
			Throwable first = ex.getApplicationException();
			throw (first instanceof LockBusyException || first instanceof IdempotentCall.Restart) ? first : ex;
		}
		// At higher isolation levels, a database may roll back at any statement or at
		// commit.
		catch (PessimisticLockingFailureException | UncategorizedSQLException ex) {
			if (!isOvertaken(ex)) {
				throw ex;
			}
			String name = this.methods.of(this.operations.of(call)).orElseThrow().name();
			throw new LockBusyException("A call to '" + name + "' was rolled back because another "
					+ "transaction finished first. Call again to get the result", name, Duration.ZERO, null)
				.initCause(ex);
		}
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
