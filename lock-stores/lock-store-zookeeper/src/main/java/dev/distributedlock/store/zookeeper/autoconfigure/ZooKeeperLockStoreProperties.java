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

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the ZooKeeper lock store. If the application has its own
 * {@code CuratorFramework} bean, the address, credentials and timeouts of that bean are
 * used instead.
 *
 * @param connectString comma-separated list of the servers in the ensemble, optionally
 * followed by a chroot path under which the root is created
 * @param root node under which all data is written
 * @param connectTimeout how long to wait for a response at startup
 * @param username user name for the 'digest' scheme. Nodes can then be accessed only with
 * the same credentials.
 * @param password password for the 'digest' scheme
 * @param sslBundle name of the SSL bundle with the trusted certificates and, if the
 * servers require one, the client certificate. The connect string must then name the
 * secure ports.
 * @param tokenOffset offset added to each fencing token, so that tokens keep increasing
 * after a migration from another store or after the ensemble is restored from an old
 * snapshot
 * @param failFast whether the application fails to start if ZooKeeper cannot be used.
 * When disabled, the application starts and reports the store as down, and locks work as
 * soon as ZooKeeper is available.
 */
@ConfigurationProperties("distributed-lock.zookeeper")
record ZooKeeperLockStoreProperties(@DefaultValue("localhost:2181") String connectString,
		@DefaultValue("/distributed-lock") String root, @DefaultValue("5s") Duration connectTimeout,
		@Nullable String username, @Nullable String password, @Nullable String sslBundle, long tokenOffset,
		@DefaultValue("true") boolean failFast) {

	/** Omits the values because one of them is a password. */
	@Override
	public String toString() {
		return "distributed-lock.zookeeper";
	}

}
