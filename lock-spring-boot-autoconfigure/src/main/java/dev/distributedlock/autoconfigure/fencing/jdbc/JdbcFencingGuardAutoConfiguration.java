package dev.distributedlock.autoconfigure.fencing.jdbc;

import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.settings.DatabaseSchema;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.init.DatabaseInitializationProperties;
import org.springframework.boot.jdbc.init.PropertiesBasedDataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.autoconfigure.init.OnDatabaseInitializationCondition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import org.springframework.core.io.Resource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Auto-configuration of the fencing guard for relational databases. The guard does
 * nothing until it is called. An application with several data sources defines a guard
 * for each one that it wants to protect.
 */
@AutoConfiguration(afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@ConditionalOnClass({ JdbcTemplate.class, DatabaseInitializationProperties.class })
@ConditionalOnSingleCandidate(DataSource.class)
@EnableConfigurationProperties(JdbcFencingGuardProperties.class)
@ImportRuntimeHints(FencingSchemaRuntimeHints.class)
public final class JdbcFencingGuardAutoConfiguration {

	@Bean("dev.distributedlock.jdbcFencingGuard")
	@ConditionalOnMissingBean
	JdbcFencingGuard distributedLockJdbcFencingGuard(DataSource dataSource, JdbcFencingGuardProperties properties,
			Environment environment) {
		return new JdbcFencingGuard(dataSource, qualified(properties.getTable(), environment));
	}

	private static String qualified(String table, Environment environment) {
		return DatabaseSchema.qualify(environment.getProperty(DatabaseSchema.PROPERTY), table);
	}

	@Bean("dev.distributedlock.fencingSchemaInitializer")
	@ConditionalOnProperty("distributed-lock.fencing.jdbc.initialize-schema")
	@Conditional(OnInitialization.class)
	PropertiesBasedDataSourceScriptDatabaseInitializer<JdbcFencingGuardProperties> distributedLockFencingSchemaInitializer(
			DataSource dataSource, JdbcFencingGuardProperties properties, Environment environment) {
		String table = qualified(JdbcFencingGuard.DEFAULT_TABLE, environment);
		return new PropertiesBasedDataSourceScriptDatabaseInitializer<>(dataSource, properties) {

			@Override
			protected void runScripts(Scripts scripts) {
				if (!properties.getSchema().equals(properties.getDefaultSchemaLocation())) {
					super.runScripts(scripts);
					return;
				}
				List<Resource> renamed = new ArrayList<>();
				scripts.forEach(
						(script) -> renamed.add(DatabaseSchema.rename(script, JdbcFencingGuard.DEFAULT_TABLE, table)));
				super.runScripts(new Scripts(renamed).continueOnError(scripts.isContinueOnError()));
			}

		};
	}

	/**
	 * Does not match {@code never}, as the initializer would query the database for its
	 * type.
	 */
	static final class OnInitialization extends OnDatabaseInitializationCondition {

		OnInitialization() {
			super("Fencing", "distributed-lock.fencing.jdbc.initialize-schema");
		}

	}

}
