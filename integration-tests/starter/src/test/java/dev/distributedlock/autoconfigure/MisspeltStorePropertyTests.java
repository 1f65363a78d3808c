package dev.distributedlock.autoconfigure;

import dev.distributedlock.store.jdbc.autoconfigure.JdbcLockStoreAutoConfiguration;
import dev.distributedlock.store.kafka.autoconfigure.KafkaLockStoreAutoConfiguration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for misspelled properties that determine where a store keeps its locks.
 */
class MisspeltStorePropertyTests {

	@ParameterizedTest
	@CsvSource({ "kafka, bootstrap-server, bootstrap-servers", "jdbc, datasources, data-source" })
	void applicationDoesNotStart(String store, String misspelt, String meant) {
		new ApplicationContextRunner()
			.withPropertyValues("distributed-lock.store=" + store,
					"distributed-lock." + store + "." + misspelt + "=locks:9092")
			.withConfiguration(
					AutoConfigurations.of(KafkaLockStoreAutoConfiguration.class, JdbcLockStoreAutoConfiguration.class,
							DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class))
			.run((context) -> assertThat(context).getFailure()
				.isInstanceOf(InvalidConfigurationPropertyValueException.class)
				.hasMessageContainingAll(misspelt, "did you mean 'distributed-lock." + store + "." + meant + "'"));
	}

}
