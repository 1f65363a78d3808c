package dev.distributedlock.engine;

import java.time.Duration;

import dev.distributedlock.LockHolder;
import dev.distributedlock.store.StoreTraits;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the polling interval of waiters.
 */
class BackoffTests {

	@Test
	void lockWithoutAnExpiryIsNotPolledConstantly() {
		Backoff backoff = new Backoff(/* signals= */ true, Backoff.RANDOM);
		LockHolder holder = new LockHolder("there", 1, Duration.ofSeconds(5), Duration.ZERO, 0);
		Duration pauses = Duration.ZERO;
		for (int i = 0; i < 12; i++) {
			pauses = pauses.plusNanos(backoff.afterDenial(holder));
		}
		assertThat(pauses).isGreaterThan(Duration.ofSeconds(1));
	}

	@Test
	void leaseExpiryIsNotMissed() {
		Backoff backoff = new Backoff(/* signals= */ true, Backoff.RANDOM);
		LockHolder holder = new LockHolder("there", 1, Duration.ofSeconds(5), Duration.ofMillis(100), 0);
		assertThat(Duration.ofNanos(backoff.afterDenial(holder))).isBetween(Duration.ofMillis(100),
				Duration.ofMillis(110));
	}

	@Test
	void endlessLeaseIsPolledLikeALongLease() {
		Backoff backoff = new Backoff(/* signals= */ true, Backoff.RANDOM);
		LockHolder holder = new LockHolder("there", 1, Duration.ofSeconds(5), StoreTraits.UNLIMITED);
		assertThat(Duration.ofNanos(backoff.afterDenial(holder))).isBetween(Duration.ofMillis(500),
				Duration.ofSeconds(1));
	}

	@Test
	void leaseOfUnknownLengthIsNotTreatedAsExpired() {
		Backoff backoff = new Backoff(/* signals= */ true, Backoff.RANDOM);
		LockHolder holder = new LockHolder("there", 1, null, null);
		assertThat(Duration.ofNanos(backoff.afterDenial(holder))).isBetween(Duration.ofMillis(500),
				Duration.ofSeconds(1));
		assertThat(LockMessages.held(holder, false)).isEqualTo(", held by another caller");
	}

}
