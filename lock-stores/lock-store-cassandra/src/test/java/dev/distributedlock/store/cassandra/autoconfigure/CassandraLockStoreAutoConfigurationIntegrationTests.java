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

import java.net.InetSocketAddress;
import java.time.Duration;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.cassandra.CassandraLockStore;
import dev.distributedlock.testsupport.CassandraServer;
import dev.distributedlock.testsupport.SameLocks;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.StoreMatrix;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cassandra.autoconfigure.CassandraAutoConfiguration;
import org.springframework.boot.cassandra.autoconfigure.DriverConfigLoaderBuilderCustomizer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CassandraLockStoreAutoConfiguration} with a real Cassandra.
 */
@Tag("proof")
class CassandraLockStoreAutoConfigurationIntegrationTests {

	private static CqlSession operator;

	private final ApplicationContextRunner contexts = CassandraLockStoreAutoConfigurationTests.contexts();

	/**
	 * With Spring Boot's session, configured to close without its delay of four seconds.
	 */
	private final ApplicationContextRunner configured = this.contexts
		.withConfiguration(AutoConfigurations.of(CassandraAutoConfiguration.class))
		.withBean(DriverConfigLoaderBuilderCustomizer.class,
				() -> (builder) -> builder.withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
					.withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0))
		.withPropertyValues("spring.cassandra.contact-points=" + CassandraServer.SHARED.url(),
				"spring.cassandra.local-datacenter=datacenter1", "spring.cassandra.keyspace-name=shop",
				"spring.cassandra.connection.init-query-timeout=20s");

	@BeforeAll
	static void assumePresent() {
		CassandraServer.SHARED.assumePresent();
		String url = CassandraServer.SHARED.url();
		int colon = url.indexOf(':');
		operator = CqlSession.builder()
			.addContactPoint(new InetSocketAddress(url.substring(0, colon), Integer.parseInt(url.substring(colon + 1))))
			.withLocalDatacenter("datacenter1")
			.withConfigLoader(DriverConfigLoader.programmaticBuilder()
				.withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(20))
				.withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, Duration.ofSeconds(20))
				.build())
			.build();
		operator.execute("CREATE KEYSPACE IF NOT EXISTS shop WITH replication = "
				+ "{'class': 'SimpleStrategy', 'replication_factor': 1}");
	}

	@AfterAll
	static void close() {
		if (operator != null) {
			operator.close();
		}
	}

	@Test
	void locksAreHeldInTheApplicationsCassandra() {
		this.configured.withPropertyValues("distributed-lock.cassandra.create-table=true").run((context) -> {
			assertThat(context).hasNotFailed().hasSingleBean(CassandraLockStore.class);
			StoreMatrix.assertDescribes(context.getBean(LockStore.class));
			try (LockLease lease = acquire(context)) {
				assertThat(operator.execute("SELECT version * 1024 FROM shop.distributed_lock WHERE name = 'order:1'")
					.one()
					.getLong(0)).isEqualTo(lease.token());
			}
			assertThat(context.getBean(StoreAddress.class).describe()).contains(CassandraServer.SHARED.url(),
					"keyspace 'shop', table 'distributed_lock'");
		});
	}

	@ParameterizedTest
	@CsvSource({ "lock, moved:42", "shop, :shop:moved:42" })
	void storeThatIsBuiltInCodeHasTheSameLocks(String keyPrefix, String storedKey) {
		this.configured
			.withPropertyValues("distributed-lock.key-prefix=" + keyPrefix,
					"distributed-lock.cassandra.create-table=true")
			.run((context) -> {
				CassandraLockStore store = new CassandraLockStore(context.getBean(CqlSession.class));
				SameLocks.verify(context, SameLocks.prefixed(store, keyPrefix), storedKey);
			});
	}

	@Test
	void missingTableFailsStartupWithTheCreateStatement() {
		ApplicationContextRunner missing = this.configured
			.withPropertyValues("distributed-lock.cassandra.table=no_locks");
		missing.run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("keyspace 'shop', table 'no_locks'");
			assertThat(analysis.getAction()).contains("CREATE TABLE IF NOT EXISTS no_locks",
					"distributed-lock.cassandra.create-table");
		});
		missing.withPropertyValues("distributed-lock.cassandra.fail-fast=false").run((context) -> {
			assertThat(context).hasNotFailed();
			operator.execute(CassandraLockStore.schema("shop.no_locks"));
			acquire(context).close();
			operator.execute("DROP TABLE shop.no_locks");
		});
	}

	@Test
	void sessionWithoutKeyspaceIsReported() {
		this.contexts
			.withBean("own", CqlSession.class, () -> operator, (definition) -> definition.setDestroyMethodName(""))
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("spring.cassandra.keyspace-name"));
	}

	private static LockLease acquire(AssertableApplicationContext context) {
		return context.getBean(LockRegistry.class)
			.acquire(LockRequest.of("order", 1).waitTime(Duration.ofSeconds(20)).leaseTime(Duration.ofSeconds(30)));
	}

}
