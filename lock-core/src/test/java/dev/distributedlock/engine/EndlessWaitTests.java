package dev.distributedlock.engine;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that wait times that overflow a long in nanoseconds are unlimited.
 */
class EndlessWaitTests {

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final DefaultLockRegistry here = DefaultLockRegistry.builder(this.store).build();

	private final DefaultLockRegistry there = DefaultLockRegistry.builder(this.store).build();

	@AfterEach
	void close() {
		this.here.close();
		this.there.close();
	}

	static Stream<Duration> endless() {
		return Stream.of(ChronoUnit.FOREVER.getDuration(), Duration.ofSeconds(Long.MAX_VALUE),
				Duration.ofNanos(Long.MAX_VALUE), Duration.ofDays(365L * 300));
	}

	@ParameterizedTest
	@MethodSource("endless")
	void freeLockIsGranted(Duration wait) {
		try (LockLease lease = this.here.acquire(request(wait))) {
			assertThat(lease.isValid()).isTrue();
		}
	}

	@ParameterizedTest
	@MethodSource("endless")
	void waiterIsServed(Duration wait) {
		LockLease held = this.there.acquireAsync(request(Duration.ZERO)).toCompletableFuture().join();
		CompletableFuture<LockLease> waiting = this.here.acquireAsync(request(wait)).toCompletableFuture();
		assertThat(waiting).isNotDone();
		held.close();
		assertThat(waiting).succeedsWithin(Duration.ofSeconds(10)).matches(LockLease::isValid);
		waiting.join().close();
	}

	private static LockRequest request(Duration wait) {
		return LockRequest.of("orders", 42).waitTime(wait);
	}

}
