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

import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.LockClient;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.store.etcd.EtcdLockStore;
import dev.distributedlock.store.etcd.EtcdLockStoreOptions;
import io.etcd.jetcd.Client;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * Auto-configuration for the etcd lock store, enabled by
 * {@code distributed-lock.store=etcd}. Uses the application's own jetcd {@link Client} if
 * there is one. Otherwise, a dedicated client is created from
 * {@code distributed-lock.etcd.*}.
 * <p>
 * The client and the store are created when the registry requests them at startup.
 */
@AutoConfiguration(afterName = "org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration",
		beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, Client.class, EtcdLockStore.class })
@ConditionalOnLockStore("etcd")
@EnableConfigurationProperties({ DistributedLockProperties.class, EtcdLockStoreProperties.class })
public final class EtcdLockStoreAutoConfiguration {

	private static final String APPLICATION_CLUSTER = "the cluster of the application's Client bean";

	@Bean("dev.distributedlock.etcdClient")
	@Lazy
	LockClient<Client> distributedLockEtcdClient(ObjectProvider<Client> clients, ObjectProvider<SslBundles> bundles,
			EtcdLockStoreProperties properties, Environment environment) {
		LockClient<Client> own = LockClient.ofTheApplication(clients, APPLICATION_CLUSTER);
		if (own != null) {
			LockClient.warnIfReplaced("distributed-lock.etcd.endpoints", environment, own.target());
			return own;
		}
		String bundle = properties.sslBundle();
		SslBundle found = (bundle == null || bundle.isEmpty()) ? null : bundles.getObject().getBundle(bundle);
		Client client = EtcdClients.make(properties, found);
		return new LockClient<>(client, String.join(", ", properties.endpoints()), client::close);
	}

	@Bean("dev.distributedlock.store")
	@Lazy
	EtcdLockStore distributedLockStore(LockClient<Client> client, DistributedLockProperties properties,
			EtcdLockStoreProperties etcdProperties) {
		EtcdLockStoreOptions options = options(properties, etcdProperties);
		EtcdLockStore store = new EtcdLockStore(client.client(), options);
		Duration budget = etcdProperties.connectTimeout();
		// Loading the client can take longer than the command timeout.
		long attempts = 1 + budget.dividedBy(options.commandTimeout());
		StoreProbe.check(store, client.target(), etcdProperties.failFast(), budget, attempts,
				servers(client, etcdProperties), EtcdDiagnosis::unavailable);
		return store;
	}

	@Bean("dev.distributedlock.storeAddress")
	@Lazy
	StoreAddress distributedLockStoreAddress(LockClient<Client> client, DistributedLockProperties properties,
			EtcdLockStoreProperties etcdProperties) {
		return () -> client.target() + ", prefix '" + options(properties, etcdProperties).path() + "'";
	}

	/** The application's own client does not reveal its endpoints. */
	private static List<InetSocketAddress> servers(LockClient<Client> client, EtcdLockStoreProperties properties) {
		if (client.target().equals(APPLICATION_CLUSTER)) {
			return List.of();
		}
		return properties.endpoints()
			.stream()
			.map(URI::create)
			.filter((endpoint) -> endpoint.getHost() != null && endpoint.getPort() > 0)
			.map((endpoint) -> InetSocketAddress.createUnresolved(endpoint.getHost(), endpoint.getPort()))
			.toList();
	}

	private static EtcdLockStoreOptions options(DistributedLockProperties properties,
			EtcdLockStoreProperties etcdProperties) {
		EtcdLockStoreOptions defaults = EtcdLockStoreOptions.defaults();
		String prefix = etcdProperties.prefix();
		Duration commandTimeout = properties.commandTimeout();
		return ConfiguredValues.use("distributed-lock.etcd", prefix,
				() -> new EtcdLockStoreOptions(prefix, properties.keyPrefix(),
						(commandTimeout != null) ? commandTimeout : defaults.commandTimeout(),
						etcdProperties.tokenOffset()));
	}

}
