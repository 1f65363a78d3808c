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
package dev.distributedlock.autoconfigure;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockRegistryLifecycle}.
 */
class LockRegistryLifecycleTests {

	@Test
	void holderFinishesBeforeAnyBeanIsDestroyed() {
		new ApplicationContextRunner().withPropertyValues("distributed-lock.store=in-memory")
			.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class))
			.withBean(Repository.class)
			.run((context) -> {
				Repository repository = context.getBean(Repository.class);
				Thread closing = new Thread(context::close);
				try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("orders"))) {
					closing.start();
					Awaitility.await().until(() -> closing.getState() == Thread.State.TIMED_WAITING);
					assertThat(repository.closed).isFalse();
				}
				closing.join();
				assertThat(repository.closed).isTrue();
			});
	}

	static class Repository implements DisposableBean {

		private volatile boolean closed;

		/** The dependency makes Spring destroy this bean before the registry. */
		Repository(LockRegistry locks) {
		}

		@Override
		public void destroy() {
			this.closed = true;
		}

	}

}
