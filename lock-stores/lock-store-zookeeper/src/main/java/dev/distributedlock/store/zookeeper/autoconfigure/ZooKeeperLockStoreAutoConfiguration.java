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
package dev.distributedlock.store.zookeeper.autoconfigure;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.LockClient;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.store.zookeeper.ZooKeeperLockStore;
import dev.distributedlock.store.zookeeper.ZooKeeperLockStoreOptions;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.imps.CuratorFrameworkState;
import org.apache.zookeeper.client.ConnectStringParser;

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
 * Auto-configuration for the ZooKeeper lock store, enabled by
 * {@code distributed-lock.store=zookeeper}. Uses the application's own
 * {@link CuratorFramework} if there is one. Otherwise, a dedicated client is created from
 * {@code distributed-lock.zookeeper.*}.
 * <p>
 * The client and the store are created when the registry requests them at startup.
 */
@AutoConfiguration(afterName = "org.springframework.cloud.zookeeper.ZookeeperAutoConfiguration",
		beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, CuratorFramework.class, ZooKeeperLockStore.class })
@ConditionalOnLockStore("zookeeper")
@EnableConfigurationProperties({ DistributedLockProperties.class, ZooKeeperLockStoreProperties.class })
public final class ZooKeeperLockStoreAutoConfiguration {

	@Bean("dev.distributedlock.curatorClient")
	@Lazy
	LockClient<CuratorFramework> distributedLockCuratorClient(ObjectProvider<CuratorFramework> clients,
			ZooKeeperLockStoreProperties properties, ObjectProvider<SslBundles> bundles, Environment environment) {
		LockClient<CuratorFramework> own = LockClient.ofTheApplication(clients,
				"the ensemble of the application's CuratorFramework bean");
		if (own == null) {
			String bundle = properties.sslBundle();
			SslBundle found = (bundle == null || bundle.isEmpty()) ? null : bundles.getObject().getBundle(bundle);
			CuratorFramework client = CuratorClients.start(properties, found);
			return new LockClient<>(client, properties.connectString(), client::close);
		}
		if (own.client().getState() != CuratorFrameworkState.STARTED) {
			throw ZooKeeperDiagnosis.notStarted(own.client().getState());
		}
		String namespace = own.client().getNamespace();
		String target = own.target() + " (" + own.client().getZookeeperClient().getCurrentConnectionString()
				+ (namespace.isEmpty() ? ")" : ", namespace '" + namespace + "')");
		LockClient.warnIfReplaced("distributed-lock.zookeeper.connect-string", environment, target);
		return new LockClient<>(own.client(), target, own.end());
	}

	@Bean("dev.distributedlock.store")
	@Lazy
	ZooKeeperLockStore distributedLockStore(LockClient<CuratorFramework> client, DistributedLockProperties properties,
			ZooKeeperLockStoreProperties zookeeperProperties) {
		ZooKeeperLockStoreOptions options = options(properties, zookeeperProperties);
		ZooKeeperLockStore store = new ZooKeeperLockStore(client.client(), options);
		Duration budget = zookeeperProperties.connectTimeout();
		// Loading the client can take longer than the command timeout.
		long attempts = 1 + budget.dividedBy(options.commandTimeout());
		StoreProbe.check(store, client.target(), zookeeperProperties.failFast(), budget, attempts,
				servers(client.client()), ZooKeeperDiagnosis::unavailable);
		return store;
	}

	@Bean("dev.distributedlock.storeAddress")
	@Lazy
	StoreAddress distributedLockStoreAddress(LockClient<CuratorFramework> client, DistributedLockProperties properties,
			ZooKeeperLockStoreProperties zookeeperProperties) {
		return () -> client.target() + ", root '" + options(properties, zookeeperProperties).path() + "'";
	}

	private static List<InetSocketAddress> servers(CuratorFramework client) {
		try {
			return new ConnectStringParser(client.getZookeeperClient().getCurrentConnectionString())
				.getServerAddresses();
		}
		catch (RuntimeException ex) {
			// The check reports an ensemble that is invalid or not known yet.
			return List.of();
		}
	}

	private static ZooKeeperLockStoreOptions options(DistributedLockProperties properties,
			ZooKeeperLockStoreProperties zookeeperProperties) {
		String root = zookeeperProperties.root();
		return ConfiguredValues.use("distributed-lock.zookeeper.root", root,
				() -> new ZooKeeperLockStoreOptions(root, properties.keyPrefix(), zookeeperProperties.tokenOffset(),
						Objects.requireNonNullElse(properties.commandTimeout(),
								ZooKeeperLockStoreOptions.defaults().commandTimeout())));
	}

}
