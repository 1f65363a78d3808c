package dev.distributedlock.benchmarks.scenario;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.store.ServerUnderTest;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link HotKey}.
 */
@Tag("merge")
class HotKeyTests {

	@Test
	void instancesThatDoNotExcludeEachOtherEndTheRun() throws Exception {
		try (ServerUnderTest store = new SeparateStores()) {
			HotKey hotKey = new HotKey(store, Duration.ZERO);
			hotKey.growTo(2);
			// The JVM may be paused for a whole turn, which then shows nothing.
			Awaitility.await()
				.atMost(1, TimeUnit.MINUTES)
				.untilAsserted(() -> assertThatIllegalStateException()
					.isThrownBy(() -> hotKey.measure(1, Duration.ofMillis(100)))
					.withMessageContaining("'ours' had two holders"));
		}
	}

	/** Gives each instance a store of its own. */
	private static final class SeparateStores extends ServerUnderTest {

		@Override
		public String url() {
			return "";
		}

		@Override
		public List<String> peers() {
			return List.of();
		}

		@Override
		public List<String> rivals() {
			return List.of(OURS);
		}

		@Override
		protected Lock open(String rival, String url) {
			throw new UnsupportedOperationException();
		}

		@Override
		protected LockStore openStore(String url) {
			return new InMemoryLockStore();
		}

	}

}
