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
package dev.distributedlock.store.cassandra.autoconfigure;

import java.time.Duration;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.LockClient;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.store.cassandra.CassandraLockStore;
import dev.distributedlock.store.cassandra.CassandraLockStoreOptions;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration for the Cassandra lock store, enabled by
 * {@code distributed-lock.store=cassandra}. Uses the application's {@link CqlSession},
 * which Spring Boot creates from {@code spring.cassandra.*}.
 * <p>
 * The store is created when the registry requests it at startup.
 */
@AutoConfiguration(afterName = "org.springframework.boot.cassandra.autoconfigure.CassandraAutoConfiguration",
		beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, CqlSession.class, CassandraLockStore.class })
@ConditionalOnLockStore(CassandraLockStore.NAME)
@EnableConfigurationProperties({ DistributedLockProperties.class, CassandraLockStoreProperties.class })
public final class CassandraLockStoreAutoConfiguration {

	@Bean("dev.distributedlock.store")
	@Lazy
	CassandraLockStore distributedLockStore(ObjectProvider<CqlSession> sessions, DistributedLockProperties properties,
			CassandraLockStoreProperties cassandraProperties) {
		CassandraLockStoreOptions options = options(properties, cassandraProperties);
		CqlSession session = session(sessions);
		CassandraLockStore store = new CassandraLockStore(session, options);
		String target = describe(session, cassandraProperties);
		boolean failFast = cassandraProperties.failFast();
		BiFunction<String, Throwable, StoreStartupException> diagnosis = (address, failure) -> CassandraDiagnosis
			.unavailable(address, options.table(), failure);
		if (cassandraProperties.createTable()) {
			StoreProbe.prepare(store, store::createTable, target, failFast, diagnosis);
		}
		StoreProbe.check(store, target, failFast, options.commandTimeout().multipliedBy(2), diagnosis);
		return store;
	}

	private static CqlSession session(ObjectProvider<CqlSession> sessions) {
		try {
			CqlSession session = LockClient.findBean(sessions);
			if (session == null) {
				throw CassandraDiagnosis.unconfigured();
			}
			return session;
		}
		catch (BeanCreationException ex) {
			throw CassandraDiagnosis.unreachable(ex);
		}
	}

	@Bean("dev.distributedlock.storeAddress")
	@Lazy
	StoreAddress distributedLockStoreAddress(ObjectProvider<CqlSession> sessions,
			CassandraLockStoreProperties cassandraProperties) {
		return () -> describe(session(sessions), cassandraProperties);
	}

	private static String describe(CqlSession session, CassandraLockStoreProperties cassandraProperties) {
		String servers = session.getMetadata()
			.getNodes()
			.values()
			.stream()
			.map((node) -> node.getEndPoint().toString())
			.sorted()
			.collect(Collectors.joining(", "));
		String keyspace = session.getKeyspace().map(CqlIdentifier::asInternal).orElse("none");
		return servers + ", keyspace '" + keyspace + "', table '" + cassandraProperties.table() + "'";
	}

	private static CassandraLockStoreOptions options(DistributedLockProperties properties,
			CassandraLockStoreProperties cassandraProperties) {
		Duration commandTimeout = properties.commandTimeout();
		return ConfiguredValues.use("distributed-lock.cassandra", "table=" + cassandraProperties.table(),
				() -> new CassandraLockStoreOptions(cassandraProperties.table(),
						cassandraProperties.localDatacenterOnly(), (commandTimeout != null) ? commandTimeout
								: CassandraLockStoreOptions.defaults().commandTimeout()));
	}

}
