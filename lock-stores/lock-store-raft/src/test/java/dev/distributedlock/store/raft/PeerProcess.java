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

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.testsupport.Platform;

/**
 * An instance in a separate process, which reports what it does with its locks. It ends
 * with the JVM that started it.
 */
final class PeerProcess implements AutoCloseable {

	private static final String CONTENDED = "contended";

	private final Process process;

	private final PrintStream commands;

	private final List<String> said = new CopyOnWriteArrayList<>();

	private PeerProcess(Process process) {
		this.process = process;
		this.commands = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
		Thread listener = new Thread(this::listen, "peer-process");
		listener.setDaemon(true);
		listener.start();
	}

	static PeerProcess start(RaftPeers peers, int number) {
		try {
			return new PeerProcess(new ProcessBuilder(ProcessHandle.current().info().command().orElse("java"),
					"-Xmx200m", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
					PeerProcess.class.getName(), Integer.toString(number), String.join(",", peers.addresses()),
					peers.folder().toString())
				.redirectError(ProcessBuilder.Redirect.appendTo(peers.folder().resolve("n" + number + ".log").toFile()))
				.start());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void listen() {
		try (BufferedReader lines = this.process.inputReader(StandardCharsets.UTF_8)) {
			lines.lines().forEach(this.said::add);
		}
		catch (IOException | UncheckedIOException ex) {
			// It was killed.
		}
	}

	/**
	 * What it has reported, in order: a word, and numbers of which the last is a time.
	 */
	List<String> said() {
		return this.said;
	}

	long count(String word) {
		return this.said.stream().filter((line) -> line.startsWith(word)).count();
	}

	/** Competes for one lock from now on, with all others that do. */
	void compete() {
		this.commands.println("compete");
	}

	/** Acquires a lock and keeps it. */
	void hold(String name, Duration lease) {
		this.commands.println("hold " + name + ' ' + lease.toMillis());
	}

	/** Reports which peer is the leader. */
	void probe() {
		this.commands.println("probe");
	}

	void signal(String signal) {
		Platform.signal(signal, this.process.pid());
	}

	/** Waits for its end after a signal. */
	void awaitEnd() throws InterruptedException {
		if (!this.process.waitFor(60, TimeUnit.SECONDS)) {
			throw new AssertionError("The process does not end");
		}
	}

	@Override
	public void close() {
		this.process.destroyForcibly();
	}

	/** The process. */
	public static void main(String[] args) throws IOException {
		RaftPeers peers = new RaftPeers(List.of(args[1].split(",")), Path.of(args[2]));
		RaftLockStore store = new RaftLockStore(
				peers.options(Integer.parseInt(args[0])).responseTimeout(Duration.ofSeconds(5)).build());
		DefaultLockRegistry registry = DefaultLockRegistry.builder(store).instance("n" + args[0]).build();
		Runtime.getRuntime().addShutdownHook(new Thread(() -> {
			registry.close();
			store.close();
		}));
		BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = commands.readLine(); line != null; line = commands.readLine()) {
			String[] command = line.split(" ");
			switch (command[0]) {
				case "compete" -> compete(registry);
				case "hold" -> hold(registry, command[1], Duration.ofMillis(Long.parseLong(command[2])));
				default -> store.probe()
					.whenComplete(
							(details, failure) -> say((failure != null) ? "down" : "leader=" + details.get("leader")));
			}
		}
		Runtime.getRuntime().halt(1);
	}

	private static void compete(DefaultLockRegistry registry) {
		Thread thread = new Thread(() -> {
			try {
				while (true) {
					section(registry);
				}
			}
			catch (LockShutdownException ex) {
				say("stopped");
			}
		});
		thread.setDaemon(true);
		thread.start();
	}

	private static void section(DefaultLockRegistry registry) {
		try (LockLease lease = registry
			.acquire(LockRequest.of(CONTENDED, 1).waitTime(Duration.ofSeconds(5)).leaseTime(Duration.ofSeconds(4)))) {
			note("in", lease);
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
			note("out", lease);
		}
		catch (LockShutdownException ex) {
			throw ex;
		}
		catch (DistributedLockException ex) {
			say("failed " + ex.getClass().getSimpleName());
		}
	}

	/**
	 * Reports a moment at which the lease was certainly valid, however slow this process
	 * is.
	 */
	private static void note(String word, LockLease lease) {
		long now = System.nanoTime();
		if (lease.isValid()) {
			System.out.println(word + ' ' + lease.token() + ' ' + now);
		}
	}

	private static void hold(DefaultLockRegistry registry, String name, Duration lease) {
		Thread thread = new Thread(() -> {
			LockLease held = registry.acquire(request(name, lease));
			say("held " + held.token());
			held.onLost((event) -> say("lost " + held.token()));
			while (true) {
				// Taken before the check, because the process may be paused right after
				// it.
				long now = System.nanoTime();
				System.out.println("valid=" + held.isValid() + ' ' + now);
				LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
			}
		});
		thread.setDaemon(true);
		thread.start();
	}

	private static LockRequest request(String name, Duration lease) {
		return LockRequest.of(name, 1).waitTime(Duration.ofSeconds(60)).leaseTime(lease);
	}

	/** All processes of a machine have one monotonic clock. */
	private static void say(String what) {
		System.out.println(what + ' ' + System.nanoTime());
	}

}
