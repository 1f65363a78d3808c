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
package dev.distributedlock.engine;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RoundRobinQueueTests {

	private final RoundRobinQueue<String> queue = new RoundRobinQueue<>();

	@BeforeEach
	void fill() {
		List.of("a1", "a2", "a3", "b1", "c1", "c2")
			.forEach((element) -> this.queue.add(element.substring(0, 1), element));
	}

	@Test
	void groupsTakeTurnsAndKeepTheirOrder() {
		assertThat(drain()).containsExactly("a1", "b1", "c1", "a2", "c2", "a3");
	}

	@Test
	void oldestElementsAreRemovedFromEachGroup() {
		assertThat(this.queue.removeWhile((element) -> !element.endsWith("2"))).containsExactly("a1", "b1", "c1");
		assertThat(drain()).containsExactly("a2", "c2", "a3");
	}

	private List<String> drain() {
		List<String> elements = new ArrayList<>();
		while (!this.queue.isEmpty()) {
			elements.add(this.queue.remove());
		}
		return elements;
	}

}
