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

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;

import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RespClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests what a subscriber receives for a grant that its server withdrew because nobody
 * was listening.
 */
@Tag("merge")
class GrantToNobodyIntegrationTests {

	// A demoted master keeps its subscribers, and receives what its new master publishes.
	@Test
	void subscriberOfReplicaIsNotGrantedWhatTheMasterHasTakenBack() throws IOException {
		try (RedisServer master = RedisServer.start();
				RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", Integer.toString(master.port()));
				RespClient subscriber = replica.client()) {
			Awaitility.await("the replica follows")
				.atMost(Duration.ofSeconds(20))
				.until(() -> String.valueOf(replica.send("INFO", "replication")).contains("master_link_status:up"));
			subscriber.send("SUBSCRIBE", "grants");
			acquire(master, "first", "");
			try (RespClient counted = master.client()) {
				counted.send("SUBSCRIBE", "grants");
				acquire(master, "second", "grants");
				counted.send("UNSUBSCRIBE", "grants");
			}
			assertThat(master.send("EVAL", LockScript.RELEASE.text(), "4", "lock", "token", "queue", "asked", "first\n",
					"1\nkey\n"))
				.isEqualTo(1L);
			assertThat(master.send("EXISTS", "lock")).as("nobody holds it").isEqualTo(0L);
			subscriber.readTimeout(1000);
			assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(subscriber::read);
		}
	}

	private static void acquire(RedisServer server, String owner, String channel) {
		server.send("EVAL", LockScript.ACQUIRE.text(), "4", "lock", "token", "queue", "asked", owner, "30000", "test",
				channel, "1", "key", "1", "", "1");
	}

}
