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
package dev.distributedlock.store.consul.autoconfigure;

import java.net.URI;
import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the Consul lock store.
 *
 * @param url address of a Consul agent. Use 'https' for TLS.
 * @param prefix prefix for all keys
 * @param aclToken token for ACL authentication
 * @param sslBundle name of the SSL bundle with the trusted certificates and, if the agent
 * requires one, the client certificate
 * @param connectTimeout how long to wait for a response at startup
 * @param tokenOffset offset added to each fencing token, so that tokens keep increasing
 * after a migration from another store or a restore from a snapshot
 * @param failFast whether the application fails to start if Consul cannot be used. When
 * disabled, locks work as soon as Consul is available.
 */
@ConfigurationProperties("distributed-lock.consul")
record ConsulLockStoreProperties(@DefaultValue("http://localhost:8500") URI url,
		@DefaultValue("distributed-lock") String prefix, @DefaultValue("") String aclToken, @Nullable String sslBundle,
		@DefaultValue("5s") Duration connectTimeout, long tokenOffset, @DefaultValue("true") boolean failFast) {

	/** Omits the values because one of them is a secret. */
	@Override
	public String toString() {
		return "distributed-lock.consul";
	}

}
