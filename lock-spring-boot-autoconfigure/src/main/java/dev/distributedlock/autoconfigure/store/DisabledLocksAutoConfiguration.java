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
