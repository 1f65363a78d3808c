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

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import com.mongodb.ConnectionString;
import com.mongodb.ServerAddress;
import com.mongodb.connection.ClusterSettings;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.boot.mongodb.autoconfigure.MongoConnectionDetails;
import org.springframework.boot.mongodb.autoconfigure.MongoProperties;
import org.springframework.boot.mongodb.autoconfigure.PropertiesMongoConnectionDetails;
import org.springframework.util.ClassUtils;

/**
 * The location of the application's data.
 *
 * @param client the client through which the application reaches it
 * @param name the name of the database, {@code null} if the beans do not determine it
 */
record ApplicationDatabase(ApplicationClient client, @Nullable String name) {

	/*- This module depends on the blocking driver, so Spring Boot also creates a blocking client
	 * and template in an application that has configured only reactive ones, and the
	 * other way round if both starters are present. Those unused beans point to localhost
	 * or to the database 'test'. They are used only if there is no other candidate.
	 */

	private static final String DEFAULT_DATABASE = "test";

	/**
	 * Finds the database in the application's beans.
	 * @param beans the beans
	 * @param configured the database for locks, which overrides the one that the beans
	 * use
	 */
	static ApplicationDatabase find(ConfigurableBeanFactory beans, @Nullable String configured) {
		ClassLoader classes = beans.getBeanClassLoader();
		boolean springData = ClassUtils.isPresent("org.springframework.data.mongodb.core.MongoTemplate", classes);
		List<ApplicationDatabase> found = new ArrayList<>(BlockingClient.databases(beans, springData));
		if (ClassUtils.isPresent("com.mongodb.reactivestreams.client.MongoClient", classes)) {
			found.addAll(ReactiveClient.databases(beans, springData));
		}
		if (found.isEmpty()) {
			throw MongoDiagnosis.unconfigured();
		}
		discardUnlessAll(found, (database) -> database.servers().equals(new ServerAddress().toString())
				|| database.servers().equals("localhost:" + ServerAddress.defaultPort()));
		discardUnlessAll(found, (database) -> DEFAULT_DATABASE.equals(database.name()));
		List<String> locations = found.stream().map(ApplicationDatabase::describe).distinct().toList();
		if (found.stream().map(ApplicationDatabase::servers).distinct().count() > 1) {
			throw MongoDiagnosis.severalServers(locations);
		}
		if (configured != null) {
			return new ApplicationDatabase(found.get(0).client(), configured);
		}
		if (locations.size() > 1) {
			throw MongoDiagnosis.severalDatabases(locations);
		}
		return found.get(0);
	}

	private static void discardUnlessAll(List<ApplicationDatabase> found, Predicate<ApplicationDatabase> isDefault) {
		if (!found.stream().allMatch(isDefault)) {
			found.removeIf(isDefault);
		}
	}

	/** Returns the database of a client that is used without Spring Data. */
	static ApplicationDatabase ofPlainClient(ApplicationClient client, ConfigurableBeanFactory beans) {
		boolean readable = ClassUtils.isPresent("org.springframework.boot.mongodb.autoconfigure.MongoProperties",
				beans.getBeanClassLoader());
		return new ApplicationDatabase(client, readable ? ConnectionSettings.database(client, beans) : null);
	}

	/** Returns the name of the database, or fails with a request to configure it. */
	String requiredName() {
		if (this.name == null) {
			throw MongoDiagnosis.unknownDatabase(servers());
		}
		return this.name;
	}

	String describe() {
		return servers() + ((this.name != null) ? ", database '" + this.name + "'" : ", unknown database");
	}

	private String servers() {
		return servers(this.client.cluster());
	}

	private static String servers(ClusterSettings cluster) {
		return (cluster.getSrvHost() != null) ? cluster.getSrvHost()
				: cluster.getHosts().stream().map(ServerAddress::toString).sorted().collect(Collectors.joining(","));
	}

	/** Loaded only if the MongoDB module of Spring Boot 4 is present. */
	private static final class ConnectionSettings {

		static @Nullable String database(ApplicationClient client, BeanFactory beans) {
			MongoProperties properties = beans.getBeanProvider(MongoProperties.class)
				.getIfAvailable(MongoProperties::new);
			if (properties.getDatabase() != null) {
				return properties.getDatabase();
			}
			MongoConnectionDetails details = beans.getBeanProvider(MongoConnectionDetails.class).getIfUnique();
			// Without a URI, Spring Boot generates one that ends with 'test'.
			if (details == null
					|| (details instanceof PropertiesMongoConnectionDetails && properties.getUri() == null)) {
				return null;
			}
			// The URI says nothing about a client that was built for other servers.
			ConnectionString uri = details.getConnectionString();
			boolean used = servers(ClusterSettings.builder().applyConnectionString(uri).build())
				.equals(servers(client.cluster()));
			return used ? uri.getDatabase() : null;
		}

	}

}
