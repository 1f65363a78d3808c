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
package dev.distributedlock.job;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Spring's scheduler in virtual time. A free thread takes the task that has been due for
 * the longest time. Missed cron times are left out, and those of a fixed rate are not.
 */
final class SimulatedScheduler {

	private final Queue<Entry> queue = new PriorityQueue<>(
			Comparator.comparing(Entry::due).thenComparingInt(Entry::order));

	private final SimulatedClock clock;

	private final Instant stop;

	SimulatedScheduler(SimulatedClock clock, Duration stop) {
		this.clock = clock;
		this.stop = clock.start().plus(stop);
	}

	/** Adds a task, which is called with the time at which it was due. */
	void add(String schedule, Consumer<Instant> task) {
		Instant now = this.clock.now();
		Instant first = SimulatedClock.isCron(schedule) ? SimulatedClock.next(schedule, now) : now;
		this.queue.add(new Entry(schedule, task, this.queue.size(), first));
	}

	void start(int threads) {
		for (int i = 0; i < threads; i++) {
			this.clock.time().start(Duration.ZERO, this::runTasks);
		}
	}

	private void runTasks() {
		while (!this.queue.isEmpty() && this.queue.element().due().isBefore(this.stop)
				&& this.clock.now().isBefore(this.stop)) {
			Entry first = this.queue.element();
			if (first.due().isAfter(this.clock.now())) {
				this.clock.pause(Duration.between(this.clock.now(), first.due()));
			}
			else {
				this.queue.remove().task().accept(first.due());
				this.queue.add(first.next(this.clock.now()));
			}
		}
	}

	private record Entry(String schedule, Consumer<Instant> task, int order, Instant due) {

		Entry next(Instant now) {
			Instant next = SimulatedClock.isCron(this.schedule) ? SimulatedClock.next(this.schedule, now)
					: (this.schedule.startsWith("rate") ? this.due : now).plus(SimulatedClock.interval(this.schedule));
			return new Entry(this.schedule, this.task, this.order, next);
		}

	}

}
