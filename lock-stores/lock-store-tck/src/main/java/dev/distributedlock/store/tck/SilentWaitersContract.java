package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore.Subscription;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a lock store that detects a dead instance by its inactivity.
 */
public interface SilentWaitersContract extends WaitQueueContract {

	@Test
	default void instanceThatNoLongerAsksHasAtMostOneTurnForAllItsWaiters() {
		LockKey key = newKey();
		String owner = newOwner();
		Recorder recorder = new Recorder();
		try (Subscription subscription = subscribe(otherInstance(), recorder)) {
			acquire(key, owner, LONG);
			List<AcquireCommand> dead = Stream.generate(() -> waiter(key, "dead")).limit(4).toList();
			dead.forEach((waiter) -> assertThat(await(otherInstance().acquire(waiter))).isInstanceOf(Denied.class));
			AcquireCommand living = waiter(key, "living");
			assertThat(await(store().acquire(living))).isInstanceOf(Denied.class);
			await(store().release(key, owner));
			eventually("its turn").pollInterval(Duration.ofMillis(300))
				.until(() -> await(store().acquire(living)) instanceof Acquired);
			List<String> granted = new ArrayList<>(dead.stream().map(AcquireCommand::owner).toList());
			granted.removeIf((waiter) -> !recorder.isGranted(waiter));
			assertThat(granted).hasSizeLessThan(2);
			await(store().release(key, living.owner()));
			assertThat(storeView().entries()).isEmpty();
		}
	}

	private AcquireCommand waiter(LockKey key, String instance) {
		return new AcquireCommand(key, newOwner(), instance, LONG, /* waiting= */ true);
	}

}
