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
package dev.distributedlock.autoconfigure.transaction;

import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.interceptor.call.ReactiveLockTransactions;
import dev.distributedlock.internal.hook.LockTransactions;
import dev.distributedlock.transaction.CommitCheckRegistration;
import dev.distributedlock.transaction.SpringLockTransactions;
import dev.distributedlock.transaction.SpringReactiveLockTransactions;
import dev.distributedlock.transaction.TransactionOrderReport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.BeanFactoryTransactionAttributeSourceAdvisor;
import org.springframework.transaction.support.SimpleTransactionStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockTransactionAutoConfiguration}.
 */
@ExtendWith(OutputCaptureExtension.class)
class LockTransactionAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withPropertyValues("distributed-lock.store=in-memory")
		.withConfiguration(AutoConfigurations.of(LockTransactionAutoConfiguration.class,
				DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class,
				InMemoryLockStoreAutoConfiguration.class, AopAutoConfiguration.class));

	@Test
	void isRegisteredAsAutoConfiguration() {
		assertThat(ImportCandidates.load(AutoConfiguration.class, getClass().getClassLoader()))
			.contains(LockTransactionAutoConfiguration.class.getName());
	}

	@Test
	void allBeansAreConfiguredByDefault() {
		this.runner.run((context) -> assertThat(context).hasSingleBean(SpringLockTransactions.class)
			.hasSingleBean(SpringReactiveLockTransactions.class)
			.hasSingleBean(CommitCheckRegistration.class)
			.hasSingleBean(TransactionOrderReport.class));
	}

	@Test
	void userDefinedBeansTakePrecedence() {
		this.runner.withBean(LockTransactions.class, () -> LockTransactions.NONE)
			.withBean(ReactiveLockTransactions.class, () -> ReactiveLockTransactions.NONE)
			.run((context) -> {
				assertThat(context).doesNotHaveBean(SpringLockTransactions.class)
					.doesNotHaveBean(SpringReactiveLockTransactions.class);
				assertThat(context.getBean(LockTransactions.class)).isSameAs(LockTransactions.NONE);
			});
	}

	@Test
	void locksWorkWithoutTransactionsOnTheClassPath() {
		this.runner
			.withClassLoader(new FilteredClassLoader("org.springframework.transaction", "org.springframework.r2dbc"))
			.run((context) -> {
				assertThat(context).hasNotFailed();
				assertThat(context.getBeanNamesForType(LockTransactions.class)).isEmpty();
				assertThat(context.getBean(LockOperations.class)
					.<String, RuntimeException>execute(LockRequest.of("orders"), (lease) -> "done")).isEqualTo("done");
			});
	}

	@Test
	void reactiveTransactionsNeedReactor() {
		this.runner.withClassLoader(new FilteredClassLoader(Mono.class))
			.run((context) -> assertThat(context).hasNotFailed()
				.hasSingleBean(SpringLockTransactions.class)
				.doesNotHaveBean(SpringReactiveLockTransactions.class));
	}

	@Test
	void managersThatCannotBeCheckedAreNamed(CapturedOutput output) {
		this.runner.withBean("ownTransactions", OwnTransactionManager.class).run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(output).contains("Transactions of 'ownTransactions' are not checked for lost locks");
		});
	}

	@Test
	void orderIsNotReportedWhereNothingIsLocked(CapturedOutput output) {
		this.runner.withBean(BeanFactoryTransactionAttributeSourceAdvisor.class, () -> {
			BeanFactoryTransactionAttributeSourceAdvisor advisor = new BeanFactoryTransactionAttributeSourceAdvisor();
			advisor.setOrder(0);
			return advisor;
		}).run((context) -> assertThat(output).doesNotContain("begins before its lock is taken"));
	}

	static class OwnTransactionManager implements PlatformTransactionManager {

		@Override
		public TransactionStatus getTransaction(TransactionDefinition definition) {
			return new SimpleTransactionStatus();
		}

		@Override
		public void commit(TransactionStatus status) {
		}

		@Override
		public void rollback(TransactionStatus status) {
		}

	}

}
