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
package dev.distributedlock.store.record;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

import dev.distributedlock.LockRequest;
import dev.distributedlock.store.record.RecordCommand.Kind;
import dev.distributedlock.store.record.RecordSnapshot.Now;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.WaitingRoom.Ticket;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordWaiter;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Samples of the values that all record stores keep.
 */
class RecordFormatTests {

	private static final String FORMAT_IS_FIXED = "Instances of two releases share the records. Revert the change, "
			+ "or raise RecordSnapshot.FORMAT and state in CHANGELOG.md how to upgrade";

	private static final String SAMPLE = """
			lock/1 7172 room
			holder r%2f1 1700000000000000/00000001100000002 pod%20%c3%a4 a1 2147483647 7168 7171 400 30000000 4
			holder r2 1700000000000000/00000001100000002/unused pod b2 5 7172 7172 100 9000000
			waiter w1 1700000000000000/00000001100000002 pod a1 1 3 20000000
			waiter w2 1700000000000000/00000001100000002 pod b2 2147483647 1 10000000 6""";

	private static final Now NOW = new Now(1_000, 1_700_000_000_000_000L);

	private static final List<RecordHolder> HOLDERS = List.of(
			new RecordHolder("r/1", "pod ä", "a1", 7168, 7171, 600, 30_001_000, LockRequest.SHARED, 4),
			new RecordHolder("r2", "pod", "b2", 7172, 7172, 900, 9_001_000, 5));

	private static final List<RecordWaiter> WAITERS = List.of(
			new RecordWaiter("w1", "pod", "a1", 20_000_000, 3, 1, 1_000),
			new RecordWaiter("w2", "pod", "b2", 10_000_000, 1, LockRequest.SHARED, 1_000, 6));

	private final RandomGenerator constant = () -> 0x1_0000_0002L;

	private final ClockSkewDetector skewDetector = new ClockSkewDetector(this.constant);

	@Test
	void sampleIsWrittenInTheSameWay() {
		assertThat(RecordSnapshot.NONE.write(new LockRecord(HOLDERS, WAITERS, 7172), true,
				Map.of("r2", new RecordCommand<>(Kind.SHORTENING, "r2", (lock, time) -> true)), (holder) -> false, NOW,
				this.skewDetector))
			.as(FORMAT_IS_FIXED)
			.isEqualTo(SAMPLE);
	}

	@Test
	void sampleIsRead() {
		RecordSnapshot read = read(SAMPLE);
		assertThat(read.lock()).as(FORMAT_IS_FIXED)
			.extracting(LockRecord::holders, LockRecord::waiters, LockRecord::lastToken)
			.containsExactly(HOLDERS, WAITERS, 7172L);
		assertThat(read.hasOpenRoom()).isTrue();
		assertThat(read(SAMPLE.replaceFirst("holder r%2f1.*\n", "")).isOnlyKept(NOW)).isTrue();
	}

	@Test
	void sampleOfAFixedLeaseIsWrittenInTheSameWayAndRead() {
		String sample = "lock/1 7172\nholder r2 1700000000000000/00000001100000002/fixed pod b2 5 7172 7172 100 9000000";
		LockRecord lock = new LockRecord(HOLDERS.subList(1, 2), List.of(), 7172);
		assertThat(RecordSnapshot.NONE.write(lock, false, Map.of(), (holder) -> true, NOW, this.skewDetector))
			.as(FORMAT_IS_FIXED)
			.isEqualTo(sample);
		RecordSnapshot read = read(sample);
		assertThat(read.lock().holders()).as(FORMAT_IS_FIXED).containsExactly(HOLDERS.get(1));
		assertThat(read.isOnlyKept(NOW)).isFalse();
		assertThat(read.write(read.lock(), false, Map.of(), (holder) -> false, NOW, this.skewDetector))
			.as("the write of another instance")
			.isEqualTo(sample);
	}

	@Test
	void sampleOfAProvisionalTokenIsWrittenInTheSameWayAndRead() {
		assertThat(new RecordTokens(0).least(Stored.NONE, new LockRecord())).as(FORMAT_IS_FIXED)
			.isEqualTo(4611686018427387904L);
		assertThat(read("lock/1 4611686018427387906").lock().lastToken()).as(FORMAT_IS_FIXED).isEqualTo(7170);
	}

	@Test
	void sampleOfATicketIsWrittenInTheSameWayAndRead() {
		RecordWaiter waiter = new RecordWaiter("o/1", "pod ä", "a1", 30_000_000, 3, 1, 1_000);
		Ticket sample = new Ticket("o%2f1", 8, "pod%20%c3%a4 a1 3 30000000", "");
		OwnTickets tickets = new OwnTickets();
		tickets.waits(waiter);
		assertThat(tickets.due(Set.of(), false, 1_000)).as(FORMAT_IS_FIXED)
			.isEqualTo(Map.of(sample.owner(), sample.value()));
		assertThat(OwnTickets.address(sample)).isEqualTo("a1");
		assertThat(OwnTickets.waiter(sample, 1_000)).isEqualTo(waiter);
	}

	private RecordSnapshot read(String value) {
		return RecordSnapshot.NONE.then(new Stored(7, value), NOW, this.skewDetector, new OwnGrants("c3"));
	}

}
