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
package dev.distributedlock.benchmarks.store;

import dev.distributedlock.benchmarks.harness.Statistics;

/**
 * Measures how long a server takes to commit a small write.
 */
final class CommitTimer {

	/** Enough to keep most of the client's JIT warm-up out of the median. */
	private static final int WRITES = 501;

	private CommitTimer() {
	}

	static double medianMicros(Write write) throws Exception {
		double[] micros = new double[WRITES];
		for (int i = 0; i < micros.length; i++) {
			long start = System.nanoTime();
			write.insert(i);
			micros[i] = (System.nanoTime() - start) / 1000.0;
		}
		return Statistics.median(micros);
	}

	/** Inserts an entry, and returns when it is durable. */
	interface Write {

		void insert(int id) throws Exception;

	}

}
