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
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import org.awaitility.Awaitility;

/**
 * Twemproxy in front of two Redis servers. It sends a script to the shard of its first
 * key.
 */
public final class Twemproxy implements AutoCloseable {

	private final RedisServer one;

	private final RedisServer other;

	private final GuardedProcess process;

	private final int port = RedisServer.freePort();

	/**
	 * Starts the proxy and its shards, or skips the test.
	 * @param hashTags whether only the part of a key in braces selects its shard
	 */
	public Twemproxy(boolean hashTags) {
		Optional<Path> program = TestServer.installed("nutcracker");
		if (program.isEmpty()) {
			TestServer.missing("twemproxy", "apt-get install --no-install-recommends nutcracker");
		}
		this.one = RedisServer.start();
		this.other = RedisServer.start();
		this.process = new GuardedProcess("twemproxy");
		try {
			Path settings = Files.writeString(this.process.folder().resolve("settings.yml"), """
					locks:
					  listen: 127.0.0.1:%s
					  redis: true
					  hash: murmur
					  distribution: modula
					  servers:
					   - 127.0.0.1:%s:1 one
					   - 127.0.0.1:%s:1 other
					""".formatted(this.port, this.one.port(), this.other.port())
					+ (hashTags ? "  hash_tag: \"{}\"\n" : ""));
			this.process.start(List.of(program.orElseThrow().toString(), "-c", settings.toString(), "-a", "127.0.0.1",
					"-s", Integer.toString(RedisServer.freePort())));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		Awaitility.await("the proxy listens")
			.atMost(Duration.ofMinutes(1))
			.ignoreExceptions()
			.untilAsserted(() -> new Socket("127.0.0.1", this.port).close());
	}

	/**
	 * Returns the address of the proxy.
	 * @return a Redis URL
	 */
	public String url() {
		return "redis://127.0.0.1:" + this.port;
	}

	@Override
	public void close() {
		this.process.close();
		this.one.close();
		this.other.close();
	}

}
