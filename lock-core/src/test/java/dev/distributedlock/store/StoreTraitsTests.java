package dev.distributedlock.store;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class StoreTraitsTests {

	@Test
	void plainStoreKeepsALeaseAndCanDoNothingElse() {
		assertThat(StoreTraits.PLAIN.features()).isEmpty();
		assertThat(StoreTraits.PLAIN.maxLease()).isGreaterThan(Duration.ofDays(365_000));
		assertThat(StoreTraits.PLAIN.commandTimeout()).isNull();
	}

	@Test
	void storeWithoutFeaturesIsAllowed() {
		assertThat(StoreTraits.builder().build().features()).isEmpty();
	}

	@Test
	void invalidBoundsAreRejected() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> StoreTraits.builder().leases(Duration.ofSeconds(2), Duration.ofSeconds(1)).build());
		assertThatIllegalArgumentException()
			.isThrownBy(() -> StoreTraits.builder().leases(Duration.ZERO, Duration.ofSeconds(1)).build());
		assertThatIllegalArgumentException()
			.isThrownBy(() -> StoreTraits.builder().commandTimeout(Duration.ZERO).build());
		assertThatIllegalArgumentException().isThrownBy(() -> StoreTraits.of(StoreFeature.PERMITS));
	}

}
