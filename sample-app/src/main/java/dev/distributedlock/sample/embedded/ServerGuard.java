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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Starts a server under a small shell script, which stops it once no instance holds the
 * pipe open. Needs a POSIX shell and {@code mkfifo}, and therefore Linux or macOS.
 */
final class ServerGuard {

	// The reader gets end-of-file when no instance holds the pipe open. If the server
	// ends by itself, the reader is stopped as well, so that it cannot kill an unrelated
	// process later. The pipe is opened first, because without an instance this would
	// wait forever, and the server would not be stopped. The process id is stored before
	// the server can respond, because an instance may stop it from then on. $1 is the
	// pipe, $2 a file for the process id, the rest is the command.
	private static final String SCRIPT = """
			pipe=$1; pid=$2; shift 2
			trap '' INT HUP
			exec 3<"$pipe"
			sh -c 'echo $$ >"$0"; exec "$@"' "$pid" "$@" </dev/null >/dev/null 2>&1 &
			server=$!
			{ while read -r line; do :; done <&3; kill "$server"; kill -CONT "$server"; } >/dev/null 2>&1 &
			reader=$!
			wait "$server"
			kill "$reader" 2>/dev/null
			""";

	private static final String SHELL = "/bin/sh";

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

	private final ServerProgram program;

	private final Path directory;

	private final Path pipe;

	private final Path pid;

	ServerGuard(ServerProgram program, Path directory) {
		this.program = program;
		this.directory = directory;
		this.pipe = directory.resolve(program.port() + ".pipe");
		this.pid = directory.resolve(program.port() + ".pid");
	}

	/**
	 * Creates the pipe if possible. It is not on Windows, or on its drives in WSL.
	 * @return whether a server can be started
	 */
	boolean tryPrepare() {
		try {
			createPipe();
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/**
	 * Creates the pipe, unless it exists.
	 * @return the pipe
	 * @throws IOException if it cannot be created
	 */
	Path createPipe() throws IOException {
		if (!Files.isExecutable(Path.of(SHELL))) {
			throw new IOException("There is no " + SHELL + ". Start the server yourself");
		}
		Files.createDirectories(this.directory);
		// Another instance may create it first; it only has to exist afterwards.
		if (!Files.exists(this.pipe)) {
			new ProcessBuilder("mkfifo", this.pipe.toString()).redirectErrorStream(true)
				.redirectOutput(ProcessBuilder.Redirect.DISCARD)
				.start()
				.onExit()
				.join();
		}
		if (!Files.exists(this.pipe) || Files.isRegularFile(this.pipe)) {
			throw new IOException("No named pipe at " + this.pipe);
		}
		return this.pipe;
	}

	/**
	 * Starts the server.
	 * @throws IOException if the shell or the program cannot be started
	 */
	void start() throws IOException {
		List<String> command = new ArrayList<>();
		// In its own session, the server does not receive the Ctrl-C meant for the
		// first instance.
		if (Files.isExecutable(Path.of("/usr/bin/setsid"))) {
			command.add("/usr/bin/setsid");
		}
		command.addAll(List.of(SHELL, "-c", SCRIPT, name(), this.pipe.toString(), this.pid.toString()));
		command.addAll(this.program.command(this.directory));
		new ProcessBuilder(command).directory(this.directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.start()
			.getOutputStream()
			.close();
	}

	/**
	 * Stops the server, regardless of which instance started it, and waits for it to
	 * exit.
	 * @throws IOException if no instance has started a server that is still running
	 */
	void stop() throws IOException {
		ProcessHandle server = server()
			.orElseThrow(() -> new IOException("The shop knows of no process of its own on port " + this.program.port()
					+ ". Stop the store manually"));
		server.destroy();
		// A paused server does not handle the signal.
		server.onExit().completeOnTimeout(server, STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
		server.destroyForcibly();
		server.onExit().join();
	}

	/**
	 * Finds the server, if an instance has started it.
	 * @return its process
	 */
	Optional<ProcessHandle> server() {
		try {
			// The file outlives the server, whose id may now belong to any process.
			return ProcessHandle.of(Long.parseLong(Files.readString(this.pid).strip())).filter(this::isGuarded);
		}
		catch (IOException | NumberFormatException ex) {
			return Optional.empty();
		}
	}

	private boolean isGuarded(ProcessHandle process) {
		return process.parent().flatMap((parent) -> parent.info().commandLine()).orElse("").contains(name());
	}

	private String name() {
		return "server-" + this.program.port() + "-guard";
	}

}
