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
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A server process with a folder of its own, neither of which outlives this JVM. The
 * process runs under a shell that reads from the JVM. When the JVM ends, for whatever
 * reason, the shell reads end-of-file, stops the server and removes the folder, so
 * nothing is left behind even after {@code kill -9}.
 */
final class GuardedProcess implements AutoCloseable {

	// Runs the command, waits for the end of its input, and then ends the command with
	// TERM, and with KILL after five seconds. The pid of the server is stored, so that
	// signals can be sent to it. The folder is kept if a line was read.
	private static final String GUARD = """
			folder=$1; shift
			"$@" </dev/null & pid=$!
			echo $pid > "$folder/pid"
			trap 'kill -TERM $pid 2>/dev/null' TERM INT
			read kept
			pkill -CONT -P $pid 2>/dev/null
			kill -CONT $pid 2>/dev/null
			kill -TERM $pid 2>/dev/null
			i=0
			while kill -0 $pid 2>/dev/null && [ $i -lt 50 ]; do sleep 0.1; i=$((i+1)); done
			kill -KILL $pid 2>/dev/null
			wait $pid 2>/dev/null
			[ -n "$kept" ] || rm -rf "$folder"
			""";

	private final Path folder;

	private @Nullable Process shell;

	/**
	 * Creates an empty folder, without starting a server.
	 * @param kind the prefix of the folder name
	 */
	GuardedProcess(String kind) {
		this(Path.of(System.getProperty("java.io.tmpdir")), kind);
	}

	GuardedProcess(Path parent, String kind) {
		Platform.assumeShell();
		try {
			this.folder = Files.createTempDirectory(parent, kind + '-').toAbsolutePath();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the folder for the data of the server, which also has its pid and log. */
	Path folder() {
		return this.folder;
	}

	/**
	 * Starts the server, also again after {@link #kill()}.
	 * @param command the program and its arguments
	 */
	void start(List<String> command) {
		List<String> guarded = new ArrayList<>(List.of(Platform.SHELL, "-c", GUARD, "guard", this.folder.toString()));
		guarded.addAll(command);
		try {
			Files.deleteIfExists(this.folder.resolve("pid"));
			this.shell = new ProcessBuilder(guarded).redirectErrorStream(true)
				.redirectOutput(ProcessBuilder.Redirect.appendTo(this.folder.resolve("log").toFile()))
				.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	boolean isAlive() {
		return this.shell != null && this.shell.isAlive();
	}

	/**
	 * Sends a signal such as {@code -STOP} to the server and to the processes that it has
	 * started, such as those of PostgreSQL's connections.
	 */
	void signal(String signal) {
		long pid = pid();
		List<ProcessHandle> started = ProcessHandle.of(pid).stream().flatMap(ProcessHandle::descendants).toList();
		if (!Platform.signal(signal, pid)) {
			throw new IllegalStateException("kill " + signal + " " + pid + " failed");
		}
		// These may have ended by themselves.
		started.forEach((child) -> Platform.signal(signal, child.pid()));
	}

	/**
	 * Waits until the server has ended by itself or by a signal, and keeps its folder.
	 */
	void awaitEnd() {
		Platform.assumeLinux("the state of a process in /proc");
		Path state = Path.of("/proc", Long.toString(pid()), "stat");
		// The shell still waits for this JVM, so the ended process remains as a zombie.
		Awaitility.await("the end of the server")
			.atMost(Duration.ofMinutes(2))
			.ignoreExceptions()
			.until(() -> !Files.exists(state) || Files.readString(state).contains(") Z "));
		end("kept");
	}

	/** The shell may store it only after the server has first responded. */
	private long pid() {
		return Awaitility.await("the pid of the server")
			.atMost(Duration.ofSeconds(60))
			.pollDelay(Duration.ZERO)
			.ignoreExceptions()
			.until(() -> Long.parseLong(Files.readString(this.folder.resolve("pid")).trim()), (pid) -> true);
	}

	/** Returns the output of the server. */
	String log() {
		try {
			return Files.readString(this.folder.resolve("log"));
		}
		catch (IOException ex) {
			return ex.toString();
		}
	}

	/** Kills the server if it runs, and keeps its folder. */
	void kill() {
		if (this.shell != null) {
			signal("-KILL");
			end("kept");
		}
	}

	@Override
	public void close() {
		if (this.shell == null && Files.exists(this.folder)) {
			// The shell removes the folder.
			start(List.of("true"));
		}
		end("");
	}

	private void end(String line) {
		Process ending = this.shell;
		if (ending == null) {
			return;
		}
		try (Writer input = ending.outputWriter()) {
			input.write(line);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		try {
			if (!ending.waitFor(60, TimeUnit.SECONDS)) {
				throw new IllegalStateException("The server in " + this.folder + " does not end");
			}
			this.shell = null;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

}
