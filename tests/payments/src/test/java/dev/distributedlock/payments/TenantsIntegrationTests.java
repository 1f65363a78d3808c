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
package dev.distributedlock.payments;

import java.io.Serial;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.distributedlock.idempotency.IdempotencyMismatchException;
import dev.distributedlock.idempotency.Idempotent;
import dev.distributedlock.testsupport.DatabaseServer;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for idempotent calls of tenants that Hibernate selects. */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class TenantsIntegrationTests {

	private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

	private JdbcTemplate jdbc;

	@BeforeEach
	void createSchemas() {
		DatabaseServer.POSTGRESQL.assumePresent();
		this.jdbc = new JdbcTemplate(schema("public"));
		for (String name : List.of("lobby", "acme", "globex", "common")) {
			this.jdbc.execute("drop schema if exists %s cascade; create schema %1$s".formatted(name));
			if (!name.equals("lobby")) {
				new ResourceDatabasePopulator(new ClassPathResource("schema-postgresql.sql", Idempotent.class))
					.execute(schema(name));
			}
		}
	}

	@Test
	void eachTenantHasItsResultsInItsSchemaAndExpiredOnesAreDeleted() {
		try (Instance instance = start(List.of(Resolver.class, Schemas.class))) {
			Orders orders = instance.bean(Orders.class);
			assertThat(Stream.of("acme", "globex", "acme").map((tenant) -> as(tenant, () -> orders.pay(1001))))
				.containsExactly("acme 1", "globex 2", "acme 1");
			deletesExpiredResults("acme", () -> orders.pay(1001));
			deletesExpiredResults("globex",
					() -> instance.bean(TransactionTemplate.class).execute((status) -> orders.pay(1001)));
			inOpenSession(instance, () -> deletesExpiredResults("acme", () -> orders.pay(1001)));
		}
	}

	private void deletesExpiredResults(String tenant, Supplier<String> call) {
		this.jdbc.update("insert into " + tenant + ".distributed_lock_result values ('old', 'n', '', '', 1)");
		String query = "select id from " + tenant + ".distributed_lock_result where id = 'old'";
		for (int i = 0; i < 1000 && !this.jdbc.queryForList(query).isEmpty(); i++) {
			as(tenant, call);
		}
		assertThat(this.jdbc.queryForList(query)).isEmpty();
	}

	private static void inOpenSession(Instance instance, Runnable work) {
		EntityManagerFactory factory = instance.bean(EntityManagerFactory.class);
		try (EntityManager session = as("acme", factory::createEntityManager)) {
			TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(session));
			work.run();
		}
		finally {
			TransactionSynchronizationManager.unbindResource(factory);
		}
	}

	@Test
	void keyOfAnotherTenantInTheSameTableIsRefused(CapturedOutput output) {
		try (Instance instance = start(List.of(Resolver.class, Schemas.class), "distributed-lock.jdbc.schema=common",
				"distributed-lock.secret=one")) {
			Orders orders = instance.bean(Orders.class);
			assertThat(as("acme", () -> orders.pay(1001))).isEqualTo("acme 1");
			assertThatExceptionOfType(IdempotencyMismatchException.class)
				.isThrownBy(() -> as("globex", () -> orders.pay(1001)))
				.withMessageContaining("put the tenant into the key");
			assertThat(output).contains("had another tenant");
			assertThat(as("acme", () -> orders.pay(1001))).isEqualTo("acme 1");
			// The work goes to the tenant of the session.
			inOpenSession(instance, () -> assertThat(as("globex", () -> orders.pay(1001))).isEqualTo("acme 1"));
		}
	}

	@Test
	void tenantsThatShareAllTablesNeedThisOneAtStartup() {
		assertThatException().isThrownBy(() -> start(List.of(Resolver.class)))
			.withStackTraceContaining("distributed_lock_result");
		try (Instance instance = start(List.of(Resolver.class), "distributed-lock.jdbc.schema=common")) {
			Orders orders = instance.bean(Orders.class);
			as("acme", () -> orders.pay(1001));
			assertThatExceptionOfType(IdempotencyMismatchException.class)
				.isThrownBy(() -> as("globex", () -> orders.pay(1001)));
		}
	}

	private static Instance start(List<Class<?>> tenancy, String... properties) {
		List<Class<?>> beans = Stream.concat(tenancy.stream(), Stream.of(Orders.class)).toList();
		Stream<String> common = Stream.of("distributed-lock.jdbc.initialize-schema=never",
				"spring.jpa.hibernate.ddl-auto=none", "spring.datasource.hikari.schema=lobby",
				"spring.datasource.hikari.maximum-pool-size=1");
		return new Instance(beans, Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
	}

	private static DataSource schema(String name) {
		DriverManagerDataSource source = new DriverManagerDataSource(DatabaseServer.POSTGRESQL.url(),
				DatabaseServer.POSTGRESQL.user(), "");
		source.setSchema(name);
		return source;
	}

	private static <T> T as(String tenant, Supplier<T> call) {
		TENANT.set(tenant);
		try {
			return call.get();
		}
		finally {
			TENANT.remove();
		}
	}

	static class Orders {

		private int runs;

		@Transactional
		@Idempotent(name = "orders-of-tenants", key = "#order")
		public String pay(long order) {
			return TENANT.get() + " " + ++this.runs;
		}

	}

	static class Resolver implements CurrentTenantIdentifierResolver<String> {

		@Bean
		HibernatePropertiesCustomizer currentTenant() {
			return (settings) -> settings.put("hibernate.tenant_identifier_resolver", this);
		}

		@Override
		public String resolveCurrentTenantIdentifier() {
			return Objects.requireNonNullElse(TENANT.get(), "lobby");
		}

		@Override
		public boolean validateExistingCurrentSessions() {
			return false;
		}

	}

	static class Schemas extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String> {

		@Serial
		private static final long serialVersionUID = 1L;

		private final transient DataSource pool;

		Schemas(DataSource pool) {
			this.pool = pool;
		}

		@Bean
		HibernatePropertiesCustomizer tenantConnections() {
			return (settings) -> settings.put("hibernate.multi_tenant_connection_provider", this);
		}

		@Override
		public Connection getConnection(String tenant) throws SQLException {
			Connection connection = this.pool.getConnection();
			connection.setSchema(tenant);
			return connection;
		}

		@Override
		public boolean supportsAggressiveRelease() {
			return false;
		}

		@Override
		protected DataSource selectAnyDataSource() {
			return this.pool;
		}

		@Override
		protected DataSource selectDataSource(String tenant) {
			return this.pool;
		}

	}

}
