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
package dev.distributedlock.leader;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ResignationBackoff}.
 */
class ResignationBackoffTests {

	private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

	private final ResignationBackoff backoff = new ResignationBackoff();

	private long now;

	@Test
	void termsThatKeepFailingGrowToAMinute() {
		assertThat(IntStream.range(0, 8).map((i) -> lengthOfTermThatFailsAfter(0))).containsExactly(0, 2, 4, 8, 16, 32,
				60, 60);
	}

	@Test
	void minuteWithoutAFailureRestartsTheBackoff() {
		assertThat(IntStream.of(0, 0, 0, 60, 0).map(this::lengthOfTermThatFailsAfter)).containsExactly(0, 2, 4, 60, 2);
	}

	@Test
	void termWithoutAFailureContinuesAndRestartsTheBackoff() {
		lengthOfTermThatFailsAfter(0);
		this.backoff.termBegan(this.now);
		this.now += 100 * SECOND;
		assertThat(this.backoff.isDue(this.now)).isFalse();
		assertThat(lengthOfTermThatFailsAfter(0)).isZero();
	}

	private int lengthOfTermThatFailsAfter(int seconds) {
		this.backoff.termBegan(this.now);
		this.now += seconds * SECOND;
		this.backoff.listenerFailed(this.now);
		int length = seconds;
		while (!this.backoff.isDue(this.now) && length < 1000) {
			this.now += SECOND;
			length++;
		}
		return length;
	}

}
