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

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.tck.Pauses;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A process that holds a lock and repeatedly writes to a resource that checks fencing
 * tokens, which is in this JVM. It can be killed, or paused until another instance has
 * the lock.
 */
public final class PausedHolder implements AutoCloseable {

	private static final Duration LEASE = Duration.ofSeconds(60);

	private static final Duration PAUSE = Duration.ofMillis(50);

	/** How many writes must be rejected after a pause. */
	private static final int REFUSED = 20;

	/** The holder must be notified of the loss within this many writes. */
	private static final int MOST = 400;

	/** How much later than its lease it may be replaced on a busy machine. */
	private static final Duration SLACK = Duration.ofSeconds(10);

	private static final Pauses PAUSES = new Pauses();

	private final Process process;

	private final BufferedReader lines;

	private long since = System.nanoTime();

	/** The largest token that has written to the resource. */
	private long fence;

	private PausedHolder(Process process) {
		this.process = process;
		this.lines = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
	}

	/**
	 * Returns the lock that the process holds.
	 * @return the lock
	 */
	public static LockRequest request() {
		return request(LEASE);
	}

	/**
	 * Returns the lock that the process holds, for stores whose leases expire by
	 * themselves.
	 * @param lease how long an unresponsive holder keeps it
	 * @return the lock
	 */
	public static LockRequest request(Duration lease) {
		return LockRequest.of("paused", 1).waitTime(Duration.ofSeconds(60)).leaseTime(lease);
	}

	/**
	 * Starts a process that holds the lock.
	 * @param main its main class, which calls {@link #hold}
	 * @param arguments its arguments
	 * @return the process, which already holds the lock
	 */
	public static PausedHolder start(Class<?> main, String... arguments) throws IOException {
		List<String> command = new ArrayList<>(List.of(ProcessHandle.current().info().command().orElse("java"),
				"-Xmx200m", "-cp", System.getProperty("java.class.path"), main.getName()));
		command.addAll(List.of(arguments));
		PausedHolder holder = new PausedHolder(
				new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start());
		Write first = holder.next();
		assertThat(first.valid()).as("valid before the fault").isTrue();
		assertThat(holder.accepts(first.token())).isTrue();
		return holder;
	}

	/**
	 * Holds the lock and never returns; runs in the separate process.
	 * @param store the store
	 * @param request the lock
	 */
	public static void hold(LockStore store, LockRequest request) throws InterruptedException {
		DefaultLockRegistry registry = DefaultLockRegistry.builder(store).instance("holder").build();
		// The first command of a client may use up much of its lease.
		registry.acquire(LockRequest.of("first").waitTime(LEASE).leaseTime(LEASE)).close();
		LockLease lease = registry.acquire(request);
		AtomicBoolean notified = new AtomicBoolean();
		lease.onLost((event) -> notified.set(true));
		while (true) {
			// Read before the check, because the process may be paused right after it.
			long now = System.nanoTime();
			System.out.println(new Write(now, lease.token(), lease.isValid(), notified.get()).line());
			System.out.flush();
			Thread.sleep(PAUSE.toMillis());
		}
	}

	/**
	 * Pauses the process until another instance has its lock. The process must then find
	 * its lease invalid on the first check, be notified of the loss, and have its writes
	 * rejected.
	 * @param others the other instance
	 * @return how long the other instance waited, excluding pauses of this JVM
	 */
	public Duration pauseUntilReplaced(DefaultLockRegistry others) throws IOException, InterruptedException {
		long start = System.nanoTime();
		signal("-STOP");
		try (LockLease next = others.acquire(request())) {
			Duration waited = PAUSES.timeWithout(start, System.nanoTime());
			assertThat(accepts(next.token())).as("the token of the next holder is accepted").isTrue();
			this.since = System.nanoTime();
			signal("-CONT");
			boolean notified = false;
			for (int look = 1; look <= REFUSED || !notified; look++) {
				Write late = next();
				assertThat(late.valid()).as("valid at look %d after the pause", look).isFalse();
				assertThat(accepts(late.token())).as("write %d after the pause is accepted", look).isFalse();
				notified = late.notified();
				assertThat(look).as("looks without notification of the loss").isLessThan(MOST);
			}
			assertThat(next.isValid()).isTrue();
			return waited;
		}
	}

	/**
	 * Kills the process and waits until another instance has its lock.
	 * @param others the other instance
	 * @return how long the other instance waited, excluding pauses of this JVM
	 */
	public Duration killAndReplace(DefaultLockRegistry others) throws IOException, InterruptedException {
		long start = System.nanoTime();
		signal("-KILL");
		try (LockLease next = others.acquire(request())) {
			Duration waited = PAUSES.timeWithout(start, System.nanoTime());
			assertThat(accepts(next.token())).as("the token of the next holder is accepted").isTrue();
			return waited;
		}
	}

	/**
	 * Pauses or kills the process, and asserts that another instance has its lock soon
	 * after the lease has ended.
	 * @param signal {@code -STOP} or {@code -KILL}
	 * @param lease the lease of the process
	 * @param others the other instance
	 */
	public void assertReplaced(String signal, Duration lease, DefaultLockRegistry others)
			throws IOException, InterruptedException {
		Duration waited = signal.equals("-STOP") ? pauseUntilReplaced(others) : killAndReplace(others);
		System.out.println("kill " + signal + ": a holder with a lease of " + lease.toMillis()
				+ " ms was replaced after " + waited.toMillis() + " ms");
		assertThat(waited).isLessThan(lease.plus(SLACK));
	}

	private void signal(String signal) {
		Platform.signal(signal, this.process.pid());
	}

	/** The resource: rejects a token that is smaller than an earlier one. */
	private boolean accepts(long token) {
		if (token < this.fence) {
			return false;
		}
		this.fence = token;
		return true;
	}

	/**
	 * Returns the next write that began after {@link #since}, as the process may have
	 * been paused within one. All processes of a machine have one monotonic clock.
	 */
	private Write next() throws IOException {
		for (String line = this.lines.readLine(); line != null; line = this.lines.readLine()) {
			if (line.startsWith(Write.START) && Write.of(line).at() - this.since > 0) {
				return Write.of(line);
			}
		}
		throw new IllegalStateException("The holder has ended: " + this.process.isAlive());
	}

	@Override
	public void close() {
		this.process.destroyForcibly();
	}

	/**
	 * A write of the process, and its view of its lease.
	 *
	 * @param at when the process began to check its lease
	 * @param token the fencing token
	 * @param valid whether it considers its lease valid
	 * @param notified whether it was notified of the loss
	 */
	private record Write(long at, long token, boolean valid, boolean notified) {

		private static final String START = "write ";

		private String line() {
			return START + this.at + ' ' + this.token + ' ' + this.valid + ' ' + this.notified;
		}

		private static Write of(String line) {
			String[] parts = line.split(" ");
			return new Write(Long.parseLong(parts[1]), Long.parseLong(parts[2]), Boolean.parseBoolean(parts[3]),
					Boolean.parseBoolean(parts[4]));
		}

	}

}
