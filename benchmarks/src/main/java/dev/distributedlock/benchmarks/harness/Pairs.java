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
import java.util.List;

/**
 * Measures how long one thread takes to acquire and release an uncontended lock. Rivals
 * take turns every {@value #SLICE} pairs, in a rotating order.
 */
public final class Pairs {

	/** The median acquisition time of all pairs. */
	public static final String ACQUIRE = "acquire p50";

	private static final int SLICE = 40;

	private static final double[] SHARES = { 0.1, 0.5, 0.9, 0.99 };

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
	 * @return {@code p10}, {@code p50}, {@code p90} and {@code p99} of the pairs and
	 * {@link #ACQUIRE}, in microseconds
	 * @throws InterruptedException if interrupted
	 */
	public Figures measure(List<Rival> rivals, int rounds) throws InterruptedException {
		Figures figures = new Figures(rounds);
		for (int round = 0; round < rounds; round++) {
			long[][] nanos = new long[rivals.size()][this.pairs];
			long[][] acquiring = new long[rivals.size()][this.pairs];
			round(rivals, round, nanos, acquiring);
			for (int rival = 0; rival < nanos.length; rival++) {
				Arrays.sort(nanos[rival]);
				for (double share : SHARES) {
					figures.set("p" + Math.round(100 * share), rivals.get(rival), round,
							Statistics.percentile(nanos[rival], share) / 1000.0);
				}
				figures.set(ACQUIRE, rivals.get(rival), round, Tally.percentileMicros(acquiring[rival], 0.5));
			}
		}
		return figures;
	}

	private void round(List<Rival> rivals, int round, long[][] nanos, long[][] acquiring) throws InterruptedException {
		for (int from = 0, turn = round; from < this.pairs; from += SLICE, turn++) {
			for (int place = 0; place < rivals.size(); place++) {
				int rival = (turn + place) % rivals.size();
				slice(rivals.get(rival), nanos[rival], acquiring[rival], from, Math.min(from + SLICE, this.pairs));
			}
		}
	}

	/** Lets a rival acquire and release locks that are not measured. */
	public void pass(Rival rival, int count) throws InterruptedException {
		slice(rival, new long[count], new long[count], 0, count);
	}

	private void slice(Rival rival, long[] nanos, long[] acquiring, int from, int to) throws InterruptedException {
		for (int i = from; i < to; i++) {
			String key = "order-" + this.locks++ % this.keys;
			long start = System.nanoTime();
			Rival.Hold hold = rival.lock().acquire(key);
			acquiring[i] = System.nanoTime() - start;
			hold.release();
			nanos[i] = System.nanoTime() - start;
		}
	}

}
