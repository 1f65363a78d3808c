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
