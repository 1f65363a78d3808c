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
package dev.distributedlock.store.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;

import dev.distributedlock.internal.call.CommandGroup;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.redis.Colocation.Scope;

/**
 * Acquires and releases locks with few round trips. A call is sent immediately if few
 * scripts are in flight. Otherwise it waits for a response, and is then sent in one
 * script with all calls that arrived in the meantime.
 */
final class BatchedScripts {

	/*-
	 * Each command costs the client a few timers and a system call in each direction, and
	 * costs Redis a script invocation. Under load, one script for many locks saves most
	 * of this.
	 *
	 * The locks of one call (CommandGroup) must not wait for the responses to the first two of
	 * them, which would double the latency of the call. Additional in-flight places are
	 * reserved for them.
	 */

	private static final int MAX_IN_FLIGHT = 2;

	/** The number of places at the end of a group, which is enough for 128 locks. */
	private static final int MAX_WITH_GROUPS = MAX_IN_FLIGHT + 2;

	/**
	 * The maximum number of locks in one script. Such a script blocks Redis for a
	 * millisecond.
	 */
	private static final int LARGEST = 64;

	private static final long MAX_PLACE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	private final Consumer<ScriptCall> sender;

	private final boolean batches;

	private final Queue<WaitingCall> waiting = new ConcurrentLinkedQueue<>();

	private final Timeline time;

	/** The times at which the in-flight scripts were sent; zero for a free place. */
	private final AtomicLongArray places = new AtomicLongArray(MAX_WITH_GROUPS);

	/**
	 * Whether a check is scheduled. A timer per command would cost more than the rest of
	 * this class.
	 */
	private final AtomicBoolean lookPlanned = new AtomicBoolean();

	private final Colocation colocation;

	/** A single instance, so that a group runs it only once. */
	private final Runnable endOfGroup = this::sendGroup;

	/**
	 * Creates an instance.
	 * @param sender sends a script, or a batch
	 * @param batches whether one script may contain several locks
	 */
	BatchedScripts(Consumer<ScriptCall> sender, boolean batches, Colocation colocation, Timeline time) {
		this.time = time;
		this.colocation = colocation;
		this.sender = sender;
		this.batches = batches;
	}

	/** Sends {@link LockScript#TAKE} or {@link LockScript#RELEASE}. */
	void send(ScriptCall call) {
		if (!this.batches) {
			this.sender.accept(call);
			return;
		}
		long place = this.waiting.isEmpty() ? takePlace(MAX_IN_FLIGHT) : 0;
		if (place != 0) {
			send(call, place);
		}
		else {
			this.waiting.add(new WaitingCall(call, this.time.nanos(), CommandDeadline.current()));
			CommandGroup.whenComplete(this.endOfGroup);
			sendWaiting(MAX_IN_FLIGHT);
		}
	}

	private void sendGroup() {
		sendWaiting(MAX_WITH_GROUPS);
	}

	private void sendWaiting(int places) {
		while (!this.waiting.isEmpty()) {
			// Until the first check is complete, calls take the places one by one.
			Scope scope = this.colocation.scope().getNow(null);
			if (scope != null && scope != Scope.ALL) {
				next(LARGEST).forEach(this.sender);
				continue;
			}
			long place = takePlace(places);
			if (place == 0) {
				if (this.lookPlanned.compareAndSet(false, true)) {
					Runnable ignored = this.time.after(MAX_PLACE_NANOS, this::check);
				}
				return;
			}
			List<ScriptCall> calls = next((scope != null) ? LARGEST : 1);
			if (calls.isEmpty()) {
				freePlace(place);
			}
			else {
				send((calls.size() == 1) ? calls.get(0) : together(calls), place);
			}
		}
	}

	/** Sends the queued calls if the in-flight scripts take too long to respond. */
	private void check() {
		this.lookPlanned.set(false);
		sendWaiting(MAX_IN_FLIGHT);
	}

	/**
	 * Takes a place that is free, or whose response is overdue. Returns zero if there is
	 * none.
	 */
	private long takePlace(int places) {
		long now = this.time.nanos() | 1;
		for (int i = 0; i < places; i++) {
			long since = this.places.get(i);
			if ((since == 0 || now - since >= MAX_PLACE_NANOS) && this.places.compareAndSet(i, since, now)) {
				return now;
			}
		}
		return 0;
	}

	private void freePlace(long since) {
		for (int i = 0; i < MAX_WITH_GROUPS; i++) {
			if (this.places.compareAndSet(i, since, 0)) {
				return;
			}
		}
	}

	private List<ScriptCall> next(int max) {
		List<ScriptCall> calls = new ArrayList<>();
		while (calls.size() < max) {
			WaitingCall next = this.waiting.poll();
			if (next == null) {
				break;
			}
			if (!next.isOverdue(this.time.nanos())) {
				calls.add(next.call());
			}
			else {
				next.call().response().fail(CommandDeadline.exceeded());
			}
		}
		return calls;
	}

	private void send(ScriptCall call, long place) {
		this.sender.accept(call.withResponse((reply, failure) -> {
			// Done first, so that the next calls are in flight while these callers
			// continue.
			freePlace(place);
			sendWaiting(MAX_IN_FLIGHT);
			call.response().accept(reply, failure);
		}));
	}

	/** Returns one call that does the work of several. */
	private ScriptCall together(List<ScriptCall> calls) {
		return ScriptCall.batch(LockScript.MANY, calls, (failure) -> {
			if (RedisErrors.isCrossSlot(failure)) {
				this.colocation.found(Scope.BUCKET);
				calls.forEach(this.sender);
			}
			else {
				calls.forEach((call) -> call.response().fail(failure));
			}
		});
	}

}
