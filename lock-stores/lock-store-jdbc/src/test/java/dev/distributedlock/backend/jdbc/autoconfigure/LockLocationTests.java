package dev.distributedlock.backend.jdbc.autoconfigure;

import java.util.List;
import java.util.UUID;

import javax.sql.DataSource;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.testsupport.StartupFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the database and schema in which the store keeps its locks.
 */
@ExtendWith(OutputCaptureExtension.class)
class LockLocationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(JdbcLockBackendAutoConfiguration.class, DistributedLockAutoConfiguration.class))
		.withPropertyValues("distributed-lock.backend=jdbc", "distributed-lock.jdbc.initialize-schema=always");

	@Test
	void urlNeedsNoDataSourceAndTakesPrecedenceOverOne() {
		DriverManagerDataSource locks = h2();
		new JdbcTemplate(locks).execute("create user shop password 'secret' admin");
		ApplicationContextRunner separate = this.runner.withPropertyValues(
				"distributed-lock.jdbc.url=" + locks.getUrl(), "distributed-lock.jdbc.username=shop",
				"distributed-lock.jdbc.password=secret");
		for (ApplicationContextRunner application : List.of(separate,
				separate.withBean(DataSource.class, LockLocationTests::h2))) {
			application.run((context) -> {
				assertLocksAreIn(context, locks, "distributed_lock");
				assertThat(context.getBean(StoreAddress.class).describe()).startsWith("jdbc:h2:mem:");
				assertThat(context.getBean(JdbcLockBackendProperties.class).toString()).doesNotContain("secret");
			});
		}
	}

	@Test
	void mistakesInTheUrlAreNamedWithoutItsSecrets() {
		assertRefused("url=r2dbc:postgresql://shop:secret@db/shop", "JDBC URL");
		assertRefused("url=jdbc:unknown://db/shop?password=secret", "JDBC driver");
		assertRefused("url=jdbc:postgresql://127.0.0.1:1/shop?password=secret", "distributed-lock.jdbc.url");
		assertRefused("password=secret", "distributed-lock.jdbc.url");
	}

	private void assertRefused(String property, String advice) {
		this.runner.withPropertyValues("distributed-lock.jdbc." + property).run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getAction()).contains(advice);
			assertThat(analysis.getDescription()).doesNotContain("secret");
		});
	}

	private static void assertLocksAreIn(ApplicationContext context, DataSource database, String table) {
		try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("orders"))) {
			assertThat(new JdbcTemplate(database).queryForList("select first_token from " + table, Long.class))
				.containsExactly(lease.token());
		}
	}

	private static DriverManagerDataSource h2() {
		return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1", "sa", "");
	}

}
