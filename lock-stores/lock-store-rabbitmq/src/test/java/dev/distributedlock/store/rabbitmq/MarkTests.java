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
package dev.distributedlock.store.rabbitmq;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Mark}.
 */
class MarkTests {

	@Test
	void entryOfADeletedLogContradictsOneOfItsSuccessor() {
		assertThat(new Mark(100, 5_000).contradicts(new Mark(1, 9_000))).isTrue();
		assertThat(new Mark(100, 5_000).contradicts(new Mark(100, 9_000))).isTrue();
	}

	/** As when a replica does not have the latest entries yet. */
	@Test
	void entriesOfOneLogDoNotContradictEachOther() {
		assertThat(new Mark(100, 5_000).contradicts(new Mark(97, 4_000))).isFalse();
		assertThat(new Mark(97, 4_000).contradicts(new Mark(100, 5_000))).isFalse();
		assertThat(new Mark(100, 5_000).contradicts(new Mark(100, 5_000))).isFalse();
	}

}
