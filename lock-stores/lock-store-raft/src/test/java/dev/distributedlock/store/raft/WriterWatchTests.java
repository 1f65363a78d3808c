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
package dev.distributedlock.store.raft;

import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WriterWatch}.
 */
class WriterWatchTests {

	private static final int MANY = 100;

	private final WriterWatch watch = new WriterWatch();

	@Test
	void entryThatIsNeverWrittenIsDetected() {
		assertThat(this.watch.isWaiting()).isFalse();
		assertThat(this.watch.isStuck(7, () -> 8)).isFalse();
		assertThat(this.watch.isWaiting()).isTrue();
		assertThat(IntStream.range(0, MANY).anyMatch((look) -> this.watch.isStuck(7, () -> {
			throw new AssertionError("this would block");
		}))).isTrue();
	}

	@Test
	void slowWriterIsNotStuck() {
		assertThat(IntStream.range(0, MANY).anyMatch((look) -> this.watch.isStuck(look / 5, () -> MANY))).isFalse();
	}

	@Test
	void writerWithoutWorkIsNotStuck() {
		assertThat(IntStream.range(0, MANY).anyMatch((look) -> this.watch.isStuck(7, () -> 7))).isFalse();
	}

}
