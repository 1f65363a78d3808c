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
package dev.distributedlock.comparison;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

/** Lets the first holder keep its lock until a number of callers contend for it. */
final class Contention {

	private final Set<Thread> running = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean first = new AtomicBoolean(true);

	private final CountDownLatch arrivals;

	Contention(int callers) {
		this.arrivals = new CountDownLatch(callers);
	}

	/** Registers the current thread as a caller, and returns its work under the lock. */
	Runnable arrive() {
		this.running.add(Thread.currentThread());
		this.arrivals.countDown();
		return this::hold;
	}

	private void hold() {
		if (this.first.getAndSet(false)) {
			Waits.untilOpen(this.arrivals);
			this.running.remove(Thread.currentThread());
			Waits.until("the other callers wait", () -> {
				this.running.removeIf((thread) -> thread.getState() != Thread.State.RUNNABLE
						&& thread.getState() != Thread.State.BLOCKED);
				return this.running.isEmpty();
			});
		}
	}

}
