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

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Redis or Valkey that is installed on this machine, or Redis from conda-forge.
 *
 * @param port its port
 * @param durable whether it writes each lock to disk before it responds; otherwise it
 * restarts without its data
 */
record RedisProgram(int port, boolean durable) implements ServerProgram {

	private static final int TIMEOUT_MILLIS = 500;

	@Override
	public List<String> command(Path directory) throws IOException {
		List<String> command = new ArrayList<>(List.of(program(), "--port", String.valueOf(this.port), "--bind",
				"127.0.0.1", "--save", "", "--dir", directory.toString(), "--appendonly", this.durable ? "yes" : "no"));
		if (this.durable) {
			command.addAll(List.of("--appendfsync", "always", "--appendfilename", "redis-" + this.port + ".aof"));
		}
		return command;
	}

	private static String program() throws IOException {
		return find().orElseThrow(() -> new IOException("No redis-server or valkey-server is installed")).toString();
	}

	/**
	 * Looks for the program on the path. If it is not found but {@code micromamba} is,
	 * this repository's {@code .ci/servers} script downloads it.
	 * @return the program, if there is one
	 */
	static Optional<Path> find() {
		Optional<Path> installed = onPath("redis-server", "valkey-server");
		// Maven starts the shop in its module directory.
		Optional<Path> script = Stream.of(".ci/servers", "../.ci/servers")
			.map((file) -> Path.of(file).toAbsolutePath())
			.filter(Files::isExecutable)
			.findFirst();
		if (installed.isPresent() || script.isEmpty() || onPath("micromamba").isEmpty()) {
			return installed;
		}
		ProcessBuilder fetch = new ProcessBuilder(script.get().toString(), "redis");
		try (InputStream output = fetch.redirectError(ProcessBuilder.Redirect.INHERIT).start().getInputStream()) {
			String folder = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
			return Optional.of(Path.of(folder, "bin", "redis-server")).filter(Files::isExecutable);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static Optional<Path> onPath(String... names) {
		String path = System.getenv().getOrDefault("PATH", "");
		return Stream.of(names)
			.flatMap((name) -> Stream.of(path.split(File.pathSeparator)).map((folder) -> Path.of(folder, name)))
			.filter(Files::isExecutable)
			.findFirst();
	}

	/** An authentication error also counts as a response. */
	@Override
	public boolean responds() {
		String reply = ping();
		return reply.startsWith("+") || reply.startsWith("-");
	}

	boolean requiresPassword() {
		return ping().startsWith("-NOAUTH");
	}

	/** Returns the reply, or an empty string if there is none. */
	private String ping() {
		try (Socket socket = new Socket()) {
			socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), this.port), TIMEOUT_MILLIS);
			socket.setSoTimeout(TIMEOUT_MILLIS);
			socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
			Reader reply = new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII);
			return Objects.requireNonNullElse(new BufferedReader(reply).readLine(), "");
		}
		catch (IOException ex) {
			return "";
		}
	}

}
