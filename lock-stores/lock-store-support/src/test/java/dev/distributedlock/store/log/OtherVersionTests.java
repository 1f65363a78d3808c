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

import java.util.UUID;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.log.LogCommand.Bye;
import dev.distributedlock.store.log.LogCommand.Hello;
import dev.distributedlock.store.log.LogCommand.Numbered;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests of a log that other versions of this library use, too.
 */
class OtherVersionTests {

	private static final int EARLIER = LogCodec.VERSION - 1;

	private static final int LATER = LogCodec.VERSION + 1;

	private static final UUID OLD = new UUID(1, 1);

	private static final UUID UPGRADED = new UUID(2, 2);

	private LockStateMachine machine = new LockStateMachine();

	private long position;

	private long millis = 1_700_000_000_000L;

	@BeforeEach
	void beginLog() {
		apply(LogCodec.header());
	}

	@Test
	void entryOfALaterVersionHasNoEffectWhileAnInstanceCannotReadIt() {
		hello(OLD, LogCodec.VERSION);
		hello(UPGRADED, LATER);
		assertThat(apply(entry(LATER)).command()).isNull();
		assertThat(hello(OLD, LogCodec.VERSION).responses()).hasSize(1);
	}

	@Test
	void logThatALaterVersionHasBegunIsRejectedWithBothVersions() {
		assertThatThrownBy(() -> apply(entry(LATER))).satisfies(OtherVersionTests::namesBothVersions);
	}

	@Test
	void snapshotOfALaterVersionIsRejectedWithBothVersions() {
		assertThatThrownBy(() -> LockStateMachine.restored(Frame.end(Frame.SNAPSHOT.begin(LATER))))
			.satisfies(OtherVersionTests::namesBothVersions);
	}

	@Test
	void entryOfAnEarlierVersionHasNoEffectInALogOfThisVersion() {
		hello(OLD, LogCodec.VERSION);
		this.machine = LockStateMachine.restored(this.machine.snapshot());
		assertThat(apply(entry(EARLIER)).command()).isNull();
		assertThat(hello(OLD, LogCodec.VERSION).responses()).hasSize(1);
	}

	/** Version 1 would skip it, and grant its lock again. */
	@Test
	void entryHasNoEffectBeforeTheHeader() {
		this.machine = LockStateMachine.restored(new LockStateMachine().snapshot());
		assertThat(hello(OLD, LogCodec.VERSION).command()).isNull();
		apply(LogCodec.header());
		this.machine = LockStateMachine.restored(this.machine.snapshot());
		assertThat(hello(OLD, LogCodec.VERSION).responses()).hasSize(1);
	}

	@Test
	void laterVersionThatAllOthersSupportIsRejectedWithARemedy() {
		hello(UPGRADED, LATER);
		assertThatThrownBy(() -> apply(entry(LATER))).isInstanceOfSatisfying(LockStoreException.class, (ex) -> {
			assertThat(ex.isRetryable()).isFalse();
			assertThat(ex).hasMessageContaining("version " + LATER)
				.hasMessageContaining("Upgrade this instance")
				.hasMessageContaining("delete the log");
		});
	}

	/** It may only have been restarted, also with its old version. */
	@Test
	void instanceThatHasLeftCountsForSomeMinutes() {
		hello(OLD, LogCodec.VERSION);
		apply(LogCodec.encode(new Numbered(OLD, ++this.position, new Bye())));
		hello(UPGRADED, LATER);
		this.machine = LockStateMachine.restored(this.machine.snapshot());
		assertThat(apply(entry(LATER)).command()).isNull();
		this.millis += Sessions.FORGET_MILLIS + 1;
		hello(UPGRADED, LATER);
		assertThatThrownBy(() -> apply(entry(LATER))).isInstanceOf(LockStoreException.class);
	}

	private static void namesBothVersions(Throwable failure) {
		assertThat(failure)
			.isInstanceOfSatisfying(LockStoreException.class, (ex) -> assertThat(ex.isRetryable()).isFalse())
			.hasMessageContainingAll("of version " + LATER, "supports version " + LogCodec.VERSION, "delete the log",
					"Upgrade this instance");
	}

	private Decisions hello(UUID session, int reads) {
		return apply(LogCodec.encode(new Numbered(session, reads, this.position + 1, new Hello(1))));
	}

	private static byte[] entry(int version) {
		return Frame.end(Frame.RECORD.begin(version).put("whatever it means"));
	}

	private Decisions apply(byte[] record) {
		return this.machine.apply(++this.position, 1, this.millis, record);
	}

}
