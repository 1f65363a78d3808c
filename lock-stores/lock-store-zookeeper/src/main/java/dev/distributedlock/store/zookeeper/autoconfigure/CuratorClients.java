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
package dev.distributedlock.store.zookeeper.autoconfigure;

import java.nio.charset.StandardCharsets;
import java.util.List;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.ACLProvider;
import org.apache.curator.framework.api.CuratorEventType;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;

/**
 * Creates clients from configuration properties.
 */
final class CuratorClients {

	/**
	 * No lock depends on the session. The client abandons an unresponsive server after
	 * two thirds of the session timeout, early enough to renew a default lease.
	 */
	private static final int SESSION_MILLIS = 6_000;

	private static final int RETRY_MILLIS = 100;

	private CuratorClients() {
	}

	/**
	 * Returns a started client, which connects in the background.
	 * @param properties the address and credentials
	 * @param bundle the certificates, or {@code null} for connections without TLS
	 */
	static CuratorFramework start(ZooKeeperLockStoreProperties properties, @Nullable SslBundle bundle) {
		CuratorFrameworkFactory.Builder builder = CuratorFrameworkFactory.builder()
			.connectString(properties.connectString())
			.sessionTimeoutMs(SESSION_MILLIS)
			.connectionTimeoutMs(SESSION_MILLIS)
			.retryPolicy(new RetryOneTime(RETRY_MILLIS))
			// The addresses that the servers use among themselves may not be reachable
			// from here.
			.ensembleTracker(false);
		String username = properties.username();
		if (username != null && !username.isEmpty()) {
			String password = (properties.password() != null) ? properties.password() : "";
			builder.authorization("digest", (username + ':' + password).getBytes(StandardCharsets.UTF_8))
				.aclProvider(new CreatorOnly());
		}
		if (bundle == null) {
			CuratorFramework client = builder.build();
			client.start();
			return client;
		}
		SslBundleFiles files = SslBundleFiles.write(bundle);
		CuratorFramework client = builder.zkClientConfig(files.configuration()).build();
		client.getCuratorListenable().addListener((closing, event) -> {
			if (event.getType() == CuratorEventType.CLOSING) {
				files.delete();
			}
		});
		client.start();
		return client;
	}

	/** Restricts access to nodes to clients with the credentials of their creator. */
	private static final class CreatorOnly implements ACLProvider {

		@Override
		public List<ACL> getDefaultAcl() {
			return ZooDefs.Ids.CREATOR_ALL_ACL;
		}

		@Override
		public List<ACL> getAclForPath(String path) {
			return ZooDefs.Ids.CREATOR_ALL_ACL;
		}

	}

}
