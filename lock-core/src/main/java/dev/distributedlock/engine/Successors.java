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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.distributedlock.LockKey;

/**
 * The waiters that may get a turn in a section that their own transaction keeps. The
 * release of that section would come too late for them. Thread-safe.
 */
// They are found by key, because the waiter of a fair lock or a permit is not in the line
// of that section.
final class Successors {

	/** The attempts of each key, oldest first. A set is used only within its bin. */
	private final Map<LockKey, Set<Runnable>> attempts = new ConcurrentHashMap<>();

	/**
	 * Adds a waiter.
	 * @param attempt tries to get its turn, without blocking
	 * @return an action that removes it
	 */
	Runnable add(LockKey key, Runnable attempt) {
		this.attempts.compute(key, (same, known) -> {
			Set<Runnable> all = (known != null) ? known : new LinkedHashSet<>();
			all.add(attempt);
			return all;
		});
		return () -> this.attempts.computeIfPresent(key, (same, all) -> {
			all.remove(attempt);
			return all.isEmpty() ? null : all;
		});
	}

	/** Called when a call has ended, and its section stays open. */
	void wake(LockKey key) {
		if (this.attempts.containsKey(key)) {
			List<Runnable> due = new ArrayList<>();
			this.attempts.computeIfPresent(key, (same, all) -> {
				due.addAll(all);
				return all;
			});
			due.forEach(Runnable::run);
		}
	}

}
