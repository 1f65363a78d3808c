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
package dev.distributedlock.store.raft;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.store.tck.Pauses;
import dev.distributedlock.testsupport.ContendedFaults;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three instances in separate processes, which are killed, stopped, paused and started
 * again.
 */
@Tag("proof")
class RaftFaultsIntegrationTests {

	private static final Duration PATIENCE = Duration.ofMinutes(3);

	/** How long the others need to elect a leader, and to notice that it is gone. */
	private static final Duration ELECTION = Duration.ofSeconds(5);

	/** Longer than several elections on a busy machine. */
	private static final Duration KEPT = Duration.ofSeconds(30);

	/** For a busy machine. */
	private static final Duration SLACK = Duration.ofSeconds(10);

	/** What a process reports once it knows the leader. */
	private static final String LEADER = "leader=n\\d .*";

	private static final Pauses PAUSES = new Pauses();

	private final RaftPeers peers = RaftPeers.create(3);

	private final List<PeerProcess> running = new ArrayList<>();

	/** All processes that were ever started, kept for their output. */
	private final List<PeerProcess> all = new ArrayList<>();

	private void startAll() {
		for (int i = 0; i < 3; i++) {
			this.running.add(start(i));
		}
		this.running.forEach(RaftFaultsIntegrationTests::leader);
	}

	private PeerProcess start(int number) {
		PeerProcess process = PeerProcess.start(this.peers, number);
		this.all.add(process);
		return process;
	}

	@AfterEach
	void end() {
		this.all.forEach(PeerProcess::close);
	}

	@Test
	void contendedLocksSurviveAPauseAStallAndAKilledWaiter(@TempDir Path directory) throws Exception {
		// The leader is among the first three, so that pausing or killing the waiter
		// causes no election.
		RaftPeers five = RaftPeers.create(5);
		IntStream.range(0, 3).forEach((number) -> this.all.add(PeerProcess.start(five, number)));
		this.all.forEach(RaftFaultsIntegrationTests::leader);
		try (RaftLockStore store = RaftChaosProcess.open(five, 3)) {
			ContendedFaults.check(store,
					(stalled) -> this.all.forEach((peer) -> peer.signal(stalled ? "-STOP" : "-CONT")), directory,
					Contender.class, String.join(",", five.addresses()), five.folder().toString());
		}
	}

	@Test
	void killingTheLeaderLosesOnlyItsOwnLocks() {
		startAll();
		int leader = leader(this.running.get(0));
		PeerProcess killed = this.running.get(leader);
		List<PeerProcess> others = this.running.stream().filter((process) -> process != killed).toList();
		others.get(0).hold("kept", KEPT);
		killed.hold("taken", Duration.ofSeconds(3));
		await("the holders", () -> others.get(0).count("held") == 1 && killed.count("valid=true") > 0);
		this.running.forEach(PeerProcess::compete);
		awaitSections(others, 20);
		others.get(1).hold("taken", Duration.ofSeconds(3));
		killed.signal("-KILL");
		long start = System.nanoTime();
		awaitSections(others, 50);
		await("the lock of the dead holder", () -> others.get(1).count("held") == 1);
		// The election is part of it, and leases go on from the last entry before it.
		assertReplaced("dead leader", Duration.ofSeconds(3), ELECTION.plus(SLACK), start, others.get(1));
		assertThat(others.get(0).count("lost")).isZero();
		assertThat(others.get(0).count("valid=false")).isZero();
		assertExclusive();
	}

	@Test
	void pausedHolderDetectsThatItsLockIsLost() {
		startAll();
		int leader = leader(this.running.get(0));
		PeerProcess paused = this.running.get((leader + 1) % 3);
		PeerProcess next = this.running.get((leader + 2) % 3);
		paused.hold("taken", Duration.ofSeconds(2));
		await("the holder", () -> paused.count("valid=true") > 0);
		long start = System.nanoTime();
		paused.signal("-STOP");
		next.hold("taken", Duration.ofSeconds(60));
		await("the next holder", () -> next.count("held") == 1);
		// On a busy machine, the others may elect a leader at any time.
		Duration more = (leader(next) == leader) ? SLACK : ELECTION.plus(SLACK);
		assertReplaced("paused holder", Duration.ofSeconds(2), more, start, next);
		long taken = times(next, "held").get(0);
		paused.signal("-CONT");
		await("looks", () -> paused.count("valid=false") > 10);
		assertThat(times(paused, "valid=true")).allMatch((time) -> time < taken);
		assertThat(next.count("valid=false")).isZero();
	}

	@Test
	void instancesAreRestartedOneAfterTheOther() throws Exception {
		startAll();
		this.running.forEach(PeerProcess::compete);
		for (int round = 0; round < 2; round++) {
			for (int i = 0; i < 3; i++) {
				PeerProcess stopped = this.running.get(i);
				boolean led = leader(stopped) == i;
				PeerProcess holder = this.running.get((i + 1) % 3);
				long held = holder.count("held");
				holder.hold("kept-" + round + i, KEPT);
				await("the holder", () -> holder.count("held") > held);
				awaitSections(this.running, 20);
				long start = System.nanoTime();
				stopped.signal("-TERM");
				stopped.awaitEnd();
				System.out
					.println("stopped " + (led ? "the leader" : "a follower") + " in " + millisSince(start) + " ms");
				List<PeerProcess> others = this.running.stream().filter((process) -> process != stopped).toList();
				awaitSections(others, 50);
				assertThat(holder.count("lost")).isZero();
				long started = System.nanoTime();
				PeerProcess again = start(i);
				this.running.set(i, again);
				leader(again);
				again.compete();
				awaitSections(List.of(again), 5);
				System.out.println("it locks again " + millisSince(started) + " ms after its start");
			}
		}
		assertExclusive();
	}

	@Test
	void minorityGrantsNothingAndEveryCallEnds() {
		startAll();
		this.running.forEach(PeerProcess::compete);
		awaitSections(this.running, 20);
		PeerProcess left = this.running.get(0);
		this.running.get(1).signal("-KILL");
		this.running.get(2).signal("-KILL");
		// On a slow machine, calls may have failed before, and the next one may succeed.
		long before = left.count("failed");
		await("calls that fail", () -> left.count("failed") >= before + 2);
		long sections = left.count("in");
		long failures = left.count("failed");
		await("more calls that fail", () -> left.count("failed") >= failures + 2);
		assertThat(left.count("in")).isEqualTo(sections);
		List<Long> ends = times(left, "failed");
		System.out.println("calls that wait for 5 s at most fail after "
				+ TimeUnit.NANOSECONDS.toMillis(ends.get(ends.size() - 1) - ends.get(ends.size() - 2)) + " ms");
		this.running.set(1, start(1));
		awaitSections(List.of(left), 20);
		assertExclusive();
	}

	/** The leader according to a process. During an election, there is none. */
	private static int leader(PeerProcess process) {
		return Awaitility.await("a leader")
			.atMost(PATIENCE)
			.until(() -> answer(process), (line) -> line.matches(LEADER))
			.charAt("leader=n".length()) - '0';
	}

	private static String answer(PeerProcess process) {
		int before = process.said().size();
		process.probe();
		return Awaitility.await("a probe")
			.atMost(PATIENCE)
			.until(() -> process.said()
				.stream()
				.skip(before)
				.filter((line) -> line.startsWith("leader=") || line.startsWith("down"))
				.findFirst()
				.orElse(""), (line) -> !line.isEmpty());
	}

	private static void await(String what, Callable<Boolean> condition) {
		Awaitility.await(what).atMost(PATIENCE).until(condition);
	}

	private static void awaitSections(List<PeerProcess> processes, int more) {
		long before = processes.stream().mapToLong((process) -> process.count("in")).sum();
		await(more + " more sections",
				() -> processes.stream().mapToLong((process) -> process.count("in")).sum() >= before + more);
	}

	private static List<Long> times(PeerProcess process, String word) {
		return process.said()
			.stream()
			.filter((line) -> line.startsWith(word))
			.map((line) -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
			.toList();
	}

	private static void assertReplaced(String who, Duration lease, Duration more, long start, PeerProcess next) {
		Duration time = PAUSES.timeWithout(start, times(next, "held").get(0));
		System.out
			.println(who + " with a lease of " + lease.toMillis() + " ms: replaced after " + time.toMillis() + " ms");
		assertThat(time).isLessThan(lease.plus(more));
	}

	private static long millisSince(long start) {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
	}

	/** Sections in the order of their tokens follow each other in time. */
	private void assertExclusive() {
		List<long[]> moments = this.all.stream()
			.flatMap((process) -> process.said().stream())
			.filter((line) -> line.matches("(in|out) \\d+ \\d+"))
			.map((line) -> line.split(" "))
			.map((parts) -> new long[] { Long.parseLong(parts[1]), Long.parseLong(parts[2]) })
			.sorted(Comparator.<long[]>comparingLong((moment) -> moment[0]).thenComparingLong((moment) -> moment[1]))
			.toList();
		assertThat(moments).hasSizeGreaterThan(60);
		for (int i = 1; i < moments.size(); i++) {
			assertThat(moments.get(i)[1]).as("token %d after %d", moments.get(i)[0], moments.get(i - 1)[0])
				.isGreaterThan(moments.get(i - 1)[1]);
		}
		System.out.println(moments.size() / 2 + " sections of " + this.all.size() + " processes, none in another: "
				+ Stream.of("in", "out", "failed", "lost")
					.map((word) -> word + ' ' + this.all.stream().mapToLong((process) -> process.count(word)).sum())
					.toList());
	}

	/** The other process of {@link ContendedFaults}. */
	static final class Contender {

		private Contender() {
		}

		public static void main(String[] arguments) throws Exception {
			ContendedFaults.contend(
					RaftChaosProcess.open(new RaftPeers(List.of(arguments[0].split(",")), Path.of(arguments[1])), 4));
		}

	}

}
