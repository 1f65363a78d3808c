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
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import com.mongodb.MongoTimeoutException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.model.Filters;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.mongodb.MongoLockStore;
import dev.distributedlock.testsupport.MongoServer;
import dev.distributedlock.testsupport.SameLocks;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.StoreMatrix;
import org.awaitility.Awaitility;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.mongodb.autoconfigure.DataMongoAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.mongodb.autoconfigure.MongoAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests for {@link MongoLockStoreAutoConfiguration} with a real MongoDB.
 */
class MongoLockStoreAutoConfigurationIntegrationTests {

	private final ApplicationContextRunner contexts = MongoLockStoreAutoConfigurationTests.contexts()
		.withConfiguration(AutoConfigurations.of(MongoAutoConfiguration.class, DataMongoAutoConfiguration.class));

	@BeforeAll
	static void assumePresent() {
		MongoServer.SHARED.assumePresent();
	}

	@Test
	void locksAreHeldInTheApplicationDatabase() {
		this.contexts.withPropertyValues("spring.mongodb.uri=" + MongoServer.SHARED.url().replace("/?", "/shop?"))
			.run((context) -> {
				assertThat(context).hasNotFailed().hasSingleBean(MongoLockStore.class);
				StoreMatrix.assertDescribes(context.getBean(LockStore.class));
				try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("order", 1))) {
					assertThat(context.getBean(MongoClient.class)
						.getDatabase("shop")
						.getCollection("distributed_lock")
						.find(Filters.eq("order:1"))
						.first()
						.getLong("version") * 1024).isEqualTo(lease.token());
				}
				assertThat(context.getBean(StoreAddress.class).describe())
					.contains("collection 'shop.distributed_lock'");
			});
	}

	@ParameterizedTest
	@CsvSource({ "lock, moved:42", "shop, :shop:moved:42" })
	void storeThatIsBuiltInCodeHasTheSameLocks(String keyPrefix, String storedKey) {
		this.contexts
			.withPropertyValues("distributed-lock.key-prefix=" + keyPrefix,
					"spring.mongodb.uri=" + MongoServer.SHARED.url().replace("/?", "/moved?"))
			.run((context) -> {
				MongoLockStore store = new MongoLockStore(context.getBean(MongoClient.class).getDatabase("moved"));
				SameLocks.verify(context, SameLocks.prefixed(store, keyPrefix), storedKey);
			});
	}

	@Test
	void applicationClientDeterminesTheServersAndStaysOpen() {
		try (MongoClient own = MongoClients.create(MongoServer.SHARED.url())) {
			this.contexts
				.withBean("own", MongoClient.class, () -> own, (definition) -> definition.setDestroyMethodName(""))
				.withPropertyValues("distributed-lock.mongodb.database=own",
						"distributed-lock.mongodb.collection=locks")
				.run((context) -> context.getBean(LockRegistry.class).acquire(LockRequest.of("order", 1)).close());
			assertThat(own.getDatabase("own").getCollection("locks").countDocuments()).isOne();
		}
	}

	@Test
	void locksSurviveTheReplacementOfTheClientBehindAProxy() {
		HotSwappableTargetSource scope = new HotSwappableTargetSource(MongoClients.create(MongoServer.SHARED.url()));
		this.contexts.withBean(MongoClient.class, () -> ProxyFactory.getProxy(MongoClient.class, scope))
			.withPropertyValues("spring.mongodb.database=refreshed")
			.run((context) -> {
				try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("refreshed"))) {
					// A refresh of a @RefreshScope bean closes the previous instance.
					((MongoClient) scope.swap(MongoClients.create(MongoServer.SHARED.url()))).close();
					lease.extend(Duration.ofMinutes(5));
					assertThat(lease.remaining()).isGreaterThan(Duration.ofMinutes(4));
				}
			});
	}

	@Test
	void busyApplicationPoolDoesNotDelayLocks() {
		assumeTrue(MongoServer.SHARED.url().contains("replicaSet="), "A change stream needs a replica set");
		// Driver 5.5 ignores the timeout of a command while it waits for a connection.
		this.contexts
			.withPropertyValues(
					"spring.mongodb.uri=" + MongoServer.SHARED.url() + "&maxPoolSize=1&waitQueueTimeoutMS=2000",
					"spring.mongodb.database=pool")
			.run((context) -> {
				MongoClient client = context.getBean(MongoClient.class);
				ExecutorService thread = Executors.newSingleThreadExecutor();
				try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("pool"));
						MongoCursor<?> changes = client.getDatabase("idle")
							.watch()
							.maxAwaitTime(1, TimeUnit.MINUTES)
							.cursor()) {
					Future<?> slowQuery = thread.submit(() -> changes.tryNext());
					Awaitility.await("no connection is left")
						.atMost(1, TimeUnit.MINUTES)
						.untilAsserted(() -> assertThatExceptionOfType(MongoTimeoutException.class)
							.isThrownBy(() -> client.getDatabase("idle")
								.withTimeout(200, TimeUnit.MILLISECONDS)
								.listCollectionNames()
								.first()));
					lease.extend(Duration.ofMinutes(5));
					assertThat(lease.remaining()).isGreaterThan(Duration.ofMinutes(4));
					assertThat(slowQuery).isNotDone();
					try (MongoClient other = MongoClients.create(MongoServer.SHARED.url())) {
						other.getDatabase("idle").getCollection("changes").insertOne(new Document());
					}
					slowQuery.get(1, TimeUnit.MINUTES);
				}
				finally {
					thread.shutdown();
				}
			});
	}

	@Test
	void rejectedLoginIsReportedWithoutThePassword() {
		int port = URI.create(MongoServer.SHARED.url()).getPort();
		this.contexts.withPropertyValues("spring.mongodb.uri=mongodb://shop:secret@127.0.0.1:" + port + "/shop")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("shop").doesNotContain("secret");
				assertThat(analysis.getAction()).contains("user and password");
			});
	}

}
