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
package dev.distributedlock.benchmarks.harness;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Holders}.
 */
class HoldersTests {

	private final Holders holders = new Holders();

	@Test
	void holdWithOtherValidHoldersCountsOnce() {
		this.holders.enter("key", () -> true);
		this.holders.enter("key", () -> true).run();
		this.holders.enter("key", () -> true).run();
		assertThat(this.holders.withSecondHolder()).isEqualTo(1);
	}

	@Test
	void endedAndInvalidHoldsAndOtherKeysDoNotCount() {
		this.holders.enter("key", () -> true).run();
		this.holders.enter("key", () -> false);
		this.holders.enter("other", () -> true);
		this.holders.enter("key", () -> true);
		assertThat(this.holders.withSecondHolder()).isZero();
	}

}
