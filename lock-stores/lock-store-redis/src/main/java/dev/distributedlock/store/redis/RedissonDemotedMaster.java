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

import java.lang.reflect.Field;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.internal.Safeguard;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisConnection;
import org.redisson.client.protocol.RedisCommands;
import org.redisson.connection.ConnectionManager;
import org.redisson.connection.ConnectionsHolder;
import org.redisson.connection.MasterSlaveEntry;
import org.redisson.connection.SentinelConnectionManager;
import org.redisson.misc.RedisURI;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disconnects a Redisson client from a demoted master. Redisson keeps its connections,
 * and behind a fixed address only new connections reach the new master. This is the only
 * class that uses Redisson internals.
 */
final class RedissonDemotedMaster {

	private static final Logger logger = LoggerFactory.getLogger(RedissonDemotedMaster.class);

	private static final Safeguard internals = new Safeguard(
			"The internals of Redisson have changed: locks may fail after a failover until the connections are replaced, and a burst of commands may overflow the stack");

	private static final Safeguard sentinels = new Safeguard(
			"The internals of Redisson have changed: locks may not follow a failover unless the sentinels are configured by host name");

	private RedissonDemotedMaster() {
	}

	/**
	 * Replaces the idle connections to the master of a key. Connections in use are
	 * replaced when their commands are rejected.
	 */
	static void leave(RedissonClient client, String key) {
		try {
			if (client instanceof Redisson redisson) {
				leave(redisson.getCommandExecutor().getConnectionManager(),
						RedissonApi.nameMapper(client.getConfig()).map(key));
			}
		}
		catch (RuntimeException | LinkageError ex) {
			report("Connections to a demoted master are not replaced", ex);
		}
	}

	/**
	 * Returns an object that identifies the current master of a key, or the client if the
	 * master is unknown. The client must be connected.
	 */
	static Object masterOf(RedissonClient client, RedissonNameMapper mapper, String key) {
		try {
			if (client instanceof Redisson redisson) {
				ConnectionManager connections = redisson.getCommandExecutor().getConnectionManager();
				MasterSlaveEntry node = connections.getWriteEntry(connections.calcSlot(mapper.map(key)));
				return (node != null) ? node : client;
			}
		}
		catch (RuntimeException | LinkageError ex) {
			report("The master of a key is unknown", ex);
		}
		return client;
	}

	/**
	 * Returns whether commands wait for a connection to the master of a key, in a pool
	 * that is small enough for Redisson to send them recursively.
	 */
	static boolean smallPoolHasWaiters(RedissonClient client, RedissonNameMapper mapper, String key) {
		try {
			return client instanceof Redisson redisson
					&& redisson.getServiceManager().getConfig().getMasterConnectionPoolSize() < 10
					&& masterOf(client, mapper, key) instanceof MasterSlaveEntry node
					&& node.getEntry().getConnectionsHolder().getFreeConnectionsCounter().queueSize() > 0;
		}
		catch (RuntimeException | LinkageError ex) {
			report("The state of the connection pool is unknown", ex);
			return false;
		}
	}

	/**
	 * Makes a client return to its configured sentinels whenever it knows none that
	 * responds. Redisson does that only for host names. With IP addresses, it would never
	 * notice a failover if it has not discovered the sentinels at startup.
	 */
	@SuppressWarnings("unchecked")
	static void rememberSentinels(RedissonClient client) {
		try {
			ConnectionManager connections = ((Redisson) client).getCommandExecutor().getConnectionManager();
			Field field = SentinelConnectionManager.class.getDeclaredField("sentinelHosts");
			field.setAccessible(true);
			Set<RedisURI> remembered = (Set<RedisURI>) field.get(connections);
			for (String address : client.getConfig().useSentinelServers().getSentinelAddresses()) {
				RedisURI uri = new RedisURI(address);
				// Applies the application's NatMapper.
				remembered.add(connections.getServiceManager()
					.toURI(uri.getScheme(), uri.getHost(), Integer.toString(uri.getPort())));
			}
		}
		catch (ReflectiveOperationException | RuntimeException | LinkageError ex) {
			sentinels.failed(ex);
		}
	}

	static void runOnTimer(RedissonClient client, Runnable task) {
		try {
			((Redisson) client).getServiceManager().newTimeout((timeout) -> task.run(), 0, TimeUnit.MILLISECONDS);
		}
		catch (RuntimeException | LinkageError ex) {
			logger.warn("With this version of Redisson, the JVM does not exit until the application context is closed",
					ex);
		}
	}

	private static void leave(ConnectionManager connections, String name) {
		MasterSlaveEntry node = connections.getServiceManager().isShuttingDown() ? null
				: connections.getWriteEntry(connections.calcSlot(name));
		if (node == null) {
			return;
		}
		ConnectionsHolder<RedisConnection> pool = node.getEntry().getConnectionsHolder();
		for (RedisConnection connection : pool.getFreeConnections()) {
			// false if a command has just taken it
			if (pool.remove(connection)) {
				// In a small pool, a connection counts as idle before its response has
				// arrived.
				CompletionStage<String> last = connection.async(RedisCommands.PING);
				CompletionStage<?> ignored = last.handle((response, failure) -> connection.closeIdleAsync());
			}
		}
	}

	/** Other failures occur while the client is reconnecting or shutting down. */
	private static void report(String consequence, Throwable failure) {
		logger.debug(consequence, failure);
		if (failure instanceof LinkageError || failure instanceof ClassCastException
				|| failure instanceof UnsupportedOperationException) {
			internals.failed(failure);
		}
	}

}
