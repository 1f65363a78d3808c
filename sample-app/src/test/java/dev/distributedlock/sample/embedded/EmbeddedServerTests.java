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
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ForkJoinPool;

import dev.distributedlock.testsupport.Platform;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

class EmbeddedServerTests {

	@TempDir
	private Path directory = Path.of("");

	private final int port = RedisServer.freePort();

	private final RedisProgram program = new RedisProgram(this.port, /* durable= */ false);

	@Test
	void livesAsLongAsItsLastMember() {
		assumeRedis();
		assertThat(this.program.responds()).isFalse();
		try (EmbeddedServer second = joinAfterFirst()) {
			Awaitility.await("Redis outlives its first member")
				.during(Duration.ofSeconds(1))
				.atMost(Duration.ofSeconds(60))
				.until(this.program::responds);
			assertThat(second).isNotNull();
		}
		awaitEnd();
	}

	@Test
	void isRestartedWhenItExits() throws IOException {
		assumeRedis();
		try (EmbeddedServer redis = EmbeddedServer.join(this.program, this.directory)) {
			String first = ask("INFO server").replaceAll("(?s).*run_id:(\\w+).*", "$1");
			ask("SHUTDOWN NOSAVE");
			Awaitility.await("the watch looks every second")
				.atMost(Duration.ofSeconds(60))
				.until(this.program::responds);
			assertThat(ask("INFO server")).doesNotContain(first).contains("run_id:");
			assertThat(redis).isNotNull();
		}
		awaitEnd();
	}

	@Test
	void staysDownWhileItIsStopped() {
		assumeRedis();
		try (EmbeddedServer redis = EmbeddedServer.join(this.program, this.directory);
				EmbeddedServer other = EmbeddedServer.join(this.program, this.directory)) {
			ForkJoinPool.commonPool().submit(() -> {
				redis.stopFor(Duration.ofMinutes(5));
				return null;
			});
			Awaitility.await("the watch, which looks every second, does not start it")
				.during(Duration.ofSeconds(2))
				.atMost(Duration.ofSeconds(30))
				.until(() -> !this.program.responds());
			// Ends the outage.
			redis.close();
			Awaitility.await("it is started again").atMost(Duration.ofSeconds(30)).until(this.program::responds);
			assertThat(other).isNotNull();
		}
		awaitEnd();
	}

	@Test
	void pausedServerIsNotReplacedButCanBeRestarted() throws Exception {
		assumeRedis();
		try (EmbeddedServer redis = EmbeddedServer.join(this.program, this.directory)) {
			Path file = this.directory.resolve(this.port + ".pid");
			String pid = Files.readString(file);
			ProcessHandle paused = new ServerGuard(this.program, this.directory).server().orElseThrow();
			Platform.signal("-STOP", paused.pid());
			try {
				Awaitility.await("the watch, which looks every second, starts no second server")
					.during(Duration.ofSeconds(4))
					.atMost(Duration.ofSeconds(20))
					.until(() -> Files.readString(file).equals(pid));
				redis.stopFor(Duration.ZERO);
				assertThat(paused.isAlive()).isFalse();
				assertThat(this.program.responds()).isTrue();
			}
			finally {
				paused.destroyForcibly();
			}
		}
		awaitEnd();
	}

	@Test
	void restartFailsIfTheProcessOfTheServerIsUnknown() throws IOException {
		assumeRedis();
		try (EmbeddedServer redis = EmbeddedServer.join(this.program, this.directory)) {
			Files.delete(this.directory.resolve(this.port + ".pid"));
			assertThatIOException().isThrownBy(() -> redis.stopFor(Duration.ZERO)).withMessageContaining("port");
		}
		awaitEnd();
	}

	@ParameterizedTest
	@ValueSource(strings = { "shop.embedded-servers=false", "spring.data.redis.host=redis.example.org",
			"spring.data.redis.url=redis://localhost", "spring.data.redis.sentinel.nodes=localhost:26379",
			"spring.data.redis.cluster.nodes[0]=localhost:7000", "distributed-lock.store=jdbc" })
	void isNotStartedForAnExternalRedis(String property) {
		MockEnvironment environment = new MockEnvironment().withProperty("spring.data.redis.host", "127.0.0.1");
		assertThat(EmbeddedServersInitializer.programs(environment)).containsExactly(new RedisProgram(6379, false));
		String[] parts = property.split("=", 2);
		environment.setProperty(parts[0], parts[1]);
		assertThat(EmbeddedServersInitializer.programs(environment)).isEmpty();
	}

	@Test
	void storesHaveTheServersThatTheirPropertiesName() {
		MockEnvironment environment = new MockEnvironment().withProperty("distributed-lock.store", "redlock")
			.withProperty("distributed-lock.redlock.addresses",
					"redis://127.0.0.1:1, redis://localhost:2, redis://example.org:3")
			.withProperty("distributed-lock.zookeeper.connect-string", "127.0.0.1:4");
		assertThat(EmbeddedServersInitializer.programs(environment)).containsExactly(new RedisProgram(1, true),
				new RedisProgram(2, true));
		environment.setProperty("distributed-lock.store", "zookeeper");
		assertThat(EmbeddedServersInitializer.programs(environment)).containsExactly(new ZooKeeperProgram(4));
	}

	private EmbeddedServer joinAfterFirst() {
		try (EmbeddedServer first = EmbeddedServer.join(this.program, this.directory)) {
			assertThat(first).isNotNull();
			return EmbeddedServer.join(this.program, this.directory);
		}
	}

	private void awaitEnd() {
		Awaitility.await("the last member takes Redis along")
			.atMost(Duration.ofSeconds(60))
			.until(() -> !this.program.responds());
	}

	private String ask(String command) throws IOException {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.port)) {
			socket.getOutputStream().write((command + "\r\nQUIT\r\n").getBytes(StandardCharsets.US_ASCII));
			return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
		}
	}

	/** The shop looks for the program in fewer places than the other tests do. */
	static void assumeRedis() {
		RedisVersion.REDIS_6.assumePresent();
		Assumptions.assumeTrue(RedisProgram.find().isPresent(), "The shop needs redis-server on the path");
	}

}
