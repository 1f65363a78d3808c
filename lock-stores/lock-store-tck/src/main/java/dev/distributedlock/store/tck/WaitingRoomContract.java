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
package dev.distributedlock.store.tck;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom;
import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.Ticket;
import dev.distributedlock.store.record.WaitingRoom.Transition;
import dev.distributedlock.store.record.WaitingRoom.View;
import dev.distributedlock.store.record.WaitingRoom.Visit;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a {@link RecordStore} that has a {@link WaitingRoom}. Implement it in the
 * subclass of {@link RecordStoreContract}.
 */
public interface WaitingRoomContract extends StoreSubject {

	/**
	 * Returns the record store of the current test.
	 * @return the store
	 */
	RecordStore records();

	@Test
	default void ticketsKeepTheOrderOfTheirCreationAndDoNotChangeTheValue() {
		LockKey key = newKey();
		Stored opened = open(key);
		List.of("c:1", "a%2f", "d", "b").forEach((owner) -> write(key, owner, "old"));

		write(key, "c:1", "$new 1");
		View view = await(room().visit(new Visit(key, Map.of(), Set.of("d", "unknown"), 10)));

		assertThat(view.stored()).isEqualTo(opened);
		assertThat(view.first()).extracting(Ticket::owner).containsExactly("c:1", "a%2f", "b");
		assertThat(view.first()).extracting(Ticket::value).containsExactly("$new 1", "old", "old");
		assertThat(view(key, 2).first()).isEqualTo(view.first().subList(0, 2));
		assertThat(view(key, 0).first()).isEmpty();
		assertThat(await(records().list("", 10))).containsOnlyKeys(key.value());
	}

	@Test
	default void versionOfATicketShowsWhetherItWasWrittenAfterAValue() {
		LockKey key = newKey();
		Stored opened = open(key);
		write(key, "before", "value");
		write(key, "rewritten", "value");
		Stored replaced = await(records().swap(new Swap(key, opened, "replaced"))).stored();
		write(key, "after", "value");
		write(key, "rewritten", "value");

		assertThat(view(key, 10).first()).extracting((ticket) -> ticket.version() > replaced.version())
			.containsExactly(false, true, true);
	}

	@Test
	default void closedRoomTakesNoTicket() {
		LockKey key = newKey();
		assertThat(write(key, "early", "value").stored()).isEqualTo(Stored.NONE);
		Stored created = await(records().swap(new Swap(key, Stored.NONE, "closed"))).stored();

		assertThat(write(key, "early", "value").stored()).isEqualTo(created);

		assertThat(view(key, 10).first()).isEmpty();
	}

	@Test
	default void writeAdmitsAndAddsTicketsOnlyIfNoneIsMissing() {
		LockKey key = newKey();
		Stored opened = open(key);
		List.of("a", "b", "c").forEach((owner) -> write(key, owner, "value"));
		List<Ticket> first = view(key, 2).first();
		await(room().visit(new Visit(key, Map.of(), Set.of("b"), 0)));

		assertThat(await(room().swap(new Swap(key, opened, "next"), admit(first)))).isEqualTo(Outcome.rejected(opened));
		assertThat(view(key, 10).first()).extracting(Ticket::owner).containsExactly("a", "c");

		assertThat(await(room().swap(new Swap(key, opened, "next"), admit(first.subList(0, 1)))).written()).isTrue();
		assertThat(view(key, 10).first()).extracting(Ticket::owner).containsExactly("c", "added");

		assertThat(await(room().swap(new Swap(key, opened, "late"), admit(view(key, 1).first()))).written()).isFalse();
		assertThat(view(key, 10).first()).hasSize(2);
	}

	@Test
	default void roomIsClosedOnlyIfNoTicketIsLost() {
		for (String next : new String[] { "closed", null }) {
			LockKey key = newKey();
			Swap swap = new Swap(key, open(key), next);
			write(key, "a", "value");
			View outdated = view(key, 10);
			write(key, "b", "value");

			assertThat(await(room().swap(swap, close(outdated)))).isEqualTo(Outcome.rejected(swap.seen()));
			assertThat(await(room().swap(swap, close(view(key, 10)))).written()).isTrue();

			assertThat(write(key, "late", "value").stored().value()).isEqualTo(next);
			assertThat(view(key, 10).first()).isEmpty();
		}
	}

	/** An instance of an earlier version may have replaced the value. */
	@Test
	default void ticketsThatWereLeftAreRemovedWithTheValueOrByOpening() {
		LockKey key = newKey();
		Stored opened = open(key);
		write(key, "left", "value");

		Outcome reopened = await(room().swap(new Swap(key, opened, "again"), opening()));
		assertThat(reopened.written()).isTrue();
		assertThat(view(key, 10).first()).isEmpty();

		write(key, "left", "value");
		assertThat(await(records().swap(new Swap(key, reopened.stored(), null))).written()).isTrue();
		assertThat(view(key, 10)).extracting(View::stored, View::first).containsExactly(Stored.NONE, List.of());
	}

	@Test
	default void watchOfAnInstanceReportsOnlyTheWritesThatNotifyIt() {
		LockKey key = newKey();
		Stored created = await(records().swap(new Swap(key, Stored.NONE, "created"))).stored();
		Queue<Stored> reported = new ConcurrentLinkedQueue<>();
		try (Subscription watch = room().watch(key, "b1", reported::add)) {
			eventually("what is stored").until(() -> reported.contains(created));
			Stored notified = notify(key, created, "a1", "b1", "c1");
			eventually("the notification").until(() -> reported.contains(notified));

			Stored forOthers = notify(key, notified, "a1", "b12");
			Stored last = notify(key, forOthers, "b1");

			eventually("the next notification").until(() -> reported.contains(last));
			assertThat(reported).doesNotContain(forOthers, Stored.NONE);
		}
	}

	private Stored notify(LockKey key, Stored seen, String... addresses) {
		Change change = new Change(Transition.NONE, "", List.of(), Map.of(), Set.of(addresses));
		Outcome outcome = await(room().swap(new Swap(key, seen, String.join(" ", addresses)), change));
		assertThat(outcome.written()).as("written").isTrue();
		return outcome.stored();
	}

	private WaitingRoom room() {
		return records().waitingRoom().orElseThrow();
	}

	private Stored open(LockKey key) {
		Outcome outcome = await(room().swap(new Swap(key, Stored.NONE, "open"), opening()));
		assertThat(outcome.written()).as("written").isTrue();
		return outcome.stored();
	}

	private View write(LockKey key, String owner, String value) {
		return await(room().visit(new Visit(key, Map.of(owner, value), Set.of(), 0)));
	}

	private View view(LockKey key, int limit) {
		return await(room().visit(new Visit(key, Map.of(), Set.of(), limit)));
	}

	private static Change opening() {
		return new Change(Transition.OPEN, "", List.of(), Map.of(), Set.of());
	}

	private static Change admit(List<Ticket> tickets) {
		return new Change(Transition.NONE, "", tickets, Map.of("added", "value"), Set.of());
	}

	private static Change close(View view) {
		return new Change(Transition.CLOSE, view.tag(), view.first(), Map.of(), Set.of());
	}

}
