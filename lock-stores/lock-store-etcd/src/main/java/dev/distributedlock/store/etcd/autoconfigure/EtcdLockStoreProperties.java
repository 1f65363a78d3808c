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
package dev.distributedlock.store.etcd.autoconfigure;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the etcd lock store. If the application has its own jetcd
 * {@code Client} bean, the addresses, credentials and TLS settings of that bean are used
 * instead.
 *
 * @param endpoints addresses of the cluster members. Use 'https' for TLS.
 * @param prefix prefix for all keys
 * @param connectTimeout how long to wait for a response at startup
 * @param username user name
 * @param password password
 * @param sslBundle name of the SSL bundle with the trusted certificates and, if the
 * servers require one, the client certificate
 * @param tokenOffset offset added to each fencing token, so that tokens keep increasing
 * after a migration from another store or after the cluster is restored from a snapshot
 * @param failFast whether the application fails to start if etcd cannot be used. When
 * disabled, the application starts and reports the store as down, and locks work as soon
 * as etcd is available.
 */
@ConfigurationProperties("distributed-lock.etcd")
record EtcdLockStoreProperties(@DefaultValue("http://localhost:2379") List<String> endpoints,
		@DefaultValue("/distributed-lock") String prefix, @DefaultValue("5s") Duration connectTimeout,
		@Nullable String username, @Nullable String password, @Nullable String sslBundle, long tokenOffset,
		@DefaultValue("true") boolean failFast) {

	/** Omits the values because one of them is a password. */
	@Override
	public String toString() {
		return "distributed-lock.etcd";
	}

}
