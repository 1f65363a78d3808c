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
package dev.distributedlock.engine;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.LockStoreException;

/**
 * The network between a process and its servers. It loses, delays and duplicates
 * commands, responses and messages.
 */
public final class SimulatedNetwork {

	/** The usual command timeout. */
	public static final long TIMEOUT = 500 * VirtualTime.MS;

	private static final long LATEST = 900 * VirtualTime.MS;

	private final VirtualTime time;

	private final SimulatedNode node;

	private final int life;

	private final boolean ordered;

	private long lastArrival;

	private long downUntil;

	/**
	 * Creates the network of a node's current process.
	 * @param ordered whether commands arrive in order, and only once
	 */
	public SimulatedNetwork(VirtualTime time, SimulatedNode node, boolean ordered) {
		this.time = time;
		this.node = node;
		this.life = node.life();
		this.ordered = ordered;
	}

	/**
	 * Sends a command.
	 * @param command executes it
	 * @param repetition executes a duplicate
	 * @param delivered called after the process has handled the response
	 */
	public <T> CompletionStage<T> send(Supplier<T> command, Supplier<?> repetition, Consumer<T> delivered) {
		CompletableFuture<T> response = new CompletableFuture<>();
		boolean requestLost = isLost() || isDown();
		boolean replyLost = isLost();
		boolean twice = isLost();
		long there = transit();
		long back = this.node.delay();
		if (requestLost || replyLost || there + back > this.node.roundTrip()) {
			this.node.disturb((requestLost || replyLost) ? this.node.timeout() : there + back);
		}
		if (!requestLost) {
			this.time.after(there, () -> {
				T result = command.get();
				if (!replyLost && !isDown() && this.life == this.node.life()) {
					this.time.after(this.node, back, () -> {
						if (response.complete(result)) {
							delivered.accept(result);
						}
					});
				}
			});
			// No engine could detect the duplicate of a command that got a response.
			if (twice && replyLost && !this.ordered) {
				this.time.after(Math.min(LATEST, there + this.time.random.nextInt(400) * VirtualTime.MS),
						() -> repeat(repetition));
			}
		}
		this.time.after(this.node, this.node.timeout(), () -> {
			if (!response.isDone()) {
				response.completeExceptionally(LockStoreException.retryable("no response"));
			}
		});
		return response;
	}

	/**
	 * Sometimes replaces a response with an error, as a server does that cannot tell
	 * whether a command has had its effect.
	 */
	public <T> CompletionStage<T> mayFail(CompletionStage<T> response) {
		return response.thenApply((result) -> {
			if (isLost() && this.time.random.nextInt(3) == 0) {
				this.node.disturb(this.node.timeout());
				throw LockStoreException.retryable("unknown outcome");
			}
			return result;
		});
	}

	/** Sends a message to the process. */
	public void deliver(Runnable message) {
		if (this.life != this.node.life() || isDown()) {
			return;
		}
		if (!isLost()) {
			this.time.after(this.node, this.node.delay(), message);
		}
		if (isLost()) {
			this.time.after(this.node, this.time.random.nextInt(4000) * VirtualTime.MS, message);
		}
	}

	/**
	 * Loses everything for a time from now. Commands in flight are still executed, so
	 * their outcome is unknown.
	 */
	public void interrupt(long nanos) {
		this.downUntil = Math.max(this.downUntil, this.time.now() + nanos);
		this.node.disturb(nanos + this.node.timeout());
	}

	public boolean isDown() {
		return this.time.now() < this.downUntil;
	}

	private static void repeat(Supplier<?> command) {
		Object ignored = command.get();
	}

	private boolean isLost() {
		return this.time.random.nextDouble() < this.node.lossy();
	}

	private long transit() {
		long delay = this.node.delay();
		if (!this.ordered) {
			return delay;
		}
		this.lastArrival = Math.max(this.lastArrival, this.time.now() + delay);
		return this.lastArrival - this.time.now();
	}

}
