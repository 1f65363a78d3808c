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

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener.Grant;
import dev.distributedlock.store.StoreListeners;
import dev.distributedlock.store.record.RecordCommand.Decided;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordDecision;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordWaiter;
import org.jspecify.annotations.Nullable;

/**
 * A lock that this instance has recently used or seen. Watches its record while owners of
 * this instance are in its queue, and reports their grants. Confined to the thread of its
 * {@link RecordCalls}.
 */
final class CachedLock {

	/**
	 * The next caller may wait soon, and starting a watch costs more than keeping it.
	 */
	private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(1);

	final RecordWriter writer;

	final LockKey key;

	private final String address;

	private final RecordCalls calls;

	private final StoreListeners listeners;

	/** The waiting owners, and whether each would share the lock. */
	private final Map<String, Boolean> waiting = new HashMap<>();

	private @Nullable Subscription watch;

	/** Whether the watch reports all writes, and not only those that notify it. */
	private boolean watchesAll;

	private Runnable endOfLinger = Timeline.NO_TASK;

	/** Whether it was used or seen since the last eviction of unused locks. */
	boolean recent;

	/** The last pass of the {@link Sweeper} that has listed it. */
	long listedInPass;

	/** The last token that had been issued when a caller was last denied. */
	private long deniedToken;

	CachedLock(LockKey key, String address, RecordCalls calls, WriteQueues queues, RecordTokens tokens,
			WriteBackoff backoff, StoreListeners listeners) {
		this.key = key;
		this.address = address;
		this.calls = calls;
		this.listeners = listeners;
		this.writer = new RecordWriter(key, address, calls, queues, tokens, backoff, this::reportGrants);
	}

	boolean isIdle() {
		return this.writer.isIdle() && this.watch == null;
	}

	/** Returns whether a holder that caused a caller's denial still holds the lock. */
	boolean isFollowed() {
		return this.deniedToken != 0 && this.writer.seen().hasHolderUpTo(this.deniedToken);
	}

	<T> CompletionStage<Decided<T>> send(RecordCommand<T> command) {
		this.writer.send(command);
		return command.response();
	}

	/** Sends a command that includes an attempt. */
	<T> CompletionStage<Decided<T>> send(RecordCommand<T> command, AcquireCommand attempt) {
		this.writer.name = attempt.name();
		command.fixed = !attempt.renewed();
		if (attempt.waiting() && attempt.maxHolders() == 1) {
			this.writer.tickets.waits(RecordWaiter.of(attempt, this.address, this.calls.now().micros()));
		}
		return send(command);
	}

	/** Sends the release of an owner, which may be a holder or a waiter. */
	CompletionStage<Boolean> release(RecordCommand<Boolean> command, String owner) {
		this.writer.tickets.leaves(owner);
		this.writer.fixedLeases.onRelease(owner);
		return send(command).thenApply(Decided::result).whenComplete((released, failure) -> leave(owner));
	}

	/** Returns the result of an attempt, and watches for the grant after a denial. */
	AcquireResult respond(AcquireCommand attempt, Decided<RecordDecision> decided) {
		AcquireResult result = RecordTokens.resolve(decided.result().result(), decided.snapshot()::resolve);
		this.writer.fixedLeases.onResult(attempt, result);
		if (result instanceof Denied denied) {
			this.deniedToken = denied.lastToken();
		}
		if (result instanceof Denied && attempt.waiting()) {
			this.waiting.put(attempt.owner(), attempt.maxHolders() > 1);
		}
		else if (this.waiting.remove(attempt.owner()) != null) {
			// The watch has not reported the grant, and may be broken.
			endWatch();
		}
		if (!this.waiting.isEmpty()) {
			watch(this.waiting.containsValue(true));
		}
		return result;
	}

	/** Only exclusive waiters are notified individually. */
	private void watch(boolean shared) {
		if (shared && !this.watchesAll) {
			endWatch();
		}
		this.endOfLinger.run();
		if (this.watch == null) {
			this.watchesAll = shared || this.calls.store().waitingRoom().isEmpty();
			this.watch = this.watchesAll ? this.calls.watch(this.key, this.writer::observe)
					: this.calls.watch(this.key, this.address, this.writer::observe);
		}
	}

	/** Ends the wait of an owner. */
	private void leave(String owner) {
		if (this.waiting.remove(owner) != null && this.waiting.isEmpty()) {
			this.endOfLinger = this.calls.timeline().after(LINGER_NANOS, this::endWatch);
		}
	}

	void endWatch() {
		this.endOfLinger.run();
		Subscription ending = this.watch;
		this.watch = null;
		if (ending != null) {
			ending.close();
		}
	}

	private void reportGrants(LockRecord lock) {
		for (RecordHolder holder : lock.holders()) {
			long left = holder.until() - this.calls.now().micros();
			if (left > 0 && this.waiting.containsKey(holder.owner())) {
				leave(holder.owner());
				Grant grant = new Grant(this.key, holder.owner(),
						new Acquired(holder.first(), holder.last(), lock.waiting() > 0),
						Duration.of(left, ChronoUnit.MICROS));
				this.listeners.publish((listener) -> listener.granted(grant));
			}
		}
	}

}
