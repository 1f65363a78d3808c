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
package dev.distributedlock.benchmarks.harness;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.benchmarks.Benchmarks;

/**
 * Another JVM that runs a part of a benchmark, with the same class path. Parent and child
 * exchange lines; all other output of the child goes to standard error. A child ends when
 * its standard input is closed, so it does not outlive its parent, regardless of how the
 * parent ends.
 */
public final class ChildProcess implements AutoCloseable {

	/**
	 * The option that switches the optimizing compiler off. It would occupy a processor
	 * for longer than a short measurement lasts.
	 */
	public static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

	/** The prefix of the lines that are exchanged. */
	private static final String MARK = "@ ";

	private final Process process;

	private final BufferedWriter out;

	private final BufferedReader in;

	/**
	 * Starts a child.
	 * @param args its command line
	 */
	public ChildProcess(String... args) {
		this(List.of(), args);
	}

	/**
	 * Starts a child with further options, which override the default ones.
	 * @param options the options of its JVM
	 * @param args its command line
	 */
	public ChildProcess(List<String> options, String... args) {
		List<String> command = new ArrayList<>();
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		// Small heaps with one garbage collection thread, because several of these
		// processes share the machine.
		command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC"));
		command.addAll(Settings.forChild());
		command.addAll(options);
		command.addAll(List.of("-cp", System.getProperty("java.class.path"), Benchmarks.class.getName()));
		command.addAll(List.of(args));
		try {
			this.process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.out = new BufferedWriter(new OutputStreamWriter(this.process.getOutputStream(), StandardCharsets.UTF_8));
		this.in = new BufferedReader(new InputStreamReader(this.process.getInputStream(), StandardCharsets.UTF_8));
	}

	/** Sends a line to the parent; called in the child. */
	public static void tellParent(String line) {
		System.out.println(MARK + line);
		System.out.flush();
	}

	/**
	 * Receives the lines of the parent; called in the child. When the parent ends, this
	 * process ends immediately, whatever it is doing, because its result is no longer
	 * needed.
	 * @return the lines, as they arrive
	 */
	public static BlockingQueue<String> hearParent() {
		BlockingQueue<String> lines = new LinkedBlockingQueue<>();
		Thread listener = new Thread(() -> {
			BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
			try {
				for (String line = in.readLine(); line != null; line = in.readLine()) {
					lines.add(line);
				}
			}
			catch (IOException ex) {
				// treated like the end of the input
			}
			Runtime.getRuntime().halt(0);
		}, "parent");
		listener.start();
		return lines;
	}

	public void tell(String line) {
		try {
			this.out.write(line);
			this.out.newLine();
			this.out.flush();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Waits for the next line of the child.
	 * @return the line
	 * @throws IllegalStateException if the child ended instead
	 */
	public String hear() {
		try {
			for (String line = this.in.readLine(); line != null; line = this.in.readLine()) {
				if (line.startsWith(MARK)) {
					return line.substring(MARK.length());
				}
				System.err.println(line);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		throw new IllegalStateException("A child process ended early");
	}

	@Override
	public void close() {
		try {
			this.out.close();
			if (!this.process.waitFor(10, TimeUnit.SECONDS)) {
				this.process.destroyForcibly();
			}
		}
		catch (IOException ex) {
			this.process.destroyForcibly();
		}
		catch (InterruptedException ex) {
			this.process.destroyForcibly();
			Thread.currentThread().interrupt();
		}
	}

}
