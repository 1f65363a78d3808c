package dev.distributedlock.store.rabbitmq;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Mark}.
 */
class MarkTests {

	@Test
	void entryOfADeletedLogContradictsOneOfItsSuccessor() {
		assertThat(new Mark(100, 5_000).contradicts(new Mark(1, 9_000))).isTrue();
		assertThat(new Mark(100, 5_000).contradicts(new Mark(100, 9_000))).isTrue();
	}

	/** As when a replica does not have the latest entries yet. */
	@Test
	void entriesOfOneLogDoNotContradictEachOther() {
		assertThat(new Mark(100, 5_000).contradicts(new Mark(97, 4_000))).isFalse();
		assertThat(new Mark(97, 4_000).contradicts(new Mark(100, 5_000))).isFalse();
		assertThat(new Mark(100, 5_000).contradicts(new Mark(100, 5_000))).isFalse();
	}

}
