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
