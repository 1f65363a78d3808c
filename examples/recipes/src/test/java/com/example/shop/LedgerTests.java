package com.example.shop;

import java.time.Duration;

import dev.distributedlock.test.AutoConfigureTestLocks;
import dev.distributedlock.test.TestLocks;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest
@AutoConfigureTestLocks
class LedgerTests {

	@Autowired
	private Ledger ledger;

	@Autowired
	private TestLocks locks;

	@Test
	void lockedMethod() {
		assertThat(this.ledger.book()).isTrue();
		assertThat(this.locks).acquired("ledger").once().released();
	}

	@Test
	void otherMethodOfTheBean() {
		assertThat(this.ledger.read()).isFalse();
		assertThat(this.locks).neverAcquired("ledger");
	}

	@Test
	void holdAtLeast() {
		assertThat(this.ledger.remind()).isTrue();
		assertThat(this.ledger.remind()).isFalse();
		this.locks.advance(Duration.ofMinutes(59));
		assertThat(this.ledger.remind()).isFalse();
		this.locks.advance(Duration.ofMinutes(2));
		assertThat(this.ledger.remind()).isTrue();
		// Other tests that share the context also send reminders.
		this.locks.advance(Duration.ofHours(2));
	}

	@Test
	void scheduledLock() {
		int before = this.ledger.closings();
		this.ledger.close();
		assertThat(this.ledger.closings()).isEqualTo(before + 1);
	}

}
