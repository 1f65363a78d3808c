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
package dev.distributedlock.benchmarks.harness;

import java.util.Arrays;

/**
 * The times of one thread in one turn. When the capacity is exceeded, only every second
 * sample is kept, then every fourth and so on, evenly over the whole turn.
 */
final class Samples {

	private static final int CAPACITY = 1 << 14;

	private final long[] values = new long[CAPACITY];

	private int size;

	private long seen;

	private int stride = 1;

	void add(long value) {
		if (this.seen++ % this.stride != 0) {
			return;
		}
		if (this.size == CAPACITY) {
			for (int i = 0; i < CAPACITY / 2; i++) {
				this.values[i] = this.values[2 * i];
			}
			this.size = CAPACITY / 2;
			this.stride *= 2;
			// This sample is at an even multiple of the old stride, so it is kept.
		}
		this.values[this.size++] = value;
	}

	long[] toArray() {
		return Arrays.copyOf(this.values, this.size);
	}

}
