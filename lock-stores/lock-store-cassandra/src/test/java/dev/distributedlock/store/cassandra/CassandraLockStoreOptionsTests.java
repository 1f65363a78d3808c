package dev.distributedlock.store.cassandra;

import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link CassandraLockStoreOptions}.
 */
class CassandraLockStoreOptionsTests {

	private final CassandraLockStoreOptions options = CassandraLockStoreOptions.defaults();

	@ParameterizedTest
	@ValueSource(strings = { "", "locks;", "a.b.c", "a b", "shop.", "locks IF EXISTS" })
	void tableMustBeAPlainIdentifier(String table) {
		assertThatIllegalArgumentException().isThrownBy(() -> this.options.withTable(table))
			.withMessageContaining("'table'");
	}

	@Test
	void tableMayNameItsKeyspace() {
		assertThat(this.options.withTable("\"Shop\".locks").table()).isEqualTo("\"Shop\".locks");
		assertThat(this.options.withTable("shop.locks").table()).isEqualTo("shop.locks");
	}

	@Test
	void durationsAreValidated() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.options.withCommandTimeout(Duration.ZERO));
	}

}
