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

import java.util.List;

/**
 * Measures how long one thread takes to acquire and release an uncontended lock. Rivals
 * take turns every {@value #SLICE} pairs, in a rotating order.
 */
public final class Pairs {

	private static final int SLICE = 40;

	private final int pairs;

	private final int keys = Settings.number("keys", Integer.MAX_VALUE);

	private long locks;

	/**
	 * Creates a measurement.
	 * @param pairs how many pairs each rival has in a round
	 */
	public Pairs(int pairs) {
		this.pairs = pairs;
	}

	/**
	 * Measures rivals.
	 * @param rivals the rivals
	 * @param rounds the number of rounds
	 * @return {@code p50}, the median time of a pair, in microseconds
	 * @throws InterruptedException if interrupted
	 */
	public Figures measure(List<Rival> rivals, int rounds) throws InterruptedException {
		Figures figures = new Figures(rounds);
		for (int round = 0; round < rounds; round++) {
			long[][] nanos = new long[rivals.size()][this.pairs];
			round(rivals, round, nanos);
			for (int rival = 0; rival < nanos.length; rival++) {
				figures.set("p50", rivals.get(rival), round, Tally.percentileMicros(nanos[rival], 0.5));
			}
		}
		return figures;
	}

	private void round(List<Rival> rivals, int round, long[][] nanos) throws InterruptedException {
		for (int from = 0, turn = round; from < this.pairs; from += SLICE, turn++) {
			for (int place = 0; place < rivals.size(); place++) {
				int rival = (turn + place) % rivals.size();
				slice(rivals.get(rival), nanos[rival], from, Math.min(from + SLICE, this.pairs));
			}
		}
	}

	private void slice(Rival rival, long[] nanos, int from, int to) throws InterruptedException {
		for (int i = from; i < to; i++) {
			String key = "order-" + this.locks++ % this.keys;
			long start = System.nanoTime();
			Rival.Hold hold = rival.lock().acquire(key);
			hold.release();
			nanos[i] = System.nanoTime() - start;
		}
	}

}
