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
package dev.distributedlock.faults;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.testsupport.ChaosWorker;
import dev.distributedlock.testsupport.JavaProcess;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import dev.distributedlock.testsupport.SectionHistory;
import dev.distributedlock.testsupport.SectionHistory.Section;
import dev.distributedlock.testsupport.TcpProxy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three processes use every kind of lock on one real Redis while stacks overflow, threads
 * are interrupted, processes and Redis are stopped, connections are delayed, held back
 * and cut. {@code -Dchaos.seconds} sets the duration, and {@code -Dchaos.seed} the order
 * of the faults.
 */
@Tag("proof")
class ChaosIntegrationTests {

	private static final int WORKERS = 3;

	private static final int HEAP = 192;

	private static final int MIN_SECTIONS = 100;

	private final RedisKeys keys = new RedisKeys();

	private final List<JavaProcess> workers = new ArrayList<>();

	@TempDir
	private Path directory;

	@Test
	@Tag("smoke")
	void nothingBreaks() throws Exception {
		long seconds = Long.getLong("chaos.seconds", 60);
		long seed = Long.getLong("chaos.seed", System.nanoTime());
		List<String> lines = run(Duration.ofSeconds(seconds), seed, /* broken= */ false);
		assertThat(violations(lines)).as("seed " + seed).isEmpty();
		assertThat(lines).filteredOn(ChaosWorker.END::equals).hasSize(WORKERS);
		assertThat(lines.stream().filter((line) -> line.matches("(STUCK|DEAD|UNEXPECTED|LATE|EARLY|LEAKED) .*")))
			.as("seed " + seed)
			.isEmpty();
		assertThat(lines.stream().filter((line) -> line.startsWith("LEFT "))).as("seed " + seed)
			.hasSize(WORKERS)
			.allMatch("LEFT held=[] waiting=[]"::equals);
	}

	@Test
	void plantedSectionsAreFound() throws Exception {
		List<String> lines = run(Duration.ofSeconds(60), 1, /* broken= */ true);
		assertThat(violations(lines)).isNotEmpty();
		assertThat(lines).anyMatch((line) -> line.startsWith("EARLY "));
	}

	private static List<String> violations(List<String> lines) {
		SectionHistory history = new SectionHistory();
		lines.stream().filter((line) -> line.startsWith("S ")).map(Section::of).forEach(history::add);
		assertThat(history.size()).as("sections").isGreaterThan(MIN_SECTIONS);
		return history.violations();
	}

	private List<String> run(Duration time, long seed, boolean broken) throws Exception {
		try (RedisServer redis = RedisServer.start(RedisVersion.REDIS_7);
				TcpProxy proxy = new TcpProxy(redis.host(), redis.port())) {
			try {
				for (int i = 0; i < WORKERS; i++) {
					String name = "w" + i;
					this.workers.add(JavaProcess.start(this.directory, name, HEAP, RedisChaosProcess.class,
							List.of(proxy.url("redis"), this.keys.prefix(), name, Boolean.toString(broken))));
				}
				for (JavaProcess worker : this.workers) {
					worker.await(ChaosWorker.READY);
				}
				Faults faults = new Faults(redis, proxy, new Random(seed));
				long until = System.nanoTime() + time.toNanos();
				long limit = until + TimeUnit.MINUTES.toNanos(1);
				// One pause of Redis can fill a short run.
				while (System.nanoTime() < until || (sections() <= MIN_SECTIONS && System.nanoTime() < limit)) {
					faults.next();
				}
				System.out.println("chaos: seed " + seed + ", faults " + faults.count);
				for (String state : List.of(ChaosWorker.IDLE, ChaosWorker.END)) {
					this.workers.forEach(JavaProcess::proceed);
					this.workers.forEach((worker) -> worker.await(state));
				}
				this.keys.assertNoneLeft(redis);
				this.keys.assertNoSubscription(redis);
			}
			finally {
				List.copyOf(this.workers).forEach(JavaProcess::close);
			}
			List<String> lines = new ArrayList<>();
			for (JavaProcess worker : this.workers) {
				lines.addAll(worker.lines());
			}
			lines.stream().filter((line) -> !line.startsWith("S ")).forEach(System.out::println);
			return lines;
		}
	}

	private long sections() {
		return this.workers.stream()
			.flatMap((worker) -> worker.lines().stream())
			.filter((line) -> line.startsWith("S "))
			.count();
	}

	/** What happens to the processes, the network and the store, one after the other. */
	private final class Faults {

		private final RedisServer redis;

		private final TcpProxy proxy;

		private final Random random;

		private int count;

		private Faults(RedisServer redis, TcpProxy proxy, Random random) {
			this.redis = redis;
			this.proxy = proxy;
			this.random = random;
		}

		private void next() throws Exception {
			this.count++;
			switch (this.random.nextInt(8)) {
				case 0, 1 -> stopWorker();
				case 2 -> stopRedis();
				case 3 -> {
					this.proxy.delay(Duration.ofMillis(this.random.nextInt(5, 125)));
					pause(300, 1000);
					this.proxy.delay(Duration.ZERO);
				}
				case 4 -> {
					this.proxy.holdReplies();
					pause(50, 1500);
					this.proxy.pass();
				}
				case 5 -> {
					this.proxy.holdRequests();
					pause(50, 1500);
					this.proxy.pass();
				}
				case 6 -> this.proxy.reset();
				default -> this.redis.send("SCRIPT", "FLUSH");
			}
			pause(100, 800);
		}

		private void stopWorker() throws Exception {
			JavaProcess worker = ChaosIntegrationTests.this.workers.get(this.random.nextInt(WORKERS));
			worker.signal("-STOP");
			pause(10, 4500);
			worker.signal("-CONT");
		}

		private void stopRedis() throws Exception {
			this.redis.pause();
			pause(20, 2500);
			this.redis.resume();
		}

		private void pause(int least, int most) throws InterruptedException {
			TimeUnit.MILLISECONDS.sleep(this.random.nextInt(least, most));
		}

	}

}
