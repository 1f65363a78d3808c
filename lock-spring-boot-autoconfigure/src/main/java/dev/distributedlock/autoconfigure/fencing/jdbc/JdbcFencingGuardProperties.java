package dev.distributedlock.autoconfigure.fencing.jdbc;

import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.sql.init.DatabaseInitializationMode;

/**
 * Configuration properties for the relational database fencing guard.
 *
 * @param table Name of the table of fencing tokens. The scripts that come with the guard
 * create only the default table.
 * @param initializeSchema Whether the table of fencing tokens is created at startup:
 * never, in embedded databases only, or always.
 * @param schema Script that creates the table of fencing tokens.
 * @param platform Database that the placeholder in the script's location stands for.
 * Detected if not set.
 * @param continueOnError Whether startup continues when the script fails.
 */
@ConfigurationProperties("distributed-lock.fencing.jdbc")
record JdbcFencingGuardProperties(@DefaultValue(JdbcFencingGuard.DEFAULT_TABLE) String table,
		@DefaultValue("never") DatabaseInitializationMode initializeSchema,
		@DefaultValue(JdbcFencingGuardProperties.SCRIPTS) String schema, @Nullable String platform,
		@DefaultValue("false") boolean continueOnError) {

	static final String SCRIPTS = "classpath:dev/distributedlock/fencing/jdbc/schema-@@platform@@.sql";

}
