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
package dev.distributedlock.testsupport;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.SectionHistory.Section;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three processes lock in every way against a three-node cluster, while nodes are killed
 * and paused, connections are cut or black-holed, and the processes themselves are paused
 * and restarted. The property {@code chaos.seconds} sets for how long, and
 * {@code chaos.seed} in which order. The faults never affect this JVM, which keeps a lock
 * throughout.
 */
public abstract class ClusterChaosContract {

	/** The number of nodes, and of processes that lock. */
	protected static final int SIZE = 3;

	private static final int HEAP = 256;

	private static final int MIN_SECTIONS = 100;

	private static final Duration KEPT_LEASE = Duration.ofMinutes(1);

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	/** An attempt that was lost with the old leader fails after 5 s and is retried. */
	private static final Duration MAX_AFTER_ELECTION = Duration.ofSeconds(10);

	private final List<JavaProcess> all = new ArrayList<>();

	private final List<JavaProcess> workers = new ArrayList<>();

	private final List<JavaProcess> killed = new ArrayList<>();

	@TempDir
	private Path directory;

	/**
	 * Returns the main class of the processes, which calls {@link ChaosWorker#run}.
	 * @return the class
	 */
	protected abstract Class<?> worker();

	/**
	 * Returns the arguments of a process after those of {@link ChaosWorker#run}.
	 * @param number the number of the process
	 * @return the arguments
	 */
	protected abstract List<String> arguments(int number);

	/**
	 * Opens a store for this JVM, with connections that no fault affects.
	 * @return the store
	 */
	protected abstract LockStore open();

	/**
	 * Returns the leader node.
	 * @return its number, negative if there is none
	 */
	protected abstract int leader() throws Exception;

	/**
	 * Kills a node.
	 * @param node its number
	 */
	protected abstract void kill(int node) throws Exception;

	/**
	 * Starts a killed node and waits until the cluster is complete.
	 * @param node its number
	 */
	protected abstract void restart(int node) throws Exception;

	/**
	 * Sends a signal to a node.
	 * @param node its number
	 * @param signal such as {@code -STOP}
	 */
	protected abstract void signal(int node, String signal) throws Exception;

	/**
	 * Returns the proxies between the processes and the nodes.
	 * @return the proxies, empty if there are none
	 */
	protected List<TcpProxy> proxies() {
		return List.of();
	}

	/**
	 * Returns the directory for files of this test.
	 * @return the directory
	 */
	protected final Path directory() {
		return this.directory;
	}

	/**
	 * Returns a process that locks.
	 * @param number its number
	 * @return the process
	 */
	protected final JavaProcess process(int number) {
		return this.workers.get(number);
	}

	/**
	 * Kills a process that locks.
	 * @param number its number
	 */
	protected final void killProcess(int number) {
		this.killed.add(process(number));
		process(number).close();
	}

	/**
	 * Starts a process again and waits for its first lock.
	 * @param number its number
	 */
	protected final void restartProcess(int number) {
		JavaProcess started = start(number, /* broken= */ false);
		this.workers.set(number, started);
		started.await(ChaosWorker.READY);
	}

	private JavaProcess start(int number, boolean broken) {
		String name = "w" + number + "-" + this.all.size();
		List<String> arguments = new ArrayList<>(List.of(name, Boolean.toString(broken)));
		arguments.addAll(arguments(number));
		JavaProcess started = JavaProcess.start(this.directory, name, HEAP, worker(), arguments);
		this.all.add(started);
		return started;
	}

	@AfterEach
	void end() {
		this.all.forEach(JavaProcess::close);
		this.all.forEach((process) -> process.lines()
			.stream()
			.filter((line) -> !line.startsWith("S "))
			.forEach((line) -> System.out.println(process + ": " + line)));
	}

	@Test
	@Tag("smoke")
	void nothingBreaks() throws Exception {
		long seed = Long.getLong("chaos.seed", System.nanoTime());
		run(Duration.ofSeconds(Long.getLong("chaos.seconds", 60)), seed, /* broken= */ false);
		List<String> lines = lines();
		assertThat(violations(lines)).as("seed %d", seed).isEmpty();
		assertThat(lines.stream().filter((line) -> line.matches("(STUCK|DEAD|UNEXPECTED|LATE|EARLY|LEAKED) .*")))
			.as("seed %d", seed)
			.isEmpty();
		assertThat(lines.stream().filter((line) -> line.startsWith("LEFT "))).as("seed %d", seed)
			.hasSize(this.all.size() - this.killed.size())
			.allMatch("LEFT held=[] waiting=[]"::equals);
	}

	@Test
	void brokenProcessesAreFound() throws Exception {
		run(Duration.ofSeconds(15), 1, /* broken= */ true);
		List<String> lines = lines();
		assertThat(violations(lines)).anyMatch((violation) -> violation.startsWith("at most"));
		assertThat(lines.stream().filter((line) -> line.startsWith("LATE "))).isNotEmpty();
		assertThat(lines).anyMatch((line) -> line.startsWith("EARLY "));
		assertThat(lines.stream().filter((line) -> line.startsWith("LEFT held=[") && !line.contains("held=[]")))
			.isNotEmpty();
	}

	private static List<String> violations(List<String> lines) {
		SectionHistory history = new SectionHistory();
		sections(lines).map(Section::of).forEach(history::add);
		assertThat(history.size()).as("sections").isGreaterThan(MIN_SECTIONS);
		return history.violations();
	}

	private static Stream<String> sections(List<String> lines) {
		// The last line of a killed process may be incomplete.
		return lines.stream().filter((line) -> line.matches("S( \\S+){6}"));
	}

	private List<String> lines() {
		return this.all.stream().flatMap((process) -> process.lines().stream()).toList();
	}

	private void run(Duration time, long seed, boolean broken) throws Exception {
		try (LockStore store = open();
				DefaultLockRegistry locks = DefaultLockRegistry.builder(store).instance("witness").build()) {
			IntStream.range(0, SIZE).forEach((number) -> this.workers.add(start(number, broken)));
			this.workers.forEach((worker) -> worker.await(ChaosWorker.READY));
			Queue<LockLostEvent> lost = new ConcurrentLinkedQueue<>();
			try (LockLease kept = locks.acquire(LockRequest.of("kept").leaseTime(KEPT_LEASE).waitTime(PATIENCE))) {
				kept.onLost(lost::add);
				Faults faults = new Faults(locks, new Random(seed));
				long start = System.nanoTime();
				while (!isLongEnough(Duration.ofNanos(System.nanoTime() - start), time)) {
					faults.next();
					assertThat(lost).as("seed %d", seed).isEmpty();
				}
				faults.report(seed);
				this.workers.forEach(JavaProcess::proceed);
				this.workers.forEach((worker) -> worker.await(ChaosWorker.IDLE));
				assertThat(kept.isValid()).isTrue();
			}
			if (!broken) {
				Awaitility.await("nothing is left in the store")
					.atMost(PATIENCE)
					.ignoreExceptionsInstanceOf(LockStoreException.class)
					.until(() -> Integer.valueOf(0)
						.equals(store.probe().toCompletableFuture().get(1, TimeUnit.MINUTES).get("locks")));
			}
		}
		this.workers.forEach(ClusterChaosContract::finish);
	}

	/** A busy machine gets more time for a history that is worth checking. */
	private boolean isLongEnough(Duration elapsed, Duration planned) {
		return elapsed.compareTo((sections(lines()).count() > MIN_SECTIONS) ? planned : planned.plus(PATIENCE)) >= 0;
	}

	private static void finish(JavaProcess worker) {
		worker.proceed();
		worker.await(ChaosWorker.END);
	}

	/** The faults, one after the other. */
	private final class Faults {

		private final DefaultLockRegistry locks;

		private final Random random;

		private final List<Long> elections = new ArrayList<>();

		private final List<Long> others = new ArrayList<>();

		private Faults(DefaultLockRegistry locks, Random random) {
			this.locks = locks;
			this.random = random;
		}

		private void next() throws Exception {
			int node = this.random.nextInt(SIZE);
			boolean proxies = !proxies().isEmpty();
			switch (this.random.nextInt(10)) {
				case 0, 1 -> killLeader();
				case 2 -> fault("node " + node + " is paused", () -> pauseNodes(node));
				case 3 -> fault("a minority is left", () -> pauseNodes(node, (node + 1) % SIZE));
				case 4 -> fault("process " + node + " is restarted", () -> restartGracefully(node));
				case 5, 6 -> fault("process " + node + " is paused", () -> {
					process(node).signal("-STOP");
					pause(10, 5000);
					process(node).signal("-CONT");
					return null;
				});
				case 7 -> fault("the leader is paused", () -> pauseNodes(leader()));
				case 8 -> fault(proxies ? "connections are cut" : "nothing", () -> {
					proxies().forEach(TcpProxy::cut);
					return null;
				});
				default -> fault(proxies ? "connections are silent" : "nothing", () -> {
					proxies().forEach((proxy) -> proxy.silent(true));
					pause(50, 4000);
					proxies().forEach((proxy) -> proxy.silent(false));
					return null;
				});
			}
			pause(100, 2000);
		}

		private void killLeader() throws Exception {
			int leader = leader();
			kill(leader);
			long start = System.nanoTime();
			CompletableFuture<Long> grant = this.locks.acquireAsync(LockRequest.of("witness").waitTime(PATIENCE))
				.thenApply((lease) -> {
					lease.close();
					return millisSince(start);
				})
				.toCompletableFuture();
			Awaitility.await("another leader").atMost(PATIENCE).ignoreExceptions().until(() -> {
				int next = leader();
				return next >= 0 && next != leader;
			});
			long election = millisSince(start);
			long millis = grant.get();
			this.elections.add(millis);
			say("leader " + leader + " was killed and replaced within " + election + " ms", millis);
			assertThat(Duration.ofMillis(millis - election)).isLessThan(MAX_AFTER_ELECTION);
			restart(leader);
		}

		private void fault(String name, Callable<?> fault) throws Exception {
			fault.call();
			long start = System.nanoTime();
			this.locks.acquire(LockRequest.of("witness").waitTime(PATIENCE)).close();
			long millis = millisSince(start);
			this.others.add(millis);
			say(name, millis);
		}

		private Void pauseNodes(int... nodes) throws Exception {
			for (int node : nodes) {
				signal(node, "-STOP");
			}
			pause(50, 5000);
			for (int node : nodes) {
				signal(node, "-CONT");
			}
			return null;
		}

		private Void restartGracefully(int number) {
			process(number).proceed();
			process(number).await(ChaosWorker.IDLE);
			finish(process(number));
			restartProcess(number);
			return null;
		}

		private static long millisSince(long start) {
			return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
		}

		private void pause(int least, int most) throws InterruptedException {
			TimeUnit.MILLISECONDS.sleep(this.random.nextInt(least, most));
		}

		private void say(String fault, long millis) {
			System.out.println("chaos: " + fault + "; next grant after " + millis + " ms");
		}

		private void report(long seed) {
			System.out.println("chaos: seed " + seed + ", " + (this.elections.size() + this.others.size())
					+ " faults, grants after the death of a leader: " + this.elections.stream().sorted().toList()
					+ " ms, after other faults: " + this.others.stream().sorted().toList() + " ms");
		}

	}

}
