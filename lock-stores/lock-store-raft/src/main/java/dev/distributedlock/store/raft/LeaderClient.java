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
package dev.distributedlock.store.raft;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Causes;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends entries to the current leader, in order. Thread-safe.
 */
final class LeaderClient implements AutoCloseable {

	/*-
	 * A Ratis client preserves order with a sliding window, and closes the window
	 * permanently when it gives up on an entry. Each failure therefore requires a new
	 * client, and the entries that the old client still had in flight fail with it. A
	 * client reports failures while it holds a lock that it also needs for sending, so
	 * nothing is sent while holding the guard that protects the replacement.
	 */

	private static final Logger logger = LoggerFactory.getLogger(LeaderClient.class);

	/**
	 * The maximum number of entries in flight; beyond that, a client blocks its caller.
	 */
	private static final int LIMIT = 4_000;

	private final RaftLockStoreOptions options;

	private final RatisSettings settings;

	private final Peers peers;

	private final AtomicInteger outstanding = new AtomicInteger();

	private final Object guard = new Object();

	/** Replaced under the guard, and read without it. */
	private volatile RaftClient client;

	@GuardedBy("guard")
	private boolean closed;

	LeaderClient(RaftLockStoreOptions options) {
		this.options = options;
		this.settings = new RatisSettings(options);
		this.peers = options.group();
		this.client = connect();
	}

	private RaftClient connect() {
		return RaftClient.newBuilder()
			.setRaftGroup(this.peers.group())
			.setLeaderId(RaftPeerId.valueOf(this.options.id()))
			.setProperties(this.settings.client(2 * LIMIT))
			.setParameters(this.settings.security())
			.setRetryPolicy(this.settings.retries())
			.build();
	}

	CompletionStage<?> send(byte[] record) {
		CompletableFuture<Object> taken = new CompletableFuture<>();
		if (this.outstanding.incrementAndGet() > LIMIT) {
			this.outstanding.decrementAndGet();
			taken.completeExceptionally(
					LockStoreException.retryable(LIMIT + " entries are waiting for the other instances"));
			return taken;
		}
		RaftClient used = this.client;
		CompletionStage<?> ignored = send(used, record).whenComplete((reply, failure) -> {
			this.outstanding.decrementAndGet();
			if (failure != null) {
				try {
					replaceAfter(failure, used);
				}
				finally {
					taken.completeExceptionally(RaftFailure.of(this.options, failure));
				}
			}
			else {
				taken.complete(reply);
			}
		});
		return taken;
	}

	/**
	 * Sends an entry even if the caller was interrupted, because a client rejects entries
	 * from interrupted threads.
	 */
	private CompletionStage<RaftClientReply> send(RaftClient client, byte[] record) {
		boolean interrupted = Thread.interrupted();
		try {
			return client.async().send(Message.valueOf(ByteString.copyFrom(record)));
		}
		catch (RuntimeException | Error ex) {
			// Otherwise, the entry would count as in flight permanently.
			return CompletableFuture.failedStage(ex);
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	private void replaceAfter(Throwable failure, RaftClient failed) {
		// The window is still open if the leader has rejected the entry, or if it was not
		// sent because its caller was interrupted just now.
		if (Causes.find(failure, StateMachineException.class) != null
				|| Causes.find(failure, InterruptedIOException.class) != null) {
			return;
		}
		synchronized (this.guard) {
			if (this.client != failed || this.closed) {
				return;
			}
			this.client = connect();
		}
		closeAside(failed);
	}

	/**
	 * Closes a client on a separate thread, because closing blocks and senders must not
	 * wait for it.
	 */
	private static void closeAside(RaftClient client) {
		new DaemonThreads("distributed-lock-raft-client").newThread(() -> close(client)).start();
	}

	/** Closes the client; entries in flight and later ones fail. */
	@Override
	public void close() {
		synchronized (this.guard) {
			this.closed = true;
		}
		close(this.client);
	}

	private static void close(RaftClient client) {
		try {
			client.close();
		}
		catch (IOException ex) {
			logger.debug("A client could not be closed", ex);
		}
	}

}
