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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import com.mongodb.ClientSessionOptions;
import com.mongodb.MongoClientSettings;
import com.mongodb.connection.ClusterSettings;
import com.mongodb.reactivestreams.client.ClientSession;
import com.mongodb.reactivestreams.client.MongoClient;
import com.mongodb.reactivestreams.client.internal.MongoClientImpl;
import dev.distributedlock.autoconfigure.store.LockClient;
import org.bson.Document;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.data.mongodb.ReactiveMongoDatabaseFactory;
import org.springframework.data.mongodb.core.ReactiveMongoTemplate;

/**
 * A client of the reactive driver that belongs to the application.
 */
final class ReactiveClient implements ApplicationClient {

	private final MongoClient client;

	/**
	 * Creates an instance.
	 * @param client the client
	 */
	ReactiveClient(MongoClient client) {
		this.client = client;
	}

	/** Returns the databases that the application's reactive beans use. */
	static List<ApplicationDatabase> databases(ConfigurableBeanFactory beans, boolean springData) {
		List<ApplicationDatabase> found = springData ? SpringData.databases(beans) : List.of();
		if (!found.isEmpty()) {
			return found;
		}
		ReactiveClient client = bean(beans);
		return (client != null) ? List.of(ApplicationDatabase.ofPlainClient(client, beans)) : List.of();
	}

	private static @Nullable ReactiveClient bean(BeanFactory beans) {
		MongoClient bean = LockClient.findBean(beans.getBeanProvider(MongoClient.class));
		return (bean != null) ? new ReactiveClient(bean) : null;
	}

	@Override
	public ClusterSettings cluster() {
		return this.client.getClusterDescription().getClusterSettings();
	}

	@Override
	public LockClient<com.mongodb.client.MongoClient> forLocks() {
		// A session knows the driver's own client, even if the bean is a proxy.
		try (ClientSession session = await(this.client.startSession())) {
			return MongoClientForLocks.likeReactive(((MongoClientImpl) session.getOriginator()).getSettings());
		}
	}

	private static <T> T await(Publisher<T> result) {
		return Objects.requireNonNull(Mono.from(result).block());
	}

	@Override
	public Document run(String database, Document command, Duration timeout) {
		return await(this.client.getDatabase(database)
			.withCodecRegistry(MongoClientSettings.getDefaultCodecRegistry())
			.withTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
			.runCommand(command));
	}

	/** Loaded only if Spring Data is present. */
	private static final class SpringData {

		/**
		 * A template takes precedence: it may use a factory other than the factory bean.
		 */
		static List<ApplicationDatabase> databases(BeanFactory beans) {
			List<ApplicationDatabase> found = new ArrayList<>();
			for (ReactiveMongoTemplate template : SpringDataBeans.candidates(beans, ReactiveMongoTemplate.class)) {
				ReactiveMongoDatabaseFactory factory = SpringDataBeans.choosesClient(template) ? null
						: template.getMongoDatabaseFactory();
				found.add(database(beans, factory, SpringDataBeans.choosesDatabase(template)));
			}
			return !found.isEmpty() ? found
					: SpringDataBeans.candidates(beans, ReactiveMongoDatabaseFactory.class)
						.stream()
						.map((factory) -> database(beans, factory, /* routed= */ false))
						.toList();
		}

		private static ApplicationDatabase database(BeanFactory beans, @Nullable ReactiveMongoDatabaseFactory factory,
				boolean routed) {
			if (factory == null || SpringDataBeans.choosesClient(factory)) {
				ReactiveClient client = bean(beans);
				if (client == null) {
					throw MongoDiagnosis.unconfigured();
				}
				return new ApplicationDatabase(client, null);
			}
			// The client need not be a bean. Opening a session sends no command.
			try (ClientSession session = await(factory.getSession(ClientSessionOptions.builder().build()))) {
				return new ApplicationDatabase(new ReactiveClient((MongoClient) session.getOriginator()),
						(routed || SpringDataBeans.choosesDatabase(factory)) ? null
								: await(factory.getMongoDatabase()).getName());
			}
		}

	}

}
