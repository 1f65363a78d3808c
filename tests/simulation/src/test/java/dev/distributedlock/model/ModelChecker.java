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
package dev.distributedlock.model;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import tlc2.TLC;

/**
 * Runs TLC on a model. Each run has its own JVM, since TLC keeps its state in static
 * fields, and its own directory, where TLC may leave files.
 */
final class ModelChecker {

	static final Path MODEL = Path.of(System.getProperty("basedir", ""))
		.resolve("../../docs/internals/model")
		.toAbsolutePath();

	// The longest run takes some minutes of CPU time; this limit is for runs that hang.
	private static final int MINUTES = 30;

	private final String module;

	private final Path directory;

	ModelChecker(String module, Path directory) {
		this.module = module + ".tla";
		this.directory = directory;
	}

	static String configuration(String name) throws IOException {
		return Files.readString(MODEL.resolve(name + ".cfg"));
	}

	/**
	 * Checks a configuration.
	 * @param configuration the text of the TLC configuration
	 */
	Verdict check(String configuration) throws IOException, InterruptedException {
		Files.copy(MODEL.resolve(this.module), this.directory.resolve(this.module));
		Files.writeString(this.directory.resolve("Run.cfg"), configuration);
		Path output = this.directory.resolve("output.txt");
		Process process = new ProcessBuilder(command()).directory(this.directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile())
			.start();
		try {
			if (!process.waitFor(MINUTES, TimeUnit.MINUTES)) {
				throw new IllegalStateException(
						"TLC has neither finished nor found an error within %d min, so nothing is known; so far: %s"
							.formatted(MINUTES, Files.readString(output)));
			}
		}
		finally {
			process.destroyForcibly();
		}
		return Verdict.of(Files.readString(output));
	}

	private List<String> command() {
		return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx1g", "-XX:+UseSerialGC",
				"-Djava.io.tmpdir=" + this.directory, "-cp", classPath(), TLC.class.getName(), "-workers", "1",
				"-deadlock", "-metadir", this.directory.toString(), "-config", "Run.cfg", this.module);
	}

	private static String classPath() {
		try {
			return Path.of(TLC.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
		}
		catch (URISyntaxException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
