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
package dev.distributedlock.sample;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.testsupport.Platform;
import org.awaitility.Awaitility;

/** An instance of the shop in a JVM of its own. */
final class ShopProcess implements AutoCloseable {

	private final Process process;

	private final URI uri;

	private final Path log;

	private ShopProcess(Process process, URI uri, Path log) {
		this.process = process;
		this.uri = uri;
		this.log = log;
	}

	static ShopProcess start(Path directory, int port, List<String> options) throws IOException {
		Path log = Files.createTempFile("shop", ".log");
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
						"-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
						SampleApplication.class.getName(), "--server.port=" + port, "--shop.data-dir=" + directory));
		command.addAll(options);
		Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
		return new ShopProcess(process, URI.create("http://127.0.0.1:" + port), log);
	}

	ShopProcess awaitReady() {
		Buyers client = new Buyers(List.of(this.uri));
		Awaitility.await("start of " + this.uri + ", see " + this.log)
			.atMost(Duration.ofMinutes(5))
			.ignoreExceptions()
			.failFast("the instance has ended, see " + this.log, () -> !isAlive())
			.until(() -> client.text(this.uri, "/actuator/health"), (text) -> text.contains("UP"));
		return this;
	}

	URI uri() {
		return this.uri;
	}

	Path log() {
		return this.log;
	}

	boolean isAlive() {
		return this.process.isAlive();
	}

	/** Kill the process without a chance to clean up, as {@code kill -9} does. */
	void kill() {
		this.process.destroyForcibly().onExit().join();
	}

	/** Send the process a signal such as {@code STOP} or {@code CONT}. */
	void signal(String name) {
		Platform.signal("-" + name, this.process.pid());
	}

	@Override
	public void close() throws InterruptedException {
		this.process.destroy();
		if (!this.process.waitFor(30, TimeUnit.SECONDS)) {
			kill();
		}
	}

}
