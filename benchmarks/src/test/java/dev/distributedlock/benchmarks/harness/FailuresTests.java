package dev.distributedlock.benchmarks.harness;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.benchmarks.harness.Rival.Hold;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Failures}.
 */
class FailuresTests {

	private static final Hold HOLD = () -> {
	};

	private final Failures failures = new Failures(Duration.ofHours(1));

	@Test
	void callInTimeIsNoFailure() throws InterruptedException {
		this.failures.of((key) -> HOLD).acquire("key").release();
		assertThat(this.failures.reset()).isZero();
	}

	@Test
	void callThatTakesLongerThanTheWaitTimeIsAFailure() throws InterruptedException {
		Failures impatient = new Failures(Duration.ofNanos(-1));
		impatient.of((key) -> HOLD).acquire("key").release();
		assertThat(impatient.reset()).isEqualTo(1);
		assertThat(impatient.reset()).isZero();
	}

	@Test
	void exceptionsOfAcquisitionsAndReleasesAreCounted() throws InterruptedException {
		AtomicInteger attempts = new AtomicInteger();
		this.failures.of((key) -> {
			if (attempts.incrementAndGet() < 3) {
				throw failure();
			}
			return () -> {
				throw failure();
			};
		}).acquire("key").release();
		assertThat(this.failures.reset()).isEqualTo(3);
	}

	private static LockStoreException failure() {
		return new LockStoreException("out of order", null, true);
	}

}
