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

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LogTimeTests {

	private final LogTime time = new LogTime();

	@Test
	void advancesWithTheClockOfOneLeader() {
		this.time.advance(4, 1_000);
		this.time.advance(4, 1_250);
		assertThat(this.time.now()).isEqualTo(1_250);
	}

	@Test
	void pausesWhileALeadersClockIsSetBack() {
		this.time.advance(4, 1_000);
		this.time.advance(4, 400);
		assertThat(this.time.now()).isEqualTo(1_000);
		this.time.advance(4, 1_001);
		assertThat(this.time.now()).isEqualTo(1_001);
	}

	@Test
	void doesNotJumpWithALeaderWhoseClockIsAhead() {
		this.time.advance(4, 1_000);
		this.time.advance(5, 61_000);
		assertThat(this.time.now()).isEqualTo(1_000);
		this.time.advance(5, 61_300);
		assertThat(this.time.now()).isEqualTo(1_300);
		assertThat(this.time.stamp()).as("tokens follow the clocks").isEqualTo(61_300);
	}

	@Test
	void doesNotStopWithALeaderWhoseClockIsBehind() {
		this.time.advance(4, 61_000);
		this.time.advance(5, 1_000);
		this.time.advance(5, 1_300);
		assertThat(this.time.now()).isEqualTo(61_300);
		assertThat(this.time.stamp()).as("tokens never go back").isEqualTo(61_000);
	}

}
