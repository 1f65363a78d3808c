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
package dev.distributedlock.sample.embedded;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server that is shared by all instances with the same directory and port, and runs as
 * long as one of them does.
 * <p>
 * If the server were a child of the first instance, {@code kill -9} of that instance
 * would destroy the locks of all other instances, or leave a server running that nothing
 * stops. So it runs under a {@linkplain ServerGuard guard} that reads a named pipe. Every
 * instance holds the pipe open for writing and writes nothing. When the last instance has
 * ended, for whatever reason, the operating system signals end-of-file to the guard,
 * which stops the server.
 * <p>
 * The server itself can be killed, too. Each instance checks every second, and the first
 * one that finds no server starts another one on the same port. Without persistence, the
 * locks are then lost. The fencing tokens keep increasing because they are based on the
 * clock. A server that is only paused or slow is not replaced, because it still has the
 * port.
 */
final class EmbeddedServer implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(EmbeddedServer.class);

	private static final Duration PAUSE = Duration.ofMillis(20);

	private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

	/** A file lock excludes only other processes; this lock excludes threads. */
	private static final ReentrantLock starting = new ReentrantLock();

	private final ServerProgram program;

	private final ServerGuard guard;

	private final Path startLock;

	private final RandomAccessFile membership;

	private final CountDownLatch left = new CountDownLatch(1);

	private EmbeddedServer(ServerProgram program, Path directory) throws IOException {
		this.program = program;
		this.guard = new ServerGuard(program, directory);
		this.startLock = directory.resolve(program.port() + ".lock");
		// Opened before the check for a running server, so that the server cannot be
		// stopped after the check. Uses "rw", because opening for writing only would wait
		// for the guard.
		this.membership = new RandomAccessFile(this.guard.createPipe().toFile(), "rw");
	}

	/**
	 * Ensures that a server runs until the returned object is closed.
	 * @param program the server
	 * @param directory the directory of its files
	 * @return a membership
	 */
	static EmbeddedServer join(ServerProgram program, Path directory) {
		try {
			EmbeddedServer server = new EmbeddedServer(program, directory);
			try {
				server.startUnlessRunning();
			}
			catch (IOException | RuntimeException ex) {
				server.close();
				throw ex;
			}
			Thread watch = new Thread(server::watch, "embedded-server-watch");
			watch.setDaemon(true);
			watch.start();
			return server;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(
					"No response from " + program + " on this machine, and none could be started in " + directory, ex);
		}
	}

	private void watch() {
		try {
			while (!this.left.await(1, TimeUnit.SECONDS)) {
				check();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void check() {
		try {
			if (!this.program.responds() && this.guard.server().isEmpty()) {
				startUnlessRunning();
			}
		}
		catch (IOException | RuntimeException ex) {
			logger.warn("{} is not responding and could not be started; retrying in a second", this.program, ex);
		}
	}

	private void startUnlessRunning() throws IOException {
		starting.lock();
		try (FileChannel file = openStartLock(); FileLock exclusive = file.lock()) {
			if (exclusive.isValid()) {
				ensureResponding();
			}
		}
		finally {
			starting.unlock();
		}
	}

	/** Requires the start lock. */
	private void ensureResponding() throws IOException {
		if (this.program.responds() || this.left.getCount() == 0) {
			return;
		}
		// A second server would overwrite the process id of the first one, and then exit.
		boolean absent = this.guard.server().isEmpty();
		if (absent) {
			this.guard.start();
		}
		awaitResponse();
		if (absent) {
			logger.info("Started {} on this machine", this.program);
		}
	}

	/**
	 * Stops the server for a while, and starts it again. No instance restarts it in the
	 * meantime, because that requires the lock that this method holds.
	 * @param time how long the server stays down
	 * @throws IOException if it cannot be stopped or started
	 * @throws InterruptedException if the current thread is interrupted
	 */
	void stopFor(Duration time) throws IOException, InterruptedException {
		starting.lock();
		try (FileChannel file = openStartLock(); FileLock exclusive = file.lock()) {
			if (exclusive.isValid()) {
				this.guard.stop();
				logger.info("Stopped {} for {} s", this.program, time.toSeconds());
				this.left.await(time.toNanos(), TimeUnit.NANOSECONDS);
				ensureResponding();
			}
		}
		finally {
			starting.unlock();
		}
	}

	private void awaitResponse() throws IOException {
		long start = System.nanoTime();
		while (!this.program.responds()) {
			if (System.nanoTime() - start > START_TIMEOUT.toNanos() || Thread.currentThread().isInterrupted()) {
				throw new IOException(this.program + " did not respond within " + START_TIMEOUT
						+ "; is another server using the port?");
			}
			LockSupport.parkNanos(PAUSE.toNanos());
		}
	}

	private FileChannel openStartLock() throws IOException {
		return FileChannel.open(this.startLock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
	}

	/** Leaves the group. When the last member leaves, the server is stopped. */
	@Override
	public void close() {
		this.left.countDown();
		try {
			this.membership.close();
		}
		catch (IOException ex) {
			logger.warn("The pipe to {} could not be closed", this.program, ex);
		}
	}

}
