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
 * Tests for {@link Outage}.
 */
class OutageTests {

	private final Outage outage = new Outage(0);

	@Test
	void slowCallIsAnOutage() {
		this.outage.record(true, 1);
		this.outage.record(true, 8);
		assertThat(this.outage.longest()).hasNanos(7);
	}

	@Test
	void outageEndsWithTheFirstOfTenConsecutiveSuccesses() {
		this.outage.record(false, 1);
		this.outage.record(true, 2);
		this.outage.record(false, 3);
		assertThat(this.outage.ongoing(4)).hasNanos(4);
		for (int now = 20; now < 30; now++) {
			this.outage.record(true, now);
		}
		assertThat(this.outage.longest()).hasNanos(20);
	}

}
