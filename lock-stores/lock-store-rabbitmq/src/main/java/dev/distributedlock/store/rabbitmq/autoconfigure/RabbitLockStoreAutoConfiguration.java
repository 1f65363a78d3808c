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
package dev.distributedlock.store.rabbitmq.autoconfigure;

import java.time.Duration;
import java.util.List;

import com.rabbitmq.stream.EnvironmentBuilder;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.ExitWatcher;
import dev.distributedlock.autoconfigure.store.LockClient;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.store.log.LogLockStore;
import dev.distributedlock.store.rabbitmq.RabbitLockStore;
import dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Auto-configuration for the RabbitMQ lock store, enabled by
 * {@code distributed-lock.store=rabbitmq}. The store has its own connections. They are
 * created by the application's {@link EnvironmentBuilder} if there is one, or else from
 * {@code spring.rabbitmq.stream.*} and the application's AMQP connection factory.
 * <p>
 * The store is created when the registry requests it at startup.
 */
@AutoConfiguration(afterName = "org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration",
		beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, RabbitLockStore.class, EnvironmentBuilder.class })
@ConditionalOnLockStore("rabbitmq")
@EnableConfigurationProperties({ DistributedLockProperties.class, RabbitLockStoreProperties.class })
public final class RabbitLockStoreAutoConfiguration {

	private static final Logger logger = LoggerFactory.getLogger(RabbitLockStoreAutoConfiguration.class);

	@Bean("dev.distributedlock.rabbitTarget")
	@Lazy
	RabbitTarget distributedLockRabbitTarget(ObjectProvider<EnvironmentBuilder> clients,
			RabbitLockStoreProperties properties, Environment environment, ObjectProvider<SslBundles> bundles,
			ConfigurableListableBeanFactory beans) {
		if (!ClassUtils.isPresent("com.rabbitmq.stream.Resource", beans.getBeanClassLoader())) {
			throw RabbitDiagnosis.oldClient();
		}
		try {
			EnvironmentBuilder client = clients.getIfAvailable();
			if (client == null) {
				return RabbitTarget.of(properties.uris(), environment, new AmqpSettings(beans, environment), bundles);
			}
			RabbitTarget own = new RabbitTarget(client, "the nodes of the application's EnvironmentBuilder bean");
			LockClient.warnIfReplaced("distributed-lock.rabbitmq.uris", environment, own.description());
			return own;
		}
		catch (NoUniqueBeanDefinitionException ex) {
			throw StoreStartupException.ambiguous(ex);
		}
	}

	@Bean("dev.distributedlock.store")
	@Lazy
	RabbitLockStore distributedLockStore(RabbitTarget target, DistributedLockProperties properties,
			RabbitLockStoreProperties rabbitProperties, ObjectProvider<com.rabbitmq.stream.Environment> application) {
		RabbitLockStoreOptions options = options(properties, rabbitProperties);
		RabbitLockStore store = new RabbitLockStore(target.client(), options);
		StoreProbe.check(store, target.description(), rabbitProperties.failFast(),
				options.responseTimeout().multipliedBy(2), StoreProbe.REPLAY_ATTEMPTS, RabbitDiagnosis::unavailable);
		// Without fail-fast, the store may not have created its stream yet.
		if (rabbitProperties.uris().isEmpty() && rabbitProperties.failFast()
				&& allLackStream(application, rabbitProperties.stream())) {
			store.close();
			throw RabbitDiagnosis.elsewhere(target.description(), rabbitProperties.stream());
		}
		return store;
	}

	/** Queries the application's only or primary client, or else all of its clients. */
	private static boolean allLackStream(ObjectProvider<com.rabbitmq.stream.Environment> application, String stream) {
		com.rabbitmq.stream.Environment unique = application.getIfUnique();
		List<com.rabbitmq.stream.Environment> clients = (unique != null) ? List.of(unique)
				: application.stream().toList();
		return !clients.isEmpty() && clients.stream().allMatch((client) -> lacksStream(client, stream));
	}

	/**
	 * The application's stream client does not expose its settings, so it is queried for
	 * the stream.
	 */
	private static boolean lacksStream(com.rabbitmq.stream.Environment application, String stream) {
		try {
			return !application.streamExists(stream);
		}
		catch (RuntimeException ex) {
			logger.warn("Could not verify that locks are stored on the broker of the application's stream client: {}",
					ex.toString());
			return false;
		}
	}

	@Bean("dev.distributedlock.exitWatcher")
	ExitWatcher distributedLockExitWatcher(ConfigurableApplicationContext context) {
		return new ExitWatcher(context, "rabbitmq-stream-.*");
	}

	@Bean("dev.distributedlock.storeAddress")
	@Lazy
	StoreAddress distributedLockStoreAddress(RabbitTarget target, RabbitLockStoreProperties properties) {
		return () -> target.description() + ", stream '" + properties.stream() + "'";
	}

	private static RabbitLockStoreOptions options(DistributedLockProperties properties,
			RabbitLockStoreProperties rabbitProperties) {
		Duration configured = properties.commandTimeout();
		return ConfiguredValues.use("distributed-lock.rabbitmq.stream", rabbitProperties.stream(),
				() -> new RabbitLockStoreOptions(rabbitProperties.stream(), rabbitProperties.createStreams(),
						(configured != null) ? configured : LogLockStore.RESPONSE_TIMEOUT));
	}

}
