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
package dev.distributedlock.store.redis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

/**
 * A sorted set of Redis. The scripts use only integers as scores.
 */
final class ScoredSet {

	private final Map<String, Long> scores = new HashMap<>();

	private final Set<Map.Entry<String, Long>> sorted = new TreeSet<>(
			Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()));

	@Nullable Long score(String member) {
		return this.scores.get(member);
	}

	void put(String member, long score) {
		remove(member);
		this.scores.put(member, score);
		this.sorted.add(Map.entry(member, score));
	}

	boolean remove(String member) {
		Long score = this.scores.remove(member);
		return score != null && this.sorted.remove(Map.entry(member, score));
	}

	/** Returns the members from one rank to another, which is -1 for the last. */
	List<String> range(int from, int to, boolean withScores) {
		List<String> range = new ArrayList<>();
		this.sorted.stream().limit((to < 0) ? Long.MAX_VALUE : to + 1L).skip(from).forEach((entry) -> {
			range.add(entry.getKey());
			if (withScores) {
				range.add(entry.getValue().toString());
			}
		});
		return range;
	}

	boolean isEmpty() {
		return this.scores.isEmpty();
	}

	ScoredSet copy() {
		ScoredSet copy = new ScoredSet();
		this.scores.forEach(copy::put);
		return copy;
	}

}
