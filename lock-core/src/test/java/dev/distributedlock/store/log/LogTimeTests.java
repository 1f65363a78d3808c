package dev.distributedlock.store.log;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LogTimeTests {

	private final LogTime time = new LogTime();

	@Test
	void advancesWithTheClockOfOneLeader() {
		this.time.advance(4, 1_000);
		this.time.advance(4, 1_250);
		assertThat(this.time.now()).isEqualTo(1_250);
	}

	@Test
	void pausesWhileALeadersClockIsSetBack() {
		this.time.advance(4, 1_000);
		this.time.advance(4, 400);
		assertThat(this.time.now()).isEqualTo(1_000);
		this.time.advance(4, 1_001);
		assertThat(this.time.now()).isEqualTo(1_001);
	}

	@Test
	void doesNotJumpWithALeaderWhoseClockIsAhead() {
		this.time.advance(4, 1_000);
		this.time.advance(5, 61_000);
		assertThat(this.time.now()).isEqualTo(1_000);
		this.time.advance(5, 61_300);
		assertThat(this.time.now()).isEqualTo(1_300);
		assertThat(this.time.stamp()).as("tokens follow the clocks").isEqualTo(61_300);
	}

	@Test
	void doesNotStopWithALeaderWhoseClockIsBehind() {
		this.time.advance(4, 61_000);
		this.time.advance(5, 1_000);
		this.time.advance(5, 1_300);
		assertThat(this.time.now()).isEqualTo(61_300);
		assertThat(this.time.stamp()).as("tokens never go back").isEqualTo(61_000);
	}

}
