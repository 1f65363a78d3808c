package dev.distributedlock.store.redis.autoconfigure;

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockBackend;
import dev.distributedlock.store.redis.LettuceLockBackend;
import io.lettuce.core.RedisClient;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * Auto-configuration that makes Lettuce available to the
 * {@linkplain RedisLockBackendAutoConfiguration store on Redis}, unless
 * {@code distributed-lock.redis.client} is {@code redisson}.
 */
@AutoConfiguration
@ConditionalOnClass({ DistributedLockProperties.class, LettuceLockBackend.class, RedisClient.class,
		LettuceConnectionFactory.class })
@ConditionalOnLockBackend("redis")
@EnableConfigurationProperties({ DistributedLockProperties.class, RedisLockBackendProperties.class })
@ImportRuntimeHints(LettuceTargetFactory.ConfigurationField.class)
public final class LettuceLockBackendAutoConfiguration {

	@Bean("dev.distributedlock.lettuceConnector")
	@ConditionalOnProperty(name = "distributed-lock.redis.client", havingValue = "lettuce", matchIfMissing = true)
	@Lazy
	LettuceConnector distributedLockLettuceConnector(DistributedLockProperties properties,
			RedisLockBackendProperties redisProperties) {
		return new LettuceConnector(properties, redisProperties);
	}

}
