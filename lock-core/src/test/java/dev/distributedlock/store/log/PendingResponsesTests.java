package dev.distributedlock.store.log;

import java.time.Duration;

import dev.distributedlock.store.Timeline;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PendingResponses}.
 */
class PendingResponsesTests {

	@Test
	void timerThatRunsImmediatelyFailsTheEntry() {
		try (Messages messages = new Messages("test")) {
			PendingResponses pending = new PendingResponses(messages, new LateTimeline(), Duration.ofSeconds(5));
			assertThat(pending.expect(1)).failsWithin(Duration.ofSeconds(30));
		}
	}

	/** The process is paused whenever it has set a timer. */
	private static final class LateTimeline implements Timeline {

		@Override
		public long nanos() {
			return 0;
		}

		@Override
		public Runnable after(long delayNanos, Runnable task) {
			task.run();
			return NO_TASK;
		}

	}

}
