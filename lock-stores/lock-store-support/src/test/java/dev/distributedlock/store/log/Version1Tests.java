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

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.log.LogCommand.Attempts;
import dev.distributedlock.store.log.LogCommand.ListLocks;
import dev.distributedlock.store.log.LogCommand.Numbered;
import dev.distributedlock.store.log.LogCommand.Release;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests of a log that version 1 has begun, and may still be writing to.
 */
class Version1Tests {

	/**
	 * What {@link #decisionsAreThoseOfVersion1UntilItStops()} computes on the classes of
	 * 841cb4852. Never change it.
	 */
	private static final String DIGEST = "cf872e522978914b";

	private static final LockKey KEY = LockKey.of("orders", 42);

	private static final UUID OLD = new UUID(1, 1);

	private static final UUID NEW = new UUID(9, 9);

	private LockStateMachine machine = new LockStateMachine();

	private long position;

	/**
	 * Old instances keep writing while a new one tries to take over. The digest covers
	 * each decision and snapshot of version 1, and the entry at which it stops.
	 */
	@Test
	void decisionsAreThoseOfVersion1UntilItStops() throws NoSuchAlgorithmException {
		MessageDigest digest = MessageDigest.getInstance("SHA-256");
		int stopped = 0;
		for (int seed = 0; seed < 100; seed++) {
			stopped += applyUntilVersion1Stops(contestedHistory(seed), digest) ? 1 : 0;
		}
		assertThat(stopped).isEqualTo(100);
		assertThat(HexFormat.of().formatHex(digest.digest(), 0, 8))
			.as("An instance of version 1 would disagree about a lock. Revert the change")
			.isEqualTo(DIGEST);
	}

	private static boolean applyUntilVersion1Stops(List<History.Entry> history, MessageDigest digest) {
		LockStateMachine machine = new LockStateMachine();
		for (History.Entry entry : history) {
			digest.update(new BytesOut().put(entry.position()).toBytes());
			Decisions decisions;
			try {
				decisions = machine.apply(entry.position(), entry.epoch(), entry.millis(), entry.record());
			}
			catch (LockStoreException ex) {
				// Only on the classes of version 1.
				return true;
			}
			byte[] snapshot = machine.snapshot();
			if (Frame.SNAPSHOT.version(snapshot) != 1) {
				assertThat(decisions.command()).as("the first command of version 2").isNotNull();
				return true;
			}
			digest.update(StableDecisionsTests.bytes(decisions));
			digest.update(snapshot);
			machine = (entry.position() % 7 == 0) ? LockStateMachine.restored(snapshot) : machine;
		}
		return false;
	}

	private static List<History.Entry> contestedHistory(long seed) {
		PinnedHistory old = new PinnedHistory(seed);
		Random random = new Random(seed);
		Set<UUID> sessions = new TreeSet<>();
		List<byte[]> sent = new ArrayList<>();
		List<History.Entry> history = new ArrayList<>();
		while (history.size() < 500) {
			History.Entry entry = old.next();
			Numbered command = entry.command();
			if (command == null) {
				continue;
			}
			sessions.add(command.session());
			List<byte[]> records = new ArrayList<>(List.of(entry(1, command)));
			if (sent.isEmpty() && random.nextInt(40) == 0) {
				sessions.forEach((session) -> sent.add(PinnedHistory.header(session)));
				sent.add(entry(2, new Numbered(NEW, history.size() + 1, ListLocks.NONE)));
			}
			while (!sent.isEmpty() && random.nextInt(4) != 0) {
				records.add(sent.remove(0));
			}
			records.forEach((record) -> history
				.add(new History.Entry(history.size(), entry.epoch(), entry.millis(), 0, null, record)));
		}
		return history;
	}

	@Test
	void lockOfAnOldInstanceIsKeptAndItsLaterEntriesHaveNoEffect() {
		assertThat(attempt(1, OLD)).isInstanceOf(Acquired.class);
		apply(PinnedHistory.header(OLD));
		assertThat(attempt(2, NEW)).isInstanceOf(Denied.class);
		this.machine = LockStateMachine.restored(this.machine.snapshot());
		assertThat(send(1, OLD, new Release(KEY, OLD.toString(), LockStore.ANY_GRANT)).command()).isNull();
		assertThat(attempt(2, NEW)).isInstanceOf(Denied.class);
	}

	/** The old instance has not stopped, and has read its grant. */
	@Test
	void oldInstanceThatWritesRightAfterTheHeaderOfANewLogKeepsItsLock() {
		apply(LogCodec.header());
		assertThat(attempt(1, OLD)).isInstanceOf(Acquired.class);
		assertThat(send(2, NEW, ListLocks.NONE).command()).isNull();
		apply(PinnedHistory.header(OLD));
		assertThat(attempt(2, NEW)).isInstanceOf(Denied.class);
	}

	private AcquireResult attempt(int version, UUID session) {
		AcquireCommand attempt = new AcquireCommand(KEY, session.toString(), "instance", Duration.ofHours(1), false);
		return send(version, session, new Attempts(List.of(attempt))).responses().get(0).result();
	}

	private Decisions send(int version, UUID session, LogCommand command) {
		return apply(entry(version, new Numbered(session, this.position + 1, command)));
	}

	private Decisions apply(byte[] record) {
		return this.machine.apply(++this.position, 1, 1_700_000_000_000L, record);
	}

	/** Returns an entry as an instance of a version writes it. */
	static byte[] entry(int version, Numbered command) {
		byte[] current = LogCodec.encode(new Numbered(command.session(), version, command.number(), command.command()));
		BytesOut out = Frame.RECORD.begin(version);
		for (byte content : Arrays.copyOfRange(current, Integer.BYTES + 1, current.length - Integer.BYTES)) {
			out.put(content);
		}
		return Frame.end(out);
	}

}
