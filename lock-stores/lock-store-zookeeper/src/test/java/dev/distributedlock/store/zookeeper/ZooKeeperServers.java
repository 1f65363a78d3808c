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
package dev.distributedlock.store.zookeeper;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.testsupport.RedisServer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.test.InstanceSpec;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/**
 * Creates in-process servers and clients, and inspects the servers' data.
 */
final class ZooKeeperServers {

	private ZooKeeperServers() {
	}

	/**
	 * Returns the settings of a server with its own ports, which may open late.
	 * @param data its folder, {@code null} for a temporary one
	 */
	static InstanceSpec instance(@Nullable File data) {
		return new InstanceSpec(data, RedisServer.freePort(), RedisServer.freePort(), RedisServer.freePort(),
				data == null, -1);
	}

	/** Returns a client, connected if there is a server. */
	static CuratorFramework client(String connectString, int sessionTimeoutMillis) {
		CuratorFramework client = CuratorFrameworkFactory.builder()
			.connectString(connectString)
			.sessionTimeoutMs(sessionTimeoutMillis)
			.connectionTimeoutMs(1000)
			.retryPolicy(new RetryOneTime(100))
			.ensembleTracker(false)
			.build();
		client.start();
		try {
			client.blockUntilConnected(30, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		return client;
	}

	/** Returns the names of the children of a node, none if it is not there. */
	static List<String> children(CuratorFramework client, String path) {
		try {
			// Otherwise, a follower may not have the latest changes by other clients yet.
			client.sync().forPath(path);
			return new ArrayList<>(client.getChildren().forPath(path));
		}
		catch (KeeperException.NoNodeException ex) {
			return List.of();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

}
