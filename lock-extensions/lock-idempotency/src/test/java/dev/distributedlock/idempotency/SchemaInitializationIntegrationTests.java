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
package dev.distributedlock.idempotency;

import java.sql.Connection;
import java.sql.ResultSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.distributedlock.StaleTokenException;
import dev.distributedlock.idempotency.AdaptedSchema.Shop;
import dev.distributedlock.idempotency.IdempotencyIntegrationTests.Database;
import dev.distributedlock.internal.jdbc.TableName;
import dev.distributedlock.testsupport.StartupFailure;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for instances that create all tables of the library at startup.
 */
@Tag("merge")
class SchemaInitializationIntegrationTests {

	private static final Executor THREADS = (task) -> new Thread(task).start();

	private static ApplicationContextRunner creating(AdaptedSchema schema) {
		return schema.application()
			.withPropertyValues("distributed-lock.jdbc.initialize-schema=always",
					"distributed-lock.fencing.jdbc.initialize-schema=always");
	}

	/** Whatever waits for that transaction makes the others wait behind it. */
	@ParameterizedTest
	@CsvSource({ "POSTGRESQL, false", "MYSQL, false", "MARIADB, false", "H2, false", "MYSQL, true" })
	void startupDoesNotWaitForATransactionThatUsesAllTables(Database database, boolean serializable) {
		try (AdaptedSchema schema = new AdaptedSchema(database)) {
			ApplicationContextRunner second = serializable
					? creating(schema).withPropertyValues("spring.datasource.hikari.auto-commit=false",
							"spring.datasource.hikari.transaction-isolation=TRANSACTION_SERIALIZABLE")
					: creating(schema);
			creating(schema).run((first) -> first.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
				Shop shop = first.getBean(Shop.class);
				shop.refund("slow");
				shop.pay("slow");
				shop.write("slow", 1);
				new JdbcTemplate(first.getBean(DataSource.class)).execute("select id from distributed_lock");
				assertThat(CompletableFuture.runAsync(() -> second.run((context) -> assertThat(context).hasNotFailed()),
						THREADS))
					.succeedsWithin(Duration.ofSeconds(30));
			}));
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void instancesStartTogetherOnAnEmptyDatabase(Database database) {
		try (AdaptedSchema schema = new AdaptedSchema(database)) {
			CompletableFuture.allOf(Stream.generate(
					() -> CompletableFuture.runAsync(() -> creating(schema).run(AdaptedSchema::assertWorks), THREADS))
				.limit(4)
				.toArray(CompletableFuture<?>[]::new)).join();
		}
	}

	@Test
	void tablesOfALaterSchemaInTheSearchPathAreNotAdopted() {
		try (AdaptedSchema own = new AdaptedSchema(Database.POSTGRESQL);
				AdaptedSchema other = new AdaptedSchema(Database.POSTGRESQL).create()) {
			creating(own)
				.withPropertyValues("spring.datasource.hikari.connection-init-sql=set search_path = " + own.name + ", "
						+ other.name)
				.run(AdaptedSchema::assertWorks);
			assertThat(other.admin()
				.queryForList(
						"select id from distributed_lock_result union select lock_key from distributed_lock_fence"))
				.isEmpty();
		}
	}

	@ParameterizedTest
	@EnumSource
	void schemaNameMayBeQuoted(Database database) {
		try (AdaptedSchema schema = new AdaptedSchema(database)) {
			String quote = schema.isMySql() ? "`" : "\"";
			String quoted = quote + "Order-Service $1." + schema.name + quote;
			schema.run("create schema " + quoted);
			ApplicationContextRunner application = creating(schema)
				.withPropertyValues("distributed-lock.jdbc.schema=" + quoted);
			application.run(AdaptedSchema::assertWorks);
			schema.run("alter table " + quoted + ".distributed_lock_result drop "
					+ ((database == Database.POSTGRESQL) ? "constraint distributed_lock_result_pkey" : "primary key"));
			application.run((context) -> assertThat(StartupFailure.analysis(context).getDescription())
				.contains("alter table " + quoted + ".distributed_lock_result add"));
			schema.run("drop schema " + quoted + (schema.isMySql() ? "" : " cascade"));
		}
	}

	/**
	 * Beside the default tables of another application, whose index has taken its name.
	 */
	@ParameterizedTest
	@EnumSource
	void tablesAreCreatedAndUsedUnderTheirConfiguredNames(Database database) {
		try (AdaptedSchema schema = new AdaptedSchema(database).create()) {
			String quote = schema.isMySql() ? "`" : "\"";
			for (String name : List.of("shop_%s", "%s" + "x".repeat(56),
					schema.name + "." + quote + "2nd-Shop.%s" + quote)) {
				String results = name.formatted("results");
				String fences = name.formatted("fences");
				creating(schema)
					.withPropertyValues("distributed-lock.idempotency.table=" + results,
							"distributed-lock.fencing.jdbc.table=" + fences)
					.run(AdaptedSchema::assertWorks);
				assertThat(schema.admin().queryForList("select result from " + results)).hasSize(1);
				assertThat(schema.admin().queryForList("select fence from " + fences)).hasSize(1);
				assertThat(indexedColumns(schema, results)).containsExactlyInAnyOrder("id", "expires_at");
			}
			assertThat(schema.admin()
				.queryForList("select 1 from distributed_lock_result union select 1 from distributed_lock_fence"))
				.isEmpty();
		}
	}

	/** With empty tables, the payment would run again, and the stale token would pass. */
	@ParameterizedTest
	@EnumSource
	void tablesWithTheirFormerNamesAreNotReplacedByEmptyOnes(Database database) {
		try (AdaptedSchema schema = new AdaptedSchema(database)) {
			List<String> receipts = new ArrayList<>();
			creating(schema).run((context) -> {
				receipts.add(context.getBean(Shop.class).pay("42"));
				context.getBean(Shop.class).write("42", 2);
			});
			Map.of("distributed_lock_result", "idempotent_answer", "distributed_lock_fence", "lock_fence")
				.forEach((table, former) -> {
					schema.run("alter table " + table + " rename to " + former);
					for (String configured : List.of("", schema.name)) {
						creating(schema).withPropertyValues("distributed-lock.jdbc.schema=" + configured)
							.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
								.containsSubsequence("rename", former, table));
					}
					schema.run("alter table " + former + " rename to " + table);
				});
			creating(schema).run((context) -> {
				Shop shop = context.getBean(Shop.class);
				assertThat(receipts).containsExactly(shop.pay("42"));
				assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> shop.write("42", 1));
			});
		}
	}

	/** By default, the user creates the tables, and must not be led to empty ones. */
	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void adviceForMissingTablesKeepsTheRowsOfTheFormerOnes(Database database) {
		try (AdaptedSchema schema = new AdaptedSchema(database).create()) {
			ApplicationContextRunner application = schema.application();
			List<String> receipts = new ArrayList<>();
			application.run((context) -> {
				receipts.add(context.getBean(Shop.class).pay("42"));
				context.getBean(Shop.class).write("42", 2);
			});
			schema.run("alter table distributed_lock_result rename column result to answer");
			schema.run("alter table distributed_lock_result rename to idempotent_answer");
			schema.run("alter table distributed_lock_fence rename to lock_fence");
			for (String step : List.of("alter table idempotent_answer rename to distributed_lock_result",
					"alter table distributed_lock_result rename column answer to result")) {
				application.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
					.contains("'idempotent_answer', rename", "'answer' to 'result'"));
				schema.run(step);
			}
			application.run((context) -> {
				Shop shop = context.getBean(Shop.class);
				assertThat(receipts).containsExactly(shop.pay("42"));
				assertThatIllegalStateException().isThrownBy(() -> shop.write("42", 1))
					.withMessageContaining("'lock_fence', rename");
				schema.run("alter table lock_fence rename to distributed_lock_fence");
				assertThatExceptionOfType(StaleTokenException.class).isThrownBy(() -> shop.write("42", 1));
			});
		}
	}

	@ParameterizedTest
	@EnumSource
	void anotherApplicationMayHaveTablesWithTheFormerNames(Database database) {
		try (AdaptedSchema shared = new AdaptedSchema(database); AdaptedSchema own = new AdaptedSchema(database)) {
			String foreignTables = "create table idempotent_answer (id int); create table lock_fence (id int)";
			shared.run(foreignTables);
			creating(shared).withPropertyValues("distributed-lock.jdbc.schema=" + own.name)
				.run(AdaptedSchema::assertWorks);
			creating(own.run(foreignTables)).run(AdaptedSchema::assertWorks);
			creating(shared)
				.withPropertyValues("distributed-lock.idempotency.table=results",
						"distributed-lock.fencing.jdbc.table=fences")
				.run(AdaptedSchema::assertWorks);
		}
	}

	private static List<String> indexedColumns(AdaptedSchema schema, String table) {
		return schema.admin().execute((Connection connection) -> {
			TableName name = TableName.of(connection, table);
			List<String> columns = new ArrayList<>();
			try (ResultSet row = connection.getMetaData()
				.getIndexInfo(name.catalog(), name.schema(), name.name(), false, true)) {
				while (row.next()) {
					columns.add(row.getString("COLUMN_NAME").toLowerCase(Locale.ROOT));
				}
			}
			return columns;
		});
	}

	@ParameterizedTest
	@CsvSource({ "idempotency.table, a; drop table b", "idempotency.table, ''", "fencing.jdbc.table, a; drop table b" })
	void invalidTableNameIsReportedWithItsProperty(String property, String table) {
		try (AdaptedSchema schema = new AdaptedSchema(Database.H2)) {
			creating(schema).withPropertyValues("distributed-lock." + property + "=" + table)
				.run((context) -> assertThat(context).getFailure()
					.rootCause()
					.hasMessageContainingAll("distributed-lock." + property, "letters, digits"));
		}
	}

}
