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
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.idempotency.AdaptedSchema.Shop;
import dev.distributedlock.idempotency.IdempotencyIntegrationTests.Database;
import dev.distributedlock.testsupport.StartupFailure;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.AbstractDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tables that an administrator has changed either keep their guarantees, or are refused
 * with a statement that repairs them.
 */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class AdaptedTablesIntegrationTests {

	private static final Pattern REPAIR = Pattern.compile("run: (.*);");

	private static final String DOUBT = "is unique only together with";

	private AdaptedSchema schema;

	private AdaptedSchema schema(Database database) {
		this.schema = new AdaptedSchema(database);
		return this.schema;
	}

	@AfterEach
	void drop() {
		if (this.schema != null) {
			this.schema.close();
		}
	}

	@ParameterizedTest
	@EnumSource
	void tablesWithoutTheirKeysAreRefused(Database database) {
		schema(database).create((script) -> script.replace(" primary key", ""))
			.runForEach("create index {table}_lookup on {table} ({key})");
		// PostgreSQL does not use the slot table.
		assertWorksAfterRepairs((database == Database.POSTGRESQL) ? 3 : 4);
	}

	@ParameterizedTest
	@EnumSource(names = { "MYSQL", "MARIADB" })
	void keysWithAValueThatChangesAreRefused(Database database) {
		schema(database).create()
			.run("""
					alter table distributed_lock_result drop primary key, add primary key (id, expires_at);
					alter table distributed_lock_result partition by range (expires_at)
					    (partition past values less than (1), partition rest values less than maxvalue);
					alter table distributed_lock add created datetime not null default current_timestamp,
					    drop primary key, add primary key (id, created);
					alter table distributed_lock_fence drop primary key, add n bigint auto_increment, add primary key (n, lock_key)""");
		assertWorksAfterRepairs(3);
	}

	@Test
	void keysThatPostgreSqlCannotUseAreRefused() {
		schema(Database.POSTGRESQL).create((script) -> script.replace(" primary key", "")).run("""
				create unique index held on distributed_lock (id) where owner is not null;
				alter table distributed_lock_result add primary key (id, expires_at);
				alter table distributed_lock_fence add n bigserial primary key""");
		assertWorksAfterRepairs(3);
	}

	@ParameterizedTest
	@EnumSource(names = { "MYSQL", "MARIADB" })
	void lockTableWithAnAutoIncrementKeyIsRefused(Database database) {
		schema(database).create()
			.run("alter table distributed_lock drop primary key, add unique (id), add n bigint auto_increment primary key");
		assertWorksAfterRepairs(1);
	}

	@ParameterizedTest
	@EnumSource(names = { "MYSQL", "MARIADB" })
	void triggerThatHidesTokensIsRefused(Database database) {
		schema(database).create()
			.run("""
					create table audit (n bigint auto_increment primary key, id varchar(64));
					create trigger updated after update on distributed_lock for each row insert into audit(id) values (new.id)""");
		assertWorksAfterRepairs(1);
	}

	@Test
	void keyWithAColumnThatIsGeneratedFromTheExpiryIsRefused() {
		schema(Database.MYSQL).create().run("""
				alter table distributed_lock_result add expiry_day int as (expires_at div 86400000) stored,
				    drop primary key, add primary key (id, expiry_day)""");
		assertWorksAfterRepairs(1);
	}

	@Test
	void systemVersioningIsRefusedOnlyForTheLockTable(CapturedOutput output) {
		schema(Database.MARIADB).create().run("""
				alter table distributed_lock add system versioning;
				alter table distributed_lock_result add s timestamp(6) as row start, add e timestamp(6) as row end,
				    add period for system_time (s, e), add system versioning""");
		assertWorksAfterRepairs(1);
		assertThat(output).doesNotContain(DOUBT);
	}

	private void assertWorksAfterRepairs(int repairs) {
		for (int i = 0; i < repairs; i++) {
			this.schema.application().run((context) -> repair(StartupFailure.analysis(context).getDescription()));
		}
		assertThat(this.schema.admin().queryForList("select id from distributed_lock")).isEmpty();
		assertWorks();
	}

	private void repair(String message) {
		Matcher statement = REPAIR.matcher(message);
		assertThat(statement.find()).as(message).isTrue();
		this.schema.run(statement.group(1));
	}

	private void assertWorks(String... properties) {
		this.schema.application().withPropertyValues(properties).run((context) -> {
			AdaptedSchema.assertWorks(context);
			this.schema.run("update distributed_lock_result set expires_at = 1");
			Awaitility.await("the cleanup").pollDelay(Duration.ZERO).until(() -> {
				context.getBean(IdempotentCalls.class).results().purge(() -> true);
				return this.schema.admin().queryForList("select id from distributed_lock_result").isEmpty();
			});
		});
	}

	@Test
	void viewOfALockTableWithoutItsKeyIsRefused() {
		schema(Database.MYSQL).create().run("""
				alter table distributed_lock drop primary key, rename to base;
				create view distributed_lock as select * from base""");
		this.schema.application()
			.run((context) -> assertThat(StartupFailure.analysis(context).getDescription()).contains("unique key"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "drop primary key", "add n bigint auto_increment unique" })
	void withoutFailFastLocksFailUntilTheTableIsRepaired(String change) {
		schema(Database.MYSQL).create().run("alter table distributed_lock " + change);
		this.schema.application().withPropertyValues("distributed-lock.jdbc.fail-fast=false").run((context) -> {
			assertThatExceptionOfType(LockStoreException.class)
				.isThrownBy(() -> context.getBean(LockRegistry.class).acquire(LockRequest.of("orders")))
				.satisfies((ex) -> repair(ex.getMessage()));
			AdaptedSchema.assertWorks(context);
		});
	}

	/** As for a tenant, or a database that was down at startup. */
	@ParameterizedTest
	@EnumSource
	void tablesThatStartupCouldNotCheckAreRefusedWhenTheyAreUsed(Database database) {
		schema(database).create((script) -> script.replace(" primary key", ""));
		AtomicBoolean up = new AtomicBoolean();
		DataSource late = new AbstractDataSource() {
			@Override
			public Connection getConnection() throws SQLException {
				if (!up.get()) {
					throw new SQLException("Connection refused", "08001");
				}
				return AdaptedTablesIntegrationTests.this.schema.admin().getDataSource().getConnection();
			}

			@Override
			public Connection getConnection(String user, String password) throws SQLException {
				return getConnection();
			}
		};
		this.schema.application()
			.withBean(DataSource.class, () -> late)
			.withPropertyValues("distributed-lock.jdbc.fail-fast=false", "distributed-lock.jdbc.dialect=" + database)
			.run((context) -> {
				up.set(true);
				Shop shop = context.getBean(Shop.class);
				assertThatExceptionOfType(LockStoreException.class)
					.isThrownBy(() -> context.getBean(LockRegistry.class).acquire(LockRequest.of("orders")))
					.withMessageContaining("unique key");
				assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> shop.pay("k"))
					.withMessageContaining("unique");
				assertThatIllegalStateException().isThrownBy(() -> shop.write("k", 2))
					.withMessageContaining("unique key");
				assertThat(this.schema.admin().queryForList("select fence from distributed_lock_fence")).isEmpty();
			});
	}

	@ParameterizedTest
	@EnumSource
	void uniqueKeysAndFurtherColumnsAndIndexesAreAccepted(Database database, CapturedOutput output) {
		schema(database).create((script) -> script.replace(" primary key", " unique")).runForEach("""
				alter table {table} add created timestamp default current_timestamp;
				create index {table}_age on {table} (created)""");
		assertWorks("spring.datasource.hikari.auto-commit=false");
		assertThat(output).doesNotContain(DOUBT, "Could not verify");
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void partitionsByIdAreAccepted(Database database) {
		if (schema(database).isMySql()) {
			this.schema.create().runForEach("alter table {table} partition by key ({key}) partitions 2");
		}
		else {
			this.schema.create().runForEach("""
					alter table {table} rename to {table}_0;
					create table {table} (like {table}_0 including all) partition by hash ({key});
					alter table {table} attach partition {table}_0 for values with (modulus 1, remainder 0)""");
		}
		assertWorks();
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void viewsAreAccepted(Database database) {
		schema(database).create()
			.runForEach(
					"alter table {table} rename to {table}_base; create view {table} as select * from {table}_base");
		assertWorks();
	}

	@Test
	void keyWithAColumnThatMayBeConstantIsOnlyAWarning(CapturedOutput output) {
		schema(Database.MYSQL).create()
			.runForEach(
					"alter table {table} add deleted date not null default '1970-01-01', drop primary key, add primary key ({key}, deleted)");
		assertWorks();
		assertThat(output.getAll().split(DOUBT, -1)).hasSize(AdaptedSchema.TABLES.size() + 1);
	}

	@Test
	void surrogateKeysAndTriggersAreAcceptedWhereTheyHideNoToken() {
		schema(Database.MYSQL).create()
			.run("""
						alter table distributed_lock_result drop primary key, add unique (id), add n bigint auto_increment primary key;
						alter table distributed_lock_fence drop primary key, add unique (lock_key), add n bigint auto_increment primary key;
						create table audit (n bigint auto_increment primary key, id varchar(64));
						create trigger inserted after insert on distributed_lock for each row insert into audit(id) values (new.id);
					create trigger deleted after delete on distributed_lock for each row insert into audit(id) values (old.id)""");
		assertWorks();
	}

	@ParameterizedTest
	@EnumSource(names = { "POSTGRESQL", "MYSQL", "MARIADB" })
	void minimalPermissionsSuffice(Database database) {
		String user = schema(database).create().name;
		this.schema.run("""
				create user {user};
				grant select, insert, update on distributed_lock to {user};
				grant select, insert, update, delete on distributed_lock_result to {user};
				grant select (lock_key, fence, written_at), insert (lock_key, fence, written_at),
				    update (lock_key, fence, written_at) on distributed_lock_fence to {user};
				grant select, update on distributed_lock_slot to {user};
				""".concat(this.schema.isMySql() ? "" : "grant usage on schema {user} to {user}")
			.replace("{user}", this.schema.isMySql() ? user + "@localhost" : user));
		assertWorks("spring.datasource.username=" + user, "distributed-lock.jdbc.purge-after=0");
	}

	@ParameterizedTest
	@CsvSource({ "POSTGRESQL, set default_transaction_read_only = on", "MYSQL, set session transaction read only" })
	void readOnlyDatabaseIsNotMistakenForAWrongTable(Database database, String readOnly) {
		schema(database).create()
			.application()
			.withPropertyValues("spring.datasource.hikari.connection-init-sql=" + readOnly,
					"distributed-lock.jdbc.fail-fast=false")
			.run((context) -> assertThat(context).hasNotFailed());
	}

}
