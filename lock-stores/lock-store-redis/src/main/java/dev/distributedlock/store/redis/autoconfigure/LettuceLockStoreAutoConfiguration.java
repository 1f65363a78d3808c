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

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.store.redis.LettuceLockStore;
import io.lettuce.core.RedisClient;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * Auto-configuration that makes Lettuce available to the
 * {@linkplain RedisLockStoreAutoConfiguration Redis store}, unless
 * {@code distributed-lock.redis.client} is {@code redisson}.
 */
@AutoConfiguration
@ConditionalOnClass({ DistributedLockProperties.class, LettuceLockStore.class, RedisClient.class,
		LettuceConnectionFactory.class })
@ConditionalOnLockStore("redis")
@EnableConfigurationProperties({ DistributedLockProperties.class, RedisLockStoreProperties.class })
@ImportRuntimeHints(LettuceTargetFactory.ConfigurationField.class)
public final class LettuceLockStoreAutoConfiguration {

	@Bean("dev.distributedlock.lettuceConnector")
	@ConditionalOnProperty(name = "distributed-lock.redis.client", havingValue = "lettuce", matchIfMissing = true)
	@Lazy
	LettuceConnector distributedLockLettuceConnector(DistributedLockProperties properties,
			RedisLockStoreProperties redisProperties, Environment environment) {
		return new LettuceConnector(properties, redisProperties, environment);
	}

}
