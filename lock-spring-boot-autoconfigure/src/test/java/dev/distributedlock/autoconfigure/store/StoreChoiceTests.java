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
package dev.distributedlock.autoconfigure.store;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for applications that have several stores, or none.
 */
class StoreChoiceTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withPropertyValues("distributed-lock.store=in-memory", "distributed-lock.defaults.wait-time=0s",
				"distributed-lock.shutdown-timeout=10ms")
		.withConfiguration(
				AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class,
						DistributedLockAopAutoConfiguration.class, AopAutoConfiguration.class));

	/** As when the client of the store is no longer on the class path. */
	@Test
	void additionalStoresDoNotReplaceTheDefaultOne() {
		lacksTheDefaultStore(this.runner);
		lacksTheDefaultStore(this.runner.withBean("archiveStore", InMemoryLockStore.class, InMemoryLockStore::new,
				(bean) -> ((AbstractBeanDefinition) bean).setDefaultCandidate(false)));
		// The only way to define an additional store with a BeanRegistrar.
		lacksTheDefaultStore(new ApplicationContextRunner()
			.withBean("ledgerStore", InMemoryLockStore.class, InMemoryLockStore::new,
					(bean) -> bean.setAutowireCandidate(false))
			.withConfiguration(AutoConfigurations.of(DistributedLockAutoConfiguration.class)));
	}

	private static void lacksTheDefaultStore(ApplicationContextRunner runner) {
		runner.withPropertyValues("distributed-lock.store=kafka")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.isInstanceOf(StoreStartupException.class)
				.hasMessageContaining("Distributed locks need the store 'kafka'"));
	}

	/** For locks in code, as docs/production/changing-stores.md shows. */
	@Test
	void secondRegistryDoesNotReplaceTheOneForAnnotations() {
		this.runner
			.withBean("archiveLocks", LockRegistry.class,
					() -> DefaultLockRegistry.builder(new InMemoryLockStore()).build(),
					(bean) -> ((AbstractBeanDefinition) bean).setDefaultCandidate(false))
			.run((context) -> {
				assertThat(context).hasNotFailed().hasBean("dev.distributedlock.registry");
				LockRequest orders = LockRequest.of("orders");
				try (LockLease lease = context.getBean("archiveLocks", LockRegistry.class).acquire(orders);
						LockLease other = context.getBeanProvider(LockRegistry.class).getObject().acquire(orders)) {
					assertThat(lease.isValid() && other.isValid()).isTrue();
					assertThat(context.getBeanProvider(LockMonitor.class).getObject().held()).hasSize(1);
				}
			});
	}

	@Test
	void severalDefaultStoresFailAtStartupWithTheirNames() {
		this.runner.withBean("one", InMemoryLockStore.class).withBean("two", InMemoryLockStore.class).run((context) -> {
			var analysis = new StoreStartupFailureAnalyzer().analyze(context.getStartupFailure());
			assertThat(analysis.getDescription()).contains("LockStore", "one", "two");
			assertThat(analysis.getAction()).contains("@Primary", "defaultCandidate = false");
		});
	}

	/** One of them knows the cause, several beans of one type, but no remedy. */
	@Test
	void messageAboutStoresPrecedesThoseOfSpringBoot() {
		FailureAnalyzer other = (failure) -> null;
		assertThat(AnnotationAwareOrderComparator.INSTANCE.compare(new StoreStartupFailureAnalyzer(), other))
			.isNegative();
	}

}
