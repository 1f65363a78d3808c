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
package dev.distributedlock.store.cassandra.autoconfigure;

import com.datastax.oss.driver.api.core.CqlSession;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.cassandra.CassandraLockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.StartupFailure;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cassandra.autoconfigure.CassandraAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link CassandraLockStoreAutoConfiguration} that need no server.
 */
class CassandraLockStoreAutoConfigurationTests {

	private final ApplicationContextRunner contexts = contexts();

	static ApplicationContextRunner contexts() {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(CassandraLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class))
			.withPropertyValues("distributed-lock.store=cassandra");
	}

	@Test
	void unavailableServerIsReported() {
		this.contexts.withConfiguration(AutoConfigurations.of(CassandraAutoConfiguration.class))
			.withPropertyValues("spring.cassandra.contact-points=127.0.0.1:1",
					"spring.cassandra.local-datacenter=datacenter1")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("127.0.0.1:1");
				assertThat(analysis.getAction()).contains("spring.cassandra.contact-points");
			});
	}

	@Test
	void severalSessionsAreRejected() {
		this.contexts.withBean("one", CqlSession.class, () -> mock(CqlSession.class))
			.withBean("two", CqlSession.class, () -> mock(CqlSession.class))
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("[one, two]");
				assertThat(analysis.getAction()).contains("@Primary");
			});
	}

	@Test
	void missingSessionIsReportedWithTheRemedy() {
		this.contexts.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
			.contains("spring-boot-starter-cassandra"));
	}

	@Test
	void userDefinedStoreTakesPrecedence() {
		this.contexts.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasSingleBean(LockStore.class)
				.doesNotHaveBean(CassandraLockStore.class));
	}

	@Test
	void nothingIsConfiguredWithoutTheDriverOrForAnotherStore() {
		this.contexts.withClassLoader(new FilteredClassLoader(CqlSession.class))
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("lock-store-cassandra"));
		this.contexts.withPropertyValues("distributed-lock.store=redis")
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("dev.distributedlock:lock-spring-boot-starter"));
	}

}
