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
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;

/**
 * An optional part of a {@link RecordStore} that queues waiters outside the value of a
 * lock. The cost of a critical section then does not depend on the number of waiting
 * instances: a new waiter does not conflict with a release, and a write is reported to
 * only a few instances.
 * <p>
 * The room of a lock is opened and closed by writes of its value. An open room holds
 * <em>tickets</em> in the order of their creation, at most one for each owner. A write
 * that removes the value without {@linkplain Transition#CLOSE closing} the room also
 * removes the room, with all of its tickets.
 * <p>
 * Tickets only determine the order of waiters. Mutual exclusion depends on
 * {@link RecordStore#swap} alone. The threading and error rules of {@link RecordStore}
 * apply. Owners and addresses are {@linkplain StoredNames#escape escaped}.
 */
public interface WaitingRoom {

	/**
	 * Writes and removes tickets, and then reads the value and the first tickets. Writes
	 * no ticket if the room is closed.
	 * @param visit what to write and read
	 * @return what is stored, including every previously confirmed write
	 */
	CompletionStage<View> visit(Visit visit);

	/**
	 * Writes a value as {@link RecordStore#swap} does, and changes the room in the same
	 * atomic operation. The write is also rejected if a condition of the change is not
	 * met.
	 * @param swap what to write
	 * @param change what to do in the room
	 * @return whether it was written, and what is stored
	 */
	CompletionStage<Outcome> swap(Swap swap, Change change);

	/**
	 * Reports what is stored for a key as {@link RecordStore#watch} does, but afterwards
	 * only the writes that {@linkplain Change#notified() notify} an instance. Works
	 * whether or not the room is open.
	 * @param key the lock
	 * @param address identifies the instance
	 * @param changed receives what is stored, on any thread
	 * @return the subscription, which stops the reports when it is closed
	 */
	Subscription watch(LockKey key, String address, Consumer<Stored> changed);

	/**
	 * What to write and read in a room. It has at most 16 writes and 16 removals.
	 *
	 * @param key the lock
	 * @param written the values of tickets by their owners; an existing ticket keeps its
	 * place, and a new one is added at the end
	 * @param removed the owners whose tickets are removed, if they exist
	 * @param limit the maximum number of tickets to read, which may be 0
	 */
	record Visit(LockKey key, Map<String, String> written, Set<String> removed, int limit) {
	}

	/**
	 * The result of a visit.
	 *
	 * @param stored the value of the lock
	 * @param first the first tickets, in order
	 * @param tag what the server needs to check that no ticket has been added since
	 */
	record View(Stored stored, List<Ticket> first, String tag) {
	}

	/**
	 * The place of a waiter in a room.
	 *
	 * @param owner the waiter
	 * @param version the version of its last write, from the same sequence as the
	 * versions of the value of the lock
	 * @param value what was written
	 * @param tag what the server needs to find the ticket
	 */
	record Ticket(String owner, long version, String value, String tag) {
	}

	/**
	 * What a write of a value does in its room. Each collection has at most 16 elements.
	 *
	 * @param transition whether it opens or closes the room
	 * @param viewTag the tag of the view on which closing is based, otherwise empty
	 * @param admitted the tickets to remove; the write is rejected if one is missing
	 * @param added the values of new tickets by their owners
	 * @param notified the addresses of the instances to which the write is reported
	 */
	record Change(Transition transition, String viewTag, List<Ticket> admitted, Map<String, String> added,
			Set<String> notified) {

		/** Does nothing. */
		public static final Change NONE = new Change(Transition.NONE, "", List.of(), Map.of(), Set.of());

	}

	/** Whether a write opens or closes a room. */
	enum Transition {

		/** The room stays open or closed. */
		NONE,

		/** The room is opened without tickets, even if some were left in it. */
		OPEN,

		/**
		 * The room is closed. The write is rejected if a ticket that was not in the view
		 * would be lost, and may be rejected if any ticket was written since.
		 */
		CLOSE

	}

}
