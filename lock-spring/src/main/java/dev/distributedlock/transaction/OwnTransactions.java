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
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

import dev.distributedlock.LockLease;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.ResourceHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Lets a method that suspends the caller's transaction release its locks when it ends,
 * which is after its own commit.
 */
/*-
 * REQUIRES_NEW and NOT_SUPPORTED alone do not prove that the work stays out of the active
 * transaction. Another transaction manager leaves the connection of that transaction in place,
 * and if the transaction advice is outside the lock, the active transaction is the method's own.
 *
 * So the transaction keeps the locks at first, as for any call. OwnTransactionAdvisor, which runs
 * inside the transaction advice, takes them back if the transaction is suspended and none of its
 * resources is bound any more. Whatever goes wrong, the locks are held too long, never too briefly.
 */
final class OwnTransactions {

	private static final String CHECK = OwnTransactions.class.getName();

	private static final String COMMITTED = CHECK + ".committed";

	private final AnnotationTransactionAttributeSource attributes = new AnnotationTransactionAttributeSource(false);

	OwnTransactions() {
		// Only the propagation matters, and a placeholder is not a valid timeout.
		this.attributes.setEmbeddedValueResolver((value) -> "");
	}

	/** Returns whether a method asks for the active transaction to be suspended. */
	boolean areDeclared(Method method, @Nullable Class<?> type) {
		TransactionDefinition declared = this.attributes.getTransactionAttribute(method, type);
		return declared != null && (declared.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW
				|| declared.getPropagationBehavior() == TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
	}

	boolean areDeclared(MethodInvocation invocation) {
		Object target = invocation.getThis();
		return areDeclared(invocation.getMethod(), (target != null) ? AopUtils.getTargetClass(target) : null);
	}

	/** Returns the transaction in which a method always runs, if it declares one. */
	@Nullable TransactionAttribute enclosing(MethodInvocation invocation) {
		return enclosing(invocation.getMethod(), AopUtils.getTargetClass(Objects.requireNonNull(invocation.getThis())));
	}

	@Nullable TransactionAttribute enclosing(Method method, Class<?> type) {
		TransactionAttribute declared = this.attributes.getTransactionAttribute(method, type);
		return (declared != null && (declared.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRED
				|| declared.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW)) ? declared
						: null;
	}

	/**
	 * Takes the leases of a call back from the active transaction if that is suspended
	 * when the method is entered.
	 * @param kept the locks of the active transaction
	 * @param leases the leases of the call
	 * @param resources returns the resources that are bound to the thread or subscription
	 * @param otherwise runs if the method can take part in the active transaction
	 */
	static void withdrawIfSuspended(MethodInvocation invocation, KeptLocks kept, List<LockLease> leases,
			Supplier<Collection<Object>> resources, Runnable otherwise) {
		List<Object> before = resources.get().stream().filter(ResourceHolder.class::isInstance).toList();
		Runnable check = () -> {
			if (kept.isSuspended() && resources.get().stream().noneMatch(before::contains)) {
				kept.withdraw(leases);
			}
			else {
				otherwise.run();
			}
		};
		whenEntered(invocation, check);
	}

	/** Sets the action that runs inside the transaction advice, before the method. */
	static void whenEntered(MethodInvocation invocation, Runnable action) {
		((ProxyMethodInvocation) invocation).setUserAttribute(CHECK, action);
	}

	/** Called inside the transaction advice, before the method runs. */
	static void entered(MethodInvocation invocation) {
		if (((ProxyMethodInvocation) invocation).getUserAttribute(CHECK) instanceof Runnable check) {
			check.run();
		}
	}

	/** Records the outcome of the active transaction, which a call has begun. */
	static void observeCompletion(MethodInvocation invocation) {
		TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void afterCompletion(int status) {
				((ProxyMethodInvocation) invocation).setUserAttribute(COMMITTED, status != STATUS_ROLLED_BACK);
			}

		});
	}

	static boolean mayHaveCommitted(MethodInvocation invocation) {
		return Boolean.TRUE.equals(((ProxyMethodInvocation) invocation).getUserAttribute(COMMITTED));
	}

}
