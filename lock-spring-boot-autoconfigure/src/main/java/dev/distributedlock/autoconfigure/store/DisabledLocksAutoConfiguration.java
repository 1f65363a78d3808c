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

import dev.distributedlock.LockRegistry;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/**
 * Auto-configuration for {@code distributed-lock.enabled=false}. An in-memory store
 * replaces the store, even one that the application defines. Transaction-scoped locks
 * need no store.
 */
@AutoConfiguration(beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnBooleanProperty(name = "distributed-lock.enabled", havingValue = false)
public final class DisabledLocksAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(DisabledLocksAutoConfiguration.class);

	@Bean("dev.distributedlock.store")
	@Primary
	@ConditionalOnMissingBean(value = LockRegistry.class, name = "dev.distributedlock.store")
	InMemoryLockStore distributedLockStore() {
		logger
			.warn("distributed-lock.enabled is false: instances of this application do not exclude each other, except "
					+ "by @Idempotent and by locks with inTransaction = true");
		return new InMemoryLockStore();
	}

}
