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

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Predicate;

/**
 * A queue in which groups take turns, and the elements of each group keep their order
 * (fair queuing; Nagle, 1987). Not thread-safe.
 *
 * @param <E> the type of the elements
 */
final class RoundRobinQueue<E> {

	/** The groups that have elements, in the order of their turns. */
	private final Map<String, Queue<E>> groups = new LinkedHashMap<>();

	void add(String group, E element) {
		this.groups.computeIfAbsent(group, (name) -> new ArrayDeque<>()).add(element);
	}

	boolean isEmpty() {
		return this.groups.isEmpty();
	}

	/** Removes the oldest element of the next group. */
	E remove() {
		Map.Entry<String, Queue<E>> next = this.groups.entrySet().iterator().next();
		String group = next.getKey();
		Queue<E> elements = next.getValue();
		this.groups.remove(group);
		if (elements.size() > 1) {
			this.groups.put(group, elements);
		}
		return elements.remove();
	}

	/** Removes the oldest elements of each group for as long as they match. */
	List<E> removeWhile(Predicate<E> condition) {
		List<E> removed = new ArrayList<>();
		for (Queue<E> elements : this.groups.values()) {
			while (!elements.isEmpty() && condition.test(elements.element())) {
				removed.add(elements.remove());
			}
		}
		this.groups.values().removeIf(Queue::isEmpty);
		return removed;
	}

}
