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
import java.util.Locale;
import java.util.stream.Stream;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.autoconfigure.store.ExitWatcher;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.store.redis.RecoveryOutcome;
import dev.distributedlock.store.redis.RedisLockStore;
import dev.distributedlock.store.redis.RedissonApi;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.redisson.api.RedissonClient;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Auto-configuration for the Redis lock store. Creates a small dedicated client for
 * locks, with the connection settings of the application's own client, and verifies that
 * both reach the same server and database.
 * <p>
 * The client and the store are created when the registry requests them at startup. A test
 * that replaces the registry therefore needs no server.
 */
@AutoConfiguration(after = LettuceLockStoreAutoConfiguration.class,
		afterName = { "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration",
				"org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration",
				"org.redisson.spring.starter.RedissonAutoConfigurationV2",
				"org.redisson.spring.starter.RedissonAutoConfigurationV4" },
		beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, RedisLockStore.class })
@ConditionalOnLockStore("redis")
@EnableConfigurationProperties({ DistributedLockProperties.class, RedisLockStoreProperties.class })
public final class RedisLockStoreAutoConfiguration {

	@Bean("dev.distributedlock.redisClient")
	@Conditional(OnConnector.class)
	@Lazy
	LockRedisClient distributedLockRedisClient(ObjectProvider<RedissonConnector> redisson,
			ObjectProvider<LettuceConnector> lettuce, ObjectProvider<ApplicationFactories> factories,
			ObjectProvider<RedisLocation> locations, RedisLockStoreProperties properties, Environment environment) {
		return new RedisClientSelection(redisson.getIfAvailable(), lettuce.getIfAvailable(), factories.getIfAvailable(),
				locations::getObject, properties, environment)
			.connect();
	}

	@Bean("dev.distributedlock.store")
	@Conditional(OnConnector.class)
	@Lazy
	RedisLockStore distributedLockStore(LockRedisClient client, RedisClientLifecycle lifecycle,
			DistributedLockProperties properties, RedisLockStoreProperties redisProperties) {
		RedisLockStore store = client.managedStore().store();
		StoreProbe.check(store, client.target(), redisProperties.failFast(), budget(properties, redisProperties),
				(target, failure) -> RedisDiagnosis.unavailable(target, client.origin(), failure));
		try {
			LocationCheck.run(client, redisProperties.failFast());
		}
		catch (RuntimeException ex) {
			store.close();
			throw ex;
		}
		lifecycle.manage(client.managedStore());
		return store;
	}

	@Bean("dev.distributedlock.redisClientLifecycle")
	@Conditional(OnConnector.class)
	RedisClientLifecycle distributedLockRedisClientLifecycle(ObjectProvider<LockMonitor> registries,
			ConfigurableApplicationContext context, DistributedLockProperties properties,
			RedisLockStoreProperties redisProperties) {
		return new RedisClientLifecycle(registries, context, budget(properties, redisProperties));
	}

	@Bean("dev.distributedlock.storeAddress")
	@Conditional(OnConnector.class)
	@Lazy
	StoreAddress distributedLockStoreAddress(LockRedisClient client, DistributedLockProperties properties) {
		return () -> client.target() + ", prefix '" + properties.keyPrefix() + "'";
	}

	private static Duration budget(DistributedLockProperties properties, RedisLockStoreProperties redisProperties) {
		return properties.commandTimeoutOrDefault().plus(redisProperties.connectTimeout());
	}

	/** Matches if one of the client libraries can be used. */
	static final class OnConnector extends AnyNestedCondition {

		OnConnector() {
			super(ConfigurationPhase.REGISTER_BEAN);
		}

		@ConditionalOnBean(name = "dev.distributedlock.redissonConnector")
		static final class Redisson {

		}

		@ConditionalOnBean(name = "dev.distributedlock.lettuceConnector")
		static final class Lettuce {

		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(RedissonClient.class)
	@ConditionalOnProperty(name = "distributed-lock.redis.client", havingValue = "redisson", matchIfMissing = true)
	static final class RedissonConfiguration {

		@Bean("dev.distributedlock.exitWatcher")
		ExitWatcher distributedLockExitWatcher(ConfigurableApplicationContext context) {
			return new ExitWatcher(context, RedissonApi.THREADS_BUT_TIMER);
		}

		@Bean("dev.distributedlock.redissonConnector")
		@Lazy
		RedissonConnector distributedLockRedissonConnector(ConfigurableListableBeanFactory beans,
				DistributedLockProperties properties, RedisLockStoreProperties redisProperties,
				Environment environment) {
			return new RedissonConnector(beans, properties, redisProperties, environment);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(RedisConnectionFactory.class)
	static final class SpringDataConfiguration {

		@Bean("dev.distributedlock.redisFactories")
		@Lazy
		ApplicationFactories distributedLockRedisFactories(ObjectProvider<RedisConnectionFactory> factories,
				ConfigurableListableBeanFactory beans) {
			return new ApplicationFactories(factories, beans);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static final class MetricsConfiguration {

		@Bean("dev.distributedlock.recoveryMeters")
		MeterBinder distributedLockRecoveryMeters(ObjectProvider<RedisClientLifecycle> lifecycles) {
			return (registry) -> lifecycles.ifAvailable((lifecycle) -> Stream.of(RecoveryOutcome.values())
				.forEach((outcome) -> FunctionCounter
					.builder("distributed.lock.recoveries", lifecycle, (it) -> it.recoveries(outcome))
					.description("Recoveries after a failover or a restart of Redis")
					.tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
					.register(registry)));
		}

	}

	/** The application has Spring Boot's Redis module. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(DataRedisConnectionDetails.class)
	@ConditionalOnBean(DataRedisConnectionDetails.class)
	static final class DataRedisConfiguration {

		@Bean("dev.distributedlock.redisLocation")
		@Lazy
		RedisLocation distributedLockRedisLocation(DataRedisConnectionDetails details, Environment environment) {
			return ConnectionDetailsLocation.of(details, environment.getProperty("spring.data.redis.url"));
		}

	}

	/** The application lacks that module, or does not use it. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingBean(type = { "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails",
			"org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails" })
	@EnableConfigurationProperties(RedisLocationProperties.class)
	static final class PropertiesConfiguration {

		@Bean("dev.distributedlock.redisLocation")
		@Lazy
		RedisLocation distributedLockRedisLocation(RedisLocationProperties properties,
				ObjectProvider<SslBundles> bundles) {
			return properties.location(bundles);
		}

	}

}
