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

import dev.distributedlock.interceptor.call.ReactiveLockTransactions;
import dev.distributedlock.internal.hook.LockTransactions;
import dev.distributedlock.transaction.CommitCheckRegistration;
import dev.distributedlock.transaction.HeldConnections;
import dev.distributedlock.transaction.LossCheck;
import dev.distributedlock.transaction.SpringLockTransactions;
import dev.distributedlock.transaction.SpringReactiveLockTransactions;
import dev.distributedlock.transaction.TransactionOrderReport;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.interceptor.BeanFactoryTransactionAttributeSourceAdvisor;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * {@link AutoConfiguration Auto-configuration} for locks in thread-bound transactions
 * and, with Reactor, in reactive transactions.
 */
@AutoConfiguration(beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ TransactionSynchronizationManager.class, BeanFactoryTransactionAttributeSourceAdvisor.class })
public final class LockTransactionAutoConfiguration {

	// A child context uses its parent's bean, which knows what was committed there.
	@Bean("dev.distributedlock.lossCheck")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	@ConditionalOnMissingBean
	static LossCheck distributedLockLossCheck() {
		return new LossCheck();
	}

	// The first locked call may come during shutdown, when no bean can be created.
	@Bean("dev.distributedlock.transactions")
	@Lazy(false)
	@ConditionalOnMissingBean(LockTransactions.class)
	SpringLockTransactions distributedLockTransactions(LossCheck losses) {
		return new SpringLockTransactions(losses);
	}

	@Bean("dev.distributedlock.commitCheckRegistration")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static CommitCheckRegistration distributedLockCommitCheckRegistration(ObjectProvider<LossCheck> losses,
			ConfigurableListableBeanFactory beans) {
		return new CommitCheckRegistration(losses::getObject, beans);
	}

	@Bean("dev.distributedlock.transactionOrderReport")
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static TransactionOrderReport distributedLockTransactionOrderReport(ListableBeanFactory beans) {
		return new TransactionOrderReport(beans);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ ConnectionHolder.class, DataSourcePoolMetadataProvider.class })
	static final class HeldConnectionsConfiguration {

		@Bean("dev.distributedlock.heldConnections")
		@ConditionalOnMissingBean
		HeldConnections distributedLockHeldConnections(ObjectProvider<DataSourcePoolMetadataProvider> pools) {
			return new HeldConnections((source) -> {
				DataSourcePoolMetadata pool = new CompositeDataSourcePoolMetadataProvider(
						pools.orderedStream().toList())
					.getDataSourcePoolMetadata(source);
				return (pool != null) ? pool.getMax() : null;
			});
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(Mono.class)
	static final class ReactiveConfiguration {

		@Bean("dev.distributedlock.reactiveTransactions")
		@ConditionalOnMissingBean(ReactiveLockTransactions.class)
		SpringReactiveLockTransactions distributedLockReactiveTransactions(LossCheck losses) {
			return new SpringReactiveLockTransactions(losses);
		}

	}

}
