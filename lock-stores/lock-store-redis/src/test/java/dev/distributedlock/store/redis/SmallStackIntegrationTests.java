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
package dev.distributedlock.store.redis;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.RedisServer;
import io.netty.util.concurrent.EventExecutor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.connection.MasterSlaveEntry;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A burst of commands while Redisson opens its connections, in a JVM with small stacks.
 */
@Tag("merge")
class SmallStackIntegrationTests {

	@Test
	void everyCommandOfABurstCompletes(@TempDir Path directory) throws Exception {
		Path output = directory.resolve("output");
		Process process = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xss256k", "-Xmx128m",
				"-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Burst.class.getName(),
				RedisServer.shared().url())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile())
			.start();
		try {
			assertThat(process.waitFor(3, TimeUnit.MINUTES)).as("the process has ended").isTrue();
			assertThat(process.exitValue()).as(Files.readString(output)).isZero();
		}
		finally {
			process.destroyForcibly();
		}
	}

	static final class Burst {

		private Burst() {
		}

		public static void main(String[] arguments) throws Exception {
			Thread.currentThread().setUncaughtExceptionHandler((thread, ex) -> {
				thread.getThreadGroup().uncaughtException(thread, ex);
				Runtime.getRuntime().halt(1);
			});
			Config config = new Config();
			config.setThreads(2).setNettyThreads(1).setUseScriptCache(false);
			config.useSingleServer()
				.setAddress(arguments[0])
				.setConnectionMinimumIdleSize(0)
				.setConnectionPoolSize(8)
				.setTimeout(15_000);
			RedissonClient client = Redisson.create(config);
			// Otherwise the commands would wait for the first heartbeat.
			LockStore store = new RedissonLockStore(client, "small-stack", 0, RecoveryOptions.DISABLED);
			// Commands are held back until the first contact has been made.
			store.shorten(LockKey.of("first"), "owner", Duration.ofMinutes(1)).toCompletableFuture().join();
			MasterSlaveEntry master = (MasterSlaveEntry) RedissonDemotedMaster.masterOf(client,
					RedissonNameMapper.DIRECT, "");
			var pool = master.getEntry().getConnectionsHolder();
			for (var connection : List.copyOf(pool.getAllConnections())) {
				// Redisson 3 would hand out a closed connection.
				Awaitility.await("the connection is idle").until(() -> pool.remove(connection));
				connection.closeAsync().awaitUninterruptibly();
			}
			// No connection is opened until all commands have been submitted.
			CompletableFuture<Void> resumed = new CompletableFuture<>();
			for (EventExecutor thread : ((Redisson) client).getServiceManager().getGroup()) {
				Future<?> ignored = thread.submit(resumed::join);
			}
			// These commands are not batched, and write nothing if the lock is not held.
			CompletableFuture<?>[] results = new CompletableFuture<?>[500];
			for (int i = 0; i < results.length; i++) {
				results[i] = store.shorten(LockKey.of("orders", i), "owner", Duration.ofMinutes(1))
					.toCompletableFuture();
			}
			// Whether a long queue overflows the stack depends on timing.
			assertThat(pool.getFreeConnectionsCounter().queueSize()).as("commands that wait for a connection")
				.isBetween(1, 16);
			resumed.complete(null);
			CompletableFuture.allOf(results).get(30, TimeUnit.SECONDS);
			Runtime.getRuntime().halt(0);
		}

	}

}
