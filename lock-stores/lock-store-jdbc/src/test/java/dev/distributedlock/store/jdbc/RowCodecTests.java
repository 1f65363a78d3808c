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
import java.util.List;
import java.util.Map;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordDecision.Granted;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordTime;
import dev.distributedlock.store.state.RecordWaiter;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

class RowCodecTests {

	static final String FORMAT_IS_FIXED = "Instances of two releases share the rows. Revert the change, or raise "
			+ "RowCodec.VERSION and state in CHANGELOG.md how to upgrade";

	private static final String ODD = "tab\there, line\nthere, 100%, \uD83D\uDD12";

	private final LockRecord lock = new LockRecord();

	private void attempt(String owner, int maxHolders) {
		this.lock.acquire(new AcquireCommand(LockKey.of("a"), owner, ODD, Duration.ofSeconds(5), true, 3, maxHolders),
				"channel", new RecordTime(1_000));
	}

	private void assertReadBack() {
		LockRecord read = RowCodec.record(RowCodec.row(this.lock, 7));
		// Only waiters need an address.
		assertThat(read.holders()).usingRecursiveFieldByFieldElementComparatorIgnoringFields("address")
			.isEqualTo(this.lock.holders());
		assertThat(read.waiters()).isEqualTo(this.lock.waiters());
		assertThat(read.lastToken()).isEqualTo(this.lock.lastToken());
	}

	@Test
	void exclusiveHolderIsStoredInColumns() {
		attempt("one", 1);
		LockRow row = RowCodec.row(this.lock, 7);
		assertThat(row.owner()).isEqualTo("one");
		assertThat(row.state()).isNull();
		assertThat(row.version()).isEqualTo(7);
		assertReadBack();
	}

	@Test
	void waitersAndSharedHoldersAreReadBack() {
		attempt("one", 5);
		attempt("two", 5);
		attempt("writer", 1);
		assertThat(RowCodec.row(this.lock, 7).owner()).isNull();
		assertReadBack();
		assertThat(this.lock.waiters()).hasSize(1);
	}

	@Test
	void waitersBehindAnExclusiveHolderAreReadBack() {
		attempt("one", 1);
		attempt("two", 1);
		attempt("three", 3);
		assertThat(RowCodec.row(this.lock, 7).owner()).isEqualTo("one");
		assertReadBack();
	}

	@Test
	void stateIsPrintableAscii() {
		attempt("one", 2);
		attempt("two", 1);
		assertThat(RowCodec.row(this.lock, 7).state()).matches("[\\t\\n -~]+");
	}

	@Test
	void freeLockHasNeitherOwnerNorState() {
		attempt("one", 1);
		this.lock.release("one", 0, new RecordTime(2_000));
		LockRow row = RowCodec.row(this.lock, 7);
		assertThat(row.owner()).isNull();
		assertThat(row.state()).isNull();
		assertThat(row.lastToken()).isEqualTo(this.lock.lastToken());
	}

	@Test
	void samplesAreWrittenInTheSameWayAndRead() {
		List<RecordWaiter> waiters = List.of(new RecordWaiter("w", "pod ä", "channel", 30, 4, 1, 150));
		Map<LockRow, List<RecordHolder>> samples = Map.of(
				new LockRow(7, "h", "pod%09%25", 11, 12, 100, 200, "1\nW\tw\tpod %C3%A4\tchannel\t30\t4\t1\t150\n"),
				List.of(new RecordHolder("h", "pod\t%", "", 11, 12, 100, 200, 1)),
				new LockRow(7, null, null, 12, 12, 0, 300, """
						1
						H\ta\tpod\tone\t9\t10\t100\t300\t5
						H\tb\tpod\ttwo\t11\t12\t110\t200\t2147483647
						W\tw\tpod %C3%A4\tchannel\t30\t4\t1\t150
						"""), List.of(new RecordHolder("a", "pod", "one", 9, 10, 100, 300, 5),
						new RecordHolder("b", "pod", "two", 11, 12, 110, 200, LockRequest.SHARED)));
		samples.forEach((row, holders) -> {
			assertThat(RowCodec.row(new LockRecord(holders, waiters, 12), 7)).as(FORMAT_IS_FIXED).isEqualTo(row);
			assertThat(RowCodec.record(row)).as(FORMAT_IS_FIXED)
				.extracting(LockRecord::holders, LockRecord::waiters, LockRecord::lastToken)
				.containsExactly(holders, waiters, 12L);
		});
	}

	@Test
	void sampleOfAMessageIsWrittenInTheSameWayAndRead() {
		String sample = "granted\nYQ==\nh\n11\n12\ntrue\n3000000000";
		RecordHolder holder = new RecordHolder("h", "pod", "channel", 11, 12, 100, 200, 1);
		assertThat(GrantMessage.granted(LockKey.of("a"), new Granted(holder, Duration.ofSeconds(3), true)))
			.isEqualTo(sample);
		StoreListener listener = mock(StoreListener.class);
		GrantMessage.read(sample).accept(listener);
		then(listener).should()
			.granted(new StoreListener.Grant(LockKey.of("a"), "h", new Acquired(11, 12, true), Duration.ofSeconds(3)));
	}

	@Test
	void formatOfANewerVersionIsRejected() {
		LockRow row = new LockRow(1, null, null, 0, 0, 0, 0, "2\nH\tone\n");
		assertThatIllegalStateException().isThrownBy(() -> RowCodec.record(row)).withMessageContaining("format 2");
	}

	@Test
	void namesAreShortenedBetweenCharacters() {
		String name = NameCodec.escape("\uD83D\uDD12".repeat(100), 255);
		assertThat(name).hasSize(252);
		assertThat(NameCodec.unescape(name)).isEqualTo("\uD83D\uDD12".repeat(21));
		assertThat(NameCodec.unescape(NameCodec.escape(ODD, 255))).isEqualTo(ODD);
	}

	@Test
	void keysThatADatabaseMightTreatAsEqualHaveDifferentIds() {
		assertThat(List.of("a", "A", "a ", "ä", "a\u0308").stream().map(LockKey::of).map(NameCodec::id))
			.doesNotHaveDuplicates()
			.allMatch((id) -> id.matches("[0-9a-f]{64}"));
	}

}
