package com.example.shop.recipes;

import java.time.Duration;

import dev.distributedlock.support.LockAdapter;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class IntegrationConfiguration {

	@Bean
	@SuppressWarnings("rawtypes") // Spring Integration 6.5 has no type parameter here.
	org.springframework.integration.support.locks.LockRegistry integrationLocks(LockRegistry locks) {
		return (key) -> {
			LockRequest request = LockRequest.of("integration", key);
			// A leader keeps the lock of its role for its whole term, and is not stuck.
			return new LockAdapter(locks, "leader".equals(key) ? request.warnAfter(Duration.ZERO) : request);
		};
	}

}
