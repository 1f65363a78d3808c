package dev.distributedlock.autoconfigure.store;

import dev.distributedlock.store.memory.InMemoryLockBackend;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of the store in memory, for
 * {@code distributed-lock.backend=in-memory}.
 */
@AutoConfiguration(beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnLockBackend(InMemoryLockBackend.NAME)
public final class InMemoryLockBackendAutoConfiguration {

	@Bean("dev.distributedlock.store")
	InMemoryLockBackend distributedLockBackend() {
		return new InMemoryLockBackend();
	}

}
