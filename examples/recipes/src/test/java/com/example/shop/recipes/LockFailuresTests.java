package com.example.shop.recipes;

import java.net.ConnectException;
import java.util.List;

import dev.distributedlock.InvalidLockKeyException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StaleTokenException;
import dev.distributedlock.idempotency.IdempotencyMismatchException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link LockFailures}. Listener containers wrap the exception of a listener.
 */
class LockFailuresTests {

	@Test
	void failuresOfTheLockAreTemporary() {
		assertThat(List.of(new LockBusyException("busy"), new LockStoreException("down", new ConnectException(), true),
				new LockShutdownException("shutdown"), new LockInterruptedException("interrupted"),
				new LockDeadlockException("deadlock"), new LockLostException("lost"),
				new StaleTokenException("stale", "orders", 1, 2L)))
			.allMatch((failure) -> LockFailures.isTemporary(new RuntimeException(failure)));
	}

	@Test
	void failuresOfTheMessageOrTheApplicationAreNot() {
		assertThat(List.of(new InvalidLockKeyException("no key"), mock(IdempotencyMismatchException.class),
				new IllegalStateException(new ConnectException())))
			.noneMatch((failure) -> LockFailures.isTemporary(new RuntimeException(failure)));
	}

}
