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

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * What a number of calls cost one process.
 *
 * @param calls the number of calls
 * @param cpuNanos the processor time of all Java threads
 * @param processNanos the processor time of the process, including the JIT compiler and
 * the garbage collector
 * @param elapsedNanos the elapsed time
 * @param bytes the allocation of all Java threads
 * @param endedThreads the threads that ended meanwhile
 */
record Cost(long calls, long cpuNanos, long processNanos, long elapsedNanos, long bytes, long endedThreads) {

	static final Cost NONE = new Cost(0, 0, 0, 0, 0, 0);

	static Cost parse(String line) {
		long[] parts = Arrays.stream(line.split(" ")).mapToLong(Long::parseLong).toArray();
		return new Cost(parts[0], parts[1], parts[2], parts[3], parts[4], parts[5]);
	}

	String format() {
		return LongStream
			.of(this.calls, this.cpuNanos, this.processNanos, this.elapsedNanos, this.bytes, this.endedThreads)
			.mapToObj(Long::toString)
			.collect(Collectors.joining(" "));
	}

	Cost plus(Cost other) {
		return new Cost(this.calls + other.calls, this.cpuNanos + other.cpuNanos,
				this.processNanos + other.processNanos, this.elapsedNanos + other.elapsedNanos,
				this.bytes + other.bytes, this.endedThreads + other.endedThreads);
	}

}
