package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockBackendException;
import dev.distributedlock.store.LockBackend;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests of a store that can check whether it is able to grant locks.
 */
public interface BackendProbeContract extends BackendSubject {

	/** A call does not block while the whole JVM stands still. */
	Pauses PAUSES = new Pauses();

	/**
	 * Creates a backend whose store is unreachable.
	 * @return the backend, which the test closes
	 */
	LockBackend unreachable();

	@Test
	default void probeOfAHealthyStoreSucceedsAndLeavesNothing() {
		assertThat(await(backend().probe())).isNotNull();
		assertThat(store().entries()).isEmpty();
	}

	@Test
	default void probeFailsWhenTheStoreIsGone() {
		try (LockBackend backend = unreachable()) {
			assertThatThrownBy(() -> await(backend.probe())).isInstanceOfSatisfying(LockBackendException.class,
					(ex) -> assertThat(ex.isRetryable()).as(ex.getMessage()).isTrue());
		}
	}

	@Test
	default void commandsFailWithoutBlockingTheCallerWhenTheStoreIsGone() {
		try (LockBackend backend = unreachable()) {
			// Loads the classes, which would count on a slow machine.
			await(backend().release(newKey(), newOwner()));
			await(backend().renew(newKey(), newOwner(), LockBackend.ANY_GRANT, LONG));
			long start = System.nanoTime();
			CompletionStage<Boolean> release = backend.release(newKey(), newOwner());
			CompletionStage<Boolean> renewal = backend.renew(newKey(), newOwner(), LockBackend.ANY_GRANT, LONG);
			assertThat(PAUSES.timeWithout(start, System.nanoTime())).isLessThan(Duration.ofSeconds(1));
			assertThatThrownBy(() -> await(release)).isInstanceOfSatisfying(LockBackendException.class,
					(ex) -> assertThat(ex.isRetryable()).as(ex.getMessage()).isTrue());
			assertThatThrownBy(() -> await(renewal)).isInstanceOf(LockBackendException.class);
		}
	}

}
