package dev.distributedlock.store.kafka;

import java.util.concurrent.TimeoutException;

import dev.distributedlock.LockStoreException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KafkaFailure}.
 */
class KafkaFailureTests {

	/** Brokers that do not respond cause this failure, which is logged and shown. */
	@Test
	void timeoutIsNamedAlthoughItHasNoMessage() {
		LockStoreException failure = KafkaFailure.of("The topic could not be read", new TimeoutException());
		assertThat(failure).hasMessageEndingWith(": TimeoutException");
		assertThat(failure.isRetryable()).isTrue();
	}

}
