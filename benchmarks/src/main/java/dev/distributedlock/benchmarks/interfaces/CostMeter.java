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
package dev.distributedlock.benchmarks.interfaces;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;

/**
 * Measures what all threads of this process consume from its creation. The thread that
 * measures is left out, because it only waits for the callers. Only one meter can be in
 * use at a time.
 */
final class CostMeter {

	private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

	private static final OperatingSystemMXBean SYSTEM = ManagementFactory
		.getPlatformMXBean(OperatingSystemMXBean.class);

	/** The final usage of threads that have ended, by their IDs. */
	private static final Map<Long, Usage> ENDED = new ConcurrentHashMap<>();

	private final Map<Long, Usage> before;

	private final long processNanos;

	CostMeter() {
		this.before = readLiveThreads();
		ENDED.keySet().retainAll(this.before.keySet());
		this.processNanos = SYSTEM.getProcessCpuTime();
	}

	/** Keeps the usage of the current thread; called by the {@link ThreadExitAgent}. */
	static void recordEndOfThread() {
		ENDED.put(currentId(), new Usage(THREADS.getCurrentThreadCpuTime(), THREADS.getCurrentThreadAllocatedBytes()));
	}

	Cost read(int calls, long elapsedNanos) {
		long process = SYSTEM.getProcessCpuTime() - this.processNanos;
		// In this order, a thread that ends meanwhile is in at least one of the maps.
		Map<Long, Usage> after = readLiveThreads();
		after.putAll(ENDED);
		long nanos = 0;
		long bytes = 0;
		for (Map.Entry<Long, Usage> thread : after.entrySet()) {
			Usage earlier = this.before.getOrDefault(thread.getKey(), new Usage(0, 0));
			nanos += thread.getValue().nanos() - earlier.nanos();
			bytes += thread.getValue().bytes() - earlier.bytes();
		}
		return new Cost(calls, nanos, process, elapsedNanos, bytes, ENDED.size());
	}

	private static Map<Long, Usage> readLiveThreads() {
		long[] ids = THREADS.getAllThreadIds();
		long[] nanos = THREADS.getThreadCpuTime(ids);
		long[] bytes = THREADS.getThreadAllocatedBytes(ids);
		Map<Long, Usage> threads = new HashMap<>();
		for (int i = 0; i < ids.length; i++) {
			if (nanos[i] >= 0 && bytes[i] >= 0) {
				threads.put(ids[i], new Usage(nanos[i], bytes[i]));
			}
		}
		threads.remove(currentId());
		return threads;
	}

	// Thread.threadId() requires Java 19.
	@SuppressWarnings("deprecation")
	private static long currentId() {
		return Thread.currentThread().getId();
	}

	private record Usage(long nanos, long bytes) {

	}

}
