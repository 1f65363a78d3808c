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

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * The threads that make the calls. They outlive the turns, so that their creation is not
 * measured.
 */
final class Callers {

	/** The time for work that follows the last call, such as the delivery of events. */
	private static final long SETTLE_MILLIS = 5;

	private static final long LIMIT_MINUTES = 30;

	private final int threads;

	private final ThreadPoolExecutor pool;

	Callers(int threads) {
		this.threads = threads;
		this.pool = new ThreadPoolExecutor(threads, threads, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
		this.pool.prestartAllCoreThreads();
	}

	/** Shares calls with consecutive numbers among the threads, and measures them. */
	Cost turn(Call call, long first, int calls) throws ExecutionException, InterruptedException {
		AtomicLong next = new AtomicLong(first);
		List<Callable<Boolean>> tasks = IntStream.range(0, this.threads).<Callable<Boolean>>mapToObj((thread) -> () -> {
			for (long number = next.getAndIncrement(); number < first + calls; number = next.getAndIncrement()) {
				call.run(number, thread);
			}
			return true;
		}).toList();
		CostMeter meter = new CostMeter();
		long start = System.nanoTime();
		for (Future<Boolean> task : this.pool.invokeAll(tasks, LIMIT_MINUTES, TimeUnit.MINUTES)) {
			task.get();
		}
		long elapsed = System.nanoTime() - start;
		TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
		return meter.read(calls, elapsed);
	}

}
