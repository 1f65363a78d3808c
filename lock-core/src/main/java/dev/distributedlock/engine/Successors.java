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

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.call.CallTransaction;

/**
 * The waiters that may get a turn in a section that their own transaction keeps. The
 * release of that section would come too late for them. Thread-safe.
 */
// They are found by key and transaction. The waiter of a fair lock or a permit is not in
// the line of that section, and the section may not exist yet when it begins to wait.
final class Successors {

	/** Each queue is in order of arrival, and can be read while it changes. */
	private final Map<Queue, ConcurrentSkipListMap<Long, Successor>> queues = new ConcurrentHashMap<>();

	private final AtomicLong arrivals = new AtomicLong();

	/**
	 * Adds a waiter.
	 * @param transaction its transaction, {@link CallTransaction#NONE} if it already
	 * knows the section
	 * @return an action that removes it
	 */
	Runnable add(CallTransaction transaction, Successor successor) {
		Queue queue = new Queue(successor.request().key(), transaction);
		Long number = this.arrivals.incrementAndGet();
		this.queues.compute(queue, (same, known) -> {
			ConcurrentSkipListMap<Long, Successor> all = (known != null) ? known : new ConcurrentSkipListMap<>();
			all.put(number, successor);
			return all;
		});
		return () -> this.queues.computeIfPresent(queue, (same, all) -> {
			all.remove(number);
			return all.isEmpty() ? null : all;
		});
	}

	/** Wakes the waiters that can begin, after a call of a section has ended. */
	void wake(CriticalSection section) {
		if (this.queues.isEmpty()) {
			return;
		}
		wake(section, CallTransaction.NONE);
		for (DefaultLockLease lease : section.leases()) {
			CallTransaction transaction = lease.keptBy();
			if (transaction != null && transaction != CallTransaction.NONE) {
				wake(section, transaction);
			}
		}
	}

	private void wake(CriticalSection section, CallTransaction transaction) {
		Map<Long, Successor> queue = this.queues.get(new Queue(section.key(), transaction));
		if (queue == null) {
			return;
		}
		for (Successor next : queue.values()) {
			if (!section.isBusyFor(next.request())) {
				next.attempt();
			}
			// The end of that turn wakes the others.
			else if (!section.isReadersTurn()) {
				return;
			}
		}
	}

	/** A waiter for a turn. */
	interface Successor {

		LockRequest request();

		/** Tries to get a turn, without blocking. */
		void attempt();

	}

	private record Queue(LockKey key, CallTransaction transaction) {
	}

}
