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

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;

/**
 * A cluster of masters without replicas, with the slots distributed evenly and in order.
 */
public final class RedisCluster implements AutoCloseable {

	private static final int SLOTS = 16384;

	private final List<RedisServer> masters = new ArrayList<>();

	private final Map<Integer, RedisServer> moved = new HashMap<>();

	private RedisCluster() {
	}

	/**
	 * Starts a cluster and waits until it serves all slots.
	 * @param version the version of Redis
	 * @param size the number of masters
	 * @param options additional options for all masters
	 * @return the running cluster, to be closed
	 */
	public static RedisCluster start(RedisVersion version, int size, String... options) {
		RedisCluster cluster = new RedisCluster();
		try {
			cluster.form(version, size, options);
			return cluster;
		}
		catch (RuntimeException | Error ex) {
			cluster.close();
			throw ex;
		}
	}

	private void form(RedisVersion version, int size, String... options) {
		for (int i = 0; i < size; i++) {
			List<String> all = new ArrayList<>(
					List.of("--cluster-enabled", "yes", "--cluster-config-file", "nodes-" + i + ".conf"));
			all.addAll(List.of(options));
			this.masters.add(RedisServer.start(version, all.toArray(String[]::new)));
		}
		int share = share(size);
		for (int i = 0; i < size; i++) {
			List<String> command = new ArrayList<>(List.of("CLUSTER", "ADDSLOTS"));
			IntStream.range(i * share, Math.min(SLOTS, (i + 1) * share))
				.mapToObj(Integer::toString)
				.forEach(command::add);
			this.masters.get(i).send(command.toArray(String[]::new));
			this.masters.get(i).send("CLUSTER", "SET-CONFIG-EPOCH", Integer.toString(i + 1));
		}
		this.masters.forEach(
				(server) -> this.masters.get(0).send("CLUSTER", "MEET", "127.0.0.1", Integer.toString(server.port())));
		Awaitility.await("the cluster")
			.atMost(Duration.ofSeconds(60))
			.until(() -> this.masters.stream().allMatch((server) -> {
				String state = String.valueOf(server.send("CLUSTER", "INFO"));
				return state.contains("cluster_state:ok") && state.contains("cluster_slots_assigned:" + SLOTS)
						&& state.contains("cluster_known_nodes:" + size);
			}));
	}

	/**
	 * Returns the masters in the order of their slots.
	 * @return the masters
	 */
	public List<RedisServer> masters() {
		return List.copyOf(this.masters);
	}

	/**
	 * Returns the first master.
	 * @return the master of the lowest slots
	 */
	public RedisServer first() {
		return this.masters.get(0);
	}

	/**
	 * Returns the slot of a key.
	 * @param key the name in Redis
	 * @return its slot
	 */
	public int slot(String key) {
		return ((Long) Objects.requireNonNull(first().send("CLUSTER", "KEYSLOT", key))).intValue();
	}

	/**
	 * Returns the master of a slot.
	 * @param slot the slot
	 * @return its master
	 */
	public RedisServer owner(int slot) {
		RedisServer moved = this.moved.get(slot);
		return (moved != null) ? moved : this.masters.get(slot / share(this.masters.size()));
	}

	private static int share(int size) {
		return (SLOTS + size - 1) / size;
	}

	/**
	 * Moves a slot and its keys to another master.
	 * @param slot the slot
	 * @param to the new master
	 */
	public void move(int slot, RedisServer to) {
		RedisServer from = owner(slot);
		String number = Integer.toString(slot);
		String source = String.valueOf(from.send("CLUSTER", "MYID"));
		String target = String.valueOf(to.send("CLUSTER", "MYID"));
		to.send("CLUSTER", "SETSLOT", number, "IMPORTING", source);
		from.send("CLUSTER", "SETSLOT", number, "MIGRATING", target);
		List<?> keys = List.of();
		do {
			for (Object key : keys) {
				from.send("MIGRATE", "127.0.0.1", Integer.toString(to.port()), String.valueOf(key), "0", "5000");
			}
			keys = (List<?>) from.send("CLUSTER", "GETKEYSINSLOT", number, "100");
		}
		while (keys != null && !keys.isEmpty());
		to.send("CLUSTER", "SETSLOT", number, "NODE", target);
		this.masters.forEach((master) -> master.send("CLUSTER", "SETSLOT", number, "NODE", target));
		this.moved.put(slot, to);
		// Otherwise, the next move may use the same epoch, and the cluster forgets one of
		// them.
		Awaitility.await("one epoch")
			.atMost(Duration.ofSeconds(60))
			.until(() -> this.masters.stream().map(RedisCluster::epoch).distinct().count() == 1);
	}

	private static String epoch(RedisServer server) {
		return String.valueOf(server.send("CLUSTER", "INFO"))
			.lines()
			.filter((line) -> line.startsWith("cluster_current_epoch:"))
			.findFirst()
			.orElseThrow();
	}

	@Override
	public void close() {
		this.masters.forEach(RedisServer::close);
	}

}
