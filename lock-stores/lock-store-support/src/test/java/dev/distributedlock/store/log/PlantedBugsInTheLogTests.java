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

import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that each of these bugs is found by a part of the histories that the build runs.
 */
@Tag("merge")
class PlantedBugsInTheLogTests {

	private static final int HISTORIES = 500;

	static Stream<PlantedBug> bugs() {
		return Stream.of(
				new PlantedBug("time is a running maximum of all leaders' clocks", "log.LogTime",
						"this.shift = this.now - millis;", "this.shift = 0;"),
				new PlantedBug("time goes back", "log.LogTime", "Math.max(this.now, millis + this.shift)",
						"millis + this.shift"),
				new PlantedBug("downtime does not count", "log.LockStateMachine", "if (newLeader)", "if (false)"),
				new PlantedBug("downtime ends a lease that was renewed", "log.LockStateMachine",
						"this.minimumHolds.remove(renewal.key(), renewal.owner());", ""),
				new PlantedBug("downtime ends a lease that was acquired again", "log.LockStateMachine",
						"this.minimumHolds.remove(key, owner);", ""),
				new PlantedBug("leases end in the order of a hash", "log.LeaseEnds",
						"due = due.isEmpty() ? new ArrayList<>() : due;",
						"due = new ArrayList<>(new java.util.HashSet<>(due));"),
				new PlantedBug("leases end in the order of their keys", "log.LeaseEnds", "return due;",
						"return due.stream().sorted(Comparator.comparing(LockKey::value)).toList();"),
				new PlantedBug("leases that end together end in any order", "log.LeaseEnds", "due.add(end.key());",
						"due.add(0, end.key());"),
				new PlantedBug("a restored replica forgets when leases end", "log.LockStateMachine",
						"this.ends.set(key, lock);\n\t\t}\n\t}", "}\n\t}"),
				new PlantedBug("the position is the token", "log.LockStateMachine",
						"Math.max(this.lastToken + 1, this.time.stamp() * MICROS)", "this.position + 1"),
				new PlantedBug("tokens count from the time of leases", "log.LockStateMachine",
						"this.time.stamp() * MICROS", "this.time.now() * MICROS"),
				new PlantedBug("a token is that of another lock, too", "log.LockStateMachine",
						"Math.max(this.lastToken + 1,", "Math.max(1,"),
				new PlantedBug("a record that comes twice is carried out twice", "log.Sessions",
						"boolean accepted = record.number() > last;", "boolean accepted = true;"),
				new PlantedBug("a position that is shown twice is applied twice", "log.LockStateMachine",
						"if (position <= this.position)", "if (position < 0)"),
				new PlantedBug("records of a session that has ended are carried out", "log.LockStateMachine",
						"this.sessions.end(session, now());", ""),
				new PlantedBug("waiters of an instance that has left keep their places", "state.LockRecord",
						"this.queue.leave(address);", ""),
				new PlantedBug("an attempt overtakes the queue", "state.LockRecord", "== null && !contested",
						"== null"),
				new PlantedBug("a repeated attempt loses its place", "state.RecordQueue", "RecordWaiter known = ",
						"this.waiters.remove(waiter.owner());\n\t\tRecordWaiter known = "),
				new PlantedBug("a grant from the queue lasts without being claimed", "state.LockRecord",
						"Math.min(first.lease(), CLAIM)", "first.lease()"),
				new PlantedBug("a release grants to nobody", "state.LockRecord",
						"new Ended(released, grantQueued(time))", "new Ended(released, List.of())"),
				new PlantedBug("an owner that gives up keeps its place", "state.LockRecord",
						"this.queue.remove(owner);", ""),
				new PlantedBug("waiters are never forgotten", "state.RecordQueue",
						"now - waiter.seen() > FORGET_AFTER;", "false;"),
				new PlantedBug("a dead instance has a turn for each of its waiters", "state.RecordQueue",
						"isSilent(first.address(), now, asking)", "false"),
				new PlantedBug("an instance counts as dead when nobody asks", "state.RecordQueue", "return othersAsk;",
						"return true;"),
				new PlantedBug("a renewal shortens a lease", "state.RecordHolder",
						"(candidate <= this.until) ? this : ", ""),
				new PlantedBug("a renewal does not look at the token", "state.RecordHolder",
						"(token == this.first || token == LockStore.ANY_GRANT)", "token >= 0"),
				new PlantedBug("readers do not ask who holds the lock alone", "state.LockRecord",
						"Math.min(waiter.maxHolders(), this.holders.limit())", "waiter.maxHolders()"),
				new PlantedBug("there is a permit too many", "state.LockRecord", "Math.min(waiter.maxHolders(),",
						"waiter.maxHolders() / 2 + Math.min(waiter.maxHolders(),"),
				new PlantedBug("a lease ends a moment late", "state.RecordHolder", "this.until <= now",
						"this.until < now"),
				new PlantedBug("all holders of a grant share one token", "state.LockRecord",
						"first + next.tokens() - 1", "first"),
				new PlantedBug("an exchange releases nothing", "state.LockRecord",
						"!this.holders.endGrant(previous, token).isEmpty()", "false"),
				new PlantedBug("a denial tells of a token before the last", "log.LockStateMachine",
						"denied.holder(), this.lastToken)", "denied.holder(), this.lastToken - 1)"),
				new PlantedBug("a snapshot forgets how far the clock is off", "log.LogTime", ".put(this.shift)",
						".put(0L)"),
				new PlantedBug("a snapshot forgets what was applied", "log.Sessions", ".put(session.last())",
						".put(0L)"),
				new PlantedBug("a snapshot forgets the order of the queue", "log.SnapshotFormat",
						"lock.waiters()\n\t\t\t.forEach(",
						"lock.waiters().stream().sorted(java.util.Comparator.comparing(RecordWaiter::owner))\n\t\t\t.forEach("),
				new PlantedBug("any number of partitions will do", "log.LockStateMachine",
						"this.partitions == hello.partitions()", "true"),
				new PlantedBug("a revoked holder hears that its lease has ended", "log.LockStateMachine",
						"/* revoked= */ true", "false"),
				new PlantedBug("only the first token of a grant revokes it", "state.RecordHolder",
						"((this.count == 1) ? this.last : this.first)", "this.first"));
	}

	@ParameterizedTest
	@MethodSource("bugs")
	void isFound(PlantedBug bug, @TempDir Path directory) {
		String difference = bug.firstDifference(directory, HISTORIES);
		assertThat(difference).as("what is found of: " + bug).isNotNull();
		// The difference must result from the bug and not from the way it was planted.
		assertThat(difference).doesNotContain("NoSuchMethod").doesNotContain("IllegalAccess");
	}

}
