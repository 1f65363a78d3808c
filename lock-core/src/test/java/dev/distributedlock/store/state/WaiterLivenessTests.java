/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.store.state;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.LockStore;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for callers that wait behind a holder that stays. Unlike the candidates of an
 * election, they queue on every store.
 */
class WaiterLivenessTests {

	private static final Duration LEASE = Duration.ofSeconds(30);

	private LockRecord lock = new LockRecord();

	private long now;

	/** As at a deployment gate. */
	@Test
	void longWaitsCauseNoWrites() {
		attempt("migration");
		int writes = 0;
		for (int second = 0; second < 60; second++) {
			advanceOneSecond();
			for (int waiter = 0; waiter < 100; waiter++) {
				writes += attempt("waiter-" + waiter) ? 1 : 0;
			}
		}
		assertThat(writes).as("one for each waiter, to join the queue").isEqualTo(100);
	}

	/**
	 * As for the leader initiator of Spring Integration, in an instance that keeps
	 * crashing.
	 */
	@Test
	void deadWaitersDoNotAccumulateWithoutLimit() {
		attempt("migration");
		for (int crash = 0; crash < 2_000; crash++) {
			advanceOneSecond();
			attempt("waiter-" + crash);
			assertThat(this.lock.waiting()).isLessThan(300);
		}
	}

	private void advanceOneSecond() {
		this.now += TimeUnit.SECONDS.toMicros(1);
		assertThat(this.lock.renew("migration", LockStore.ANY_GRANT, LEASE, new RecordTime(this.now))).isTrue();
	}

	/** Returns whether the attempt has to be written. */
	private boolean attempt(String owner) {
		LockRecord decided = WaiterLiveness.apply(this.lock, this.now);
		decided.acquire(new AcquireCommand(LockKey.of("schema"), owner, "shop", LEASE,
				/* waiting= */ true), owner, new RecordTime(this.now));
		if (decided.isChanged()) {
			this.lock = decided;
		}
		return decided.isChanged();
	}

}
