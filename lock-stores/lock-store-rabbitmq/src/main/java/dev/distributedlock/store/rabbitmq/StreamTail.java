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
package dev.distributedlock.store.rabbitmq;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.rabbitmq.stream.Consumer;
import com.rabbitmq.stream.ConsumerBuilder;
import com.rabbitmq.stream.Message;
import com.rabbitmq.stream.MessageHandler;
import com.rabbitmq.stream.OffsetSpecification;
import com.rabbitmq.stream.Resource.State;
import dev.distributedlock.store.log.ReplicatedLog.Follower;
import org.jspecify.annotations.Nullable;

/**
 * Passes the entries after a mark to the follower, as long as none is missing. It stops
 * at the first problem; the next tail must find the mark again.
 */
final class StreamTail implements AutoCloseable {

	/*-
	 * After a lost connection, the client would resume automatically, from the same
	 * offset of whatever stream then has this name.
	 */

	private final Follower follower;

	private final LeaderEpochs epochs;

	private final CountDownLatch begun = new CountDownLatch(1);

	private final CountDownLatch ended = new CountDownLatch(1);

	private final Object guard = new Object();

	/** The last entry that was delivered, or the one after which to start. */
	@GuardedBy("guard")
	private @Nullable Mark last;

	@GuardedBy("guard")
	private @Nullable Mark unexpected;

	private @Nullable Consumer consumer;

	/**
	 * Creates a tail.
	 * @param follower receives the entries
	 * @param epochs provides the epoch of the leader that stamped them
	 * @param start the entry after which to start, {@code null} for the whole log
	 */
	StreamTail(Follower follower, LeaderEpochs epochs, @Nullable Mark start) {
		this.follower = follower;
		this.epochs = epochs;
		this.last = start;
	}

	void open(ConsumerBuilder consumers) {
		Mark start = last();
		this.consumer = consumers
			.offset((start != null) ? OffsetSpecification.offset(start.position()) : OffsetSpecification.first())
			.messageHandler(this::show)
			.listeners((context) -> {
				if (context.currentState() != State.OPENING && context.currentState() != State.OPEN) {
					end();
				}
			})
			.build();
	}

	private void show(MessageHandler.Context context, Message message) {
		Mark shown = new Mark(context.offset(), context.timestamp());
		// Both must come before the entry counts as delivered: if one of them fails, the
		// entry must be delivered again.
		long epoch = this.epochs.current();
		byte[] body = body(message);
		synchronized (this.guard) {
			if (this.ended.getCount() == 0) {
				return;
			}
			if (this.begun.getCount() > 0 && shown.equals(this.last)) {
				this.begun.countDown();
			}
			else if (isNext(shown)) {
				this.last = shown;
				this.follower.apply(shown.position(), epoch, shown.millis(), body);
				this.begun.countDown();
			}
			else {
				this.unexpected = shown;
				end();
			}
		}
	}

	/**
	 * Returns the body of a message, or an empty array if it has another format and was
	 * therefore written by another client. Without this, no instance could read past it.
	 */
	static byte[] body(Message message) {
		try {
			byte[] body = message.getBodyAsBinary();
			return (body != null) ? body : new byte[0];
		}
		catch (IllegalStateException ex) {
			return new byte[0];
		}
	}

	@GuardedBy("guard")
	private boolean isNext(Mark shown) {
		return (this.last != null) ? this.begun.getCount() == 0 && shown.position() == this.last.position() + 1
				: shown.position() == 0;
	}

	private void end() {
		this.ended.countDown();
		this.begun.countDown();
	}

	/**
	 * Returns the last entry that was delivered, {@code null} before the first one of a
	 * log.
	 */
	@Nullable Mark last() {
		synchronized (this.guard) {
			return this.last;
		}
	}

	/** Returns the entry that ended this tail, if it was not the expected one. */
	@Nullable Mark unexpected() {
		synchronized (this.guard) {
			return this.unexpected;
		}
	}

	/**
	 * Waits until the first expected entry is delivered, or an unexpected one arrives.
	 * @return {@code false} if neither happened in time
	 */
	boolean awaitBegin(long millis) throws InterruptedException {
		return this.begun.await(millis, TimeUnit.MILLISECONDS);
	}

	void awaitEnd() throws InterruptedException {
		this.ended.await();
	}

	boolean isEnded() {
		return this.ended.getCount() == 0;
	}

	/** Stops delivering entries. */
	@Override
	public void close() {
		end();
		if (this.consumer != null) {
			this.consumer.close();
		}
	}

}
