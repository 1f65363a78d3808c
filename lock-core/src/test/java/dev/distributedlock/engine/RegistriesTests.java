package dev.distributedlock.engine;

import java.time.Duration;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

/**
 * Tests that anything a test leaves behind is detected.
 */
class RegistriesTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42);

	private final Registries registries = new Registries();

	@Test
	void leaseLeftOpenIsReportedAndBlocksNobody() {
		this.registries.create().acquire(ORDER);
		assertLeft("leases of this thread", "'orders'", "sections=1");
		assertThat(LockContext.leases()).isEmpty();
	}

	@Test
	void lockWithoutARegistryIsReported() {
		this.registries.store.acquire(new AcquireCommand(ORDER.key(), "owner", "stranger", Duration.ofHours(1), false));
		assertLeft("store", "orders:42", "stranger");
	}

	private void assertLeft(String... texts) {
		assertThatThrownBy(() -> this.registries.afterEach(mock(ExtensionContext.class)))
			.hasMessageContainingAll(texts);
	}

}
