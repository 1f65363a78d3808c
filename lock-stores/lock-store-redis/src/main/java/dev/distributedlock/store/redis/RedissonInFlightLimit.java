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

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

import dev.distributedlock.Ticker;
import dev.distributedlock.store.CommandDeadline;
import org.jspecify.annotations.Nullable;

/**
 * Limits the commands that Redisson has in flight to one master. Further calls wait for a
 * response, with renewals and recoveries taking priority. Thread-safe.
 */
final class RedissonInFlightLimit {

	/*-
	 * With a pool of fewer than ten connections, Redisson returns a connection as soon as it
	 * has written a command, and sends the next waiting command recursively. When a few
	 * hundred commands wait, for example while connections are being opened, the stack
	 * overflows. Redisson swallows the error, and the affected command has no timeout
	 * yet, so its stage never completes. Redisson 4.8 overflows a stack of 1 MB after
	 * about 170 commands, and interrupts the recursion after 25, then after 50, and so
	 * on. A stack of 256 KB holds only a few dozen.
	 *
	 * Only commands that wait for a connection add to the recursion. Calls beyond the first
	 * few are therefore sent one at a time, and only while no command waits for a connection.
	 * A lower fixed limit would reduce the throughput on a slow network. A larger pool would
	 * too, because Redisson then holds a connection until the response arrives.
	 *
	 * Each master has its own limit, so that one that hangs does not delay the others.
	 */

	static final int MAX_IN_FLIGHT = 128;

	/** The number of calls in flight up to which the state of the pool is ignored. */
	static final int ALWAYS_ADMITTED = 16;

	/** The scripts that keep held locks. */
	private static final Set<LockScript> URGENT = EnumSet.of(LockScript.RENEW, LockScript.HEARTBEAT,
			LockScript.RECLAIM);

	private final Consumer<ScriptCall> sender;

	/** Whether a call would queue behind other commands that wait for a connection. */
	private final Predicate<ScriptCall> poolHasWaiters;

	private final Ticker ticker;

	// This and the following fields are guarded by 'this'.
	private final Deque<WaitingCall> waiting = new ArrayDeque<>();

	private int inFlight;

	/**
	 * Prevents a call that completes immediately from sending the next one recursively.
	 */
	private boolean draining;

	RedissonInFlightLimit(Consumer<ScriptCall> sender, Predicate<ScriptCall> poolHasWaiters, Ticker ticker) {
		this.sender = sender;
		this.poolHasWaiters = poolHasWaiters;
		this.ticker = ticker;
	}

	void send(ScriptCall call) {
		if (admitOrQueue(call)) {
			this.sender.accept(counted(call));
		}
		else {
			drain();
		}
	}

	private synchronized boolean admitOrQueue(ScriptCall call) {
		if (this.inFlight < ALWAYS_ADMITTED && this.waiting.isEmpty()) {
			this.inFlight++;
			return true;
		}
		WaitingCall queued = new WaitingCall(call, this.ticker.nanos(), CommandDeadline.current());
		if (URGENT.contains(call.script())) {
			this.waiting.addFirst(queued);
		}
		else {
			this.waiting.addLast(queued);
		}
		return false;
	}

	private ScriptCall counted(ScriptCall call) {
		return call.withResponse((reply, failure) -> {
			try {
				call.response().accept(reply, failure);
			}
			finally {
				synchronized (this) {
					this.inFlight--;
				}
				drain();
			}
		});
	}

	private void drain() {
		for (WaitingCall next = beginNext(); next != null; next = beginNext()) {
			try {
				ScriptCall call = counted(next.call());
				if (next.isOverdue(this.ticker.nanos())) {
					call.response().fail(CommandDeadline.exceeded());
				}
				else {
					this.sender.accept(call);
				}
			}
			finally {
				synchronized (this) {
					this.draining = false;
				}
			}
		}
	}

	private synchronized @Nullable WaitingCall beginNext() {
		if (this.waiting.isEmpty() || this.draining || this.inFlight == MAX_IN_FLIGHT) {
			return null;
		}
		if (this.inFlight >= ALWAYS_ADMITTED && this.poolHasWaiters.test(this.waiting.getFirst().call())) {
			// The next response or timeout resumes the draining.
			return null;
		}
		this.draining = true;
		this.inFlight++;
		return this.waiting.removeFirst();
	}

}
