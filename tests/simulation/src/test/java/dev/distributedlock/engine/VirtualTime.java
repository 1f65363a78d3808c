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

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Random;

import org.jspecify.annotations.Nullable;

/**
 * The time of a simulated cluster, which runs tasks in order on one thread. Tasks of a
 * paused node wait for it, and tasks of a dead node are dropped.
 */
public final class VirtualTime {

	public static final long MS = 1_000_000;

	/** The longest round trip on a healthy connection. */
	public static final long MAX_ROUND_TRIP = 5 * MS;

	public final Random random;

	private final PriorityQueue<Task> tasks = new PriorityQueue<>(
			Comparator.comparingLong(Task::at).thenComparingLong(Task::number));

	private long now = 1_000_000_000_000L;

	private long numbers;

	public VirtualTime(long seed) {
		this.random = new Random(seed);
	}

	public long now() {
		return this.now;
	}

	/** Runs a task of the store or the network later. */
	public void after(long delay, Runnable task) {
		after(null, delay, task);
	}

	/** Runs a task of a node later. */
	public void after(@Nullable SimulatedNode node, long delay, Runnable task) {
		long at = this.now + Math.max(0, Math.min(delay, Long.MAX_VALUE / 8));
		this.tasks.add(new Task(at, this.numbers++, node, (node != null) ? node.life() : 0, task));
	}

	/**
	 * Returns the transit time of a message: short, or up to almost a second on a bad
	 * connection.
	 */
	long delay(double lossy) {
		return (this.random.nextDouble() < lossy) ? this.random.nextInt(900) * MS
				: (50 + this.random.nextInt(2000)) * 1000L;
	}

	/**
	 * Runs the next task that is due.
	 * @return whether there was a task before the given end
	 */
	public boolean step(long end) {
		Task task = this.tasks.peek();
		if (task == null || task.at > end) {
			this.now = Math.max(this.now, end);
			return false;
		}
		this.tasks.poll();
		this.now = Math.max(this.now, task.at);
		SimulatedNode node = task.node;
		if (node == null) {
			task.run.run();
		}
		else if (task.life == node.life() && !node.isDead()) {
			if (node.pausedUntil() > this.now) {
				this.tasks.add(new Task(node.pausedUntil(), task.number, node, task.life, task.run));
			}
			else {
				task.run.run();
			}
		}
		return true;
	}

	private record Task(long at, long number, @Nullable SimulatedNode node, int life, Runnable run) {
	}

}
