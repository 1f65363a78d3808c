/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.store.log;

import java.time.Duration;

import dev.distributedlock.internal.concurrent.Timeline;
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
