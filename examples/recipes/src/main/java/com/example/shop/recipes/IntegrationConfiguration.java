package com.example.shop.recipes;

import java.util.concurrent.locks.Lock;

import dev.distributedlock.support.LockAdapter;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class IntegrationConfiguration {

	@Bean
	org.springframework.integration.support.locks.LockRegistry<Lock> integrationLocks(LockRegistry locks) {
		return (key) -> new LockAdapter(locks, LockRequest.of("integration", key));
	}

}
