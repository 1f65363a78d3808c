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

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.jdbc.LockTable.Reading;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordDecision.Ended;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordTime;
import dev.distributedlock.store.state.RecordWaiter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Seeded rows and commands, for comparing statements with {@link LockRecord}.
 */
abstract class RandomRecords {

	static final LockKey KEY = LockKey.of("orders", "50% größer");

	static final String ID = NameCodec.id(KEY);

	static final long SECOND = 1_000_000;

	static final long HOUR = 3_600 * SECOND;

	static final int SEEDS = 500;

	static final List<String> INSTANCES = List.of("shop", "", "a\tb\nW\\ %s 'ü' {now}", "ß".repeat(300));

	static final List<String> ADDRESSES = List.of("dl_one", "dl_two", LockTable.NOWHERE + "polls");

	/** The statements leave dead waiters to the next decision of the record. */
	static void assertSameLock(Reading after, LockRecord expected, LockRow before, int seed) {
		LockRecord actual = RowCodec.record(after.row());
		assertThat(after.row().version()).as("seed %d", seed).isGreaterThan(before.version());
		assertThat(after.row().state()).as("format, seed %d", seed).isEqualTo(RowCodec.row(actual, 0).state());
		assertThat(actual.expire(new RecordTime(after.now()))).as("seed %d", seed).isEqualTo(Ended.NOTHING);
		assertThat(RowCodec.row(actual, 0)).as("seed %d", seed).isEqualTo(RowCodec.row(expected, 0));
	}

	static LockRecord anyLock(RandomGenerator random, long now) {
		long last = now + any(random, List.of(-HOUR, HOUR));
		long until = now + ((random.nextInt(10) == 0) ? -1 : HOUR);
		List<RecordHolder> holders = (random.nextInt(10) == 0) ? List.of() : List.of(new RecordHolder("holder",
				any(random, INSTANCES), "dl_one", last - 3, last, now - SECOND, until, anyLimit(random)));
		List<RecordWaiter> waiters = new ArrayList<>();
		for (int i = random.nextInt(5) - 1; i >= 0; i--) {
			long age = any(random, List.of(0L, 0L, 0L, 0L, 0L, 2 * SECOND, LockRecord.CLAIM, 11 * SECOND));
			waiters.add(new RecordWaiter("w" + i, any(random, INSTANCES), any(random, ADDRESSES),
					any(random, List.of(SECOND, HOUR)), 1 + random.nextInt(3), anyLimit(random), now - age));
		}
		return new LockRecord(holders, waiters, last);
	}

	static AcquireCommand anyAttempt(RandomGenerator random) {
		return new AcquireCommand(KEY, any(random, List.of("new", "w", "%_\\'\",{}", "w0", "w1", "holder")),
				any(random, INSTANCES), Duration.ofMillis(1 + random.nextInt(10_000)),
				/* waiting= */ true, 1 + random.nextInt(3), anyLimit(random));
	}

	static int anyLimit(RandomGenerator random) {
		return any(random, List.of(1, 1, 1, 1, 1, 1, 10, LockRequest.SHARED));
	}

	static <T> T any(RandomGenerator random, List<T> values) {
		return values.get(random.nextInt(values.size()));
	}

}
