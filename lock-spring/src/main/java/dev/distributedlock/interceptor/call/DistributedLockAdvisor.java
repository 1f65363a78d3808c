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
import java.util.function.Supplier;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.internal.hook.LockTransactions;
import dev.distributedlock.job.JobLocks;
import dev.distributedlock.support.LockTemplate;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Schedulers;

import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Runs the methods that a {@link LockedMethodSource} finds under their locks.
 */
public final class DistributedLockAdvisor extends StaticMethodMatcherPointcutAdvisor {

	private static final long serialVersionUID = 1L;

	private static final boolean REACTOR_IS_PRESENT = ClassUtils.isPresent("reactor.core.scheduler.Schedulers",
			DistributedLockAdvisor.class.getClassLoader());

	private final transient LockedMethodSource operations;

	private final transient Supplier<LockRegistry> registry;

	private final transient Supplier<LockTransactions> transactions;

	private final transient Supplier<ReactiveLockTransactions> reactiveTransactions;

	private final transient Supplier<JobLocks> jobs;

	private final transient TransactionLockAdvisor locksInTransaction;

	/**
	 * Creates an advisor.
	 * @param operations which methods are locked, and how
	 * @param registry provides the locks; requested once, by the first locked call, so
	 * that creating proxies does not create the store's client
	 * @param transactions determine when locks acquired in a transaction are released;
	 * requested once, by the first call that needs them
	 * @param reactiveTransactions the same for the reactive transactions
	 * @param jobs runs scheduled jobs; requested once, for the first job
	 * @param locksInTransaction acquires transaction-scoped locks, further down the
	 * advice chain
	 * @param order the order among other advisors; lower values run first
	 */
	public DistributedLockAdvisor(LockedMethodSource operations, Supplier<LockRegistry> registry,
			Supplier<LockTransactions> transactions, Supplier<ReactiveLockTransactions> reactiveTransactions,
			Supplier<JobLocks> jobs, TransactionLockAdvisor locksInTransaction, int order) {
		this.operations = operations;
		this.registry = SingletonSupplier.of(registry);
		this.transactions = SingletonSupplier.of(transactions);
		this.reactiveTransactions = SingletonSupplier.of(reactiveTransactions);
		this.jobs = SingletonSupplier.of(jobs);
		this.locksInTransaction = locksInTransaction;
		setClassFilter((type) -> !operations.of(type).isEmpty());
		setAdvice((MethodInterceptor) this::invoke);
		setOrder(order);
	}

	@Override
	public boolean matches(Method method, Class<?> targetClass) {
		return this.operations.find(method, targetClass).isPresent();
	}

	private @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		LockedMethod operation = this.operations.of(invocation);
		if (operation.inTransaction()) {
			return operation.leased().isEmpty() ? this.locksInTransaction.runInLine(operation, invocation)
					: runInLineWithLeases(operation, invocation);
		}
		return switch (operation.returns()) {
			case VALUE -> operation.job()
					? JobCalls.run(this.registry.get(), template(invocation), jobs(), this.operations, operation,
							invocation)
					: BlockingCall.run(() -> template(invocation), this.transactions, operation, invocation);
			case STAGE -> (REACTOR_IS_PRESENT && Schedulers.isInNonBlockingThread())
					? PublisherCall.publisher(this.registry, this.reactiveTransactions, operation, invocation)
					: StageCall.run(this.registry, SingletonSupplier.of(() -> transactionsOf(invocation)), operation,
							invocation);
			case PUBLISHER -> PublisherCall.publisher(this.registry, this.reactiveTransactions, operation, invocation);
			case FLOW -> CoroutineCall.flow(this.registry, this.reactiveTransactions, operation, invocation);
			case COROUTINE -> CoroutineCall.suspending(this.registry, this.reactiveTransactions, operation, invocation);
		};
	}

	// Only the inner advice knows whether a failure comes from the method.
	private @Nullable Object runInLineWithLeases(LockedMethod operation, MethodInvocation invocation) throws Throwable {
		return BlockingCall.underLocks(() -> template(invocation), operation, invocation,
				(held) -> this.locksInTransaction.runInLine(operation, invocation));
	}

	JobLocks jobs() {
		return this.jobs.get();
	}

	private LockTransactions transactionsOf(MethodInvocation invocation) {
		LockTransactions all = this.transactions.get();
		return (all instanceof InterceptedTransactions intercepted) ? intercepted.forCall(invocation) : all;
	}

	private LockTemplate template(MethodInvocation invocation) {
		return new LockTemplate(this.registry.get(), transactionsOf(invocation));
	}

}
