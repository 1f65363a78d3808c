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

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.log.Decisions.Granted;
import dev.distributedlock.store.log.LogCommand.Attempts;
import dev.distributedlock.store.log.LogCommand.Exchange;
import dev.distributedlock.store.log.LogCommand.Numbered;
import dev.distributedlock.store.log.LogCommand.Read;
import dev.distributedlock.store.log.LogCommand.Release;
import dev.distributedlock.store.log.LogCommand.Renewals;
import dev.distributedlock.store.log.LogCommand.Shorten;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests of the time between the last entry of one leader and the first entry of the next,
 * which the log cannot tell from a difference of their clocks.
 */
class DowntimeTests {

	private static final LockKey KEY = LockKey.of("export");

	private static final Duration LEASE = Duration.ofSeconds(60);

	private static final UUID SESSION = new UUID(1, 1);

	private LockStateMachine machine = new LockStateMachine();

	private long position;

	private long epoch;

	private long millis = 1_700_000_000_000L;

	@BeforeEach
	void beginLog() {
		this.machine.apply(this.position, this.epoch, this.millis, LogCodec.header());
	}

	@Test
	void minimumHoldTimeEndsDuringTheDowntime() {
		keepFor("a", 20);
		nextLeaderAfter(25);
		assertThat(remaining()).isZero();
	}

	@Test
	void shorterDowntimeCountsExceptForTheClockTolerance() {
		keepFor("a", 50);
		nextLeaderAfter(30);
		assertThat(remaining()).isEqualTo(25);
	}

	@Test
	void toleranceAppliesOnceHoweverManyLeadersThereAre() {
		keepFor("a", 50);
		for (int i = 0; i < 10; i++) {
			nextLeaderAfter(4);
			remaining();
		}
		assertThat(remaining()).isEqualTo(15);
	}

	@Test
	void leaderWhoseClockIsAFewSecondsAheadShortensNoMinimumHoldTime() {
		keepFor("a", 20);
		nextLeaderAfter(5);
		assertThat(remaining()).isEqualTo(20);
	}

	@Test
	void leaderWhoseClockIsBehindProlongsNoMinimumHoldTime() {
		keepFor("a", 20);
		nextLeaderAfter(-3_600);
		assertThat(remaining()).isEqualTo(20);
	}

	@Test
	void downtimeCountsAlthoughAnEarlierLeaderHadAClockThatWasAhead() {
		remaining();
		nextLeaderAfter(-86_400);
		keepFor("a", 20);
		nextLeaderAfter(25);
		assertThat(remaining()).isZero();
	}

	@Test
	void downtimeCountsAfterARestartFromASnapshot() {
		keepFor("a", 20);
		this.machine = LockStateMachine.restored(this.machine.snapshot());
		nextLeaderAfter(25);
		assertThat(remaining()).isZero();
	}

	@Test
	void runningHolderKeepsItsLeaseBesideAMinimumHoldTime() {
		apply(new Attempts(List.of(attempt("running", 2, false))));
		keepFor("a", 20);
		nextLeaderAfter(86_400);
		assertThat(remaining()).isEqualTo(60);
	}

	static List<List<LogCommand>> waysToRelyOnTheLeaseAgain() {
		AcquireCommand again = new AcquireCommand(KEY, "a", "i", Duration.ofSeconds(20), false, 1, 2);
		return List.of(List.of(new Renewals(List.of(new RenewCommand(KEY, "a", LockStore.ANY_GRANT, again.lease())))),
				List.of(new Attempts(List.of(again))), List.of(new Exchange("a", LockStore.ANY_GRANT, again)),
				List.of(new Release(KEY, "a", LockStore.ANY_GRANT), new Attempts(List.of(again))));
	}

	@ParameterizedTest
	@MethodSource("waysToRelyOnTheLeaseAgain")
	void ownerThatReliesOnItsLeaseAgainKeepsIt(List<LogCommand> commands) {
		keepFor("a", 20);
		commands.forEach(this::apply);
		nextLeaderAfter(86_400);
		assertThat(remaining()).isEqualTo(20);
	}

	@Test
	void waiterThatAsksToShortenKeepsTheLeaseThatItIsGrantedLater() {
		keepFor("a", 20);
		apply(new Attempts(List.of(attempt("b", 1, true))));
		apply(new Shorten(KEY, "b", Duration.ofSeconds(1)));
		apply(new Release(KEY, "a", LockStore.ANY_GRANT));
		nextLeaderAfter(86_400);
		assertThat(remaining()).isEqualTo(3);
	}

	@Test
	void minimumHoldTimeLeavesNothingBehind() {
		remaining();
		int empty = this.machine.snapshot().length;
		keepFor("a", 20);
		keepFor("b", 20);
		apply(new Release(KEY, "a", LockStore.ANY_GRANT));
		this.millis += 20_000;
		remaining();
		assertThat(this.machine.snapshot()).hasSize(empty);
	}

	@Test
	void permitThatIsFreedBesideAnotherMinimumHoldTimeIsGrantedToTheWaiter() {
		keepFor("a", 20);
		keepFor("b", 50);
		apply(new Attempts(List.of(attempt("c", 2, true))));
		nextLeaderAfter(30);
		assertThat(apply(new Read(KEY)).granted()).extracting(Granted::owner).containsExactly("c");
	}

	private void keepFor(String owner, int seconds) {
		apply(new Attempts(List.of(attempt(owner, 2, false))));
		assertThat(apply(new Shorten(KEY, owner, Duration.ofSeconds(seconds))).responses().get(0).done()).isTrue();
	}

	private static AcquireCommand attempt(String owner, int maxHolders, boolean waiting) {
		return new AcquireCommand(KEY, owner, "i", LEASE, waiting, 1, maxHolders);
	}

	private void nextLeaderAfter(int seconds) {
		this.epoch++;
		this.millis += seconds * 1_000L;
	}

	/** Returns the seconds until the first lease ends, 0 if the lock is free. */
	private long remaining() {
		var holder = apply(new Read(KEY)).responses().get(0).holder();
		return (holder != null) ? holder.remaining().toSeconds() : 0;
	}

	private Decisions apply(LogCommand command) {
		this.position++;
		return this.machine.apply(this.position, this.epoch, this.millis,
				LogCodec.encode(new Numbered(SESSION, this.position, command)));
	}

}
