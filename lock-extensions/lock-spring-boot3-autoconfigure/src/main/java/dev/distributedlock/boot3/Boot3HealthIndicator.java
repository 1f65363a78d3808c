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
package dev.distributedlock.boot3;

import dev.distributedlock.health.LockHealth;

import org.springframework.boot.actuate.health.AbstractHealthIndicator;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;

/**
 * {@link HealthIndicator} for the store that holds the locks, on Spring Boot 3.
 *
 * @see LockHealth
 */
public final class Boot3HealthIndicator extends AbstractHealthIndicator {

	private final LockHealth health;

	/**
	 * Creates an indicator.
	 * @param health the health check
	 */
	public Boot3HealthIndicator(LockHealth health) {
		this.health = health;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) throws InterruptedException {
		LockHealth.Result result = this.health.check();
		builder.status(result.status()).withDetails(result.details());
		if (result.failure() != null) {
			builder.withException(result.failure());
		}
	}

}
