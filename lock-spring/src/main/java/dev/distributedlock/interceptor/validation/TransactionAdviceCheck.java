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
package dev.distributedlock.interceptor.validation;

import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;

import org.springframework.aop.MethodMatcher;
import org.springframework.aop.support.AbstractPointcutAdvisor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;

/**
 * Rejects locks with {@code inTransaction} on methods whose transaction would begin after
 * the lock is needed. Without this check, each call would fail. Also reports read-only
 * transactions.
 */
// The two advisors have the same order, and Spring lists a context's advisors before
// those of its parent. Boot does not configure transactions again in a child context.
final class TransactionAdviceCheck implements StartupCheck {

	/** Defined by {@code @EnableTransactionManagement}, including when Boot adds it. */
	private static final String ADVISOR = "org.springframework.transaction.config.internalTransactionAdvisor";

	private final LockedMethodSource operations;

	private final ConfigurableListableBeanFactory beans;

	TransactionAdviceCheck(LockedMethodSource operations, ConfigurableListableBeanFactory beans) {
		this.operations = operations;
		this.beans = beans;
	}

	@Override
	public void check(DeclarationErrors mistakes) {
		if (!this.beans.containsLocalBean(ADVISOR) && this.beans.containsBean(ADVISOR)) {
			mistakes.collect(this.operations.locks().filter(DeclaredLock::inTransaction), this::check);
		}
		if (this.beans.containsBean(ADVISOR)) {
			ReadOnlyTransactions.report(this.operations, this.beans);
		}
	}

	private void check(DeclaredLock lock) {
		AbstractPointcutAdvisor transactions = this.beans.getBean(ADVISOR, AbstractPointcutAdvisor.class);
		MethodMatcher transactional = transactions.getPointcut().getMethodMatcher();
		DeclarationSite declaration = lock.declaration();
		if (transactions.getOrder() == Ordered.LOWEST_PRECEDENCE
				&& transactional.matches(declaration.method(), declaration.type())) {
			throw declaration.invalid(lock.kind(),
					"would be taken before the transaction begins, because only the parent context configures "
							+ "transactions",
					"Add @EnableTransactionManagement to a configuration class in this context.");
		}
	}

}
