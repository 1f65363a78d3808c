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

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the Redlock store, a quorum of independent Redis servers.
 *
 * @param addresses addresses of the servers, such as redis://host:6379 or
 * rediss://host:6379: an odd number of at least three, independent of each other and
 * without replicas. All instances need the same list in the same order.
 * @param username user name for all servers
 * @param password password for all servers
 * @param sslBundle name of the SSL bundle with the trusted certificates and, if the
 * servers require one, the client certificate. The addresses must then begin with
 * rediss://.
 * @param storeTimeout how long a single server may take to respond. This time is deducted
 * from the lease, so it must be far shorter than the shortest lease.
 * @param restartDelay how long a server is excluded from voting after it has started,
 * since it may have lost its grants. Must be at least the longest lease of any lock. Zero
 * is safe only if the servers write each command to disk before they respond (appendfsync
 * always).
 * @param failFast whether the application fails to start if no majority of the servers
 * can vote
 */
@ConfigurationProperties("distributed-lock.redlock")
record RedlockProperties(@DefaultValue List<String> addresses, @Nullable String username, @Nullable String password,
		@Nullable String sslBundle, @DefaultValue("300ms") Duration storeTimeout,
		@DefaultValue("1m") Duration restartDelay, @DefaultValue("true") boolean failFast) {

	/** Omits the values, because one of them is a password. */
	@Override
	public String toString() {
		return "distributed-lock.redlock";
	}

}
