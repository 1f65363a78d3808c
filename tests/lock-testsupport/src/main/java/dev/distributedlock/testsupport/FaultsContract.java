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

import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests how locks behave under server, network and holder faults. The property
 * {@code faults.seconds} sets how long connections are killed, and {@code faults.locks}
 * how many locks are held during a stall.
 * <p>
 * A subclass starts the servers before each test, and has a constructor without
 * parameters that does not, because {@link #open} also runs in the process of a holder.
 */
@Tag("proof")
public abstract class FaultsContract {

	/** An unresponsive holder keeps its lock for this time. */
	private static final Duration LEASE = Duration.ofSeconds(5);

	private static final Duration INTERVAL = Duration.ofMillis(300);

	private static final Duration OUTAGE = Duration.ofSeconds(3);

	/** Longer than a command timeout and a renewal period of most record stores. */
	private static final Duration STALL = Duration.ofMillis(3_500);

	private static final Duration PATIENCE = Duration.ofSeconds(60);

	private static final int KILLS = 3;

	private final LockKey key = LockKey.of("faults");

	private final Deque<AutoCloseable> opened = new ArrayDeque<>();

	private final List<TcpProxy> proxies = new ArrayList<>();

	/**
	 * Returns where the servers listen on the loopback interface.
	 * @return the port of each node
	 */
	protected abstract List<Integer> ports();

	/**
	 * Opens a store through a client of its own.
	 * @param ports the ports of the servers, or of proxies
	 * @return the store
	 */
	protected abstract LockStore open(List<Integer> ports) throws Exception;

	/**
	 * Returns the store's entries for locks that are held or waited for.
	 * @return the entries, bypassing all proxies
	 */
	protected abstract Collection<String> entries();

	/**
	 * Returns the leader node.
	 * @return its number
	 */
	protected int leader() {
		return 0;
	}

	/**
	 * Kills a node.
	 * @param node its number
	 */
	protected abstract void kill(int node);

	/**
	 * Starts a killed node on its data, and waits until it can replace another one.
	 * @param node its number
	 */
	protected abstract void restart(int node);

	/**
	 * Sends a signal to a node.
	 * @param node its number
	 * @param signal such as {@code -STOP}
	 */
	protected abstract void signal(int node, String signal);

	/**
	 * Returns how many locks the store can hold on a small machine.
	 * @return the number
	 */
	protected int manyLocks() {
		return Integer.getInteger("faults.locks", 1_000);
	}

	/** Ends all connections between the stores and the servers. */
	protected void killConnections() throws Exception {
		this.proxies.forEach(TcpProxy::cut);
	}

	/**
	 * Holds back the responses to writes, or lets them through again. A store that reads
	 * first must get that response, or it writes nothing.
	 * @param silent whether responses are held back
	 */
	protected void silent(boolean silent) {
		this.proxies.forEach((proxy) -> proxy.silent(silent));
	}

	/**
	 * Closes something after the test, before everything that was opened earlier.
	 * @param <T> its type
	 * @param resource what to close
	 * @return the same
	 */
	protected final <T extends AutoCloseable> T closing(T resource) {
		this.opened.push(resource);
		return resource;
	}

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable resource : this.opened) {
			resource.close();
		}
	}

	private LockStore openBehindProxies() throws Exception {
		if (this.proxies.isEmpty()) {
			ports().forEach((port) -> this.proxies.add(closing(new TcpProxy(port))));
		}
		return closing(open(this.proxies.stream().map(TcpProxy::port).toList()));
	}

	@Test
	void contendedLocksSurviveAPauseAStallAndAKilledWaiter(@TempDir Path directory) throws Exception {
		ContendedFaults.check(openBehindProxies(), this::stall, directory, Contender.class, processArguments());
	}

	@Test
	void killedConnectionsLetNobodyInTwice() throws Exception {
		long kills = Duration.ofSeconds(Long.getLong("faults.seconds", 15)).dividedBy(INTERVAL);
		run("connections killed", () -> {
			for (long i = 0; i < kills; i++) {
				pause(INTERVAL);
				killConnections();
			}
			// On a slow machine, there may be few sections until now.
			pause(OUTAGE);
			return null;
		});
	}

	@Test
	void killedServersLetNobodyInTwice() throws Exception {
		run("servers killed", () -> {
			Collection<Integer> others = new TreeSet<>(nodes());
			for (int i = 0; i < KILLS || !others.isEmpty(); i++) {
				pause(OUTAGE);
				int node = (i < KILLS) ? leader() : others.iterator().next();
				others.remove(node);
				kill(node);
				pause(OUTAGE);
				restart(node);
			}
			return null;
		});
	}

	@Test
	void serversThatStandStillLetNobodyInTwice() throws Exception {
		run("servers paused", () -> {
			for (List<Integer> nodes : Stream.of(List.of(leader()), nodes()).distinct().toList()) {
				pause(OUTAGE);
				nodes.forEach((node) -> signal(node, "-STOP"));
				pause(OUTAGE);
				nodes.forEach((node) -> signal(node, "-CONT"));
			}
			pause(OUTAGE);
			return null;
		});
	}

	/** With this many threads and keys, a store that has batches uses them. */
	@Test
	void lostRepliesAndAKilledLeaderAdmitNoSecondHolderOfManyKeys() throws Exception {
		check("many keys",
				ContendedRun.of(openBehindProxies(), openBehindProxies(), manyLocks() / 4, manyLocks() / 10, () -> {
					pause(OUTAGE);
					silent(true);
					pause(INTERVAL);
					this.proxies.forEach(TcpProxy::cut);
					silent(false);
					pause(OUTAGE);
					int leader = leader();
					kill(leader);
					pause(OUTAGE);
					restart(leader);
					pause(OUTAGE);
					return null;
				}));
	}

	@Test
	void heldLocksSurviveAShortStall() throws Exception {
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(openBehindProxies()).build()) {
			// The first command of a client may use up much of its lease.
			registry.acquire(LockRequest.of("first").waitTime(PATIENCE).leaseTime(PATIENCE)).close();
			List<CompletionStage<LockLease>> calls = IntStream.range(0, manyLocks())
				.mapToObj((i) -> registry.acquireAsync(LockRequest.of("held", i).waitTime(PATIENCE)))
				.toList();
			List<LockLease> leases = calls.stream().map(FaultsContract::await).toList();
			Duration lease = leases.stream().map(LockLease::remaining).max(Duration::compareTo).orElseThrow();
			// The worst time for a stall is just before renewals are due.
			Awaitility.await("a renewal is due")
				.atMost(PATIENCE)
				.until(() -> leases.get(0).remaining().compareTo(lease.multipliedBy(3).dividedBy(4)) < 0);
			assertThat(lost(leases)).as("locks lost before the stall (is the machine overloaded?)").isZero();

			stall(true);
			pause(STALL);
			stall(false);
			long start = System.nanoTime();
			registry.acquire(LockRequest.of("next").waitTime(PATIENCE)).close();
			System.out.println(getClass().getSimpleName() + ", stall: next lock after "
					+ Duration.ofNanos(System.nanoTime() - start));

			Awaitility.await("each lock is renewed or lost").atMost(PATIENCE).until(() -> {
				Duration unrenewed = lease.minus(STALL).minusNanos(System.nanoTime() - start);
				return leases.stream().allMatch((held) -> !held.isValid() || held.remaining().compareTo(unrenewed) > 0);
			});
			assertThat(lost(leases)).as("lost locks").isZero();
			leases.stream().map(LockLease::closeAsync).toList().forEach(FaultsContract::await);
		}
	}

	private static long lost(List<LockLease> leases) {
		return leases.stream().filter((held) -> !held.isValid()).count();
	}

	/**
	 * A paused cluster would also hold an election, so its requests are delayed instead.
	 */
	private void stall(boolean stalled) {
		if (ports().size() == 1) {
			signal(0, stalled ? "-STOP" : "-CONT");
		}
		else {
			this.proxies.forEach((proxy) -> proxy.stall(stalled));
		}
	}

	private List<Integer> nodes() {
		return IntStream.range(0, ports().size()).boxed().toList();
	}

	private static void pause(Duration duration) throws InterruptedException {
		TimeUnit.NANOSECONDS.sleep(duration.toNanos());
	}

	private void run(String name, Callable<?> faults) throws Exception {
		check(name, ContendedRun.of(openBehindProxies(), openBehindProxies(), faults));
	}

	private void check(String name, ContendedRun seen) {
		System.out.println(getClass().getSimpleName() + ", " + name + ": " + seen);
		assertThat(seen.overlaps()).as("overlaps in %s", seen).isZero();
		assertThat(seen.falls()).as("tokens that fell in %s", seen).isZero();
		assertThat(seen.sections()).as("sections in %s", seen).isGreaterThan(20);
		assertThat(seen.kept()).as("a lock was kept throughout in %s", seen).isTrue();
		awaitEntries(0);
	}

	private void awaitEntries(int count) {
		Awaitility.await(count + " entries")
			.atMost(PATIENCE)
			.ignoreExceptions()
			.untilAsserted(() -> assertThat(entries()).hasSize(count));
	}

	@Test
	@Tag("smoke")
	void attemptWhoseAnswerWasLostIsRepeatedAndHasOneEntry() throws Exception {
		LockStore store = openBehindProxies();
		long before = loseTheAnswer(store);
		Acquired acquired = retry(() -> (Acquired) await(store.acquire(command("owner"))));
		assertThat(acquired.token()).isGreaterThan(before);
		assertThat(entries()).hasSize(1);
		Optional<LockHolder> told = retry(() -> await(store.holder(this.key)));
		assertThat(told).hasValueSatisfying((holder) -> assertThat(holder.token()).isEqualTo(acquired.token()));
		KeptLock.release(store, this.key, "owner", acquired.token());
		awaitEntries(0);
	}

	@Test
	void releaseOfAnAttemptWhoseAnswerWasLostLeavesNothing() throws Exception {
		LockStore store = openBehindProxies();
		long before = loseTheAnswer(store);
		// The response to a release can be lost as well, and the next one finds nothing.
		retry(() -> await(store.release(this.key, "owner")));
		awaitEntries(0);
		Acquired next = retry(() -> (Acquired) await(store.acquire(command("next"))));
		assertThat(next.token()).isGreaterThan(before);
		KeptLock.release(store, this.key, "next", next.token());
	}

	/**
	 * Acquires the lock without getting a response, and returns the token of an earlier
	 * grant.
	 */
	private long loseTheAnswer(LockStore store) {
		// A client's first command may time out.
		Acquired before = retry(() -> (Acquired) await(store.acquire(command("before"))));
		KeptLock.release(store, this.key, "before", before.token());
		awaitEntries(0);
		silent(true);
		CompletionStage<AcquireResult> answer = store.acquire(command("owner"));
		awaitEntries(1);
		this.proxies.forEach(TcpProxy::cut);
		assertThatThrownBy(() -> await(answer)).isInstanceOf(LockStoreException.class);
		silent(false);
		return before.token();
	}

	private AcquireCommand command(String owner) {
		return new AcquireCommand(this.key, owner, "instance", PATIENCE, /* waiting= */ true);
	}

	private static <T> T retry(Supplier<T> command) {
		return Awaitility.await("an answer")
			.atMost(PATIENCE)
			.ignoreExceptionsInstanceOf(LockStoreException.class)
			.until(command::get, (answer) -> true);
	}

	private static <T> T await(CompletionStage<T> stage) {
		try {
			return stage.toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
		}
		catch (ExecutionException ex) {
			throw (RuntimeException) ex.getCause();
		}
		catch (InterruptedException | TimeoutException ex) {
			throw new AssertionError(ex);
		}
	}

	@Test
	void killedHolderIsReplacedSoonAfterItsLeaseHasEnded() throws Exception {
		replace("killed", PausedHolder::killAndReplace);
	}

	@Test
	void pausedHolderKnowsThatItWasReplacedAndItsWritesAreRefused() throws Exception {
		replace("paused", PausedHolder::pauseUntilReplaced);
	}

	private String[] processArguments() {
		return Stream.concat(Stream.of(getClass().getName()), ports().stream().map(String::valueOf))
			.toArray(String[]::new);
	}

	private void replace(String name, Fault fault) throws Exception {
		try (PausedHolder holder = PausedHolder.start(FaultsContract.class, processArguments());
				DefaultLockRegistry others = DefaultLockRegistry.builder(closing(open(ports()))).build()) {
			Duration waited = fault.happens(holder, others);
			System.out.println(getClass().getSimpleName() + ", holder " + name + ": replaced after " + waited);
			// On a quiet machine, within a second.
			assertThat(waited).isLessThan(LEASE.plusSeconds(10));
		}
		awaitEntries(0);
	}

	/**
	 * Holds a lock in a process of its own.
	 * @param arguments the class of the test, and the ports of the servers
	 */
	public static void main(String[] arguments) throws Exception {
		PausedHolder.hold(openInProcess(arguments), PausedHolder.request(LEASE));
	}

	private static LockStore openInProcess(String[] arguments) throws Exception {
		Constructor<?> test = Class.forName(arguments[0]).getDeclaredConstructor();
		test.setAccessible(true);
		List<Integer> ports = Stream.of(arguments).skip(1).map(Integer::valueOf).toList();
		return ((FaultsContract) test.newInstance()).open(ports);
	}

	/** A fault that affects a holder. */
	private interface Fault {

		Duration happens(PausedHolder holder, DefaultLockRegistry others) throws Exception;

	}

	/** The other process of {@link ContendedFaults}. */
	static final class Contender {

		private Contender() {
		}

		public static void main(String[] arguments) throws Exception {
			ContendedFaults.contend(openInProcess(arguments));
		}

	}

}
