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
package dev.distributedlock.benchmarks.scenario;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.benchmarks.harness.Figures;
import dev.distributedlock.benchmarks.harness.Report;
import dev.distributedlock.benchmarks.harness.Rival;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.benchmarks.rival.Rivals;
import dev.distributedlock.benchmarks.store.RedisMeter;
import dev.distributedlock.benchmarks.store.RedisUnderTest;

/**
 * Measures how many uncontended locks many threads acquire and release per second. Rivals
 * take turns of half a second, in a rotating order.
 */
public final class ParallelBenchmark {

	private static final String RIVALS = "ours,ours-default,RLock,RLock-small,RFairLock,RSpinLock,SI-spin,SI-pubsub,"
			+ "ShedLock,lock4j,Lettuce,PINGs,PINGs-small,PINGs-Lettuce";

	private static final int WARM_UP = 20;

	static final String RATE = "per second";

	private static final String REDIS_CPU = "Redis CPU";

	private final int rounds = Settings.number("rounds", 9);

	private final Duration slice = Settings.duration("slice", "500ms");

	private final AtomicLong locks = new AtomicLong();

	private final Report report;

	public ParallelBenchmark(Report report) {
		this.report = report;
	}

	public void run() throws InterruptedException {
		try (RedisUnderTest redis = RedisUnderTest.open();
				RedisMeter meter = new RedisMeter(redis);
				Rivals rivals = Rivals.open(redis.url(), RIVALS)) {
			this.report.circumstances(redis.describe());
			for (int threads : Settings.numbers("threads", "16,64")) {
				run(rivals, meter, threads);
			}
			this.report.circumstances("at the end");
		}
	}

	private void run(Rivals rivals, RedisMeter meter, int threads) throws InterruptedException {
		Figures figures = measure(rivals.all(), threads, WARM_UP, this.rounds, meter);
		this.report.title("Locks acquired and released per second, " + threads + " threads, distinct keys, "
				+ this.rounds + " rounds (smallest / **median** / largest over rounds)");
		this.report.header("rival", "client", "rate to RLock", "rate to two PINGs on the same client", "per second",
				"Redis CPU each to RLock", "Redis CPU each, µs");
		for (Rival rival : rivals.all()) {
			this.report.row(rival.name(), rival.client().toString(), figures.ratio(RATE, rival, rivals.find("RLock")),
					figures.ratio(RATE, rival, rivals.floor(rival)), figures.spread(RATE, rival, 0),
					figures.ratio(REDIS_CPU, rival, rivals.find("RLock")), figures.median(REDIS_CPU, rival));
		}
	}

	Figures measure(List<Rival> rivals, int threads, int warmUp, int rounds, RedisMeter meter)
			throws InterruptedException {
		ExecutorService executor = Executors.newFixedThreadPool(threads);
		try {
			Figures.Turn turn = (rival) -> turn(rival, executor, threads, meter);
			Figures.warmUp(rivals, warmUp, turn);
			return Figures.take(rivals, rounds, turn);
		}
		finally {
			executor.shutdown();
		}
	}

	private Map<String, Double> turn(Rival rival, ExecutorService executor, int threads, RedisMeter meter)
			throws InterruptedException {
		RedisMeter.Reading before = meter.read();
		long start = System.nanoTime();
		Callable<Long> work = () -> {
			long done = 0;
			while (System.nanoTime() - start < this.slice.toNanos()) {
				rival.lock().acquire("order-" + this.locks.incrementAndGet()).release();
				done++;
			}
			return done;
		};
		long done = 0;
		for (Future<Long> worker : executor.invokeAll(Collections.nCopies(threads, work))) {
			try {
				done += worker.get();
			}
			catch (ExecutionException ex) {
				throw new IllegalStateException("'" + rival + "' failed", ex.getCause());
			}
		}
		double seconds = (System.nanoTime() - start) / 1e9;
		return Map.of(RATE, done / seconds, REDIS_CPU, meter.read().since(before).cpuMicros() / done);
	}

}
