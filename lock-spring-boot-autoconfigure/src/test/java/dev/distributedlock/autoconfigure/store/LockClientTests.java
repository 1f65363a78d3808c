package dev.distributedlock.autoconfigure.store;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockClient}.
 */
class LockClientTests {

	/** As if a listener on a thread of the client had called {@link System#exit}. */
	@Test
	void clientWithHangingThreadsDoesNotBlockShutdown() {
		CompletableFuture<Void> never = new CompletableFuture<>();
		assertThat(CompletableFuture.runAsync(() -> LockClient.closeInTime(never::join)))
			.succeedsWithin(Duration.ofSeconds(60));
		never.complete(null);
	}

}
