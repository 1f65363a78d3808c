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
