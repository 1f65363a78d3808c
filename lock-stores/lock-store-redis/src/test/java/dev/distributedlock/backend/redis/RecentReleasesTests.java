package dev.distributedlock.backend.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RecentReleases}.
 */
class RecentReleasesTests {

	private final AtomicLong now = new AtomicLong(42);

	private final RecentReleases releases = new RecentReleases(this.now::get);

	private final List<Integer> repeated = new ArrayList<>();

	private CompletableFuture<Boolean> response = CompletableFuture.completedFuture(true);

	@Test
	void firstSubscriptionRepeatsOnlyTheReleasesOfDeniedLocks() {
		IntStream.range(0, 100).forEach(this::release);
		this.releases.denied(LockKey.of("orders", 7));
		this.releases.resumed();
		assertThat(this.repeated).containsExactly(7);
	}

	@Test
	void fewRepetitionsAreInFlightHoweverOftenTheClientReconnects() {
		this.releases.resumed();
		this.response = new CompletableFuture<>();
		IntStream.range(0, 1_000).forEach(this::release);
		this.releases.resumed();
		this.releases.resumed();
		assertThat(this.repeated).hasSize(64);
		this.response.complete(true);
		assertThat(this.repeated).hasSize(1_032);
	}

	@Test
	void releasesOfTheLastSecondsAreRepeated() {
		this.releases.resumed();
		release(1);
		this.now.addAndGet(Duration.ofSeconds(12).toNanos());
		release(2);
		this.now.addAndGet(Duration.ofSeconds(12).toNanos());
		release(3);
		this.releases.resumed();
		assertThat(this.repeated).containsExactly(3, 2);
	}

	@Test
	void onlyTheLatestReleasesAreKept() {
		this.releases.resumed();
		IntStream.range(0, 15_000).forEach(this::release);
		this.releases.resumed();
		assertThat(this.repeated).hasSize(10_000).startsWith(14_999).endsWith(5_000);
	}

	private void release(int number) {
		this.releases.add(LockKey.of("orders", number), () -> {
			this.repeated.add(number);
			return this.response;
		});
	}

}
