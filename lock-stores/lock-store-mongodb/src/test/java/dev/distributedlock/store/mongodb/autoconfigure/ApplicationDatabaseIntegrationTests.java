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

import java.net.URI;
import java.util.UUID;
import java.util.stream.Stream;

import com.mongodb.ConnectionString;
import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.testsupport.MongoServer;
import dev.distributedlock.testsupport.StartupFailure;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.mongodb.autoconfigure.DataMongoAutoConfiguration;
import org.springframework.boot.data.mongodb.autoconfigure.DataMongoReactiveAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.mongodb.autoconfigure.MongoAutoConfiguration;
import org.springframework.boot.mongodb.autoconfigure.MongoConnectionDetails;
import org.springframework.boot.mongodb.autoconfigure.MongoReactiveAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.ReactiveMongoDatabaseFactory;
import org.springframework.data.mongodb.config.AbstractMongoClientConfiguration;
import org.springframework.data.mongodb.config.AbstractReactiveMongoConfiguration;
import org.springframework.data.mongodb.core.MongoTemplate;
import org.springframework.data.mongodb.core.SimpleMongoClientDatabaseFactory;
import org.springframework.data.mongodb.core.SimpleReactiveMongoDatabaseFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;

/**
 * Tests that locks are stored with the application's data, however that is configured.
 */
class ApplicationDatabaseIntegrationTests {

	private static final String DATABASE = "distributed-lock.mongodb.database";

	private static final ApplicationContextRunner PLAIN = MongoLockStoreAutoConfigurationTests.contexts()
		.withConfiguration(AutoConfigurations.of(MongoAutoConfiguration.class));

	private static final ApplicationContextRunner DATA = PLAIN
		.withConfiguration(AutoConfigurations.of(DataMongoAutoConfiguration.class));

	/** Also has blocking beans, because this module brings their driver. */
	private static final ApplicationContextRunner REACTIVE = DATA.withConfiguration(
			AutoConfigurations.of(MongoReactiveAutoConfiguration.class, DataMongoReactiveAutoConfiguration.class));

	private static MongoClient client;

	@BeforeAll
	static void connect() {
		MongoServer.SHARED.assumePresent();
		client = MongoClients.create(url(""));
	}

	@AfterAll
	static void disconnect() {
		if (client != null) {
			client.close();
		}
	}

	static Stream<Arguments> known() {
		String[] both = { uri("other"), "spring.mongodb.database=shop" };
		return Stream.of(Arguments.argumentSet("property beside a URI", DATA.withPropertyValues(both), "shop"),
				Arguments.argumentSet("default of Spring Boot", DATA.withPropertyValues(hostAndPort()), "test"),
				Arguments.argumentSet("configuration class", DATA.withUserConfiguration(Blocking.class), "blocking"),
				Arguments.argumentSet("factory without a client bean",
						DATA.withBean(MongoDatabaseFactory.class,
								() -> new SimpleMongoClientDatabaseFactory(url("factory"))),
						"factory"),
				Arguments.argumentSet("template beside the default factory", template(DATA, "template", false),
						"template"),
				Arguments.argumentSet("primary template", template(template(DATA, "one", false), "two", true), "two"),
				Arguments.argumentSet("reactive properties", REACTIVE.withPropertyValues(both), "shop"),
				Arguments.argumentSet("reactive configuration class", REACTIVE.withUserConfiguration(Reactive.class),
						"reactive"),
				Arguments.argumentSet("blocking class beside reactive defaults",
						REACTIVE.withUserConfiguration(Blocking.class), "blocking"));
	}

	@ParameterizedTest
	@MethodSource("known")
	void locksAreStoredInTheApplicationDatabase(ApplicationContextRunner contexts, String database) {
		assertLocksAreIn(contexts, database);
	}

	static Stream<Arguments> plainClients() {
		return Stream.of(
				Arguments
					.argumentSet("property beside a URI",
							PLAIN.withPropertyValues(uri("other"), "spring.mongodb.database=shop")
								.withClassLoader(new FilteredClassLoader("org.springframework.data",
										"com.mongodb.reactivestreams")),
							"shop"),
				Arguments.argumentSet("service connection",
						PLAIN.withBean(MongoConnectionDetails.class, () -> () -> new ConnectionString(url("test"))),
						"test"),
				Arguments.argumentSet("reactive client only",
						MongoLockStoreAutoConfigurationTests.contexts()
							.withConfiguration(AutoConfigurations.of(MongoReactiveAutoConfiguration.class))
							.withPropertyValues(uri("shop")),
						"shop"));
	}

	@ParameterizedTest
	@MethodSource("plainClients")
	@Tag("boot4")
	void databaseOfAPlainClientIsInTheConnectionSettings(ApplicationContextRunner contexts, String database) {
		assertLocksAreIn(contexts, database);
	}

	static Stream<Arguments> unknown() {
		return Stream.of(Arguments.argumentSet("URI without a database", PLAIN.withPropertyValues(uri(""))),
				Arguments.argumentSet("host without Spring Data", PLAIN.withPropertyValues(hostAndPort())),
				Arguments.argumentSet("client for other servers than the URI",
						PLAIN.withPropertyValues("spring.mongodb.uri=mongodb://127.0.0.1:1/shop")
							.withBean(MongoClient.class, () -> MongoClients.create(url("")))),
				Arguments.argumentSet("client without the MongoDB module of Spring Boot 4",
						MongoLockStoreAutoConfigurationTests.contexts()
							.withClassLoader(new FilteredClassLoader("org.springframework.boot.mongodb",
									"org.springframework.data"))
							.withBean(MongoClient.class, () -> MongoClients.create(url("shop")))),
				Arguments.argumentSet("several templates",
						template(template(DATA, "mongoTemplate", false), "two", false)),
				Arguments.argumentSet("several factories",
						PLAIN
							.withBean("one", MongoDatabaseFactory.class,
									() -> new SimpleMongoClientDatabaseFactory(client, "one"))
							.withBean("two", MongoDatabaseFactory.class,
									() -> new SimpleMongoClientDatabaseFactory(client, "two"))),
				Arguments.argumentSet("factory per tenant", DATA.withBean(MongoDatabaseFactory.class,
						() -> new SimpleMongoClientDatabaseFactory(client, "none") {
							@Override
							public MongoDatabase getMongoDatabase() {
								return getMongoDatabase(Thread.currentThread().getName());
							}
						})),
				Arguments.argumentSet("template per tenant",
						DATA.withBean(MongoTemplate.class, () -> new MongoTemplate(client, "none") {
							@Override
							protected MongoDatabase doGetDatabase() {
								throw new IllegalStateException("No tenant");
							}
						})));
	}

	@ParameterizedTest
	@MethodSource("unknown")
	void unknownDatabaseMustBeConfigured(ApplicationContextRunner contexts) {
		contexts
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction()).contains("Set '" + DATABASE));
		assertLocksAreIn(contexts.withPropertyValues(DATABASE + "=configured"), "configured");
	}

	@Test
	void severalServersAreRejected() {
		template(PLAIN, "one", false).withPropertyValues(DATABASE + "=configured")
			.withBean(ReactiveMongoDatabaseFactory.class,
					() -> new SimpleReactiveMongoDatabaseFactory(new ConnectionString("mongodb://127.0.0.1:1/two")))
			.run((context) -> assertThat(StartupFailure.analysis(context).getDescription())
				.contains(port() + ", database 'one'", "127.0.0.1:1, database 'two'"));
	}

	@Test
	@Tag("boot4")
	void applicationThatDoesNotFindTheProbeFailsAtStartup() {
		withReadsThrough(client.getDatabase("elsewhere")).run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("collection 'probed.distributed_lock'", "database 'probed'");
			assertThat(analysis.getAction()).contains(DATABASE);
		});
		assertThat(client.getDatabase("probed")
			.getCollection("distributed_lock")
			.countDocuments(Filters.type("_id", "objectId"))).isZero();
	}

	@Test
	@Tag("boot4")
	@ExtendWith(OutputCaptureExtension.class)
	void checkThatCannotRunIsLogged(CapturedOutput output) {
		MongoDatabase forbidden = mock(MongoDatabase.class, (call) -> {
			throw new MongoException("not authorized");
		});
		withReadsThrough(forbidden).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("Could not verify", "not authorized");
	}

	/** The application's client has the same settings, but reaches something else. */
	private static ApplicationContextRunner withReadsThrough(MongoDatabase database) {
		return PLAIN.withPropertyValues(uri("probed")).withBean(MongoClient.class, () -> {
			MongoClient own = spy(MongoClients.create(url("")));
			doReturn(database).when(own).getDatabase("probed");
			return own;
		});
	}

	private static void assertLocksAreIn(ApplicationContextRunner contexts, String database) {
		contexts.run((context) -> {
			try (LockLease lease = context.getBean(LockRegistry.class)
				.acquire(LockRequest.of("where", UUID.randomUUID()))) {
				assertThat(client.getDatabase(database)
					.getCollection("distributed_lock")
					.countDocuments(Filters.eq(lease.key().value()))).isOne();
			}
		});
	}

	private static ApplicationContextRunner template(ApplicationContextRunner contexts, String name, boolean primary) {
		return contexts.withBean(name, MongoTemplate.class, () -> new MongoTemplate(client, name),
				(definition) -> definition.setPrimary(primary));
	}

	private static String[] hostAndPort() {
		return new String[] { "spring.mongodb.host=" + URI.create(url("")).getHost(), "spring.mongodb.port=" + port() };
	}

	private static int port() {
		return URI.create(url("")).getPort();
	}

	private static String uri(String database) {
		return "spring.mongodb.uri=" + url(database);
	}

	private static String url(String database) {
		return MongoServer.SHARED.url().replace("/?", "/" + database + "?");
	}

	@Configuration
	static class Blocking extends AbstractMongoClientConfiguration {

		@Override
		protected String getDatabaseName() {
			return "blocking";
		}

		@Override
		public MongoClient mongoClient() {
			return client;
		}

	}

	@Configuration
	static class Reactive extends AbstractReactiveMongoConfiguration {

		@Override
		protected String getDatabaseName() {
			return "reactive";
		}

		@Bean
		@Override
		public com.mongodb.reactivestreams.client.MongoClient reactiveMongoClient() {
			return com.mongodb.reactivestreams.client.MongoClients.create(url(""));
		}

	}

}
