package dev.distributedlock.autoconfigure.store;

import dev.distributedlock.store.memory.InMemoryLockStore;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration for the in-memory store, selected by
 * {@code distributed-lock.store=in-memory}.
 */
@AutoConfiguration(beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnLockStore(InMemoryLockStore.NAME)
public final class InMemoryLockStoreAutoConfiguration {

	@Bean("dev.distributedlock.store")
	InMemoryLockStore distributedLockStore() {
		return new InMemoryLockStore();
	}

}
