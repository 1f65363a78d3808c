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
package dev.distributedlock.documentation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TlsMaterial;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the answers to common questions, as the guides give them.
 */
class CommonQuestionsTests {

	private static final Path DOCUMENTATION = Path.of("..", "..", "docs");

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class,
				AopAutoConfiguration.class, TaskExecutionAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=in-memory")
		.withBean(Orders.class);

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void callFromTheSameClassNeedsALockInCode(CapturedOutput output) {
		this.application.run((context) -> {
			Orders orders = context.getBean(Orders.class);
			assertThat(orders.closeWithLock(7)).isEqualTo(orders.close(7));
		});
		assertThat(output).doesNotContain("its own locked methods");
	}

	@Test
	void eachUserHasALock() {
		this.application.run((context) -> {
			for (String user : List.of("ann", "bob")) {
				SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken(user, ""));
				try {
					assertThat(context.getBean(Orders.class).checkOut()).isEqualTo(LockKey.of("checkout", user));
				}
				finally {
					SecurityContextHolder.clearContext();
				}
			}
		});
	}

	@Test
	@EnabledForJreRange(minVersion = 21)
	void virtualThreadsTakeTurns() throws IOException {
		this.application.withPropertyValues(properties("guides/asynchronous.md", "Use virtual threads"))
			.run((context) -> {
				Orders orders = context.getBean(Orders.class);
				Executor threads = context.getBean("applicationTaskExecutor", Executor.class);
				int[] count = { 0 };
				Runnable call = () -> orders.update(() -> {
					assertThat(Thread.currentThread()).asString().startsWith("VirtualThread");
					int before = count[0];
					Thread.yield();
					count[0] = before + 1;
				});
				assertThat(CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(call, threads))
					.limit(1000)
					.toArray(CompletableFuture<?>[]::new))).succeedsWithin(Duration.ofMinutes(2));
				assertThat(count).containsExactly(1000);
			});
	}

	@Test
	@Tag("merge")
	void redisAcceptsThePasswordOverTls() throws Exception {
		TlsMaterial tls = TlsMaterial.shared();
		String port = Integer.toString(RedisServer.freePort());
		String[] properties = Stream.of(properties("getting-started/redis.md", "Connect with a password and SSL (TLS)"))
			.map((line) -> line.replace("redis.example.com", "localhost")
				.replace("6380", port)
				.replace("/etc/redis/ca.crt", tls.certificate().toString()))
			.toArray(String[]::new);
		try (RedisServer redis = RedisServer.start("--tls-port", port, "--tls-cert-file", tls.certificate().toString(),
				"--tls-key-file", tls.key().toString(), "--tls-auth-clients", "no", "--tls-ca-cert-file",
				tls.certificate().toString())) {
			redis.send("ACL", "SETUSER", "app", "on", ">hush", "allkeys", "allchannels", "allcommands");
			ApplicationContextRunner runner = new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, DataRedisAutoConfiguration.class,
						RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
				.withPropertyValues("distributed-lock.command-timeout=30s",
						"distributed-lock.redis.connect-timeout=30s")
				.withPropertyValues(properties);
			runner.withPropertyValues("REDIS_PASSWORD=hush")
				.run((context) -> context.getBean(LockRegistry.class).acquire(LockRequest.of("orders")).close());
			runner.withPropertyValues("REDIS_PASSWORD=wrong").run((context) -> assertThat(context).hasFailed());
		}
	}

	/** Returns the lines of the first block of properties below a heading. */
	private static String[] properties(String page, String heading) throws IOException {
		List<String> lines = Files.readAllLines(DOCUMENTATION.resolve(page));
		assertThat(lines).contains("## " + heading);
		return lines.stream()
			.dropWhile((line) -> !line.equals("## " + heading))
			.dropWhile((line) -> !line.equals("```properties"))
			.skip(1)
			.takeWhile((line) -> !line.equals("```"))
			.toArray(String[]::new);
	}

	static class Orders {

		private final LockOperations locks;

		Orders(LockOperations locks) {
			this.locks = locks;
		}

		// tag::self[]
		@DistributedLock(name = "orders", key = "#id")
		public LockKey close(long id) {
			return LockContext.current().key(); // throws if no lock is held
		}

		public LockKey closeWithLock(long id) {
			return this.locks.execute(LockRequest.of("orders", id), (lease) -> close(id));
		}
		// end::self[]

		// tag::user[]
		@DistributedLock(name = "checkout",
				key = "T(org.springframework.security.core.context.SecurityContextHolder).context.authentication.name")
		// end::user[]
		public LockKey checkOut() {
			return LockContext.current().key();
		}

		@DistributedLock(name = "stock", waitTime = "2m")
		public void update(Runnable work) {
			work.run();
		}

	}

}
