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
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The versions of Redis that the tests use. The property {@code test.redis.executable} or
 * the variable {@code TEST_REDIS_EXECUTABLE} names the program of a version, or of
 * Valkey.
 */
public enum RedisVersion {

	/** Any Redis or Valkey. */
	REDIS_6(6),

	/** Redis 7 or later, or any Valkey. */
	REDIS_7(7);

	private static final Pattern MAJOR = Pattern.compile("\\bv=(\\d+)\\.");

	private final int least;

	private @Nullable Optional<Path> program;

	RedisVersion(int least) {
		this.least = least;
	}

	/**
	 * Skips the test if this version is not present on the machine, or fails it if the
	 * version is required; see {@link TestServer}.
	 */
	public void assumePresent() {
		if (program().isEmpty()) {
			TestServer.missing(toString(),
					"the test starts its own, and there is no TEST_REDIS_EXECUTABLE, no program. "
							+ "apt-get install --no-install-recommends redis-server");
		}
	}

	/**
	 * Returns the program of the server.
	 * @return the path, empty if this version is not present on the machine
	 */
	synchronized Optional<Path> program() {
		if (this.program == null) {
			String named = System.getProperty("test.redis.executable", System.getenv("TEST_REDIS_EXECUTABLE"));
			this.program = (named != null) ? Optional.of(Path.of(named)).filter(this::isRecent)
					: TestServer.installed("redis-server", "valkey-server")
						.filter(this::isRecent)
						.or(() -> TestServer.fetched("redis", "redis-server"));
		}
		return this.program;
	}

	private boolean isRecent(Path program) {
		try {
			return major(program) >= this.least;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static int major(Path program) throws IOException {
		Process process = new ProcessBuilder(program.toString(), "--version").redirectErrorStream(true).start();
		String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		Matcher matcher = MAJOR.matcher(text);
		return matcher.find() ? Integer.parseInt(matcher.group(1)) : 0;
	}

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
