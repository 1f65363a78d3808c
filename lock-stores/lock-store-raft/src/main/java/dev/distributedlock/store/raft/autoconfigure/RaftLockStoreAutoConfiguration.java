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
package dev.distributedlock.store.raft.autoconfigure;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.store.log.LogLockStore;
import dev.distributedlock.store.raft.RaftLockStore;
import dev.distributedlock.store.raft.RaftLockStoreOptions;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration for the Raft lock store, enabled by
 * {@code distributed-lock.store=raft}. Uses the application's own
 * {@link RaftLockStoreOptions}, or else options created from
 * {@code distributed-lock.raft.*}.
 * <p>
 * The store is created when the registry requests it at startup.
 */
@AutoConfiguration(afterName = "org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration",
		beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, RaftLockStore.class, RaftServer.class })
@ConditionalOnLockStore("raft")
@EnableConfigurationProperties({ DistributedLockProperties.class, RaftLockStoreProperties.class })
public final class RaftLockStoreAutoConfiguration {

	/**
	 * An application that requires a majority gives the other instances time to start.
	 */
	private static final int START_ATTEMPTS = 6;

	@Bean("dev.distributedlock.raftOptions")
	@Lazy
	@ConditionalOnMissingBean
	RaftLockStoreOptions distributedLockRaftOptions(DistributedLockProperties properties,
			RaftLockStoreProperties raftProperties, ObjectProvider<SslBundles> bundles) {
		String id = raftProperties.id();
		Path storage = raftProperties.storageDir();
		List<String> missing = new ArrayList<>();
		if (id == null || id.isEmpty()) {
			missing.add("distributed-lock.raft.id");
		}
		if (raftProperties.peers().isEmpty()) {
			missing.add("distributed-lock.raft.peers");
		}
		if (storage == null) {
			missing.add("distributed-lock.raft.storage-dir");
		}
		if (id == null || storage == null || !missing.isEmpty()) {
			throw RaftDiagnosis.unconfigured(missing);
		}
		Duration timeout = properties.commandTimeout();
		return ConfiguredValues.use("distributed-lock.raft", "id=" + id + ", peers=" + raftProperties.peers(),
				() -> RaftLockStoreOptions.builder(id, raftProperties.peers(), storage)
					.voters(raftProperties.voters())
					.volatileStorage(raftProperties.volatileStorage())
					.bindAddress(raftProperties.bindAddress())
					.electionTimeout(raftProperties.electionTimeout())
					.responseTimeout((timeout != null) ? timeout : LogLockStore.RESPONSE_TIMEOUT)
					.tls(tls(raftProperties.sslBundle(), bundles))
					.build());
	}

	private static RaftLockStoreOptions.@Nullable Tls tls(@Nullable String bundle, ObjectProvider<SslBundles> bundles) {
		if (bundle == null || bundle.isEmpty()) {
			return null;
		}
		SslBundle found = bundles.getObject().getBundle(bundle);
		if (found.getStores().getTrustStore() == null) {
			throw new IllegalArgumentException("The SSL bundle '" + bundle
					+ "' has no trusted certificates, so those of "
					+ "all public authorities would be trusted. Add those of the instances, or of their authority");
		}
		SslManagerBundle managers = found.getManagers();
		return new RaftLockStoreOptions.Tls(managers.getKeyManagers()[0], managers.getTrustManagers()[0]);
	}

	@Bean("dev.distributedlock.store")
	@Lazy
	RaftLockStore distributedLockStore(RaftLockStoreOptions options, RaftLockStoreProperties raftProperties) {
		RaftLockStore store = new RaftLockStore(options);
		Duration budget = options.responseTimeout().multipliedBy(2);
		// A configuration error always fails startup.
		boolean failFast = raftProperties.failFast() || StoreProbe.isPermanent(StoreProbe.problem(store, budget));
		StoreProbe.check(store, describe(options), failFast, budget, START_ATTEMPTS, RaftDiagnosis::unavailable);
		return store;
	}

	@Bean("dev.distributedlock.storeAddress")
	@Lazy
	StoreAddress distributedLockStoreAddress(RaftLockStoreOptions options) {
		return () -> describe(options) + ", storage " + options.storage();
	}

	private static String describe(RaftLockStoreOptions options) {
		return options.id() + " of " + String.join(",", options.peers());
	}

}
