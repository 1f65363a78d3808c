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
package dev.distributedlock.interceptor;

import java.util.function.BiConsumer;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.testsupport.RecordingLockRegistry;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Application contexts with locked beans, with class-based proxies as in Spring Boot or
 * with interface-based ones.
 */
final class LockedBeans {

	private LockedBeans() {
	}

	static ApplicationContextRunner context() {
		return new ApplicationContextRunner()
			.withBean("lockRegistry", RecordingLockRegistry.class, RecordingLockRegistry::new)
			.withConfiguration(
					AutoConfigurations.of(DistributedLockAopAutoConfiguration.class, AopAutoConfiguration.class));
	}

	/** Returns a context with the real engine and the in-memory store. */
	static ApplicationContextRunner engine() {
		return new ApplicationContextRunner()
			.withPropertyValues("distributed-lock.store=in-memory", "distributed-lock.shutdown-timeout=100ms")
			.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class,
					AopAutoConfiguration.class));
	}

	static ApplicationContextRunner interfaceProxies() {
		return context().withPropertyValues("spring.aop.proxy-target-class=false");
	}

	static <T> void with(Class<T> type, BiConsumer<T, RecordingLockRegistry> test) {
		with(context(), type, type, test);
	}

	static <T> void with(ApplicationContextRunner runner, Class<? extends T> bean, Class<T> seenAs,
			BiConsumer<T, RecordingLockRegistry> test) {
		runner.withBean(bean).run((context) -> {
			if (context.getStartupFailure() != null) {
				throw new AssertionError("Context did not start", context.getStartupFailure());
			}
			test.accept(context.getBean(seenAs), (RecordingLockRegistry) context.getBean(LockRegistry.class));
		});
	}

	static void startFails(ApplicationContextRunner runner, Class<?> bean, String... parts) {
		runner.withBean(bean).run((context) -> {
			assertThat(context).hasFailed();
			Throwable failure = context.getStartupFailure();
			while (failure != null && !(failure instanceof InvalidLockDeclarationException)) {
				failure = failure.getCause();
			}
			assertThat(failure).isNotNull().hasMessageContainingAll(parts);
		});
	}

}
