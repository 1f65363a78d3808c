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
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests of the queue of a {@link LockRecord} that is written and read between decisions,
 * as in a database. The histories of the log stores test all other decisions.
 */
class LockRecordTests {

	private LockRecord record = new LockRecord();

	private int writes;

	private long now;

	@BeforeEach
	void hold() {
		assertThat(attempt("holder", "holder")).isInstanceOf(Acquired.class);
		this.writes = 0;
	}

	/** Each waiter asks every second, and its row may be as long as the queue. */
	@Test
	void halfOfTheAttemptsOfAWaiterWriteNothing() {
		for (int second = 0; second < 20; second++) {
			assertThat(attempt("waiter", "living")).isInstanceOf(Denied.class);
			pass(Duration.ofSeconds(1));
		}
		assertThat(this.writes).isBetween(5, 11);
	}

	@Test
	void waitersOfAnInstanceShareItsWrites() {
		for (int second = 0; second < 20; second++) {
			for (int waiter = 0; waiter < 10; waiter++) {
				assertThat(attempt("waiter-" + waiter, "living")).isInstanceOf(Denied.class);
				pass(Duration.ofMillis(100));
			}
		}
		assertThat(this.writes).as("of 200 attempts").isLessThan(60);
	}

	@Test
	void silentInstanceHasOneTurnForAllItsWaiters() {
		for (int waiter = 0; waiter < 5; waiter++) {
			attempt("dead-" + waiter, "dead");
		}
		attempt("next", "living");
		release("holder");
		assertThat(this.record.holders()).extracting(RecordHolder::owner).containsExactly("dead-0");
		for (int second = 0; second < 3; second++) {
			assertThat(attempt("next", "living")).isInstanceOf(Denied.class);
			pass(Duration.ofSeconds(1));
		}
		assertThat(attempt("next", "living")).isInstanceOf(Acquired.class);
		assertThat(this.record.waiting()).isZero();
	}

	@Test
	void instanceThatWasSilentBeforeTheReleaseHasNoTurn() {
		attempt("dead-0", "dead");
		attempt("dead-1", "dead");
		for (int second = 0; second < 4; second++) {
			attempt("next", "living");
			pass(Duration.ofSeconds(1));
		}
		release("holder");
		assertThat(this.record.holders()).extracting(RecordHolder::owner).containsExactly("next");
	}

	@Test
	void waiterThatAsksEachSecondKeepsItsPlace() {
		for (int second = 0; second < 20; second++) {
			attempt("first", "one");
			attempt("second", "other");
			pass(Duration.ofSeconds(1));
		}
		release("holder");
		assertThat(this.record.holders()).extracting(RecordHolder::owner).containsExactly("first");
	}

	/** The database may have been paused, for example. */
	@Test
	void orderStaysIfAllInstancesWereSilent() {
		attempt("first", "one");
		attempt("second", "other");
		pass(Duration.ofSeconds(5));
		release("holder");
		assertThat(this.record.holders()).extracting(RecordHolder::owner).containsExactly("first");
	}

	@Test
	void waiterAbandonedByALiveInstanceIsRemoved() {
		attempt("forgotten", "one");
		for (int second = 0; second < 11; second++) {
			attempt("next", "one");
			pass(Duration.ofSeconds(1));
		}
		release("holder");
		assertThat(this.record.holders()).extracting(RecordHolder::owner).containsExactly("next");
	}

	private void pass(Duration duration) {
		this.now += TimeUnit.NANOSECONDS.toMicros(duration.toNanos());
	}

	private AcquireResult attempt(String owner, String address) {
		LockRecord read = read();
		AcquireCommand command = new AcquireCommand(LockKey.of("orders", 42), owner, "instance", Duration.ofMinutes(1),
				/* waiting= */ true);
		AcquireResult result = read.acquire(command, address, new RecordTime(this.now)).result();
		write(read);
		return result;
	}

	private void release(String owner) {
		LockRecord read = read();
		assertThat(read.release(owner, LockStore.ANY_GRANT, new RecordTime(this.now)).released()).isTrue();
		write(read);
	}

	private LockRecord read() {
		return new LockRecord(this.record.holders(), this.record.waiters(), this.record.lastToken());
	}

	private void write(LockRecord decided) {
		if (decided.isChanged()) {
			this.record = decided;
			this.writes++;
		}
	}

}
