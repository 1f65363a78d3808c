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
package dev.distributedlock.store.log;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.log.LogCommand.Attempts;
import dev.distributedlock.store.log.LogCommand.Bye;
import dev.distributedlock.store.log.LogCommand.Exchange;
import dev.distributedlock.store.log.LogCommand.Hello;
import dev.distributedlock.store.log.LogCommand.ListLocks;
import dev.distributedlock.store.log.LogCommand.Numbered;
import dev.distributedlock.store.log.LogCommand.Read;
import dev.distributedlock.store.log.LogCommand.Release;
import dev.distributedlock.store.log.LogCommand.Renewals;
import dev.distributedlock.store.log.LogCommand.Revoke;
import dev.distributedlock.store.log.LogCommand.Shorten;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class LogCodecTests {

	private static final LockKey KEY = LockKey.of("k");

	private static final UUID SESSION = new UUID(0x0102030405060708L, 0x1112131415161718L);

	static Stream<LogCommand> commands() {
		AcquireCommand attempt = new AcquireCommand(LockKey.of("orders", "日本"), "o-1", "instance\nof two lines",
				Duration.ofSeconds(30), true, 33, 1);
		return Stream.of(new Attempts(List.of(attempt, attempt)), new Exchange("o-0", 17, attempt),
				new Renewals(List.of(new RenewCommand(KEY, "o", Long.MAX_VALUE, Duration.ofMillis(1)),
						new RenewCommand(KEY, "o", 0, Duration.ofMillis(2)))),
				new Release(KEY, "o", 5), new Shorten(KEY, "o", Duration.ofMillis(3)), new Read(KEY),
				new Revoke(KEY, 6), new ListLocks(KEY, 7), ListLocks.NONE, new Hello(3), new Bye());
	}

	@ParameterizedTest
	@MethodSource("commands")
	void readsWhatItWrites(LogCommand command) {
		Numbered numbered = new Numbered(SESSION, 42, command);
		assertThat(LogCodec.decode(LogCodec.encode(numbered))).isEqualTo(numbered);
	}

	@ParameterizedTest
	@MethodSource("commands")
	void corruptEntryHasNoVersion(LogCommand command) {
		byte[] record = LogCodec.encode(new Numbered(SESSION, 42, command));
		assertThat(Frame.RECORD.version(record)).isEqualTo(LogCodec.VERSION);
		for (int length = 0; length < record.length; length++) {
			assertThat(Frame.RECORD.version(Arrays.copyOf(record, length))).as("cut after " + length).isZero();
		}
		assertThat(Frame.RECORD.version(Arrays.copyOf(record, record.length + 1))).as("longer").isZero();
		for (int i = 0; i < record.length; i++) {
			record[i] ^= 4;
			assertThat(Frame.RECORD.version(record)).as("changed at " + i).isZero();
			record[i] ^= 4;
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "L", "Lock", "Lücke", "L\nine items per page", "L\u0002", "{\"json\":1}" })
	void foreignDataHasNoVersion(String text) {
		assertThat(Frame.RECORD.version(text.getBytes(StandardCharsets.UTF_8))).isZero();
	}

	/** Otherwise, it could stop the replicas of all instances. */
	@Test
	void leaseThatNoInstanceSendsIsNoCommand() {
		BytesOut renewal = Frame.RECORD.begin(1).put(SESSION).put((byte) 1).put(1L).put((byte) 3).put(1);
		renewal.put("k").put("o").put(0L).put(Long.MAX_VALUE);
		assertThat(LogCodec.decode(Frame.end(renewal))).isNull();
	}

	/** Version 1 stops at the next entry only if it can read this one. */
	@Test
	void headerIsTheSameInAllVersions() {
		assertThat(HexFormat.of().formatHex(LogCodec.header()))
			.isEqualTo("8e444c5201" + "00".repeat(16) + "7f" + "0000000000000000" + "08" + "52492b5b");
	}

	@Test
	void wireFormatIsStableAcrossReleases() {
		byte[] release = LogCodec.encode(new Numbered(SESSION, 7, new Release(LockKey.of("k", "ä"), "o-1", 9)));
		assertThat(HexFormat.of().formatHex(release))
			.isEqualTo("8e444c5202" + "0102030405060708" + "1112131415161718" + "02" + "0000000000000007" + "04"
					+ "000000046b3ac3a4" + "000000036f2d31" + "0000000000000009" + "3e3892b4");
		byte[] attempt = LogCodec.encode(new Numbered(SESSION, 8,
				new Attempts(List.of(new AcquireCommand(KEY, "o", "i", Duration.ofSeconds(30), true, 2, 3)))));
		assertThat(HexFormat.of().formatHex(attempt)).isEqualTo("8e444c5202" + "0102030405060708" + "1112131415161718"
				+ "02" + "0000000000000008" + "01" + "00000001" + "000000016b" + "000000016f" + "0000000169"
				+ "0000000000007530" + "01" + "00000002" + "00000003" + "5aefa83e");
	}

	@Test
	void emptySnapshotFormatIsStable() {
		assertThat(HexFormat.of().formatHex(new LockStateMachine().snapshot()))
			.isEqualTo("8e444c5302" + "ffffffffffffffff" + "ffffffffffffffff" + "0000000000000000".repeat(4)
					+ "00000000" + "00" + "ffffffffffffffff" + "0000000000000000" + "00000000".repeat(3) + "98c0a15e");
	}

}
