package com.example.shop.recipes;

import java.time.Duration;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import net.javacrumbs.shedlock.core.LockProvider;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class ShedLockConfiguration {

	@Bean
	LockProvider shedLocks(LockRegistry locks) {
		return (job) -> locks
			.tryAcquire(LockRequest.of("job", job.getName())
				.waitTime(Duration.ZERO)
				.leaseTime(job.getLockAtMostFor())
				.renew(false)
				.holdAtLeast(job.getLockAtLeastFor()))
			.map((lease) -> lease.detach()::close);
	}

}
