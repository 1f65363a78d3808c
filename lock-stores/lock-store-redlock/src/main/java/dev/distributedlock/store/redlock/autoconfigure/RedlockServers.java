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
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.ExitWatcher;
import dev.distributedlock.autoconfigure.store.LockClient;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.redis.RecoveryOptions;
import dev.distributedlock.store.redis.RedissonApi;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.store.redis.RedissonVersion;
import dev.distributedlock.store.redlock.RedlockLockStore.Member;
import org.jspecify.annotations.Nullable;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.util.StringUtils;

/**
 * The servers of the quorum, with a client and a store for each.
 */
final class RedlockServers implements AutoCloseable {

	private static final String ADDRESSES = "distributed-lock.redlock.addresses";

	private final List<RedissonClient> clients = new ArrayList<>();

	private final List<RedissonLockStore> stores = new ArrayList<>();

	private final List<Member> members = new ArrayList<>();

	private final ConcurrentMap<String, RestartWatch> known = new ConcurrentHashMap<>();

	private final @Nullable SslBundle bundle;

	/**
	 * Creates the clients, which connect in the background.
	 * @param properties the addresses, credentials and timeouts
	 * @param keyPrefix the prefix of all keys
	 * @param bundle the certificates for TLS, {@code null} for those of the JVM
	 */
	RedlockServers(RedlockProperties properties, String keyPrefix, @Nullable SslBundle bundle) {
		RedissonVersion.check();
		this.bundle = bundle;
		check(properties.addresses());
		if (properties.restartDelay().isNegative()) {
			throw new InvalidConfigurationPropertyValueException("distributed-lock.redlock.restart-delay",
					properties.restartDelay(), "It must not be negative");
		}
		try {
			properties.addresses().forEach((address) -> add(address, properties, keyPrefix));
		}
		catch (RuntimeException ex) {
			close();
			throw ex;
		}
	}

	private void check(List<String> addresses) {
		// The other messages show the value.
		if (addresses.stream().anyMatch((address) -> address.contains("@"))) {
			throw StoreStartupException.credentials(ADDRESSES, "distributed-lock.redlock.username",
					"distributed-lock.redlock.password");
		}
		if (addresses.size() < 3 || addresses.size() % 2 == 0) {
			throw new InvalidConfigurationPropertyValueException(ADDRESSES, addresses,
					"A quorum needs an odd number of at least 3 independent servers, but there are " + addresses.size()
							+ ". Use 'distributed-lock.store=redis' for one Redis, its replicas or its cluster.");
		}
		Set<String> seen = new HashSet<>();
		for (String address : addresses) {
			if (!address.startsWith("redis://") && !address.startsWith("rediss://")) {
				throw new InvalidConfigurationPropertyValueException(ADDRESSES, address,
						"An address must begin with redis:// or, for TLS, rediss://.");
			}
			if (this.bundle != null && !address.startsWith("rediss://")) {
				throw new InvalidConfigurationPropertyValueException(ADDRESSES, address,
						"With 'distributed-lock.redlock.ssl-bundle', an address must begin with rediss://.");
			}
			// Redisson ignores the path.
			if (address.matches("rediss?://[^/]+/(?!0?$).*")) {
				throw new InvalidConfigurationPropertyValueException(ADDRESSES, address,
						"Locks are always stored in database 0. Remove the database from the address, and separate "
								+ "environments with 'distributed-lock.key-prefix'.");
			}
			if (!seen.add(address)) {
				throw new InvalidConfigurationPropertyValueException(ADDRESSES, address,
						"It is listed twice, so one server would have two votes.");
			}
		}
	}

	private void add(String address, RedlockProperties properties, String keyPrefix) {
		RestartWatch watch = new RestartWatch(properties.restartDelay(), this.known);
		int timeoutMillis = Math.toIntExact(Math.max(1, properties.storeTimeout().toMillis()));
		Config config = new Config();
		config.setThreads(2).setNettyThreads(2).setLazyInitialization(true).setConnectionListener(watch);
		RedissonApi api = new RedissonApi(config, config.useSingleServer());
		api.setLogin(StringUtils.hasText(properties.username()) ? properties.username() : null,
				StringUtils.hasText(properties.password()) ? properties.password() : null);
		if (this.bundle != null) {
			api.setTls(this.bundle.getManagers().getTrustManagerFactory(),
					this.bundle.getManagers().getKeyManagerFactory(), this.bundle.getOptions().getCiphers(),
					this.bundle.getOptions().getEnabledProtocols());
		}
		config.useSingleServer()
			.setAddress(address)
			.setConnectionMinimumIdleSize(1)
			.setConnectionPoolSize(4)
			.setRetryAttempts(0)
			// A server that was reset does not close its connections, and must lose its
			// vote.
			.setPingConnectionInterval(1_000)
			.setTimeout(timeoutMillis)
			.setConnectTimeout(timeoutMillis);
		RedissonClient client = RedissonApi.create(config, ExitWatcher::markCurrentThread);
		this.clients.add(client);
		watch.watch(client);
		RedissonLockStore store = ConfiguredValues.use("distributed-lock.key-prefix", keyPrefix,
				() -> new RedissonLockStore(client, keyPrefix, 0, RecoveryOptions.DISABLED));
		this.stores.add(store);
		Duration delay = properties.restartDelay();
		this.members.add(new Member(delay.isZero() ? store : new ForgetfulStore(store, delay), watch));
	}

	List<Member> members() {
		return this.members;
	}

	@Override
	public void close() {
		this.stores.forEach(RedissonLockStore::close);
		this.clients.forEach((client) -> LockClient.closeInTime(() -> client.shutdown(0, 2, TimeUnit.SECONDS)));
	}

	/**
	 * A server that may lose its locks when it restarts. A lock whose lease is longer
	 * than the restart delay would still be valid when the server votes for the next
	 * holder.
	 */
	private static final class ForgetfulStore extends DelegatingLockStore {

		private final StoreTraits traits;

		ForgetfulStore(LockStore store, Duration delay) {
			super(store);
			StoreTraits its = store.traits();
			this.traits = new StoreTraits(its.features(), its.minLease(), delay, its.defaultLease(),
					its.commandTimeout());
		}

		@Override
		public StoreTraits traits() {
			return this.traits;
		}

	}

}
