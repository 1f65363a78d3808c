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

import java.util.OptionalInt;
import java.util.stream.Stream;

import dev.distributedlock.definition.LockDefinitions;
import dev.distributedlock.interceptor.call.DistributedLockAdvisor;
import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.Advisor;
import org.springframework.aop.support.AbstractPointcutAdvisor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.Ordered;
import org.springframework.transaction.interceptor.BeanFactoryTransactionAttributeSourceAdvisor;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/**
 * Warns at startup if transactions begin outside locks, or if locks are acquired before
 * method security has authorized the caller.
 */
public final class TransactionOrderReport implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(TransactionOrderReport.class);

	/** The names of Spring Security's advisors that authorize a call before it runs. */
	private static final String AUTHORIZATION = "(preAuthorize|secured|jsr250)Authorization(Advisor|MethodInterceptor)";

	private final ListableBeanFactory beans;

	/**
	 * Creates a report.
	 * @param beans provides the locks and the advisors of the application
	 */
	public TransactionOrderReport(ListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (all(LockDefinitions.class).anyMatch((known) -> !known.all().isEmpty())) {
			all(DistributedLockAdvisor.class).mapToInt(DistributedLockAdvisor::getOrder).forEach(this::compare);
		}
	}

	private void compare(int locks) {
		OptionalInt security = security();
		all(AbstractPointcutAdvisor.class).filter(this::beginsTransactions)
			.mapToInt(Ordered::getOrder)
			.distinct()
			.filter((order) -> order < locks)
			.forEach((order) -> logger
				.warn("Transaction advice has order {} and lock advice has order {}: when a method has both, its "
						+ "transaction begins before its lock is taken, and what it reads may be older than the "
						+ "lock. Unless this is intended, {}", order, locks, remedy(order, security)));
		if (security.isPresent() && locks <= security.getAsInt()) {
			logger.warn(
					"Lock advice has order {} and method security has order {}: an unauthorized caller acquires "
							+ "the lock before access is denied, and can keep others from getting it. Next step: {}",
					locks, security.getAsInt(), orders(security.getAsInt()));
		}
	}

	/** An advisor with its own pointcut counts only if that matches a locked method. */
	private boolean beginsTransactions(AbstractPointcutAdvisor advisor) {
		return advisor instanceof BeanFactoryTransactionAttributeSourceAdvisor
				|| (advisor.getAdvice() instanceof TransactionInterceptor
						&& all(LockedMethodSource.class).flatMap(LockedMethodSource::locks)
							.map(DeclaredLock::declaration)
							.anyMatch((site) -> advisor.getPointcut().getClassFilter().matches(site.type())
									&& advisor.getPointcut().getMethodMatcher().matches(site.method(), site.type())));
	}

	private static String remedy(int transactions, OptionalInt security) {
		if (security.isPresent() && transactions <= security.getAsInt() + 1L) {
			return orders(security.getAsInt());
		}
		return (transactions > Ordered.HIGHEST_PRECEDENCE) ? "set distributed-lock.aop.order=" + (transactions - 1)
				: "remove the order from @EnableTransactionManagement, or from your own transaction advisor";
	}

	// Close to the checks before the call, so that @PostAuthorize stays inside the
	// transaction. That is why Spring Security recommends a low order value for
	// transactions.
	private static String orders(int security) {
		return "set distributed-lock.aop.order=" + (security + 1) + " and @EnableTransactionManagement(order = "
				+ (security + 2) + "), so that method security authorizes the caller first";
	}

	/** Returns the order of the last advisor that authorizes a call before it runs. */
	private OptionalInt security() {
		return Stream.of(this.beans.getBeanNamesForType(Advisor.class, true, false))
			.filter((name) -> name.matches(AUTHORIZATION))
			.map(this.beans::getBean)
			.filter(Ordered.class::isInstance)
			.mapToInt((advisor) -> ((Ordered) advisor).getOrder())
			.max();
	}

	private <T> Stream<T> all(Class<T> type) {
		return this.beans.getBeanProvider(type).stream();
	}

}
