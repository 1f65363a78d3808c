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
package dev.distributedlock.store.jdbc;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.jdbc.LockCommand.Attempt;
import dev.distributedlock.store.jdbc.LockCommand.Release;
import dev.distributedlock.store.jdbc.LockTable.Reading;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordWaiter;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RowReservation}.
 */
class RowReservationTests extends RandomRecords {

	private static final long NOW = 100 * HOUR;

	private static final RowReservation RESERVATION = new RowReservation("distant", NOW);

	private static final LockRow FREE = RowCodec.row(new LockRecord(), 7);

	@Test
	void sampleIsWrittenInTheSameWayAndRead() {
		LockRecord lock = new LockRecord(List.of(new RecordHolder("h", "pod", "", 11, 12, 100, 200, 1)),
				List.of(new RecordWaiter("w", "pod", "channel", 30, 4, 1, 150)), 12);
		RowReservation reservation = new RowReservation("distant", 160);
		LockRow sample = new LockRow(7, "h", "pod", 11, 12, 100, 200, """
				1
				H\t-reserved\t\tdistant\t0\t0\t160\t0\t2147483647
				W\tw\tpod\tchannel\t30\t4\t1\t150
				""");
		assertThat(RowCodec.reserved(RowCodec.row(lock, 7), reservation)).as(RowCodecTests.FORMAT_IS_FIXED)
			.isEqualTo(sample);
		assertThat(RowCodec.reservation(sample)).isEqualTo(reservation);
		assertThat(RowCodec.row(RowCodec.record(sample), 7)).isEqualTo(RowCodec.row(lock, 7));
	}

	@Test
	void staysUntilItsInstanceWritesOrThreeSecondsHavePassed() {
		LockRow row = RowCodec.reserved(FREE, RESERVATION);
		assertThat(RowCodec.reservation(release(row, "close", NOW + 2 * SECOND).row())).isEqualTo(RESERVATION);
		assertThat(release(row, "close", NOW + 2 * SECOND).row().until()).as("allows the purge").isPositive();
		assertThat(release(row, "close", NOW + 3 * SECOND).row()).isEqualTo(FREE);
		assertThat(release(row, "close", NOW - 3 * SECOND).row()).as("the clock was set back").isEqualTo(FREE);
		assertThat(release(row, "distant", NOW).row()).isEqualTo(FREE);
	}

	/** With another owner, this version reads the line as an earlier one does. */
	@Test
	void versionThatKnowsNoReservationsDecidesAsIfThereWereNone() {
		for (int seed = 0; seed < SEEDS; seed++) {
			RandomGenerator random = new SplittableRandom(seed);
			LockRow plain = RowCodec.row(anyLock(random, NOW), 7);
			LockRow reserved = RowCodec.reserved(plain, RESERVATION);
			LockRow unknown = new LockRow(7, reserved.owner(), reserved.instance(), reserved.firstToken(),
					reserved.lastToken(), reserved.since(), reserved.until(),
					reserved.state().replace("-reserved", "unknown"));
			LockCommand<?> command = random.nextBoolean()
					? new Attempt(anyAttempt(random), /* again= */ false)
					: new Release(KEY, any(random, List.of("holder", "w0")), LockStore.ANY_GRANT);
			assertThat(outcome(command, unknown)).as("seed %d", seed).isEqualTo(outcome(command, plain));
		}
	}

	private static List<Object> outcome(LockCommand<?> command, LockRow row) {
		RowDecision decision = RowDecision.of(List.of(command), new Reading(row, NOW), "close");
		decision.confirm();
		return List.of(command.result(), decision.granted, decision.row());
	}

	private static RowDecision release(LockRow row, String address, long now) {
		return RowDecision.of(List.of(new Release(KEY, "nobody", LockStore.ANY_GRANT)), new Reading(row, now), address);
	}

}
