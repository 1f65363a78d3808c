package dev.distributedlock.store.log;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs entries of random histories, a million of them in the profile {@code proof}.
 * {@link PlantedBugsInTheLogTests} shows what this finds.
 */
@Tag("merge")
class LockStateMachineHistoryTests {

	@Test
	void decisionsMatchTheModelAndAreUnaffectedByRestarts() {
		assertThat(HistoryCheck.firstDifference(1, 200)).isNull();
	}

	@Test
	@Tag("proof")
	void decisionsMatchTheModelForAMillionEntries() {
		assertThat(HistoryCheck.records(2_000)).isGreaterThanOrEqualTo(1_000_000);
		assertThat(HistoryCheck.firstDifference(201, 2_000)).isNull();
	}

}
