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

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.store.StartupChecksConfiguration;
import dev.distributedlock.autoconfigure.store.TableChecks;
import dev.distributedlock.fencing.FencingGuard;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The fencing guard of a test slice, which only {@code @AutoConfigureTestLocks} imports.
 * A slice often replaces the database but keeps the application's settings, such as a
 * schema that H2 lacks. The table is therefore created only if a bean needs the guard.
 */
@AutoConfiguration(after = JdbcFencingGuardAutoConfiguration.class,
		afterName = { "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
				"org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration" })
@ConditionalOnClass({ JdbcTemplate.class, DataSourceScriptDatabaseInitializer.class })
@ConditionalOnSingleCandidate(DataSource.class)
@EnableConfigurationProperties(JdbcFencingGuardProperties.class)
@Import(StartupChecksConfiguration.class)
final class SliceFencingGuardAutoConfiguration {

	@Bean("dev.distributedlock.jdbcFencingGuard")
	@ConditionalOnMissingBean(FencingGuard.class)
	@DependsOnDatabaseInitialization
	@Lazy
	JdbcFencingGuard distributedLockJdbcFencingGuard(DataSource dataSource, JdbcFencingGuardProperties properties,
			TableChecks checks, Environment environment) {
		if (properties.initializeSchema() != DatabaseInitializationMode.NEVER) {
			JdbcFencingGuardAutoConfiguration.initializer(dataSource, properties, checks, environment)
				.initializeDatabase();
		}
		return new JdbcFencingGuard(dataSource,
				JdbcFencingGuardAutoConfiguration.qualified(properties.table(), environment));
	}

}
