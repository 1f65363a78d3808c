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
package dev.distributedlock.testsupport;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom;
import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.Transition;
import dev.distributedlock.store.record.WaitingRoom.Visit;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pins where and how a {@link RecordStore} keeps a value and its waiting room. The value
 * itself is pinned by {@code RecordFormatTests}.
 */
public interface RecordLayoutContract extends LaterFormatContract, StoredSampleContract {

	/** Why a sample must not be adapted to a change. */
	String LAYOUT_IS_FIXED = "The layout has no version, so instances of two releases would not exclude each other. "
			+ "Revert the change, or state in CHANGELOG.md that all instances must be stopped";

	/**
	 * Returns the record store of the current test.
	 * @return the store
	 */
	RecordStore records();

	/**
	 * Returns what the server has for {@link #SAMPLE_KEY} with the value "a value". With
	 * a waiting room, "o%2f1" has the ticket "a ticket", and "a1" has been notified.
	 * @return the content by name, in the terms of the server
	 */
	Map<String, String> sample();

	/**
	 * Returns what the server has after the value was removed.
	 * @return the content by name
	 */
	default Map<String, String> sampleOfFreeLock() {
		return Map.of();
	}

	/**
	 * Replaces the random parts and the times with those of {@link #sample()}.
	 * @param text a name or a value that was read from the server
	 * @return the text to compare
	 */
	default String asInSample(String text) {
		return text;
	}

	@Override
	LockStore store();

	@Override
	default void rewriteInLaterFormat(LockKey key) {
		eventually("the write").until(() -> {
			Stored seen = await(records().read(key));
			String later = Objects.requireNonNull(seen.value()).replaceFirst("^lock/1", "lock/2");
			return await(records().swap(new Swap(key, seen, later))).written();
		});
	}

	@Test
	default void sampleIsWrittenInTheSameWay() throws Exception {
		Stored stored = await(records().waitingRoom()
			.map((room) -> room.swap(new Swap(SAMPLE_KEY, openWithTicket(room), "a value"),
					new Change(Transition.NONE, "", List.of(), Map.of(), Set.of("a1"))))
			.orElseGet(() -> records().swap(new Swap(SAMPLE_KEY, Stored.NONE, "a value")))).stored();
		assertThat(readAsInSample()).as("%s", LAYOUT_IS_FIXED).isEqualTo(sample());
		assertThat(await(records().swap(new Swap(SAMPLE_KEY, stored, null))).written()).isTrue();
		assertThat(readAsInSample()).as("%s", LAYOUT_IS_FIXED).isEqualTo(sampleOfFreeLock());
	}

	private Map<String, String> readAsInSample() throws Exception {
		Map<String, String> content = new TreeMap<>();
		readFromServer().forEach((name, value) -> content.put(asInSample(name), asInSample(value)));
		return content;
	}

	private Stored openWithTicket(WaitingRoom room) {
		Stored opened = await(room.swap(new Swap(SAMPLE_KEY, Stored.NONE, "opened"),
				new Change(Transition.OPEN, "", List.of(), Map.of(), Set.of())))
			.stored();
		await(room.visit(new Visit(SAMPLE_KEY, Map.of("o%2f1", "a ticket"), Set.of(), 0)));
		return opened;
	}

	@Test
	default void sampleIsRead() throws Exception {
		writeToServer(sample());
		Stored stored = await(records().read(SAMPLE_KEY));
		assertThat(stored.value()).as("%s", LAYOUT_IS_FIXED).isEqualTo("a value");
		assertThat(await(records().list("", 10))).containsOnlyKeys(SAMPLE_KEY.value());
		records().waitingRoom()
			.ifPresent((room) -> assertThat(await(room.visit(new Visit(SAMPLE_KEY, Map.of(), Set.of(), 10))).first())
				.map((ticket) -> ticket.owner() + ": " + ticket.value())
				.containsExactly("o%2f1: a ticket"));
		assertThat(await(records().swap(new Swap(SAMPLE_KEY, Stored.NONE, "second"))).written()).isFalse();
		assertThat(await(records().swap(new Swap(SAMPLE_KEY, stored, "next"))).written()).isTrue();
	}

}
