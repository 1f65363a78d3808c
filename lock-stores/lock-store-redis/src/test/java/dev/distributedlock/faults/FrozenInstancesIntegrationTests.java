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
package dev.distributedlock.faults;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

import dev.distributedlock.LockLease;
import dev.distributedlock.testsupport.JavaProcess;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.api.RLock;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Processes that run only while they serve a request, as on serverless platforms.
 */
@Tag("proof")
class FrozenInstancesIntegrationTests {

	@RegisterExtension
	final Deployment deployment = new Deployment();

	@ParameterizedTest
	@ValueSource(strings = { "+info", "-info" })
	void requestsAreServedWithoutWaitingLikeThoseOfRLock(String info, @TempDir Path directory) {
		RedisServer server = this.deployment.server(("--user default on nopass ~* &* +@all " + info).split(" "));
		Function<String, JavaProcess> start = (name) -> {
			JavaProcess process = this.deployment
				.own(JavaProcess.start(directory, name, 128, Handler.class, List.of(server.url(), name)));
			process.await("ready");
			process.signal("-STOP");
			return process;
		};
		JavaProcess first = start.apply("first");
		awaitExpiry(server);
		JavaProcess second = start.apply("second");
		for (int request = 1; request <= 2; request++) {
			awaitExpiry(server);
			// What a quiet minute would do.
			server.send("DEL", "lock:{b00}:gate:backup", "lock:{b00}:roster", "lock:{b00}:roster:version");
			for (JavaProcess process : List.of(first, second)) {
				process.proceed();
				process.signal("-CONT");
				process.await("served " + request);
				process.signal("-STOP");
			}
		}
		System.out.println(first.lines() + " " + second.lines());
	}

	private static void awaitExpiry(RedisServer server) {
		Deployment.await().until(() -> server.send("GET", "lock:{b00}:gate") == null);
	}

	/** Holds one lock throughout, and acquires another for each line of its input. */
	static final class Handler {

		private Handler() {
		}

		public static void main(String[] arguments) throws IOException {
			try (Node node = new Node(arguments[0], "lock", arguments[1], Duration.ofMinutes(1))) {
				LockLease held = node.locks()
					.acquire(Deployment.patient(arguments[1]).leaseTime(Duration.ofMinutes(5)));
				RLock peer = node.client().getLock("peer");
				System.out.println("ready");
				for (int request = 1; System.in.read() >= 0; request++) {
					long start = System.nanoTime();
					node.locks().acquire(Deployment.once(request)).close();
					long middle = System.nanoTime();
					assertThat(peer.tryLock()).isTrue();
					peer.unlock();
					System.out.println((middle - start) / 1_000_000 + " ms, RLock "
							+ (System.nanoTime() - middle) / 1_000_000 + " ms");
					held.extend(Duration.ofMinutes(6));
					System.out.println("served " + request);
				}
			}
		}

	}

}
