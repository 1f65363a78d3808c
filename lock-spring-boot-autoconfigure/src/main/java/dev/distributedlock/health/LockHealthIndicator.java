package dev.distributedlock.health;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * {@link HealthIndicator} for the store that holds the locks.
 *
 * @see LockHealth
 */
public final class LockHealthIndicator extends AbstractHealthIndicator {

	private final LockHealth health;

	/**
	 * Creates an indicator.
	 * @param health the health check
	 */
	public LockHealthIndicator(LockHealth health) {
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
