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

import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.settings.DatabaseSchema;
import dev.distributedlock.autoconfigure.store.StartupChecksConfiguration;
import dev.distributedlock.autoconfigure.store.StartupDatabase;
import dev.distributedlock.autoconfigure.store.TableChecks;
import dev.distributedlock.autoconfigure.store.TableCreation;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.jdbc.init.PlatformPlaceholderDatabaseDriverResolver;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.io.Resource;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.StringUtils;

/**
 * Auto-configuration of the fencing guard for relational databases. The guard does
 * nothing until a bean uses it. An application with several data sources defines a guard
 * for each one that it wants to protect.
 */
@AutoConfiguration(afterName = { "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
		"org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration" })
@ConditionalOnClass({ JdbcTemplate.class, DataSourceScriptDatabaseInitializer.class })
@ConditionalOnSingleCandidate(DataSource.class)
@EnableConfigurationProperties(JdbcFencingGuardProperties.class)
@Import(StartupChecksConfiguration.class)
public final class JdbcFencingGuardAutoConfiguration {

	@Bean("dev.distributedlock.jdbcFencingGuard")
	@ConditionalOnMissingBean
	JdbcFencingGuard distributedLockJdbcFencingGuard(DataSource dataSource, JdbcFencingGuardProperties properties,
			Environment environment) {
		return new JdbcFencingGuard(dataSource, qualified(properties.table(), environment));
	}

	@Bean("dev.distributedlock.fenceTableCheck")
	FenceTableCheck distributedLockFenceTableCheck(ConfigurableListableBeanFactory beans, TableChecks checks) {
		return new FenceTableCheck(beans, checks);
	}

	static String qualified(String table, Environment environment) {
		return DatabaseSchema.configuredTable(environment.getProperty(DatabaseSchema.PROPERTY),
				"distributed-lock.fencing.jdbc.table", table);
	}

	@Bean("dev.distributedlock.fencingSchemaInitializer")
	@Conditional(OnSchemaInitialization.class)
	DataSourceScriptDatabaseInitializer distributedLockFencingSchemaInitializer(DataSource dataSource,
			JdbcFencingGuardProperties properties, TableChecks checks, Environment environment) {
		return initializer(dataSource, properties, checks, environment);
	}

	static DataSourceScriptDatabaseInitializer initializer(DataSource dataSource, JdbcFencingGuardProperties properties,
			TableChecks checks, Environment environment) {
		String table = qualified(properties.table(), environment);
		DatabaseInitializationSettings settings = new DatabaseInitializationSettings();
		settings.setMode(DatabaseInitializationMode.ALWAYS);
		settings.setContinueOnError(properties.continueOnError());
		return new DataSourceScriptDatabaseInitializer(dataSource, settings) {

			@Override
			public boolean initializeDatabase() {
				StartupDatabase database = (properties.initializeSchema() == DatabaseInitializationMode.ALWAYS)
						? checks.require(dataSource, "fencing", this::create)
						: checks.attempt(dataSource, "fencing", this::createIfEmbedded);
				return database == StartupDatabase.AVAILABLE;
			}

			private void createIfEmbedded() {
				if (EmbeddedDatabaseConnection.isEmbedded(dataSource)) {
					create();
				}
			}

			private void create() {
				PlatformPlaceholderDatabaseDriverResolver platforms = new PlatformPlaceholderDatabaseDriverResolver();
				settings.setSchemaLocations(StringUtils.hasText(properties.platform())
						? platforms.resolveAll(properties.platform(), properties.script())
						: platforms.resolveAll(dataSource, properties.script()));
				super.initializeDatabase();
			}

			@Override
			protected void runScripts(Scripts scripts) {
				if (!properties.script().equals(JdbcFencingGuardProperties.SCRIPTS)) {
					super.runScripts(scripts);
					return;
				}
				List<Resource> renamed = new ArrayList<>();
				scripts.forEach(
						(script) -> renamed.add(DatabaseSchema.rename(script, JdbcFencingGuard.DEFAULT_TABLE, table)));
				TableCreation.ifMissing(dataSource, table,
						() -> super.runScripts(new Scripts(renamed).continueOnError(scripts.isContinueOnError())));
			}

		};
	}

	/**
	 * Matches unless the mode is {@code never}. Even in that mode, an initializer would
	 * query the database for its type.
	 */
	static final class OnSchemaInitialization extends SpringBootCondition {

		private static final String PROPERTY = "distributed-lock.fencing.jdbc.initialize-schema";

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			DatabaseInitializationMode mode = Binder.get(context.getEnvironment())
				.bind(PROPERTY, DatabaseInitializationMode.class)
				.orElse(DatabaseInitializationMode.NEVER);
			return new ConditionOutcome(mode != DatabaseInitializationMode.NEVER, PROPERTY + " is " + mode);
		}

	}

}
