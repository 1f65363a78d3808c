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

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import com.sun.management.OperatingSystemMXBean;
import dev.distributedlock.benchmarks.harness.Figures;
import dev.distributedlock.benchmarks.harness.Report;
import dev.distributedlock.benchmarks.harness.Rival;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.benchmarks.rival.Rivals;
import dev.distributedlock.benchmarks.store.CommandMonitor;
import dev.distributedlock.benchmarks.store.RedisMeter;
import dev.distributedlock.benchmarks.store.RedisUnderTest;

/**
 * Measures the cost of holding many locks. Rivals take turns, in a rotating order. In
 * each turn, processor time is measured in a first window and commands are counted in a
 * second one.
 */
public final class RenewalBenchmark {

	/** The rivals; 'none' shows the cost of idle clients. */
	private static final String RIVALS = "ours,ours-default,RLock,none";

	/** A thread scans its locks whenever it acquires another one. */
	private static final int LOCKS_OF_A_HOLDER = 100;

	private static final String SENT = "sent";

	private static final String EXECUTED = "executed";

	private static final String REDIS_CPU = "Redis CPU";

	private static final String JVM_CPU = "JVM CPU";

	private static final String LOST = "lost";

	private static final String HEAP = "heap";

	private static final String RELEASING = "releasing";

	private final int rounds = Settings.number("rounds", 3);

	private final int locks = Settings.number("locks", 10_000);

	private final Duration window = Settings.duration("window", "30s");

	private final Report report;

	private int keys;

	public RenewalBenchmark(Report report) {
		this.report = report;
	}

	public void run() throws InterruptedException {
		try (RedisUnderTest redis = RedisUnderTest.open();
				RedisMeter meter = new RedisMeter(redis);
				Rivals rivals = Rivals.open(redis.url(), RIVALS)) {
			this.report.circumstances(redis.describe());
			Figures.warmUp(rivals.all(), 1, (rival) -> turn(rival, redis, meter));
			Figures figures = Figures.take(rivals.all(), this.rounds, (rival) -> turn(rival, redis, meter));
			this.report.title(this.locks + " locks held and renewed, " + this.rounds + " rounds, windows of "
					+ this.window.toSeconds() + " s (smallest / **median** / largest over rounds)");
			this.report.header("rival", "client", "commands sent per second", "executed per second",
					"Redis CPU to RLock", "Redis CPU ms/s", "JVM CPU to RLock", "JVM CPU ms/s", "bytes of heap each",
					"released one after another in, s", "lost");
			for (Rival rival : rivals.all()) {
				this.report.row(rival.name(), rival.client().toString(), figures.spread(SENT, rival, 1),
						figures.median(EXECUTED, rival), figures.ratio(REDIS_CPU, rival, rivals.find("RLock")),
						figures.median(REDIS_CPU, rival), figures.ratio(JVM_CPU, rival, rivals.find("RLock")),
						figures.median(JVM_CPU, rival), figures.median(HEAP, rival), figures.median(RELEASING, rival),
						Report.number(figures.sum(LOST, rival)));
			}
			this.report.circumstances("at the end");
		}
	}

	private Map<String, Double> turn(Rival rival, RedisUnderTest redis, RedisMeter meter) throws InterruptedException {
		// Holders live until the end of the turn, because a lock is renewed for its
		// thread.
		List<Holder> holders = IntStream.range(0, this.locks / LOCKS_OF_A_HOLDER)
			.mapToObj((i) -> new Holder())
			.toList();
		try {
			long heapBefore = usedHeap();
			int from = this.keys;
			this.keys += this.locks;
			for (int i = 0; i < holders.size(); i++) {
				Holder holder = holders.get(i);
				int first = from + i * LOCKS_OF_A_HOLDER;
				get(holder.submit(() -> acquire(rival, holder, first)));
			}
			double heap = (double) (usedHeap() - heapBefore) / this.locks;
			double seconds = this.window.toNanos() / 1e9;
			RedisMeter.Reading before = meter.read();
			double jvmBefore = jvmCpuMicros();
			TimeUnit.NANOSECONDS.sleep(this.window.toNanos());
			double jvmCpu = jvmCpuMicros() - jvmBefore;
			double redisCpu = meter.read().since(before).cpuMicros();
			CommandMonitor.Count commands = count(redis);
			long lost = 0;
			long start = System.nanoTime();
			for (Holder holder : holders) {
				lost += get(holder.submit(holder::releaseAll));
			}
			return Map.of(SENT, commands.sentPer(seconds), EXECUTED, commands.executedPer(seconds), REDIS_CPU,
					redisCpu / 1000 / seconds, JVM_CPU, jvmCpu / 1000 / seconds, LOST, (double) lost, HEAP, heap,
					RELEASING, (System.nanoTime() - start) / 1e9);
		}
		finally {
			holders.forEach(Holder::end);
		}
	}

	private int acquire(Rival rival, Holder holder, int first) throws InterruptedException {
		for (int i = 0; i < LOCKS_OF_A_HOLDER; i++) {
			holder.holds.add(rival.lock().acquire("held-" + (first + i)));
		}
		return holder.holds.size();
	}

	private CommandMonitor.Count count(RedisUnderTest redis) throws InterruptedException {
		try (CommandMonitor monitor = new CommandMonitor(redis)) {
			TimeUnit.NANOSECONDS.sleep(this.window.toNanos());
			return monitor.stop();
		}
	}

	private static long usedHeap() {
		MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
		memory.gc();
		return memory.getHeapMemoryUsage().getUsed();
	}

	private static double jvmCpuMicros() {
		return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime() / 1000.0;
	}

	private static <T> T get(Future<T> future) throws InterruptedException {
		try {
			return future.get();
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("Locks cannot be acquired", ex.getCause());
		}
	}

	/** A thread and its locks. */
	private static final class Holder {

		private final ExecutorService thread = Executors.newSingleThreadExecutor();

		private final List<Rival.Hold> holds = new ArrayList<>();

		<T> Future<T> submit(Callable<T> work) {
			return this.thread.submit(work);
		}

		/** Releases all locks, and returns how many had been lost. */
		long releaseAll() {
			long lost = 0;
			for (Rival.Hold hold : this.holds) {
				try {
					hold.release();
				}
				catch (RuntimeException ex) {
					lost++;
				}
			}
			return lost;
		}

		void end() {
			this.thread.shutdown();
		}

	}

}
