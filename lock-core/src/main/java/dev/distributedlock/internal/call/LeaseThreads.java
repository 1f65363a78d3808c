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
package dev.distributedlock.internal.call;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockLease;
import dev.distributedlock.internal.concurrent.DaemonThreads;

/**
 * The threads and the clock of the registry that has granted a {@link LockLease}.
 */
public interface LeaseThreads {

	/** For the leases of a custom registry, and for mocks. */
	LeaseThreads DEFAULT = new LeaseThreads() {
	};

	/**
	 * Returns the threads for a lease.
	 * @param lease any lease
	 * @return the threads
	 */
	static LeaseThreads of(LockLease lease) {
		return (lease instanceof LeaseThreads own) ? own : DEFAULT;
	}

	/**
	 * Starts the work of a holder on another thread.
	 * @param work the work, which may block
	 */
	default void start(Runnable work) {
		new DaemonThreads("distributed-lock-call").newThread(work).start();
	}

	/**
	 * Runs a task that leads to a release, on a thread that may block.
	 * @param delay the delay, which may be zero
	 * @param task the task
	 * @return an action that cancels the task if its delay has not passed
	 */
	default Runnable schedule(Duration delay, Runnable task) {
		CompletableFuture<Boolean> due = new CompletableFuture<>();
		var ignored = due.completeOnTimeout(true, delay.toNanos(), TimeUnit.NANOSECONDS).thenRunAsync(task);
		return () -> due.cancel(false);
	}

}
