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

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.testcontainers.containers.ContainerFetchException;
import org.testcontainers.containers.ContainerLaunchException;

import org.springframework.core.NestedExceptionUtils;

/**
 * A server shared by the tests of a JVM. It is searched for in this order:
 * <ol>
 * <li>the address in the property {@code test.<kind>.url} or the variable
 * {@code TEST_<KIND>_URL}, of a server whose data may be deleted</li>
 * <li>a program: the one in {@code test.<kind>.executable} or
 * {@code TEST_<KIND>_EXECUTABLE}, one that is installed on this machine, or one that
 * {@code .ci/servers} fetches from conda-forge if {@code micromamba} is on the path</li>
 * <li>a container, if Testcontainers finds a container engine. Programs come first
 * because they start faster, and because tests can stop and configure them.</li>
 * <li>none: the test is skipped, with a message that says what to install. If the
 * property {@code test.servers.required} or the variable {@code TEST_SERVERS_REQUIRED}
 * contains the kind in its comma-separated list, the test fails instead.</li>
 * </ol>
 * Each kind of server is a subclass.
 */
public abstract class TestServer {

	/** The readiness poll interval, which leaves CPU time for the server. */
	static final Duration LOOK = Duration.ofMillis(10);

	private final String kind;

	private final List<String> programs;

	private @Nullable Optional<Path> program;

	private @Nullable String url;

	private @Nullable String containerFailure;

	/**
	 * Creates a server without starting it.
	 * @param kind its name in properties, such as {@code postgresql}
	 * @param programs where its program may be, see {@link #installed(String...)}; the
	 * last part of the first one is its name at conda-forge
	 */
	protected TestServer(String kind, String... programs) {
		this.kind = kind;
		this.programs = List.of(programs);
	}

	/**
	 * Skips the test if there is no such server, or fails it if the server is required.
	 * Starts the server on the first call.
	 */
	public final synchronized void assumePresent() {
		if (this.url != null) {
			return;
		}
		String address = setting("url");
		try {
			if (address == null) {
				address = isInstalled() ? startLocal() : startContainer();
			}
			if (address != null) {
				awaitResponse(address);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		if (address == null) {
			missing(this.kind, "no " + variable("url") + ", "
					+ Objects.requireNonNullElse(this.containerFailure, "no container") + ", " + remedy());
		}
		this.url = address;
	}

	/**
	 * An engine that cannot pull or run the image counts as no engine. It is only tried
	 * once, because an attempt can take minutes.
	 */
	private @Nullable String startContainer() {
		try {
			return (this.containerFailure != null) ? null : ServerContainer.start(this.kind);
		}
		catch (ContainerLaunchException | ContainerFetchException ex) {
			String cause = NestedExceptionUtils.getMostSpecificCause(ex).toString();
			this.containerFailure = "a container did not start (" + cause.lines().findFirst().orElseThrow() + ")";
			return null;
		}
	}

	/**
	 * Skips the test, or fails it, if servers cannot be started on this machine. Does not
	 * start a server. For tests that stop, pause or configure servers of their own, which
	 * neither an address nor a container replaces.
	 */
	public final void assumeInstalled() {
		if (!isInstalled()) {
			missing(this.kind, "the test starts its own, and there is " + remedy());
		}
	}

	/**
	 * Returns whether the server is required, has an address, is installed, or can run in
	 * a container. Does not start it.
	 * @return whether tests should try to use the server
	 */
	public final boolean isExpected() {
		return isRequired(this.kind) || setting("url") != null || isInstalled() || ServerContainer.canStart(this.kind);
	}

	/**
	 * Returns the address of the running server.
	 * @return the address in the format of its clients
	 */
	public final synchronized String url() {
		return Objects.requireNonNull(this.url, "assumePresent() was not called");
	}

	/**
	 * Returns whether this machine has the jar or the program of the server.
	 * @return whether {@link #startLocal()} can start one
	 */
	protected boolean isInstalled() {
		return findProgram().isPresent();
	}

	/**
	 * Starts a server from its jar or program.
	 * @return its address
	 * @throws IOException if its files cannot be written
	 */
	protected abstract String startLocal() throws IOException;

	/**
	 * Waits until the server at an address responds.
	 * @param address the address
	 */
	protected abstract void awaitResponse(String address);

	/**
	 * Returns the program of an installed server.
	 * @return its path
	 */
	final Path program() {
		return findProgram().orElseThrow();
	}

	private synchronized Optional<Path> findProgram() {
		if (this.program == null) {
			String named = setting("executable");
			this.program = (named != null) ? Optional.of(Path.of(named))
					: installed(this.programs.toArray(String[]::new)).or(this::fetched);
		}
		return this.program;
	}

	private Optional<Path> fetched() {
		return this.programs.isEmpty() ? Optional.empty()
				: fetched(this.kind, this.programs.get(0).replaceFirst(".*/", ""));
	}

	/**
	 * Finds a program that is installed on this machine.
	 * @param places names of programs on the path, or absolute paths, in which {@code *}
	 * stands for the name of one folder
	 * @return the first that exists; none without a shell, which is needed to run it
	 */
	static Optional<Path> installed(String... places) {
		if (!Platform.hasShell()) {
			return Optional.empty();
		}
		return Stream.of(places).flatMap(TestServer::candidates).filter(Files::isExecutable).findFirst();
	}

	private static Stream<Path> candidates(String place) {
		int star = place.indexOf('*');
		if (star >= 0) {
			File[] folders = new File(place.substring(0, star)).listFiles();
			return Stream.of(Objects.requireNonNullElse(folders, new File[0]))
				.map((folder) -> folder.toPath().resolve(place.substring(star + 2)));
		}
		// Debian has servers in /usr/sbin, which is not on the path of every user.
		return place.startsWith("/") ? Stream.of(Path.of(place))
				: Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":")).map((folder) -> Path.of(folder, place));
	}

	/**
	 * Has {@code .ci/servers} fetch a server, unless it did so before.
	 * @param kind the kind of server, as the script calls it
	 * @param name the name of the program
	 * @return the program, empty without {@code micromamba} or if conda-forge lacks it
	 */
	static Optional<Path> fetched(String kind, String name) {
		Path script = fileOfBuild(".ci/servers");
		if (script == null || installed("micromamba").isEmpty() || installed("bash").isEmpty()) {
			return Optional.empty();
		}
		try {
			// The script may have lost its permissions in a ZIP file.
			Process process = new ProcessBuilder("bash", script.toString(), kind)
				.redirectError(ProcessBuilder.Redirect.INHERIT)
				.start();
			String folder = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
			return Optional.of(Path.of(folder, "bin", name)).filter(Files::isExecutable);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns a file of the build, whose tests run in the folders of its modules. */
	static @Nullable Path fileOfBuild(String path) {
		for (Path folder = Path.of("").toAbsolutePath(); folder != null; folder = folder.getParent()) {
			if (Files.exists(folder.resolve(path))) {
				return folder.resolve(path);
			}
		}
		return null;
	}

	static void pause() {
		LockSupport.parkNanos(LOOK.toNanos());
	}

	/**
	 * Returns what is missing on a machine without this server.
	 * @return what was searched for, and the command that installs it
	 */
	protected abstract String remedy();

	/**
	 * Returns a setting of this kind.
	 * @param name its name, as in {@code test.<kind>.<name>}
	 * @return the property or the variable, {@code null} if neither is set
	 */
	protected final @Nullable String setting(String name) {
		return System.getProperty("test." + this.kind + "." + name, System.getenv(variable(name)));
	}

	private String variable(String name) {
		return ("test_" + this.kind + "_" + name).toUpperCase(Locale.ROOT).replace('-', '_');
	}

	/**
	 * Skips the test, or fails it if the server or program is required.
	 * @param kind its name in the list of what is required
	 * @param text what was searched for, and what to install
	 */
	public static void missing(String kind, String text) {
		String message = "No " + kind + " on this machine: " + text;
		if (isRequired(kind)) {
			throw new AssertionError(message);
		}
		Assumptions.abort(message);
	}

	private static boolean isRequired(String kind) {
		String required = System.getProperty("test.servers.required", System.getenv("TEST_SERVERS_REQUIRED"));
		return required != null && List.of(required.split(",")).contains(kind);
	}

	@Override
	public final String toString() {
		return this.kind;
	}

}
