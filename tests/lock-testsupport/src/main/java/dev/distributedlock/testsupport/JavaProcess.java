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

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;

/**
 * A main class in a separate JVM that writes lines to its output. It must end when its
 * input ends, so that it does not outlive this JVM.
 */
public final class JavaProcess implements AutoCloseable {

	private static final Duration PATIENCE = Duration.ofMinutes(3);

	private static final Duration LOOK = Duration.ofMillis(300);

	private final String name;

	private final Path output;

	private final Path errors;

	private final Process process;

	private JavaProcess(String name, Path output, Path errors, Process process) {
		this.name = name;
		this.output = output;
		this.errors = errors;
		this.process = process;
	}

	/**
	 * Starts a process.
	 * @param directory the directory for its output
	 * @param name the name of the process, unique in the directory
	 * @param megabytes the size of its heap
	 * @param main its main class
	 * @param arguments its arguments
	 * @return the process
	 */
	public static JavaProcess start(Path directory, String name, int megabytes, Class<?> main, List<String> arguments) {
		return start(directory, name, List.of("-Xmx" + megabytes + "m"), main, arguments);
	}

	/**
	 * Starts a process with options for its JVM.
	 * @param directory the directory for its output
	 * @param name the name of the process, unique in the directory
	 * @param options the options
	 * @param main its main class
	 * @param arguments its arguments
	 * @return the process
	 */
	public static JavaProcess start(Path directory, String name, List<String> options, Class<?> main,
			List<String> arguments) {
		Path output = directory.resolve(name);
		Path errors = directory.resolve(name + ".log");
		List<String> command = new ArrayList<>(
				List.of(System.getProperty("java.home") + "/bin/java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
		command.addAll(options);
		command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
		command.addAll(arguments);
		try {
			return new JavaProcess(name, output, errors,
					new ProcessBuilder(command).redirectOutput(output.toFile()).redirectError(errors.toFile()).start());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Ends this JVM when its input ends, for main classes that do not read it. */
	public static void endWithInput() {
		Thread thread = new Thread(() -> {
			try {
				while (System.in.read() >= 0) {
					Thread.onSpinWait();
				}
			}
			catch (IOException ex) {
				// Treated as end of input.
			}
			Runtime.getRuntime().halt(1);
		}, "input");
		thread.setDaemon(true);
		thread.start();
	}

	/**
	 * Returns the output so far.
	 * @return the lines
	 */
	public List<String> lines() {
		return read(this.output);
	}

	private static List<String> read(Path file) {
		try {
			return Files.readAllLines(file);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Waits until the process has written a line.
	 * @param line the line
	 */
	public void await(String line) {
		Awaitility.await(line + " of " + this.name)
			.atMost(PATIENCE)
			.pollInterval(LOOK)
			.until(() -> !this.process.isAlive() || lines().contains(line));
		if (!lines().contains(line)) {
			throw new AssertionError(this.name + " has ended: " + read(this.errors));
		}
	}

	/**
	 * Waits until the process has exited on its own. @return its exit code
	 */
	public int awaitEnd() {
		Awaitility.await("the end of " + this.name)
			.atMost(PATIENCE)
			.pollInterval(LOOK)
			.until(() -> !this.process.isAlive());
		return this.process.exitValue();
	}

	/** Writes a line to the input of the process. */
	public void proceed() {
		try {
			this.process.getOutputStream().write('\n');
			this.process.getOutputStream().flush();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Sends a signal.
	 * @param signal such as {@code -STOP}
	 */
	public void signal(String signal) {
		Platform.signal(signal, this.process.pid());
	}

	/** Kills the process and waits for it to exit. */
	@Override
	public void close() {
		try {
			if (!this.process.destroyForcibly().waitFor(1, TimeUnit.MINUTES)) {
				throw new IllegalStateException(this.name + " does not end");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public String toString() {
		return this.name;
	}

}
