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
package dev.distributedlock.benchmarks.rival;

import java.util.List;
import java.util.Map;

import org.redisson.config.Config;

/**
 * The address of a Redis deployment on the loopback interface.
 *
 * @param mode how a client finds the master
 * @param ports the ports of the server, the sentinels or some nodes of the cluster
 */
public record RedisAddress(Mode mode, List<Integer> ports) {

	/** The name under which the sentinels monitor the master. */
	public static final String MASTER = "main";

	Map<String, Object> properties() {
		String nodes = String.join(",", nodes(""));
		return switch (this.mode) {
			case STANDALONE -> Map.of("spring.data.redis.url", "redis://" + nodes);
			case SENTINEL ->
				Map.of("spring.data.redis.sentinel.master", MASTER, "spring.data.redis.sentinel.nodes", nodes);
			case CLUSTER -> Map.of("spring.data.redis.cluster.nodes", nodes);
		};
	}

	Config redissonConfig() {
		Config config = new Config();
		String[] urls = nodes("redis://");
		switch (this.mode) {
			case STANDALONE -> config.useSingleServer().setAddress(urls[0]);
			case SENTINEL -> config.useSentinelServers().setMasterName(MASTER).addSentinelAddress(urls);
			case CLUSTER -> config.useClusterServers().addNodeAddress(urls);
		}
		return config;
	}

	private String[] nodes(String scheme) {
		return this.ports.stream().map((port) -> scheme + "127.0.0.1:" + port).toArray(String[]::new);
	}

	/** How a client finds the master. */
	public enum Mode {

		STANDALONE, SENTINEL, CLUSTER

	}

}
