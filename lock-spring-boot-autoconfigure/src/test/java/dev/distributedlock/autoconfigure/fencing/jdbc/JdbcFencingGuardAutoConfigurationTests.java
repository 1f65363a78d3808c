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
package dev.distributedlock.autoconfigure.fencing.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import javax.sql.DataSource;

import dev.distributedlock.fencing.FencingToken;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;
import dev.distributedlock.testsupport.FixedLease;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

class JdbcFencingGuardAutoConfigurationTests {

	private static final String MODE = "distributed-lock.fencing.jdbc.initialize-schema";

	private static final String INITIALIZE = MODE + "=";

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withPropertyValues("spring.datasource.generate-unique-name=true")
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
				DataSourceTransactionManagerAutoConfiguration.class, JdbcFencingGuardAutoConfiguration.class));

	@Test
	void guardIsConfiguredAndCreatesNoTableByDefault() {
		this.contexts.run((context) -> {
			assertThat(context).hasSingleBean(JdbcFencingGuard.class)
				.doesNotHaveBean(DataSourceScriptDatabaseInitializer.class);
			assertThatIllegalStateException().isThrownBy(() -> check(context))
				.withMessageContaining("'distributed_lock_fence'")
				.withMessageContaining(INITIALIZE + "embedded")
				.withMessageContaining("fencing.md#create-the-table");
		});
	}

	@Test
	void tableIsCreatedWhenConfigured() {
		this.contexts.withPropertyValues(INITIALIZE + "always")
			.run((context) -> assertThatNoException().isThrownBy(() -> check(context)));
		this.contexts.withPropertyValues(INITIALIZE + "embedded")
			.run((context) -> assertThatNoException().isThrownBy(() -> check(context)));
	}

	@ParameterizedTest
	@ValueSource(strings = { "never", "NEVER", "never ", "" })
	void neverMeansThatNoInitializerQueriesTheDatabase(String mode) {
		// withPropertyValues would trim the value, which a properties file does not.
		MapPropertySource file = new MapPropertySource("file", Map.of(MODE, mode));
		this.contexts.withInitializer((context) -> context.getEnvironment().getPropertySources().addFirst(file))
			.run((context) -> assertThat(context).doesNotHaveBean(DataSourceScriptDatabaseInitializer.class));
	}

	@Test
	void invalidModeIsReportedWithItsProperty() {
		this.contexts.withPropertyValues(INITIALIZE + "don't")
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("Failed to bind properties under '" + MODE + "'"));
	}

	@Test
	void tableMayHaveAnotherName() {
		this.contexts.withPropertyValues("distributed-lock.fencing.jdbc.table=public.fences").run((context) -> {
			new JdbcTemplate(context.getBean(DataSource.class))
				.execute("create table fences (lock_key varchar(512) primary key, fence bigint, written_at timestamp)");
			assertThatNoException().isThrownBy(() -> check(context));
		});
		this.contexts.withPropertyValues("distributed-lock.fencing.jdbc.table=fences; drop table x")
			.run((context) -> assertThat(context).hasFailed());
	}

	@Test
	void tableIsInTheSchemaOfTheLibrary() {
		this.contexts
			.withPropertyValues(INITIALIZE + "always", "distributed-lock.jdbc.schema=shop",
					"spring.datasource.hikari.connection-init-sql=create schema if not exists shop")
			.run((context) -> {
				check(context);
				assertThat(new JdbcTemplate(context.getBean(DataSource.class))
					.queryForList("select fence from shop.distributed_lock_fence", Long.class)).containsExactly(7L);
			});
		this.contexts.withPropertyValues("distributed-lock.jdbc.schema=shop; drop table x")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll("distributed-lock.jdbc.schema", "letters, digits"));
	}

	@Test
	void ownGuardWins() {
		this.contexts.withUserConfiguration(OwnGuard.class)
			.run((context) -> assertThat(context).getBean(JdbcFencingGuard.class)
				.isSameAs(context.getBean("ownGuard")));
	}

	@Test
	void withoutDataSourceOrJdbcThereIsNoGuard() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(JdbcFencingGuardAutoConfiguration.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(JdbcFencingGuard.class));
		this.contexts.withClassLoader(new FilteredClassLoader(JdbcTemplate.class))
			.run((context) -> assertThat(context).doesNotHaveBean("dev.distributedlock.jdbcFencingGuard"));
	}

	@Test
	void scriptOfTheApplicationIsRun(@TempDir Path directory) throws IOException {
		Path script = Files.writeString(directory.resolve("fences.sql"),
				"create table distributed_lock_fence (lock_key varchar(512) primary key, fence bigint, written_at timestamp)");
		this.contexts
			.withPropertyValues(INITIALIZE + "always", "distributed-lock.fencing.jdbc.script=" + script.toUri())
			.run(JdbcFencingGuardAutoConfigurationTests::check);
	}

	@Test
	void onlyAlwaysCreatesTheTableInADatabaseThatIsNotEmbedded(@TempDir Path directory) {
		ApplicationContextRunner onDisk = this.contexts
			.withPropertyValues("spring.datasource.url=jdbc:h2:file:" + directory.resolve("shop"));
		onDisk.withPropertyValues(INITIALIZE + "embedded")
			.run((context) -> assertThatIllegalStateException().isThrownBy(() -> check(context))
				.withMessageContaining("'distributed_lock_fence'"));
		onDisk.withPropertyValues(INITIALIZE + "always").run(JdbcFencingGuardAutoConfigurationTests::check);
	}

	@Test
	void unavailableDatabaseFailsStartupOnlyWithFailFast() {
		ApplicationContextRunner down = this.contexts.withPropertyValues(INITIALIZE + "always")
			.withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:missing;IFEXISTS=TRUE"));
		down.run((context) -> assertThat(context).getFailure().hasMessageContaining("is unavailable"));
		down.withPropertyValues("distributed-lock.jdbc.fail-fast=false")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void guardAloneRequiresTheDatabaseOnlyIfFailFastIsSet() {
		ApplicationContextRunner down = this.contexts.withPropertyValues(INITIALIZE + "embedded")
			.withBean(Stock.class)
			.withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:missing;IFEXISTS=TRUE"));
		down.run((context) -> assertThat(context).hasNotFailed());
		down.withPropertyValues(INITIALIZE + "never", "distributed-lock.jdbc.fail-fast=true")
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("is unavailable"));
	}

	@Test
	@Tag("merge")
	@Timeout(value = 25, threadMode = ThreadMode.SEPARATE_THREAD)
	void guardDoesNotWaitAsLongAsThePool() {
		this.contexts.withBean(Stock.class)
			.withPropertyValues("spring.datasource.url=jdbc:h2:mem:missing;IFEXISTS=TRUE",
					"spring.datasource.hikari.initialization-fail-timeout=-1")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void sliceRunsTheScriptOnlyIfItNeedsTheGuard() {
		ApplicationContextRunner slice = new ApplicationContextRunner().withPropertyValues(INITIALIZE + "always")
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, SliceFencingGuardAutoConfiguration.class));
		slice.run(JdbcFencingGuardAutoConfigurationTests::check);
		slice.withPropertyValues("distributed-lock.jdbc.schema=production")
			.run((context) -> assertThat(context).hasNotFailed());
		slice.withUserConfiguration(OwnGuard.class)
			.run((context) -> assertThat(context).hasSingleBean(JdbcFencingGuard.class));
		slice.withConfiguration(AutoConfigurations.of(JdbcFencingGuardAutoConfiguration.class))
			.run(JdbcFencingGuardAutoConfigurationTests::check);
	}

	private static void check(ApplicationContext context) {
		new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
			.executeWithoutResult((status) -> context.getBean(JdbcFencingGuard.class)
				.check(FencingToken.of(FixedLease.of("stock", "tea", 7))));
	}

	record Stock(JdbcFencingGuard guard) {
	}

	@Configuration(proxyBeanMethods = false)
	static class OwnGuard {

		@Bean
		JdbcFencingGuard ownGuard(DataSource dataSource) {
			return new JdbcFencingGuard(dataSource);
		}

	}

}
