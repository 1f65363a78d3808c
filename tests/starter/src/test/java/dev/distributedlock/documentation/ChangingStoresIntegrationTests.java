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
package dev.distributedlock.documentation;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import javax.sql.DataSource;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.etcd.EtcdLockStore;
import dev.distributedlock.store.etcd.EtcdLockStoreOptions;
import dev.distributedlock.store.etcd.autoconfigure.EtcdLockStoreAutoConfiguration;
import dev.distributedlock.store.jdbc.JdbcLockStore;
import dev.distributedlock.store.jdbc.autoconfigure.JdbcLockStoreAutoConfiguration;
import dev.distributedlock.store.redis.LettuceLockStore;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import dev.distributedlock.testsupport.DatabaseServer;
import dev.distributedlock.testsupport.EtcdServer;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.SameLocks;
import io.etcd.jetcd.Client;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Follows {@code docs/production/changing-stores.md}, which quotes this class, on real
 * servers.
 */
@Tag("merge")
class ChangingStoresIntegrationTests {

	private static final AtomicLong ORDERS = new AtomicLong();

	private static final Runnable NOTHING = () -> {
	};

	private static final String[] ETCD = { "distributed-lock.store=etcd",
			"distributed-lock.etcd.token-offset=4000000000000000" };

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(PropertyPlaceholderAutoConfiguration.class, SslAutoConfiguration.class,
				DataRedisAutoConfiguration.class, RedisLockStoreAutoConfiguration.class,
				EtcdLockStoreAutoConfiguration.class, JdbcLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class))
		.withBean(Payments.class)
		.withPropertyValues("distributed-lock.store=redis", "spring.data.redis.url=" + RedisServer.shared().url(),
				"distributed-lock.locks.orders.wait-time=0",
				// The first connection is slow on a busy machine.
				"distributed-lock.command-timeout=30s", "distributed-lock.redis.connect-timeout=30s",
				"distributed-lock.etcd.connect-timeout=30s");

	@Test
	void redisToEtcd() {
		move(withEtcd(), ToEtcd.class, ETCD);
	}

	@Test
	void redisToEtcdWithAKeyPrefix() {
		move(withEtcd().withPropertyValues("distributed-lock.key-prefix=shop"), ToEtcd.class, ETCD);
	}

	@ParameterizedTest
	@CsvSource({ "lock, moved:42", "shop, :shop:moved:42" })
	void redisToPostgreSql(String keyPrefix, String storedKey) {
		DatabaseServer server = DatabaseServer.POSTGRESQL;
		server.assumePresent();
		DataSource database = new DriverManagerDataSource(server.url(), server.user(), "");
		new ResourceDatabasePopulator(new ClassPathResource("schema-postgresql.sql", JdbcLockStore.class))
			.execute(database);
		ApplicationContextRunner before = this.application.withBean(DataSource.class, () -> database)
			.withPropertyValues("distributed-lock.key-prefix=" + keyPrefix);
		move(before, ToJdbc.class, "distributed-lock.store=jdbc");
		before.withPropertyValues("distributed-lock.store=jdbc")
			.run((context) -> SameLocks.verify(context, SameLocks.prefixed(new JdbcLockStore(database), keyPrefix),
					storedKey));
	}

	@Test
	void anotherKeyPrefixInRedis() {
		try (RedisClient client = RedisClient.create()) {
			client.setOptions(LettuceLockStore.options(Duration.ofSeconds(30)));
			move(this.application.withBean("client", RedisClient.class, () -> client,
					(bean) -> bean.setDestroyMethodName("")), ToAnotherPrefix.class,
					"distributed-lock.key-prefix=shop-production");
		}
	}

	private ApplicationContextRunner withEtcd() {
		EtcdServer.SHARED.assumePresent();
		return this.application.withBean(Client.class,
				() -> Client.builder().endpoints(EtcdServer.SHARED.url()).build());
	}

	private static void move(ApplicationContextRunner before, Class<?> newStore, String... moved) {
		before.withUserConfiguration(newStore, NewLocks.class, Checkout.class).run((first) -> {
			LockStore store = first.getBean("newStore", LockStore.class);
			Duration patience = Duration.ofMinutes(1);
			await().atMost(patience).untilAsserted(() -> assertThat(store.probe()).succeedsWithin(patience));
			before.run((old) -> before.withPropertyValues(moved).run((second) -> {
				Instance onlyOld = old.getBean(Payments.class)::pay;
				Instance both = first.getBean(Checkout.class)::pay;
				Instance onlyNew = second.getBean(Payments.class)::pay;
				assertExcludes(onlyOld, both);
				assertExcludes(both, onlyOld);
				assertExcludes(both, onlyNew);
				assertExcludes(onlyNew, both);
				long order = ORDERS.incrementAndGet();
				assertThat(token(both, order)).isLessThan(token(onlyNew, order));
				// This is why the first deployment cannot be left out.
				onlyOld.pay(order, () -> assertThat(payElsewhere(onlyNew, order)).succeedsWithin(patience));
			}));
		});
	}

	private static void assertExcludes(Instance holder, Instance other) {
		long order = ORDERS.incrementAndGet();
		holder.pay(order,
				() -> assertThat(payElsewhere(other, order)).as("a second holder")
					.failsWithin(Duration.ofMinutes(1))
					.withThrowableThat()
					.withCauseInstanceOf(LockBusyException.class));
	}

	private static CompletableFuture<Void> payElsewhere(Instance instance, long order) {
		return CompletableFuture.runAsync(() -> instance.pay(order, NOTHING));
	}

	private static long token(Instance instance, long order) {
		AtomicLong token = new AtomicLong();
		instance.pay(order, () -> token.set(LockContext.current().token()));
		return token.get();
	}

	private interface Instance {

		void pay(long orderId, Runnable payment);

	}

	static class Payments {

		@DistributedLock(name = "orders", key = "#orderId")
		void pay(long orderId, Runnable payment) {
			payment.run();
		}

	}

	static class Checkout {

		private final LockRegistry newLocks;

		private final Payments payments;

		Checkout(@Qualifier("newLocks") LockRegistry newLocks, Payments payments) {
			this.newLocks = newLocks;
			this.payments = payments;
		}

		@SuppressWarnings("try")
		void pay(long orderId, Runnable payment) {
			// tag::call[]
			try (LockLease lease = this.newLocks.acquire(LockRequest.of("orders", orderId))) {
				this.payments.pay(orderId, payment);
			}
			// end::call[]
		}

	}

	static class NewLocks {

		// tag::registry[]
		@Bean(defaultCandidate = false)
		LockRegistry newLocks(@Qualifier("newStore") LockStore store, LockSettings settings) {
			return DefaultLockRegistry.builder(store).settings(settings).build();
		}
		// end::registry[]

	}

	static class ToEtcd {

		// tag::etcd[]
		@Bean(defaultCandidate = false)
		LockStore newStore(Client etcd, @Value("${distributed-lock.key-prefix:lock}") String keyPrefix) {
			EtcdLockStoreOptions options = EtcdLockStoreOptions.defaults().withTokenOffset(4_000_000_000_000_000L);
			return new EtcdLockStore(etcd, options).withKeyPrefix(keyPrefix);
		}
		// end::etcd[]

	}

	static class ToJdbc {

		// tag::jdbc[]
		@Bean(defaultCandidate = false)
		LockStore newStore(DataSource database, @Value("${distributed-lock.key-prefix:lock}") String keyPrefix) {
			return new JdbcLockStore(database).withKeyPrefix(keyPrefix);
		}
		// end::jdbc[]

	}

	static class ToAnotherPrefix {

		// tag::prefix[]
		@Bean(defaultCandidate = false)
		LockStore newStore(RedisClient client, @Value("${spring.data.redis.url}") String url) {
			return new LettuceLockStore(client, RedisURI.create(url), "shop-production");
		}
		// end::prefix[]

	}

}
