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
package dev.distributedlock.store.redlock.autoconfigure;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Answers;
import org.redisson.api.RedissonClient;
import org.redisson.api.redisnode.RedisNode.InfoSection;
import org.redisson.api.redisnode.RedisNodes;
import org.redisson.api.redisnode.RedisSingle;
import org.redisson.config.Config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.atLeast;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link RestartWatch}.
 */
class RestartWatchTests {

	private final ConcurrentMap<String, RestartWatch> servers = new ConcurrentHashMap<>();

	/** Some servers that are compatible with Redis do not report one. */
	@Test
	void serversWithoutAnIdMayAllVote() {
		for (int i = 0; i < 3; i++) {
			RestartWatch watch = new RestartWatch(Duration.ofSeconds(10), this.servers);
			watch.watch(server(Map.of("uptime_in_seconds", "60")));
			Awaitility.await().atMost(Duration.ofSeconds(60)).until(watch::getAsBoolean);
		}
	}

	/** Even if it never loses its grants, and so need not wait after a restart. */
	@ParameterizedTest
	@ValueSource(ints = { 0, 10 })
	void serverWithTwoAddressesHasOneVote(int delay) {
		Map<String, String> info = Map.of("uptime_in_seconds", "60", "run_id", "a");
		RestartWatch first = new RestartWatch(Duration.ofSeconds(delay), this.servers);
		first.watch(server(info));
		Awaitility.await().atMost(Duration.ofSeconds(60)).until(first::getAsBoolean);
		RestartWatch second = new RestartWatch(Duration.ofSeconds(delay), this.servers);
		RedissonClient client = server(info);
		second.watch(client);
		Awaitility.await("it has asked several times").atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
			assertThat(second.getAsBoolean()).isFalse();
			then(client).should(atLeast(3)).getRedisNodes(RedisNodes.SINGLE);
		});
	}

	@Test
	void uptimeFromBeforeARestartConfirmsNothing() {
		RestartWatch watch = new RestartWatch(Duration.ofSeconds(10), this.servers);
		RedissonClient client = server(Map.of());
		RedisSingle node = client.getRedisNodes(RedisNodes.SINGLE);
		given(node.getInstance().info(InfoSection.SERVER)).willAnswer((call) -> {
			watch.onDisconnect(new InetSocketAddress(1));
			return Map.of("uptime_in_seconds", "60");
		}).willReturn(Map.of("uptime_in_seconds", "10"));
		watch.watch(client);
		Awaitility.await("it has asked several times")
			.atMost(Duration.ofSeconds(60))
			.failFast("it may vote", watch::getAsBoolean)
			.untilAsserted(() -> then(client).should(atLeast(4)).getRedisNodes(RedisNodes.SINGLE));
	}

	private static RedissonClient server(Map<String, String> info) {
		RedisSingle node = mock(RedisSingle.class, Answers.RETURNS_DEEP_STUBS);
		given(node.getInstance().info(InfoSection.SERVER)).willReturn(info);
		Config config = new Config();
		config.useSingleServer().setAddress("redis://127.0.0.1:1");
		RedissonClient client = mock(RedissonClient.class);
		given(client.getConfig()).willReturn(config);
		given(client.getRedisNodes(RedisNodes.SINGLE)).willReturn(node);
		return client;
	}

}
