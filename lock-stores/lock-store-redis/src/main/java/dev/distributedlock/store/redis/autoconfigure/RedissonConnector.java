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
package dev.distributedlock.store.redis.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.settings.InstanceName;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.ExitWatcher;
import dev.distributedlock.autoconfigure.store.LockClient;
import dev.distributedlock.autoconfigure.store.StartupRetry;
import dev.distributedlock.store.redis.ManagedStore;
import dev.distributedlock.store.redis.ManagedStore.Marker;
import dev.distributedlock.store.redis.RecoveryOptions;
import dev.distributedlock.store.redis.RedissonApi;
import dev.distributedlock.store.redis.RedissonFrozenNameMapper;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.store.redis.RedissonVersion;
import dev.distributedlock.store.redis.autoconfigure.LockRedisClient.Origin;
import org.jspecify.annotations.Nullable;
import org.redisson.api.RScript;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/**
 * Creates a small Redisson client that only the locks use.
 */
final class RedissonConnector {

	private static final long SHUTDOWN_SECONDS = 2;

	private final ConfigurableListableBeanFactory beans;

	private final String keyPrefix;

	private final Duration commandTimeout;

	private final RedisLockStoreProperties properties;

	private final RecoveryOptions recovery;

	RedissonConnector(ConfigurableListableBeanFactory beans, DistributedLockProperties common,
			RedisLockStoreProperties properties, Environment environment) {
		this.beans = beans;
		this.keyPrefix = common.keyPrefix();
		this.commandTimeout = common.commandTimeoutOrDefault();
		this.properties = properties;
		this.recovery = properties.recovery().options(InstanceName.of(common, environment));
	}

	/** Returns the application's only or primary client, {@code null} if it has none. */
	@Nullable ApplicationRedisson bean() {
		LockClient<RedissonClient> found = LockClient.ofTheApplication(this.beans.getBeanProvider(RedissonClient.class),
				"");
		return (found != null)
				? describe(found.client(),
						"RedissonClient bean '" + BeanNames.of(found.client(), RedissonClient.class, this.beans) + "'")
				: null;
	}

	/** Returns the client of a factory, {@code null} if it is not Redisson's. */
	@Nullable ApplicationRedisson behind(ApplicationFactory factory) {
		return (factory.redissonClient() instanceof RedissonClient client) ? describe(client, factory.name()) : null;
	}

	private ApplicationRedisson describe(RedissonClient client, String name) {
		Config config = client.getConfig();
		if (config == null) {
			throw RedisDiagnosis.mock();
		}
		RedissonVersion.check();
		return new ApplicationRedisson(client, name,
				new RedissonLockConfig(config, this.properties, this.commandTimeout));
	}

	LockRedisClient connect(ApplicationRedisson source, Origin origin) {
		RedissonFrozenNameMapper names;
		try {
			names = checkingProperties(() -> RedissonFrozenNameMapper.of(source.config(), this.keyPrefix));
		}
		catch (IllegalStateException ex) {
			throw RedisDiagnosis.nameMapper(source, ex);
		}
		source.config().api().setNameMapper(names);
		String added = names.map("*");
		return connect(new RedissonTarget(source.config(), source.address() + " of the " + source.name()
				+ (added.equals("*") ? "" : ", keys mapped to '" + added + "'")), origin);
	}

	LockRedisClient connect(RedisLocation location, Origin origin) {
		RedissonVersion.check();
		return connect(new RedissonTargetFactory(location, this.properties, this.commandTimeout).create(), origin);
	}

	private LockRedisClient connect(RedissonTarget target, Origin origin) {
		AtomicBoolean restarted = new AtomicBoolean();
		Supplier<RedissonClient> clients = () -> {
			Config config = restarted.getAndSet(true) ? new Config(target.config()).setLazyInitialization(true)
					: target.config();
			return new StartupRetry().run(() -> RedissonApi.create(config, ExitWatcher::markCurrentThread),
					/* attempts= */ 1, RedisDiagnosis::isMistake,
					(failure) -> RedisDiagnosis.unavailable(target.description(), origin, failure));
		};
		ManagedStore store = checkingProperties(() -> RedissonLockStore.managed(clients,
				(client) -> LockClient.closeInTime(() -> client.shutdown(0, SHUTDOWN_SECONDS, TimeUnit.SECONDS)),
				this.keyPrefix, this.properties.replicas(), this.recovery));
		return new LockRedisClient(store, target.description(), origin);
	}

	private <T> T checkingProperties(Supplier<T> creation) {
		return ConfiguredValues.use("distributed-lock",
				"key-prefix=" + this.keyPrefix + ", redis.replicas=" + this.properties.replicas(), creation);
	}

	/**
	 * A Redisson client of the application.
	 */
	static final class ApplicationRedisson implements ApplicationClient {

		private final RedissonClient client;

		private final String name;

		private final RedissonLockConfig config;

		/**
		 * Creates an instance.
		 * @param client the client
		 * @param name the type and name of its bean
		 * @param config a copy of its configuration for the locks
		 */
		ApplicationRedisson(RedissonClient client, String name, RedissonLockConfig config) {
			this.client = client;
			this.name = name;
			this.config = config;
		}

		@Override
		public String name() {
			return this.name;
		}

		RedissonLockConfig config() {
			return this.config;
		}

		@Override
		public String address() {
			return this.config.describe();
		}

		@Override
		public boolean delete(Marker marker) {
			Long deleted = this.client.getScript(StringCodec.INSTANCE)
				.eval(RScript.Mode.READ_WRITE, DELETE, RedissonApi.LONG, List.of(marker.name()), marker.storedName());
			return deleted == 1;
		}

	}

}
