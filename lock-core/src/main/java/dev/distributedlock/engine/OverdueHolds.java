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
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * The sections that are held for longer than their {@code warnAfter}. Logs one warning
 * for each of them, or for all of one name and thread. Thread-safe.
 */
final class OverdueHolds {

	/*-
	 * One unresponsive server can block thousands of holders, so the warnings are limited.
	 * The limit for each name leaves room for other locks. A warning that exceeds a limit
	 * is postponed for as long as its lock is held, because that hold may be the one that
	 * never ends.
	 */

	private static final long WINDOW = TimeUnit.MINUTES.toNanos(1);

	private static final int MAX_WARNINGS = 10;

	private static final int MAX_WARNINGS_PER_NAME = 3;

	private final List<CriticalSection> sections = new ArrayList<>();

	/**
	 * By lock name, {@code null} after a change. Each gauge of a scrape asks for them.
	 */
	private @Nullable Map<String, Long> counts = Map.of();

	/** By lock name. A name moves to the end after its turn. */
	private final Map<String, Queue<CriticalSection>> unreported = new LinkedHashMap<>();

	/** The lock name of each warning in the current window. */
	private final List<String> warnings = new ArrayList<>();

	private long windowStart;

	synchronized void add(CriticalSection section) {
		this.sections.add(section);
		this.counts = null;
		var ignored = section.released.thenRun(this::recount);
		this.unreported.computeIfAbsent(section.request().name(), (name) -> new ArrayDeque<>()).add(section);
	}

	private synchronized void recount() {
		this.counts = null;
	}

	/** Returns the number of overdue holds for each lock name that has any. */
	synchronized Map<String, Long> countByName(long now) {
		if (this.counts == null) {
			this.counts = Map.copyOf(this.sections.stream()
				.filter((section) -> section.isValid(now))
				.collect(Collectors.groupingBy((section) -> section.request().name(), Collectors.counting())));
		}
		return this.counts;
	}

	/** Removes the holds that have ended, and logs the warnings that the limits allow. */
	synchronized void runDueWork(long now, Queue<Runnable> effects) {
		if (this.sections.removeIf((section) -> !section.isValid(now))) {
			this.counts = null;
			this.unreported.values().forEach((ofName) -> ofName.removeIf((section) -> !section.isValid(now)));
			this.unreported.values().removeIf(Queue::isEmpty);
		}
		if (this.warnings.isEmpty() || now - this.windowStart >= WINDOW) {
			this.warnings.clear();
			this.windowStart = now;
		}
		for (String name : List.copyOf(this.unreported.keySet())) {
			if (this.warnings.size() < MAX_WARNINGS
					&& Collections.frequency(this.warnings, name) < MAX_WARNINGS_PER_NAME) {
				warn(name, now, effects);
			}
		}
	}

	private void warn(String name, long now, Queue<Runnable> effects) {
		Queue<CriticalSection> ofName = Objects.requireNonNull(this.unreported.remove(name));
		CriticalSection section = ofName.remove();
		int others = ofName.size();
		// A call with many keys would repeat one stack trace, and delay those of other
		// calls.
		Thread thread = section.runningThread();
		ofName.removeIf((other) -> thread != null && thread.equals(other.runningThread()));
		if (!ofName.isEmpty()) {
			this.unreported.put(name, ofName);
		}
		this.warnings.add(name);
		effects.add(() -> section.logLater(() -> LockMessages.overdue(section, others, now)));
	}

}
