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
package dev.distributedlock.store.mongodb.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

import com.mongodb.client.MongoClient;
import com.mongodb.connection.ServerDescription;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.LockClient;
import dev.distributedlock.autoconfigure.store.StartupRetry;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.store.mongodb.MongoLockStore;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration for the MongoDB lock store, enabled by
 * {@code distributed-lock.store=mongodb}. Uses a dedicated client with the same settings
 * as the application's client, and the application's database.
 * <p>
 * The client and the store are created when the registry requests them at startup.
 */
@AutoConfiguration(
		afterName = { "org.springframework.boot.mongodb.autoconfigure.MongoAutoConfiguration",
				"org.springframework.boot.autoconfigure.mongo.MongoAutoConfiguration" },
		beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, MongoClient.class, MongoLockStore.class })
@ConditionalOnLockStore(MongoLockStore.NAME)
@EnableConfigurationProperties({ DistributedLockProperties.class, MongoLockStoreProperties.class })
public final class MongoLockStoreAutoConfiguration {

	@Bean("dev.distributedlock.mongoDatabase")
	@Lazy
	ApplicationDatabase distributedLockMongoDatabase(ConfigurableListableBeanFactory beans,
			MongoLockStoreProperties mongoProperties) {
		return ApplicationDatabase.find(beans, mongoProperties.database());
	}

	@Bean("dev.distributedlock.mongoClient")
	@Lazy
	LockClient<MongoClient> distributedLockMongoClient(ApplicationDatabase application) {
		return application.client().forLocks();
	}

	@Bean("dev.distributedlock.store")
	@Lazy
	MongoLockStore distributedLockStore(LockClient<MongoClient> client, StoreAddress address,
			ApplicationDatabase application, DistributedLockProperties properties,
			MongoLockStoreProperties mongoProperties) {
		String database = application.requiredName();
		Duration commandTimeout = Objects.requireNonNullElse(properties.commandTimeout(),
				MongoLockStore.DEFAULT_COMMAND_TIMEOUT);
		MongoLockStore store = ConfiguredValues.use("distributed-lock.mongodb",
				"database=" + database + ", collection=" + mongoProperties.collection(),
				() -> new MongoLockStore(client.client().getDatabase(database), mongoProperties.collection(),
						commandTimeout));
		boolean failFast = mongoProperties.failFast();
		StoreProbe.prepare(store, () -> createIndex(store, client.client()), address.describe(), failFast,
				MongoDiagnosis::unavailable);
		StoreProbe.check(store, address.describe(), failFast, commandTimeout.multipliedBy(2),
				MongoDiagnosis::unavailable);
		if (mongoProperties.database() == null && SameDatabaseCheck.findsMismatch(client.client(), application,
				mongoProperties.collection(), commandTimeout)) {
			store.close();
			throw MongoDiagnosis.mismatch(address.describe(), application.describe());
		}
		return store;
	}

	/** The driver reports refused connections as a timeout, which would be retried. */
	private static void createIndex(MongoLockStore store, MongoClient client) {
		try {
			store.createIndex();
		}
		catch (LockStoreException ex) {
			List<ServerDescription> servers = client.getClusterDescription().getServerDescriptions();
			boolean refused = !servers.isEmpty() && servers.stream()
				.map(ServerDescription::getException)
				.allMatch((failure) -> failure != null && StartupRetry.isRefused(failure));
			throw refused ? LockStoreException.nonRetryable(String.valueOf(ex.getMessage()), ex.getCause()) : ex;
		}
	}

	@Bean("dev.distributedlock.storeAddress")
	@Lazy
	StoreAddress distributedLockStoreAddress(LockClient<MongoClient> client, ApplicationDatabase application,
			MongoLockStoreProperties mongoProperties) {
		return () -> client.client()
			.getClusterDescription()
			.getServerDescriptions()
			.stream()
			.map(ServerDescription::getAddress)
			.map(Object::toString)
			.sorted()
			.collect(Collectors.joining(", ", "",
					", collection '" + application.requiredName() + '.' + mongoProperties.collection() + "'"));
	}

}
