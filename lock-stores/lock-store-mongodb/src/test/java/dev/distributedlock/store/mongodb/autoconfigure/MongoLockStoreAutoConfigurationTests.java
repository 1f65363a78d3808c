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
package dev.distributedlock.store.mongodb.autoconfigure;

import com.mongodb.client.MongoClient;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.store.mongodb.MongoLockStore;
import dev.distributedlock.testsupport.StartupFailure;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.mongodb.autoconfigure.DataMongoAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.mongodb.autoconfigure.MongoAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link MongoLockStoreAutoConfiguration} that need no server.
 */
class MongoLockStoreAutoConfigurationTests {

	private final ApplicationContextRunner contexts = contexts();

	private final ApplicationContextRunner absent = this.contexts
		.withConfiguration(AutoConfigurations.of(MongoAutoConfiguration.class, DataMongoAutoConfiguration.class))
		.withPropertyValues("spring.mongodb.uri=mongodb://shop:secret@127.0.0.1:1/shop",
				"distributed-lock.command-timeout=500ms");

	static ApplicationContextRunner contexts() {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(MongoLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class))
			.withPropertyValues("distributed-lock.store=mongodb");
	}

	@Test
	void unavailableServerIsReportedWithoutThePassword() {
		this.absent.run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("127.0.0.1:1, collection 'shop.distributed_lock'")
				.doesNotContain("secret");
			assertThat(analysis.getAction()).contains("spring.mongodb.uri", "distributed-lock.mongodb.fail-fast");
		});
	}

	@Test
	void applicationStartsWithoutAServerIfFailFastIsDisabled() {
		this.absent.withPropertyValues("distributed-lock.mongodb.fail-fast=false")
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(MongoLockStore.class));
	}

	@Test
	void severalClientsAreRejected() {
		this.contexts.withBean("one", MongoClient.class, () -> mock(MongoClient.class))
			.withBean("two", MongoClient.class, () -> mock(MongoClient.class))
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("[one, two]");
				assertThat(analysis.getAction()).contains("@Primary");
			});
	}

	@Test
	void missingClientIsReportedWithTheRemedy() {
		this.contexts.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
			.contains("spring-boot-starter-mongodb"));
	}

	@Test
	void invalidNameIsRejectedWithItsProperty() {
		this.absent.withPropertyValues("distributed-lock.mongodb.database=a.b")
			.run((context) -> assertThat(StartupFailure.analysis(context).getDescription())
				.contains("distributed-lock.mongodb", "a.b"));
	}

	@Test
	void userDefinedStoreTakesPrecedence() {
		this.contexts.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasSingleBean(LockStore.class).doesNotHaveBean(MongoLockStore.class));
	}

	@Test
	void nothingIsConfiguredWithoutTheDriverOrForAnotherStore() {
		this.contexts.withClassLoader(new FilteredClassLoader(MongoClient.class))
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction()).contains("lock-store-mongodb"));
		this.contexts.withPropertyValues("distributed-lock.store=redis")
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("dev.distributedlock:lock-spring-boot-starter"));
	}

}
