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

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;

import dev.distributedlock.benchmarks.Benchmarks;
import dev.distributedlock.benchmarks.harness.ChildProcess;
import dev.distributedlock.benchmarks.rival.Library;
import dev.distributedlock.benchmarks.rival.Library.Held;
import dev.distributedlock.benchmarks.rival.Library.Instance;

/**
 * An application in a separate JVM that holds a lock, and can be paused and killed.
 */
public final class HolderProcess implements AutoCloseable {

	private final ChildProcess process;

	private final String pid;

	/**
	 * Starts the process and waits until it holds the lock.
	 * @param library what it locks with
	 * @param url the address of Redis
	 * @param key the key
	 * @param lease how long an unresponsive holder keeps the lock
	 */
	HolderProcess(Library library, String url, String key, Duration lease) {
		this.process = new ChildProcess(Benchmarks.HOLDER, library.name(), url, key, Long.toString(lease.toMillis()));
		this.pid = this.process.hear();
	}

	/**
	 * Holds the lock until the parent asks whether it is still held; called in the child
	 * process.
	 */
	public static void run(String library, String url, String key, String lease) throws InterruptedException {
		BlockingQueue<String> questions = ChildProcess.hearParent();
		try (Instance instance = Library.valueOf(library).open(url, Duration.ofMillis(Long.parseLong(lease)))) {
			Held held = instance.lock(key, Duration.ofSeconds(10));
			if (held == null) {
				throw new IllegalStateException("The lock is busy");
			}
			ChildProcess.tellParent(Long.toString(ProcessHandle.current().pid()));
			questions.take();
			ChildProcess.tellParent(Boolean.toString(held.look()));
			questions.take();
		}
		catch (RuntimeException ex) {
			// Spring Boot has replaced the handler that would end the process.
			ex.printStackTrace();
			Runtime.getRuntime().halt(1);
		}
	}

	void pause() {
		signal("-STOP");
	}

	void kill() {
		signal("-KILL");
	}

	/** Resumes the process, which immediately checks whether it still holds the lock. */
	boolean resumeAndLook() {
		this.process.tell("look");
		signal("-CONT");
		return Boolean.parseBoolean(this.process.hear());
	}

	private void signal(String signal) {
		try {
			new ProcessBuilder("kill", signal, this.pid).start().waitFor();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public void close() {
		kill();
		this.process.close();
	}

}
