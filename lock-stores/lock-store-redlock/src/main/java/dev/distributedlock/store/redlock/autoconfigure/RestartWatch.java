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
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

import dev.distributedlock.internal.concurrent.DaemonThreads;
import org.jspecify.annotations.Nullable;
import org.redisson.api.RedissonClient;
import org.redisson.api.redisnode.RedisNode.InfoSection;
import org.redisson.api.redisnode.RedisNodes;
import org.redisson.connection.ConnectionListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines whether a server has been up long enough to vote. A restarted server may
 * have lost locks whose leases have not expired.
 */
// Redisson deprecates the abstract methods.
@SuppressWarnings("deprecation")
final class RestartWatch implements BooleanSupplier, ConnectionListener {

	/*-
	 * A restart closes all connections. Each connection that opens or closes therefore
	 * revokes the vote until the server has reported its uptime. 'events' counts them.
	 * 'confirmed' is that count at the time of the request that returned a sufficient
	 * uptime, so a response from before a restart confirms nothing.
	 */

	private static final Logger logger = LoggerFactory.getLogger(RestartWatch.class);

	private final Duration delay;

	/** The quorum's servers by run id, each with its single watch. */
	private final ConcurrentMap<String, RestartWatch> servers;

	private final AtomicInteger events = new AtomicInteger();

	private volatile @Nullable RedissonClient client;

	private volatile int confirmed = -1;

	private volatile boolean asking;

	private volatile boolean warned;

	RestartWatch(Duration delay, ConcurrentMap<String, RestartWatch> servers) {
		this.delay = delay;
		this.servers = servers;
	}

	/** Starts watching the server of a client on which this listener is registered. */
	void watch(RedissonClient client) {
		this.client = client;
	}

	@Override
	public boolean getAsBoolean() {
		if (isConfirmed()) {
			return true;
		}
		ask();
		return false;
	}

	private boolean isConfirmed() {
		return this.confirmed == this.events.get();
	}

	private void ask() {
		RedissonClient asked = this.client;
		if (asked == null || this.asking) {
			return;
		}
		this.asking = true;
		try {
			// Not on this thread: Redisson blocks while it connects, and the other
			// servers would be asked too late.
			new DaemonThreads("distributed-lock-redlock-uptime").newThread(() -> ask(asked)).start();
		}
		catch (RuntimeException | Error ex) {
			this.asking = false;
			throw ex;
		}
	}

	private void ask(RedissonClient asked) {
		int before = this.events.get();
		try {
			Map<String, String> info = asked.getRedisNodes(RedisNodes.SINGLE).getInstance().info(InfoSection.SERVER);
			if (isUpLongEnough(info) && isOnlyAddressOf(info.get("run_id"), asked)) {
				this.confirmed = before;
			}
		}
		catch (RuntimeException ex) {
			// Usually it is not connected, and the next acquisition asks again.
			if (!this.warned && String.valueOf(ex.getMessage()).contains("NOPERM")) {
				this.warned = true;
				logger.warn(
						"The server {} of the quorum cannot vote, because it does not report its uptime. "
								+ "Next step: allow the Redis user for locks to run the INFO command",
						address(asked), ex);
			}
		}
		finally {
			this.asking = false;
		}
	}

	/**
	 * Otherwise, one server would have two votes. Servers that do not report an id cannot
	 * be told apart.
	 */
	private boolean isOnlyAddressOf(@Nullable String run, RedissonClient asked) {
		if (run == null) {
			return true;
		}
		// The address may have led to another server before.
		this.servers.entrySet().removeIf((known) -> known.getValue() == this && !known.getKey().equals(run));
		RestartWatch first = this.servers.putIfAbsent(run, this);
		if (first != null && first != this && !this.warned) {
			this.warned = true;
			logger.error("The server {} of the quorum cannot vote, because another address leads to the same server. "
					+ "Next step: correct distributed-lock.redlock.addresses", address(asked));
		}
		return first == null || first == this;
	}

	private static String address(RedissonClient asked) {
		return asked.getConfig().useSingleServer().getAddress();
	}

	private boolean isUpLongEnough(Map<String, String> info) {
		if (this.delay.isZero()) {
			return true;
		}
		String seconds = info.get("uptime_in_seconds");
		// The server rounds, so the last second may have only just begun.
		return seconds != null && Duration.ofSeconds(Long.parseLong(seconds.trim()) - 1).compareTo(this.delay) >= 0;
	}

	@Override
	public void onConnect(InetSocketAddress address) {
		changed();
	}

	@Override
	public void onDisconnect(InetSocketAddress address) {
		changed();
	}

	private void changed() {
		this.events.incrementAndGet();
	}

}
